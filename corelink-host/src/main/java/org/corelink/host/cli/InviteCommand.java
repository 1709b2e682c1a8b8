package org.corelink.host.cli;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.corelink.feature.admin.nodes.Installation;
import org.corelink.gossip.Mode;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.GroupKeyStore.Sealing;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.cli.PortOptions.CaPortOption;
import org.corelink.host.enrolment.Endpoint;
import org.corelink.host.enrolment.InviteServer.Outcome;
import org.corelink.host.enrolment.InviteSession;
import org.corelink.host.enrolment.JoinException;
import org.corelink.host.enrolment.RejectionListener;
import org.corelink.host.machine.InterruptOnSignal;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.host.terminal.Terminal;
import org.corelink.shared.JsonFields;
import org.corelink.shared.text.CommandStyle;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code corelink invite}: waits for joining nodes, and admits them. */
@Command(
        description = "Prints a command to paste on the new node. The first invitation turns on encryption and makes"
                + " this the CA node. Create all later ones here too.",
        footer = {"corelink invite", "corelink invite --uses 8 --ttl 1h"})
final class InviteCommand extends HostCommand {
    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            defaultValue = "10m",
            converter = OptionValues.TimeToLive.class,
            description = "How long the invitation is valid, up to 24h (default: ${DEFAULT-VALUE}).")
    private Duration ttl = Duration.ZERO;

    @Option(
            names = "--invite-port",
            paramLabel = "N",
            defaultValue = "" + Endpoint.DEFAULT_PORT,
            converter = OptionValues.Port.class,
            description = "TCP port to listen on (default: ${DEFAULT-VALUE}).")
    private int port;

    @Option(
            names = "--uses",
            paramLabel = "N",
            defaultValue = "1",
            converter = OptionValues.Uses.class,
            description = "Number of nodes that can use the invitation, up to 254 (default: ${DEFAULT-VALUE}).")
    private int uses;

    @Mixin
    private final CaPortOption caPort = new CaPortOption();

    @Option(
            names = "--json",
            description = "Print one line of JSON for the invitation and one for each node that joins.")
    private boolean json;

    /** The port in the settings files, or the default. */
    static int configuredPort(Settings settings) {
        return settings.of("invite-port")
                .flatMap(setting -> Endpoint.parse("localhost:" + setting.argument()))
                .map(Endpoint::port)
                .orElse(Endpoint.DEFAULT_PORT);
    }

    @Override
    ExitCode run(CommandContext typed)
            throws IOException, StoreException, JoinException, ConsoleException, InterruptedException {
        CommandContext context = RunningNode.contextOf(typed);
        Terminal terminal = context.terminal();
        HostNames names = context.names();
        CertificateStore store = context.announcedStore();
        store.enrolment(names).requireOwnCa();
        if (!SealCommand.mayCreateKeys(context, store.groupKeys(names))) {
            return ExitCode.FAILED;
        }
        store.ensure(names);
        Sealing sealing = store.groupKeys(names).seal(null);
        if (sealing.mode() == Mode.OPEN) {
            terminal.printError(
                    "Encryption is off on this node, so it wouldn't see the nodes that join. Turn it on first:"
                            + " corelink encrypt --gossip mixed");
            return ExitCode.FAILED;
        }
        if (sealing.isNew()) {
            SealCommand.print(sealing, context, json ? terminal::printProgress : terminal::print);
        }
        boolean isPortTyped = spec.commandLine().getParseResult().hasMatchedOption("--invite-port");
        InviteSession.Terms terms = new InviteSession.Terms(
                isPortTyped ? port : configuredPort(context.settings()),
                caPort.ofRunning(this, context, store, names),
                uses,
                ttl);
        AtomicInteger joined = new AtomicInteger();
        InviteSession session =
                new InviteSession(store, names, terms, context.host().clock(), new RejectionPrinter(terminal));
        InterruptOnSignal.<JoinException>run(() -> {
            try (session) {
                print(session, context);
                awaitNodes(session, joined, terminal);
            }
        });
        if (joined.get() == 0) {
            terminal.printError(
                    "The invitation expired before any node joined. To create a new one, run: corelink invite");
            return ExitCode.FAILED;
        }
        return ExitCode.DONE;
    }

    private void awaitNodes(InviteSession session, AtomicInteger joined, Terminal terminal)
            throws JoinException, InterruptedException {
        while (joined.get() < uses) {
            switch (session.next().orElse(null)) {
                case null -> {
                    return;
                }
                case Outcome.Joined node -> {
                    joined.incrementAndGet();
                    terminal.print(
                            json
                                    ? JsonFields.toText(fields -> fields.text("joined", node.name()))
                                    : node.name() + " joined.");
                }
                case Outcome.Interrupted node -> terminal.printError(node.describe());
                case Outcome.Failed failed when uses == 1 -> throw failed.cause();
                case Outcome.Failed failed -> terminal.printError(failed.cause().getMessage());
            }
        }
    }

    private void print(InviteSession session, CommandContext context) {
        Terminal terminal = context.terminal();
        String line = session.command(Installation.COMMAND.program());
        if (json) {
            terminal.print(JsonFields.toText(fields -> fields.text("command", line)
                    .texts("addresses", session.endpoints())
                    .text("caHash", session.caHash().toString())
                    .text("token", session.token().reveal())
                    .number("uses", uses)
                    .text("validUntil", session.end())));
            return;
        }
        terminal.print("Run this on " + (uses == 1 ? "the new node:" : "each new node:"));
        terminal.print("");
        // Scripts parse the piped line, so it stays as released. With the service, it calls sudo by itself.
        String program = (terminal.isInteractive() ? context.style().withoutPath() : CommandStyle.PLAIN).before("join");
        terminal.print("  " + session.command(program));
        terminal.print("");
        terminal.print("The program after the | depends on the new node: '" + Installation.SERVICE.program()
                + "' for the systemd service, '"
                + Installation.CLONE.program() + "' in a clone, or '"
                + context.ownContainer()
                        .map(_ -> context.style())
                        .orElse(CommandStyle.DOCKER)
                        .before("join") + "' for docker run.");
        session.endpoints().stream()
                .skip(1)
                .forEach(address -> terminal.print("This node is also reachable at " + address));
        printGossipPort(context);
        terminal.print("Waiting for " + (uses == 1 ? "one node" : uses + " nodes") + ". The invitation expires in "
                + describe(ttl) + ". Press Ctrl-C to cancel.");
    }

    private static String describe(Duration time) {
        if (time.toSecondsPart() != 0) {
            return count(time.toSeconds(), "second");
        }
        return time.toMinutesPart() != 0 ? count(time.toMinutes(), "minute") : count(time.toHours(), "hour");
    }

    private static String count(long number, String unit) {
        return number + " " + unit + (number == 1 ? "" : "s");
    }

    /** Nodes with different ports do not see each other. */
    private static void printGossipPort(CommandContext context) {
        context.settings()
                .of("gossip-port")
                .ifPresent(port -> context.terminal()
                        .print("This cluster uses a custom port. Add this to /etc/corelink.conf on the new node:"
                                + " gossip-port = " + port.argument()));
    }

    /** Prints the first rejections of an invitation. Any thread. */
    private static final class RejectionPrinter implements RejectionListener {
        private static final int MAX_PRINTED = 20;

        private final Terminal terminal;
        private final AtomicInteger count = new AtomicInteger();

        RejectionPrinter(Terminal terminal) {
            this.terminal = terminal;
        }

        @Override
        public void onRejection(String address, String reason) {
            int number = count.incrementAndGet();
            if (number <= MAX_PRINTED) {
                terminal.printError("Rejected " + address + ": " + reason);
            } else if (number == MAX_PRINTED + 1) {
                terminal.printError("Not showing any more rejections.");
            }
        }
    }
}
