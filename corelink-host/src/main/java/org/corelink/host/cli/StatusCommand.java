package org.corelink.host.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import org.corelink.exec.Command;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.enrolment.Reenrolment;
import org.corelink.host.machine.ContainerState;
import org.corelink.host.machine.ContainerState.Identity;
import org.corelink.host.machine.ContainerState.Origin;
import org.corelink.host.machine.Docker.DockerException;
import org.corelink.host.machine.ImageServer;
import org.corelink.server.Version;
import org.corelink.shared.JsonFields;
import picocli.CommandLine.Option;

/** {@code --status}: shows whether the container runs. */
final class StatusCommand extends HostCommand {
    private static final String UNHEALTHY = "unhealthy";

    @Option(names = "--json", description = "Prints the result as JSON.")
    private boolean json;

    @Override
    ExitCode run(CommandContext context) throws IOException, DockerException, InterruptedException {
        if (!json) {
            // First, because a node with corelink --serve needs no Docker.
            warnAboutKeys(context);
        }
        Optional<ContainerState> state;
        try {
            state = state(context);
        } catch (DockerException e) {
            if (!json) {
                throw e;
            }
            // Programs get JSON in every case.
            context.terminal()
                    .print(JsonFields.toText(
                            fields -> fields.flag("running", false).text("error", e.getMessage())));
            return ExitCode.FAILED;
        }
        context.terminal()
                .print(
                        json
                                ? JsonFields.toText(fields -> write(fields, state))
                                : state.map(StatusCommand::sentence).orElseGet(() -> absence(context)));
        return state.filter(ContainerState::running).isPresent() ? ExitCode.DONE : ExitCode.NOT_RUNNING;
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
                || state.get().origin() == Origin.START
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

    private static String absence(CommandContext context) {
        return context.ownContainer()
                .map(own -> "CoreLink has not started yet. On the host, see its log: " + own.command("logs"))
                .orElse("There is no container of CoreLink on this host.");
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
            context.terminal().printError("The keys of this node cannot be checked. " + e.getMessage());
        }
    }

    static String sentence(ContainerState state) {
        String version = state.version() == null ? "" : " " + state.version();
        if (!state.running()) {
            return "CoreLink" + version + " does not run: " + state.status() + ", exit code " + state.exitCode() + ".";
        }
        return "CoreLink" + version + " runs" + (state.health() == null ? "" : ", " + state.health()) + ", since "
                + state.since() + (state.gpus() ? ", with GPUs" : ", without GPUs")
                + (state.port() == null ? "" : ": https://localhost:" + state.port() + state.path() + "/");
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
