package org.corelink.server;

import jakarta.servlet.ServletContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.corelink.auth.access.RoleFile;
import org.corelink.cluster.simulation.Demo;
import org.corelink.feature.alert.AlertService;
import org.corelink.feature.alert.OwnCertificate;
import org.corelink.feature.event.CardStore;
import org.corelink.feature.terminal.ServerFacts;
import org.corelink.feature.terminal.ServerFacts.Launch;
import org.corelink.feature.terminal.TerminalFeature;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.command.ReportedResults;
import org.corelink.job.kill.JobKiller;
import org.corelink.job.run.JobOutput;
import org.corelink.job.slurm.SlurmListing;
import org.corelink.server.config.BrowserAccess;
import org.corelink.server.config.ServerConfig;
import org.corelink.shared.Impure;
import org.corelink.shared.text.CommandStyle;
import org.corelink.shared.text.ShellWord;
import org.corelink.ui.api.Api;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.Encryption;
import org.corelink.ui.terminal.LocalServer;

/** Starts the endpoint for local commands. */
@Impure
final class LocalWiring {
    private LocalWiring() {}

    /** Call this last: a server that fails to start must not answer the commands that are meant for a running one. */
    static void start(ServletContext context, ServerContext handover, int httpsPort) {
        Console console = Wiring.console(context).orElseThrow();
        LocalServer.Settings settings = new LocalServer.Settings(
                httpsPort,
                pathOnHost(handover.config().data()),
                launch(handover.config()) == Launch.CONTAINER,
                handover.login()::decide,
                () -> console.get(RoleFile.class).describeGroupLimit(),
                console.get(CommandStyle.class));
        console.run(LocalServer.start(
                settings,
                console.get(Features.class).localCommands(),
                handover.config().simulation().demo()));
    }

    /** The commands that show the cluster. The API and the alerts start later, so they are looked up for each command. */
    static TerminalFeature terminal(Console console, ServerConfig config) {
        BrowserAccess access = config.settings().access();
        ServerFacts facts = new ServerFacts(
                Version.CURRENT,
                config.name(),
                console.get(Encryption.class)::status,
                access.path().text(),
                port -> config.simulation().isDemo()
                        ? access.address("localhost", port)
                        : OwnCertificate.read(
                                        config.certificate(),
                                        access.certificate(),
                                        config.name(),
                                        access.address(config.name(), port),
                                        Instant.now())
                                .address(),
                launch(config),
                System.getProperty("user.name"),
                ProcessHandle.current().pid(),
                Instant.now());
        return new TerminalFeature(
                facts,
                new TerminalFeature.Sources(
                        () -> ApiWiring.snapshotOf(console, console.view()),
                        () -> console.get(AlertService.class).list(),
                        () -> console.get(CardStore.class).records(),
                        () -> console.get(JobTracker.class),
                        console.get(SlurmListing.class),
                        console.get(JobKiller.class),
                        job -> console.find(JobOutput.class)
                                .map(output -> output.of(job))
                                .orElse(""),
                        () -> console.get(RoleFile.class).describeGroupLimit(),
                        request -> console.get(Api.class).answer(request)),
                new ReportedResults(config.data()));
    }

    /** How this server's commands are typed. A clone's path is absolute, because readers are in other directories. */
    static CommandStyle commandStyle(ServerConfig config) {
        Launch launch = launch(config);
        if (launch == Launch.CONTAINER
                && System.getProperty("corelink.hostData", "").isEmpty()) {
            return CommandStyle.container(Files.exists(Path.of("/run/.containerenv")) ? "sudo podman" : "docker");
        }
        CommandStyle style = launch == Launch.SERVICE ? CommandStyle.SERVICE : CommandStyle.PLAIN;
        style = Launch.cloneCommand().map(ShellWord::of).map(style::withProgram).orElse(style);
        return config.simulation().demo() == Demo.BESIDE ? style.withPort(config.port()) : style;
    }

    static Launch launch(ServerConfig config) {
        return Launch.detect(config.webapp().resolveSibling(""));
    }

    /** The entry point of a container passes the host's path. */
    private static Path pathOnHost(Path data) {
        String onHost = System.getProperty("corelink.hostData", "");
        if (!onHost.isEmpty()) {
            return Path.of(onHost);
        }
        try {
            return data.toRealPath();
        } catch (IOException e) {
            // The path only helps --data to choose between servers.
            return data;
        }
    }
}
