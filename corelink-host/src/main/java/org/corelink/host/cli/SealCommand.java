package org.corelink.host.cli;

import java.io.IOException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.corelink.cluster.history.SeenNodes;
import org.corelink.cluster.history.SeenNodes.SeenNode;
import org.corelink.feature.terminal.SetupState;
import org.corelink.gossip.Mode;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.GroupKeyStore;
import org.corelink.host.certificates.GroupKeyStore.Sealing;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.host.terminal.Terminal;
import org.corelink.server.gossip.GossipModes;
import org.corelink.shared.text.CommandStyle;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code corelink encrypt}: creates the cluster keys, and sets the mode of this node or of all nodes. */
@Command(
        description = "Creates the cluster keys and makes this the CA node. Start in mixed mode, which still sees"
            + " unencrypted nodes. Add each node with 'corelink invite', then turn off unencrypted traffic with --all."
            + " Changes apply within seconds, without a restart.",
        footer = {"corelink encrypt", "corelink encrypt --all", "corelink encrypt --gossip mixed"})
final class SealCommand extends HostCommand {
    @Option(
            names = "--gossip",
            paramLabel = "MODE",
            description = "unencrypted, mixed or encrypted (default: the current mode, or mixed the first time).")
    private @Nullable Mode mode;

    @Option(
            names = "--all",
            description = "Turn off unencrypted traffic on all nodes. Run it on the CA node. Offline nodes follow when"
                    + " they return.")
    private boolean all;

    @Option(names = "--force", description = "With --all, continue even if some nodes haven't joined.")
    private boolean force;

    @Option(
            names = "--new-ca",
            description =
                    "Replace a lost CA with one on this node, and back up the old keys. The other nodes then join with"
                            + " --merge. For the service, 'corelink setup --new-ca' does all of it.")
    private boolean newCa;

    @Override
    void check(Host host) {
        if (newCa && all) {
            throw invalid("--new-ca can't be combined with --all. Let the other nodes join first.");
        }
        if (force && !all) {
            throw invalid("--force requires --all");
        }
        if (all && mode != null && mode != Mode.SEALED) {
            throw invalid("--all only turns off unencrypted traffic, so it can't be combined with --gossip "
                    + GossipModes.label(mode) + ". Remove that option from the command line or settings file.");
        }
    }

    @Override
    ExitCode run(CommandContext typed) throws IOException, StoreException, ConsoleException, InterruptedException {
        CommandContext context = RunningNode.contextOf(typed);
        Terminal terminal = context.terminal();
        HostNames names = context.localNames();
        CertificateStore store = context.announcedStore();
        if (all) {
            return orderAll(context, store, names);
        }
        if (newCa) {
            return replaceCa(context, store);
        }
        if (!mayCreateKeys(context, store.groupKeys(names))) {
            return ExitCode.FAILED;
        }
        Sealing sealing = store.groupKeys(names).seal(mode);
        print(sealing, context);
        terminal.print(
                switch (sealing.mode()) {
                    case MIXED ->
                        "Next, add the other nodes with 'corelink invite'. Once they've all joined, turn off"
                                + " unencrypted traffic on the CA node: corelink encrypt --all";
                    case SEALED -> "To add a node, run: corelink invite";
                    case OPEN ->
                        "The keys are still there. To turn encryption back on, run: corelink encrypt --gossip mixed";
                });
        return ExitCode.DONE;
    }

    private static ExitCode replaceCa(CommandContext context, CertificateStore store)
            throws IOException, StoreException {
        Terminal terminal = context.terminal();
        if (terminal.isInteractive()
                && !terminal.confirm("This node won't see the others until they have joined again. Replace the CA?")) {
            terminal.printError("Nothing was changed.");
            return ExitCode.FAILED;
        }
        terminal.print(
                "This node is now the CA node. The former keys are in " + store.replaceCa(context.names()) + ".");
        terminal.print(
                "Restart CoreLink. Then run 'corelink invite' here, and paste its command with --merge on each other"
                        + " node. Browsers need the new CA certificate: corelink get-ca");
        return ExitCode.DONE;
    }

    /** Asks before new keys would start a second cluster. Scripts only get a warning, because earlier releases went on. */
    static boolean mayCreateKeys(CommandContext context, GroupKeyStore keys)
            throws StoreException, InterruptedException {
        if (keys.load().isPresent()) {
            return true;
        }
        Terminal terminal = context.terminal();
        List<String> others = SetupCommand.askState(context, context.folder())
                .map(SetupState::otherCluster)
                .orElse(List.of());
        if (others.isEmpty()) {
            return true;
        }
        terminal.printError("This creates a second cluster, because " + others.getFirst()
                + " is already in an encrypted one. To join that one instead, run 'corelink invite' on its CA"
                + " node, and paste the command here.");
        return !terminal.isInteractive() || terminal.confirm("Create a second cluster?");
    }

    private ExitCode orderAll(CommandContext context, CertificateStore store, HostNames names) throws StoreException {
        Terminal terminal = context.terminal();
        Instant now = context.host().clock().instant();
        store.enrolment(names).requireOwnCa();
        store.groupKeys(names).require();
        SeenNodes seen = store.seenNodes(names);
        if (!force && !seen.isCurrent(now)) {
            terminal.printError("CoreLink isn't running on this node, so it can't check that all nodes have joined."
                    + " Start it and try again, or add --force.");
            return ExitCode.FAILED;
        }
        List<String> joined = store.joinedNodes(names).names();
        List<String> missing = seen.nodes().stream()
                .map(SeenNode::name)
                .filter(name -> !name.isEmpty() && !joined.contains(name))
                .sorted()
                .toList();
        if (!force && !missing.isEmpty()) {
            terminal.printError("These nodes haven't joined and would drop out of the cluster: "
                    + String.join(", ", missing) + ". Add them with 'corelink invite', or add --force to continue"
                    + " without them.");
            return ExitCode.FAILED;
        }
        // Creates the directory of the order, with the right owner.
        store.dataFolder(names);
        print(store.groupKeys(names).orderEncryptedOnly(now), context);
        terminal.print("The other nodes follow within seconds, and offline nodes when they return. To see any that need"
                + " a manual step, run: corelink status");
        return ExitCode.DONE;
    }

    static void print(Sealing sealing, CommandContext context) {
        print(sealing, context, context.terminal()::print);
    }

    static void print(Sealing sealing, CommandContext context, Consumer<String> output) {
        // Only scripts have a use for these.
        if (context.terminal().width().isEmpty()) {
            output.accept((sealing.isNew() ? "New keys   " : "Keys       ") + sealing.file() + ", epoch "
                    + sealing.keyring().current().epoch());
            output.accept(
                    "Cluster    " + HexFormat.of().toHexDigits(sealing.keyring().cluster()));
        }
        printMode(sealing, context, output);
    }

    static void printMode(Sealing sealing, CommandContext context, Consumer<String> output) {
        Terminal terminal = context.terminal();
        output.accept("Traffic    " + GossipModes.label(sealing.mode()) + ": "
                + switch (sealing.mode()) {
                    case OPEN -> "anyone on the network can read it or impersonate a node";
                    case MIXED -> "sent both encrypted and unencrypted; nodes without the keys show as unverified";
                    case SEALED -> "only nodes with these keys can read or send it";
                });
        context.settings()
                .of("gossip")
                .filter(setting ->
                        !Mode.named(setting.argument().toLowerCase(Locale.ROOT)).equals(Optional.of(sealing.mode())))
                .ifPresentOrElse(
                        setting -> terminal.printError("This doesn't apply yet, because " + setting.source()
                                + " sets gossip = " + setting.argument() + ". Remove that line and restart CoreLink."),
                        () -> output.accept("A running CoreLink applies this within seconds"
                                + (context.style().kind() == CommandStyle.Kind.SERVICE
                                        ? "."
                                        : ", unless it was started with --gossip.")));
    }
}
