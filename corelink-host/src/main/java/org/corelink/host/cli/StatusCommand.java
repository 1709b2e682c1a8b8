package org.corelink.host.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.corelink.feature.terminal.ServerFacts.Launch;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.cli.PortOptions.ConsolePortOption;
import org.corelink.host.enrolment.Reenrolment;
import org.corelink.host.machine.ContainerState;
import org.corelink.host.machine.ContainerState.Identity;
import org.corelink.host.machine.ContainerState.Origin;
import org.corelink.host.machine.Docker.DockerException;
import org.corelink.host.machine.ImageServer;
import org.corelink.host.terminal.LocalClient;
import org.corelink.host.terminal.Terminal;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramResult;
import org.corelink.server.Version;
import org.corelink.shared.EnumWords;
import org.corelink.shared.JsonFields;
import org.corelink.shared.JsonObject;
import org.corelink.ui.terminal.LocalReply;
import org.corelink.ui.terminal.LocalServer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code status}: shows whether and how CoreLink runs on this node. Usually {@code lib/local} has the server print its report, and Java never
 * starts. This class adds what Docker and systemd know, and explains why no server responds.
 */
final class StatusCommand extends HostCommand {
    private static final String UNHEALTHY = "unhealthy";
    private static final String COMMAND = "status";
    private static final List<String> SERVER_JSON = List.of("--server-json");

    @Mixin
    private final ConsolePortOption port = new ConsolePortOption();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    /** Whether a server accepts local connections, even if it then refuses this user. Prints nothing. */
    static boolean isRunningHere(CommandContext context) throws InterruptedException {
        return new ClusterAccess(context).local(null).call(COMMAND, SERVER_JSON).exitCode() != LocalReply.NO_SERVER;
    }

    /** Whether this node's server responds, and runs as the service or by {@code corelink serve}. */
    static boolean isRunningOnHost(CommandContext context) throws InterruptedException {
        LocalReply facts = new ClusterAccess(context).local(null).call(COMMAND, SERVER_JSON);
        return facts.exitCode() == 0 && !isContainer(facts);
    }

    @Override
    ExitCode run(CommandContext context) throws IOException, InterruptedException {
        if (!json) {
            warnAboutKeys(context);
        }
        // The port of a settings file doesn't hide a server on another port.
        boolean isPortGiven = spec.commandLine().getParseResult().hasMatchedOption("--port");
        LocalClient local = new ClusterAccess(context).local(isPortGiven ? port.number : null);
        LocalReply facts = local.call(COMMAND, SERVER_JSON);
        if (facts.exitCode() == 0 && !isContainer(facts)) {
            local.print(json ? facts : local.call(COMMAND, List.of()));
            return ExitCode.DONE;
        }
        Optional<ContainerState> state = Optional.empty();
        Optional<DockerException> dockerError = Optional.empty();
        try {
            state = state(context).filter(found -> !isPortGiven || Objects.equals(found.port(), port.number));
        } catch (DockerException e) {
            dockerError = Optional.of(e);
        }
        boolean isRunning = state.filter(ContainerState::running).isPresent();
        if (facts.exitCode() == 0 || isRunning) {
            return printContainer(context, local, facts, state.filter(ContainerState::running));
        }
        return facts.exitCode() == LocalReply.NO_SERVER
                ? printAbsence(context, facts, state, dockerError)
                : printRefusal(context.terminal(), facts);
    }

    private static boolean isContainer(LocalReply facts) {
        return JsonObject.read(facts.output()).text("runsAs").equals(Optional.of(EnumWords.of(Launch.CONTAINER)));
    }

    /** Either the server or Docker may have nothing to say to this user. */
    private ExitCode printContainer(
            CommandContext context, LocalClient local, LocalReply facts, Optional<ContainerState> state)
            throws InterruptedException {
        List<String> arguments = json ? SERVER_JSON : List.of();
        LocalReply reply = facts;
        if (facts.exitCode() == LocalReply.NOT_IDENTIFIED || facts.exitCode() == LocalReply.NO_ROLE) {
            reply = local.callInContainer(context.runner(), COMMAND, arguments);
        } else if (facts.exitCode() == 0 && !json) {
            reply = local.call(COMMAND, arguments);
        }
        Terminal terminal = context.terminal();
        boolean hasReport = reply.exitCode() == 0;
        if (json) {
            JsonObject server = hasReport ? JsonObject.read(reply.output()) : new JsonObject(Map.of());
            terminal.print(merge(state.isEmpty() ? "{}" : JsonFields.toText(fields -> write(fields, state)), server));
        } else {
            state.map(StatusCommand::sentence).ifPresent(terminal::print);
            // Both begin by saying that CoreLink is running.
            reply.output()
                    .lines()
                    .skip(state.isPresent() ? 1 : 0)
                    .filter(_ -> hasReport)
                    .forEach(terminal::print);
            if (!hasReport && facts.exitCode() != LocalReply.NO_SERVER) {
                terminal.printError(facts.error());
            }
        }
        return ExitCode.DONE;
    }

    /** Docker's fields, followed by the server's other fields. */
    private static String merge(String docker, JsonObject server) {
        Map<String, Object> all = new LinkedHashMap<>(JsonObject.read(docker).fields());
        server.fields().forEach(all::putIfAbsent);
        return JsonFields.toText(fields -> all.forEach((name, value) -> {
            switch (value) {
                case Boolean flag -> fields.flag(name, flag);
                case Long number -> fields.number(name, number);
                default -> fields.text(name, value);
            }
        }));
    }

    /** A server is listening, but it hangs or doesn't accept this user. */
    private ExitCode printRefusal(Terminal terminal, LocalReply reply) {
        boolean responds = reply.exitCode() != LocalReply.NO_RESPONSE;
        if (json) {
            terminal.print(
                    JsonFields.toText(fields -> fields.flag("running", responds).text("error", reply.error())));
        } else {
            if (responds) {
                terminal.print("CoreLink is running on this node, but can't show you its status.");
            }
            terminal.printError(reply.error());
        }
        return ClusterAccess.exitCode(reply);
    }

    private ExitCode printAbsence(
            CommandContext context,
            LocalReply reply,
            Optional<ContainerState> state,
            Optional<DockerException> dockerError)
            throws InterruptedException {
        Terminal terminal = context.terminal();
        if (json) {
            terminal.print(JsonFields.toText(fields -> {
                write(fields, state);
                fields.text(
                        "error", dockerError.map(DockerException::getMessage).orElse(null));
            }));
        } else if (state.isPresent()) {
            terminal.print(
                    sentence(state.get()) + " To see why: " + context.host().command() + " logs");
        } else {
            terminal.print(absence(context, reply));
            // Without a daemon, there is no container to miss.
            if (dockerError
                            .filter(error -> isFlagForm
                                    || !String.valueOf(error.getMessage())
                                            .matches("(?is).*connect to the docker (?:daemon at|API"
                                                    + " at).*(?:running|no such file).*"))
                            .isPresent()
                    && isDockerInstalled(context)) {
                terminal.printError("Can't check for a CoreLink container. "
                        + dockerError.get().getMessage());
            }
        }
        // Scripts for the container tell a failure of Docker from a stopped container by this code.
        return dockerError.isPresent() && isFlagForm ? ExitCode.FAILED : ExitCode.NOT_RUNNING;
    }

    static boolean isDockerInstalled(CommandContext context) throws InterruptedException {
        return !(context.runner().run(Command.of("docker", "--version")) instanceof ProgramResult.NotInstalled);
    }

    private static Optional<ContainerState> state(CommandContext context)
            throws IOException, DockerException, InterruptedException {
        Optional<OwnContainer> own = context.ownContainer().filter(container -> !container.isFromStart());
        Optional<ContainerState> state = own.isPresent()
                ? fromInside(own.get(), context)
                : context.docker().state();
        if (state.isPresent() && state.get().origin() == Origin.OTHER) {
            context.terminal().printError(ContainerConsent.describe(state.get()));
            return Optional.empty();
        }
        if (state.isEmpty()
                || state.get().origin() != Origin.IMAGE
                || !state.get().running()) {
            return state;
        }
        // There are many ways to give GPUs to docker run, so the server knows best.
        ContainerState found = state.get();
        return UNHEALTHY.equals(found.health())
                ? state
                : new ClusterAccess(context).hasGpus().map(found::withGpus).or(() -> state);
    }

    /** Empty until the server has started. */
    private static Optional<ContainerState> fromInside(OwnContainer container, CommandContext context)
            throws IOException, InterruptedException {
        Optional<ImageServer> server = container.server();
        if (server.isEmpty()) {
            return Optional.empty();
        }
        boolean isHealthy = context.runner()
                .run(Command.of(container.healthCheck().toString()))
                .isSuccess();
        return Optional.of(new ContainerState(
                true,
                "running",
                isHealthy ? "healthy" : UNHEALTHY,
                container.serverStart().toString(),
                "",
                Version.CURRENT,
                server.get().port(),
                server.get().path(),
                Files.exists(container.root().resolve("dev/nvidiactl")),
                0,
                0,
                new Identity("", Origin.IMAGE, null)));
    }

    private String absence(CommandContext context, LocalReply reply) throws InterruptedException {
        Optional<OwnContainer> own = context.ownContainer();
        if (own.isPresent()) {
            return "CoreLink hasn't started yet. To see its log, run this on the host: "
                    + own.get().command("logs");
        }
        if (context.host().portUser(LocalServer.PORT).isPresent()) {
            return isRunningHere(context)
                    ? reply.error()
                    : "CoreLink isn't responding to local commands. If you've just upgraded it, restart it.";
        }
        return ServiceAdvice.outage(context)
                .map(service -> service.text() + " " + service.advice())
                .orElse("CoreLink isn't running on this node. To start it: "
                        + context.host().command() + " serve");
    }

    private void warnAboutKeys(CommandContext context) {
        Host host = context.host();
        try {
            CertificateStore store = context.store();
            new Reenrolment(store, host.clock())
                    .warning(context.localNames())
                    .ifPresent(context.terminal()::printError);
        } catch (StoreException | IOException e) {
            // The state of the container is known all the same.
            context.terminal().printError("Can't check this node's cluster keys. " + e.getMessage());
        }
    }

    static String sentence(ContainerState state) {
        String version = state.version() == null ? "" : " " + state.version();
        if (!state.running()) {
            return "CoreLink" + version + " isn't running. Its container's status is " + state.status() + " (exit code "
                    + state.exitCode() + ").";
        }
        return "CoreLink" + version + " is running in a container ("
                + (state.health() == null ? "" : state.health() + ", ")
                + (state.gpus() ? "with GPUs" : "without GPUs") + ", since " + state.since() + ")"
                + (state.port() == null ? "." : " at https://localhost:" + state.port() + state.path() + "/");
    }

    private static void write(JsonFields fields, Optional<ContainerState> found) {
        fields.flag("running", found.filter(ContainerState::running).isPresent());
        found.ifPresent(state -> fields.text("status", state.status())
                .text("since", state.since())
                .flag("gpus", state.gpus())
                .text("health", state.health())
                .text("version", state.version())
                .number("port", state.port())
                .text("path", state.path())
                .number("exitCode", state.running() ? null : (Integer) state.exitCode()));
    }
}
