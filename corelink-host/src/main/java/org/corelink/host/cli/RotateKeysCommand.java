package org.corelink.host.cli;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.corelink.gossip.Keyring;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.Enrolment;
import org.corelink.host.certificates.Enrolment.CaMembership;
import org.corelink.host.certificates.GroupKeyStore;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.cli.PortOptions.CaPortOption;
import org.corelink.host.enrolment.Endpoint;
import org.corelink.host.enrolment.JoinException;
import org.corelink.host.enrolment.KeyDistribution;
import org.corelink.host.enrolment.KeyDistribution.MissingNode;
import org.corelink.host.enrolment.KeyDistribution.Pause;
import org.corelink.host.enrolment.KeyDistribution.Presence;
import org.corelink.host.enrolment.RenewalClient;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.host.terminal.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code corelink rotate-keys}: replaces the cluster key without interruption, in three steps. The next step starts when the joined
 * nodes have fetched the keys of the last one. A node that runs and has not fetched them would leave the cluster, so the command
 * stops there. The cluster keeps working then, and the same command continues later. A node that is off does not stop the
 * rotation, because it fetches the keys when it starts.
 */
@Command(description = "Run it on the CA node. If it's interrupted, run it again to resume.")
final class RotateKeysCommand extends HostCommand {
    private static final int CA_RETRIES = 5;

    private final Pause pause;

    @Mixin
    private final CaPortOption caPort = new CaPortOption();

    RotateKeysCommand() {
        this(Thread::sleep);
    }

    RotateKeysCommand(Pause pause) {
        this.pause = pause;
    }

    @Override
    ExitCode run(CommandContext typed)
            throws IOException, StoreException, JoinException, InterruptedException, ConsoleException {
        CommandContext context = RunningNode.contextOf(typed);
        Terminal terminal = context.terminal();
        Host host = context.host();
        HostNames names = context.localNames();
        CertificateStore store = context.announcedStore();
        Enrolment enrolment = store.enrolment(names);
        enrolment.requireOwnCa();
        GroupKeyStore keys = store.groupKeys(names);
        Keyring ring = keys.require().keyring();
        boolean hasJoinedNodes = !store.joinedNodes(names).names().isEmpty();
        if (hasJoinedNodes) {
            requireCa(enrolment, host, caPort.ofRunning(this, context, store, names));
        }
        if (isComplete(ring)) {
            ring = step(keys, terminal);
        } else {
            terminal.print("Resuming an interrupted rotation.");
        }
        KeyDistribution distribution = new KeyDistribution(store, names, host.clock(), pause);
        List<MissingNode> missing = List.of();
        while (!isComplete(ring)) {
            if (hasJoinedNodes) {
                missing = await(distribution, terminal);
            }
            if (missing.stream().anyMatch(node -> node.presence() != Presence.ABSENT)) {
                return interrupted(ring, missing, terminal);
            }
            ring = step(keys, terminal);
        }
        terminal.print(
                missing.isEmpty()
                        ? "Rotation complete. All nodes have the new key."
                        : "Rotation complete, but some nodes don't have the new key yet:");
        missing.forEach(node -> terminal.printError(node.explanation()));
        return ExitCode.DONE;
    }

    private static Keyring step(GroupKeyStore keys, Terminal terminal) throws StoreException {
        Keyring ring = keys.rotate();
        int current = ring.current().epoch();
        if (ring.next().isPresent()) {
            terminal.print("Distributed epoch " + ring.next().get().epoch() + ", not in use yet");
        } else if (ring.previous().isPresent()) {
            terminal.print("In use      epoch " + current + "; the previous key is still valid");
        } else {
            terminal.print("Completed   epoch " + current + "; the previous key was deleted");
        }
        return ring;
    }

    private List<MissingNode> await(KeyDistribution distribution, Terminal terminal)
            throws StoreException, InterruptedException {
        terminal.print("            waiting up to " + KeyDistribution.LIMIT.toSeconds()
                + " seconds for all nodes to fetch it");
        List<MissingNode> missing = distribution.await(KeyDistribution.LIMIT);
        pause.of(KeyDistribution.USE_TIME);
        return missing;
    }

    /** Stops before the step that would exclude a running node. */
    private static ExitCode interrupted(Keyring ring, List<MissingNode> missing, Terminal terminal) {
        terminal.printError("The rotation stopped because some nodes don't have the new key. "
                + (ring.next().isPresent() ? "It isn't in use yet" : "The previous key is still valid")
                + ", so the cluster keeps working.");
        missing.forEach(node -> terminal.printError(node.explanation()));
        if (missing.stream().allMatch(node -> node.lastRequest().isEmpty())) {
            terminal.printError(
                    "If you upgraded CoreLink on this node without restarting it, restart it first. The old version"
                            + " doesn't record which nodes have fetched the keys.");
        }
        terminal.printError(
                "Run 'corelink rotate-keys' again to resume. If a node is gone for good, remove it with 'corelink"
                        + " evict NODE'.");
        return ExitCode.INCOMPLETE;
    }

    /** Checks that the other nodes can fetch the new key. Without it, they would leave the cluster. It can take a moment longer to start than the rest of the server. */
    private void requireCa(Enrolment enrolment, Host host, int port)
            throws StoreException, JoinException, InterruptedException {
        Endpoint here = new Endpoint("127.0.0.1", port);
        CaMembership own = new CaMembership(enrolment.name(), Optional.of(here.toString()), enrolment.identity());
        RenewalClient client = new RenewalClient(here, own, host.clock());
        for (int retry = 0; retry < CA_RETRIES; retry++) {
            try {
                client.ping();
                return;
            } catch (JoinException e) {
                pause.of(Duration.ofSeconds(1));
            }
        }
        client.ping();
    }

    private static boolean isComplete(Keyring ring) {
        return ring.next().isEmpty() && ring.previous().isEmpty();
    }
}
