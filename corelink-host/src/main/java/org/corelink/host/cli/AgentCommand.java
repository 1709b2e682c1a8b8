package org.corelink.host.cli;

import java.io.IOException;
import java.time.Duration;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.cli.PortOptions.CaPortOption;
import org.corelink.host.enrolment.JoinException;
import org.corelink.host.enrolment.RenewalAgent;
import org.corelink.host.machine.InterruptOnSignal;
import org.corelink.host.terminal.Terminal;
import org.corelink.server.config.SiteFiles;
import org.corelink.server.process.ServerLog;
import org.corelink.shared.StartException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;

/** {@code corelink agent}: renews certificate and keys for a console in the container, as {@code --serve} does for its own. */
@Command(
        description =
                "Runs in the foreground on the host of a container from 'corelink start'. You don't need it with serve"
                        + " or the systemd service, which renew their own.")
final class AgentCommand extends HostCommand {
    private static final Duration COPY_INTERVAL = Duration.ofSeconds(30);

    @Mixin
    private final CaPortOption caPort = new CaPortOption();

    @Mixin
    private final CommandSpec certificateOptions = DeclaredOptions.of(SiteFiles.class);

    @Override
    void check(Host host) {
        certificate().check(this);
    }

    private CertificateOptions certificate() {
        return new CertificateOptions(DeclaredOptions.read(SiteFiles.class, certificateOptions));
    }

    @Override
    ExitCode run(CommandContext context) throws IOException, StoreException, JoinException, InterruptedException {
        Terminal terminal = context.terminal();
        Host host = context.host();
        ServerLog.configure(verbose);
        CertificateStore store = context.announcedStore();
        HostNames names = context.names();
        caPort.store(store.dataFolder(names), terminal);
        try (RenewalAgent agent = new RenewalAgent(store, names, host::attachments, host.clock(), caPort.number)) {
            boolean hasJoined = store.enrolment(names).membership().isPresent();
            if (!hasJoined) {
                agent.renew();
            }
            String task = task(hasJoined, agent.isServing(), caPort.number) + " Press Ctrl-C to stop.";
            InterruptOnSignal.<RuntimeException>run(() -> {
                // Only now does a signal end the command with exit code 0.
                terminal.print(task);
                agent.start();
                copyCertificate(terminal, store, names);
            });
        }
        return ExitCode.DONE;
    }

    /** Copies each renewed certificate of the site for the container. Until the command is interrupted. */
    private void copyCertificate(Terminal terminal, CertificateStore store, HostNames names)
            throws InterruptedException {
        String reported = "";
        while (true) {
            String problem = "";
            try {
                certificate().copy(store, names);
            } catch (StartException | StoreException e) {
                problem = String.valueOf(e.getMessage());
            }
            if (!problem.isEmpty() && !problem.equals(reported)) {
                terminal.printError(problem);
            }
            reported = problem;
            Thread.sleep(COPY_INTERVAL);
        }
    }

    private static String task(boolean hasJoined, boolean isServing, int port) {
        if (hasJoined) {
            return "Renewing this node's keys and certificate from the CA node.";
        }
        return isServing
                ? "Serving key and certificate renewals on port " + port + "."
                : "Renewing this node's certificate when it's due. No other nodes have joined yet.";
    }
}
