package org.corelink.host.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.corelink.feature.maintenance.OtherHost;
import org.corelink.feature.maintenance.WakePacket;
import org.corelink.feature.maintenance.WokenHosts;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.cli.PortOptions.ConsolePortOption;
import org.corelink.host.terminal.ClusterSource;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.host.terminal.LocalConsoleClient;
import org.corelink.host.terminal.Terminal;
import org.corelink.host.terminal.WakeList;
import org.corelink.shared.text.TypedDuration;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code --wake}: sends Wake-on-LAN packets until a node runs. */
final class WakeCommand extends HostCommand {
    private static final System.Logger LOG = System.getLogger(WakeCommand.class.getName());
    private static final Duration STEP = Duration.ofSeconds(2);

    /** Some cards miss a packet while their host shuts down. */
    private static final int STEPS_PER_PACKET = 5;

    @Parameters(paramLabel = "NODE", description = "Name or ID of the node.")
    private String node = "";

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "Wait up to this long for the node to come online, such as 10m (default: 5m).")
    private String timeout = "5m";

    @Mixin
    private final ConsolePortOption port = new ConsolePortOption();

    @Override
    void check(Host host) {
        if (TypedDuration.parse(timeout).isEmpty()) {
            throw invalid("\"" + timeout + "\" isn't a duration. Use --timeout 5m or --timeout 90s");
        }
    }

    @Override
    ExitCode run(CommandContext context) throws ConsoleException, IOException, StoreException, InterruptedException {
        Terminal terminal = context.terminal();
        ClusterSource source = new ClusterAccess(context).open(port.number);
        try (var _ = source.client()) {
            WakeList list = WakeList.of(source);
            OtherHost other = list.find(node);
            if (other.isAlive()) {
                terminal.print(other.name() + " is already online.");
                return ExitCode.DONE;
            }
            List<String> used = WakePacket.send(other.addresses(), list.interfaces());
            if (used.isEmpty()) {
                terminal.printError("This node has no network interface that can send Wake-on-LAN packets. Wake "
                        + other.name() + " from another node.");
                return ExitCode.FAILED;
            }
            terminal.printProgress("Sent a Wake-on-LAN packet to " + other.name() + " on " + String.join(", ", used)
                    + ". Waiting for it to come online.");
            if (!isAwake(source, other, used)) {
                terminal.printError(
                        other.name() + " didn't come online within " + timeout + ". Check that Wake-on-LAN is enabled"
                                + " in its firmware and on its network interface: ethtool -s eth0 wol g");
                return ExitCode.FAILED;
            }
            terminal.print(other.name() + " is online.");
            store(context, source, other);
            return ExitCode.DONE;
        }
    }

    /** Waits, and repeats the packet. */
    private boolean isAwake(ClusterSource source, OtherHost other, List<String> interfaces)
            throws ConsoleException, InterruptedException {
        Instant last = Instant.now().plus(TypedDuration.parse(timeout).orElseThrow());
        for (int step = 1; Instant.now().isBefore(last); step++) {
            Thread.sleep(STEP);
            if (WakeList.of(source).find(other.id()).isAlive()) {
                return true;
            }
            if (step % STEPS_PER_PACKET == 0) {
                var _ = WakePacket.send(other.addresses(), interfaces);
            }
        }
        return false;
    }

    /** The console announces this, so that the node is listed as sleeping when it is off. */
    private void store(CommandContext context, ClusterSource source, OtherHost other) throws InterruptedException {
        try {
            ClusterAccess access = new ClusterAccess(context);
            // Without a local endpoint, the lookup would create a data directory.
            if (source.client() instanceof LocalConsoleClient || Files.exists(context.folder())) {
                Path data = access.dataDirectory(port.number);
                new WokenHosts(data).add(other.addresses(), Instant.now());
            }
        } catch (IOException | StoreException | ConsoleException e) {
            // The folder belongs to the user of the console.
            LOG.log(System.Logger.Level.DEBUG, "Can't record that the node was woken.", e);
        }
    }
}
