package org.corelink.host.cli;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.corelink.host.certificates.CaCertificate;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.machine.ContainerState;
import org.corelink.host.machine.ContainerState.Origin;
import org.corelink.host.machine.Docker;
import org.corelink.host.machine.Docker.DockerException;
import org.corelink.host.machine.ImageServer;
import org.corelink.host.terminal.ClusterSource;
import org.corelink.host.terminal.ConsoleClient;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.host.terminal.ConsoleClient.ConsoleException.Cause;
import org.corelink.host.terminal.ConsoleClient.LateResponseException;
import org.corelink.host.terminal.ConsoleReport;
import org.corelink.host.terminal.LocalClient;
import org.corelink.host.terminal.LocalConsoleClient;
import org.corelink.host.terminal.Terminal;
import org.corelink.shared.JsonObject;
import org.corelink.shared.files.FileErrors;
import org.corelink.ui.terminal.LocalReply;
import org.jspecify.annotations.Nullable;

/**
 * Connects to the server on this node. The local endpoint comes first. HTTPS is the fallback, with a token file that only the server's
 * owner can read, or the user's password.
 *
 * <p>Commands do not use gossip themselves: they would appear as a node, need the keys of the cluster, and know nothing
 * of nodes that failed before.
 */
final class ClusterAccess {
    static final int HTTPS = 443;

    private static final int UNAUTHORIZED = 401;
    private static final String BEARER = "Bearer ";

    /** A fast request that requires a sign-in. */
    private static final String PROTECTED_PATH = "/api/v1/events";

    private final CommandContext context;
    private final Terminal terminal;
    private final Host host;
    private final Docker docker;
    private boolean isDockerLate;
    private boolean isContainerRunning;

    /** Why a running server's local endpoint couldn't be used. */
    private Optional<LocalReply> refusal = Optional.empty();

    ClusterAccess(CommandContext context) {
        this.context = context;
        this.terminal = context.terminal();
        this.host = context.host();
        this.docker = context.docker();
    }

    /**
     * Runs commands in the server on this node.
     *
     * @param port HTTPS port; null for any
     */
    LocalClient local(@Nullable Integer port) {
        DataFolder data = context.settings().data();
        return new LocalClient(
                host.application(),
                Optional.ofNullable(port),
                data.origin() == DataFolder.Origin.OPTION ? Optional.of(data.path()) : Optional.empty(),
                terminal);
    }

    /** Runs a command in the server on this node, prints its reply, and returns its exit code. */
    ExitCode runLocally(@Nullable Integer port, String command, List<String> arguments) throws InterruptedException {
        LocalClient client = local(port);
        LocalReply reply = client.call(command, arguments);
        client.print(reply);
        return exitCode(reply);
    }

    static ExitCode exitCode(LocalReply reply) {
        if (reply.exitCode() == LocalReply.NO_SERVER || reply.exitCode() == LocalReply.NO_RESPONSE) {
            return ExitCode.NOT_RUNNING;
        }
        return Stream.of(ExitCode.values())
                .filter(code -> code.number() == reply.exitCode())
                .findFirst()
                .orElse(ExitCode.FAILED);
    }

    /**
     * A port on which a console is expected.
     *
     * @param user the user whose process listens on the port
     * @param unexpected description of a certificate that does not belong to the console
     */
    private record Candidate(int port, String user, String unexpected, ConsoleClient client) {}

    /**
     * Connects to the console of this node.
     *
     * @param port HTTPS port; null = that of the container, or 443
     * @throws ConsoleException if there is no console, or it rejects the user
     * @throws StoreException if certificates or tokens of this node cannot be used
     */
    ClusterSource open(@Nullable Integer port)
            throws ConsoleException, IOException, StoreException, InterruptedException {
        Optional<ClusterSource> local = openLocally(port);
        return local.isPresent() ? local.get() : openOverHttps(port);
    }

    private Optional<ClusterSource> openLocally(@Nullable Integer port) throws ConsoleException, InterruptedException {
        LocalClient local = local(port);
        LocalReply probe = local.call(LocalConsoleClient.COMMAND, List.of("/api/v1/summary"));
        if (probe.isFromCommand()) {
            probe.error().lines().forEach(terminal::printError);
            return Optional.of(new ClusterSource(new LocalConsoleClient(local), ""));
        }
        if (probe.exitCode() == LocalReply.NO_RESPONSE) {
            throw new ConsoleException(Cause.NO_RESPONSE, probe.error());
        }
        refusal = Optional.of(probe).filter(reply -> reply.exitCode() != LocalReply.NO_SERVER);
        return Optional.empty();
    }

    /**
     * The data directory of the server that {@link #open} finds. That of a {@code docker run} container isn't a path on the host.
     *
     * @throws ConsoleException if this user can't write to it
     */
    Path dataDirectory(@Nullable Integer port)
            throws ConsoleException, IOException, StoreException, InterruptedException {
        LocalReply reply = local(port).call("data-directory", List.of());
        if (reply.exitCode() != 0 || reply.output().isBlank()) {
            return context.store().dataFolder(context.localNames());
        }
        Path data = Path.of(reply.output().strip());
        if (Files.isWritable(data)) {
            return data;
        }
        throw new ConsoleException(
                Cause.ERROR,
                Files.notExists(data)
                        ? "CoreLink's data directory is in its container. Run this command there, with: docker exec"
                                + " corelink"
                        : "This command needs to write to " + data + ". Run it with sudo.");
    }

    /** For a server of an earlier release, and for callers that the server can't identify. */
    private ClusterSource openOverHttps(@Nullable Integer port)
            throws ConsoleException, IOException, StoreException, InterruptedException {
        Optional<ContainerState> container = container();
        int chosen = port == null ? portOf(container).orElse(HTTPS) : port;
        Optional<String> user = host.portUser(chosen);
        Optional<Credentials> credentials = credentials(chosen, container);
        if (credentials.isEmpty()) {
            String owner = user.orElseThrow(() -> noConsole(chosen, ""));
            return signIn(new Candidate(chosen, owner, "no certificate", host.anyConsole(chosen)), "");
        }
        Credentials known = credentials.get();
        Candidate candidate = new Candidate(
                chosen, user.orElse("nobody"), "no certificate from the CA in " + known.caSource, known.client);
        return signIn(candidate, known.authorization.orElse(""));
    }

    /**
     * Access to a console whose CA is known.
     *
     * @param client only accepts a certificate of that CA
     * @param authorization the header with the API token; empty if this user cannot read it
     */
    private record Credentials(String caSource, ConsoleClient client, Optional<String> authorization) {}

    /** Empty if the CA of the console on this port is unknown. */
    private Optional<Credentials> credentials(int port, Optional<ContainerState> container)
            throws IOException, StoreException, InterruptedException {
        boolean isContainer = container.isPresent() && portOf(container).orElse(HTTPS) == port;
        if (isContainer && container.get().origin() == Origin.IMAGE) {
            return ofImage(port);
        }
        HostNames names = context.localNames();
        CertificateStore store = context.store();
        Optional<CaCertificate> ca = store.ca(names);
        if (ca.isEmpty()) {
            return Optional.empty();
        }
        Path file = ca.get().file();
        Optional<String> token = isContainer ? docker.apiToken() : store.apiToken(names);
        return Optional.of(new Credentials(file.toString(), host.console(port, file), token.map(BEARER::concat)));
    }

    /** A container of {@code docker run} has its CA in its volume, whatever the data directory of this user has. */
    private Optional<Credentials> ofImage(int port) throws IOException, InterruptedException {
        Optional<String> ca = docker.imageCa();
        if (ca.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> authorization = docker.apiToken().map(BEARER::concat);
        Path file = Files.createTempFile("corelink-ca", ".crt");
        try {
            Files.writeString(file, ca.get());
            return Optional.of(new Credentials("the container", host.console(port, file), authorization));
        } finally {
            Files.delete(file);
        }
    }

    /** What the running console of this node reports; nothing without one, or without a token for it. */
    ConsoleReport report(int port) throws IOException, StoreException, InterruptedException {
        ConsoleReport local = ConsoleReport.of(new ClusterSource(new LocalConsoleClient(local(port)), ""));
        if (!local.equals(ConsoleReport.NONE)) {
            return local;
        }
        Optional<Credentials> credentials =
                credentials(port, host.portUser(port).isPresent() ? container() : Optional.empty());
        if (credentials.isEmpty()) {
            return ConsoleReport.NONE; // No console was started by this user.
        }
        try (ConsoleClient client = credentials.get().client) {
            Optional<String> authorization = credentials.get().authorization;
            return authorization.isEmpty()
                    ? ConsoleReport.NONE
                    : ConsoleReport.of(new ClusterSource(client, authorization.get()));
        }
    }

    /** Whether the console in the container reads any GPU; empty if it can't be asked without a password, or is not responding. */
    Optional<Boolean> hasGpus() throws IOException, InterruptedException {
        try {
            Optional<ContainerState> container = container();
            Optional<Credentials> credentials = credentials(portOf(container).orElse(HTTPS), container);
            if (credentials.isEmpty()) {
                return Optional.empty();
            }
            try (ConsoleClient client = credentials.get().client) {
                ClusterSource source = new ClusterSource(
                        client, credentials.get().authorization.orElse(""));
                String self = source.object("/api/v1/summary", Map.of()).requiredText("self");
                return Optional.of(!source.object("/api/v1/nodes/" + self, Map.of())
                        .list("gpus", JsonObject.class)
                        .isEmpty());
            }
        } catch (ConsoleException | StoreException e) {
            terminal.printError("Can't ask CoreLink for its GPUs. " + e.getMessage());
            return Optional.empty();
        }
    }

    private ConsoleException noConsole(int port, String detail) {
        if (refusal.isPresent()) {
            return new ConsoleException(Cause.NOT_SIGNED_IN, refusal.get().error());
        }
        String late = isDockerLate ? " Docker didn't respond in time, so the container's port is unknown." : "";
        return new ConsoleException(
                Cause.NO_RESPONSE,
                "Can't reach CoreLink on localhost:" + port + "." + detail + late + " " + nextStep());
    }

    private String nextStep() {
        return context.ownContainer()
                .map(own -> "To see its log, run this on the host: " + own.command("logs"))
                .orElse(
                        isContainerRunning
                                ? "Its container is running. To see the log: " + host.command() + " logs"
                                : "If it's still starting, try again. If it uses another port, add --port N."
                                        + " To start it: " + startCommand());
    }

    private String startCommand() {
        return DataFolder.isServiceInstalled(host) ? "sudo systemctl start corelink" : host.command() + " serve";
    }

    /** The port of CoreLink's container; empty if it does not run. */
    Optional<Integer> containerPort() throws InterruptedException {
        return portOf(container());
    }

    private Optional<Integer> portOf(Optional<ContainerState> container) {
        return container
                .map(ContainerState::port)
                .or(() -> context.ownContainer().flatMap(OwnContainer::server).map(ImageServer::port));
    }

    /** CoreLink's container, as the host sees it; empty if it does not run. */
    private Optional<ContainerState> container() throws InterruptedException {
        try {
            Optional<ContainerState> container = docker.state()
                    .filter(state -> state.running()
                            && List.of(Origin.START, Origin.IMAGE).contains(state.origin()));
            isContainerRunning = container.isPresent();
            return container;
        } catch (DockerException e) {
            // The console may run without a container.
            isDockerLate = e.isLate();
            return Optional.empty();
        }
    }

    private ClusterSource signIn(Candidate candidate, String authorization)
            throws ConsoleException, InterruptedException {
        if (isAccepted(candidate, authorization)) {
            return new ClusterSource(candidate.client(), authorization);
        }
        // A starting server binds its HTTPS port before its local one. It has both once it responds.
        Optional<ClusterSource> started = refusal.isEmpty() ? openLocally(candidate.port()) : Optional.empty();
        if (started.isPresent()) {
            candidate.client().close();
            return started.get();
        }
        if (refusal.filter(reply -> reply.exitCode() == LocalReply.NO_ROLE).isPresent()) {
            // A password wouldn't help.
            throw new ConsoleException(Cause.NOT_SIGNED_IN, refusal.get().error());
        }
        refusal.ifPresent(reply -> terminal.printError(reply.error()));
        String user = host.process().user().name();
        terminal.printProgress(
                "Signing in to the server on port " + candidate.port() + ", which is run by " + candidate.user() + ".");
        String password = terminal.secret("Password for " + user + ":").orElse("");
        if (password.isEmpty()) {
            throw new ConsoleException(
                    Cause.NOT_SIGNED_IN,
                    "No password was entered. Enter yours, or run this command as the user who runs CoreLink.");
        }
        String basic =
                "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
        if (!isAccepted(candidate, basic)) {
            throw new ConsoleException(Cause.NOT_SIGNED_IN, "CoreLink rejected the password for " + user + ".");
        }
        return new ClusterSource(candidate.client(), basic);
    }

    private boolean isAccepted(Candidate candidate, String authorization)
            throws ConsoleException, InterruptedException {
        try {
            return candidate
                            .client()
                            .get(PROTECTED_PATH, Map.of("limit", "1"), authorization)
                            .status()
                    != UNAUTHORIZED;
        } catch (SSLException e) {
            if (refusal.isPresent()) {
                throw noConsole(candidate.port(), "");
            }
            throw new ConsoleException(
                    Cause.NO_RESPONSE,
                    "The process on port " + candidate.port() + " is run by " + candidate.user() + " and has "
                            + candidate.unexpected()
                            + ". If it's CoreLink, it uses another data directory. Name that with --data DIR.");
        } catch (LateResponseException e) {
            throw new ConsoleException(
                    Cause.NO_RESPONSE,
                    "The process on port " + candidate.port() + ", run by " + candidate.user()
                            + ", didn't respond in time. If it's CoreLink, the node is busy. Try again.");
        } catch (ConnectException e) {
            throw noConsole(candidate.port(), "");
        } catch (IOException e) {
            throw noConsole(
                    candidate.port(),
                    " The process on that port, run by " + candidate.user() + ", closed the connection ("
                            + FileErrors.reason(e) + ").");
        }
    }
}
