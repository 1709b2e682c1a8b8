package org.corelink.host.setup;

import static org.corelink.shared.text.Plural.counted;

import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.feature.terminal.SetupState;
import org.corelink.gossip.Mode;
import org.corelink.host.machine.ClusterPorts;
import org.corelink.host.setup.Membership.Standing;
import org.corelink.host.setup.NodeShell.Reply;
import org.corelink.host.setup.SetupPlan.Action;
import org.corelink.host.terminal.Terminal;
import org.corelink.job.QueueEngine;
import org.corelink.shared.Impure;
import org.corelink.shared.JsonObject;
import org.corelink.shared.text.ShellWord;

/** Carries out a {@link SetupPlan} with the commands that an admin would type, so it adds no trust between nodes. */
@Impure
public final class ClusterSetup {
    private static final int BUSY = 75;
    private static final int UNREACHABLE = 4;
    private static final Duration BUSY_PAUSE = Duration.ofSeconds(5);
    private static final Duration DPKG_WAIT = Duration.ofMinutes(10);

    /** Linux may give the port to any outgoing connection, which keeps it for a minute after its end. */
    private static final Duration INVITE_PORT_WAIT = Duration.ofSeconds(70);

    private final SetupNodes nodes;
    private final Terminal terminal;
    private final List<PackageFile> packages;
    private final Options options;
    private final List<String> keptOut = new ArrayList<>();
    private SetupPlan plan;

    /**
     * What the admin has asked for.
     *
     * @param command the command line, to which advice appends
     * @param readmitted evicted nodes that may come back
     * @param queue empty to keep the present one
     */
    public record Options(
            String command,
            boolean allowsSecondCluster,
            boolean replacesCa,
            List<String> readmitted,
            Optional<QueueEngine> queue,
            boolean withoutCgroups) {}

    public ClusterSetup(SetupNodes nodes, Terminal terminal, List<PackageFile> packages, Options options) {
        this.nodes = nodes;
        this.terminal = terminal;
        this.packages = packages;
        this.options = options;
        plan = planFor(List.of());
    }

    private SetupPlan planFor(List<NodeFacts> facts) {
        return new SetupPlan(facts, packages, options.command, options.replacesCa, options.queue);
    }

    /**
     * Checks all nodes and prints the plan, without changing anything. Returns whether there's something to do.
     *
     * @param clusterAddresses this machine's, if it is in an encrypted cluster. A new node's firewall would hide that cluster
     */
    public boolean printPlan(List<InetAddress> clusterAddresses) throws SetupException, InterruptedException {
        survey();
        if (plan.membership().isNewCluster() && !options.allowsSecondCluster) {
            NodeFacts first = plan.nodes().getFirst();
            refuseSecondCluster(clusterAddresses.stream()
                    .filter(address -> FirewallPlan.networks(first).stream()
                            .anyMatch(lan -> lan.network().contains(address)))
                    .map(InetAddress::getHostAddress)
                    .toList());
            nodes.progress(nodes.shell(first), "Looking for an existing cluster...");
            refuseSecondCluster(nodes.shell(first)
                    .require(
                            "Can't listen for other nodes. If there are none, add --new-cluster.",
                            "listen",
                            first.get("gossip-port"))
                    .lines());
            if (plan.firewalls().blocks(first, ClusterPorts.Use.TRAFFIC)) {
                nodes.progress(
                        nodes.shell(first),
                        "Its firewall would hide one. If your lab has a cluster, name its CA node too.");
            }
        }
        SlurmSetup.Preview slurm = new SlurmSetup(nodes, terminal, options).preview(plan.nodes());
        int width = plan.nodes().stream()
                .mapToInt(node -> hardware(node).length())
                .max()
                .orElseThrow();
        for (NodeFacts node : plan.nodes()) {
            terminal.print(nodes.row(
                    node.target(),
                    hardware(node)
                            + " ".repeat(width - hardware(node).length() + 3)
                            + plan.describe(
                                    node, Optional.ofNullable(slurm.steps().get(node.target())))));
        }
        plan.warnings(nodes::commandLine).forEach(terminal::printProgress);
        slurm.notes().forEach(terminal::printProgress);
        return !plan.isFinished() || !slurm.steps().isEmpty();
    }

    /** Leaves out each evicted node that the admin doesn't confirm, by its name or in a question of its own. */
    public void confirmEvicted() {
        for (NodeFacts node : plan.nodes()) {
            boolean isReadmitted =
                    options.readmitted.stream().anyMatch(name -> name.equals(node.target()) || node.isNamed(name));
            if (plan.standing(node).needsConfirmation()
                    && !isReadmitted
                    && !terminal.confirm("Give " + node.target() + " the cluster's keys again?")) {
                nodes.leaveOut(node);
                keptOut.add(node.target() + " stays out, because it "
                        + (plan.standing(node) == Standing.EVICTED ? "was" : "may have been")
                        + " evicted. To let it back in, run: " + plan.command() + " --readmit "
                        + ShellWord.of(node.name()));
            }
        }
        plan = planFor(plan.nodes().stream().filter(nodes::has).toList());
    }

    /** A sentence for each evicted node that was left out. */
    public List<String> keptOut() {
        return keptOut;
    }

    private static String hardware(NodeFacts node) {
        return (node.isNamed(node.target().replaceFirst("^[^@]*+@", "")) ? "" : node.name() + ", ")
                + node.get("system")
                + node.state()
                        .flatMap(SetupState::gpus)
                        .or(() -> node.number("gpus"))
                        .map(count -> ", " + counted(count, "GPU"))
                        .orElse("");
    }

    private void survey() throws SetupException, InterruptedException {
        String[] request = Stream.concat(
                        Stream.of("facts", PackageFile.MIN_VERSION),
                        packages.stream().map(file -> file.architecture() + "=" + file.version()))
                .toArray(String[]::new);
        List<NodeFacts> facts = nodes.onAll(shell -> NodeFacts.parse(
                shell.target(),
                shell.require("Can't set up this node.", request).lines(),
                Instant.now()));
        plan = planFor(facts);
        SetupException.requireNone(plan.problems(nodes::commandLine));
        if (plan.membership().isNewCluster() && !options.allowsSecondCluster) {
            refuseSecondCluster(facts.stream()
                    .flatMap(node -> node.state().stream())
                    .flatMap(state -> state.otherCluster().stream())
                    .toList());
        }
    }

    private void refuseSecondCluster(List<String> senders) throws SetupException {
        // A demo on one of the nodes also encrypts its traffic.
        Optional<String> other = senders.stream()
                .filter(address -> !address.startsWith("127.")
                        && plan.nodes().stream()
                                .noneMatch(node -> node.addresses().contains(address)))
                .findFirst();
        if (other.isPresent()) {
            throw new SetupException("This network already has an encrypted cluster, with a node at " + other.get()
                    + ". If you want a separate one, add --new-cluster.\nTo join that cluster, name its node too: "
                    + plan.command() + " "
                    + ShellWord.of(other.get()));
        }
    }

    /** Returns false if unencrypted traffic stays on, because nodes that weren't named need it, or if Slurm is out of step. */
    public boolean apply() throws SetupException, InterruptedException {
        if (plan.nodes().stream().anyMatch(node -> SetupPlan.action(node) != Action.NONE)) {
            // A node that an earlier upgrade has left down comes first, so that the next one isn't lost too.
            nodes.change(
                    plan.nodes().stream()
                            .filter(node -> SetupPlan.action(node) != Action.UPGRADE)
                            .toList(),
                    this::bringUp);
            for (NodeFacts node : plan.nodes().stream()
                    .filter(each -> SetupPlan.action(each) == Action.UPGRADE)
                    .sorted(Comparator.comparing(NodeFacts::isActive))
                    .toList()) {
                bringUp(node);
            }
            survey();
        }
        replaceCa();
        SettingsTransfer settings = new SettingsTransfer(nodes, plan);
        settings.copy(SettingsPlan.ROLES);
        settings.skipUsedJobIds();
        shareKeys();
        ClusterCheck check = new ClusterCheck(nodes, plan, terminal);
        Optional<List<SetupState>> states = check.finishEncryption();
        if (states.isEmpty()) {
            options.queue.ifPresent(
                    _ -> terminal.printError("The queue wasn't changed. After that, run this command again."));
            return false;
        }
        // Without encryption, each node with these settings would send every alert.
        settings.copy(SettingsPlan.ALERTS);
        boolean isInStep = new SlurmSetup(nodes, terminal, options).apply(plan.nodes());

        new SetupReport(nodes, plan, terminal).print(states.get());
        return isInStep;
    }

    private void replaceCa() throws SetupException, InterruptedException {
        if (plan.membership().changesCa()) {
            NodeFacts node = plan.caNode().orElseThrow();
            nodes.shell(node).require("Can't write to /run.", "mark_new_ca");
            if (plan.standing(node) == Standing.NEW_CA) {
                createCa(nodes.shell(node));
            }
        }
    }

    private void createCa(NodeShell shell) throws SetupException, InterruptedException {
        nodes.progress(shell, "Replacing the CA...");
        shell.require("Can't replace the CA.", "replace_ca");
    }

    private void bringUp(NodeFacts node) throws SetupException, InterruptedException {
        NodeShell shell = nodes.shell(node);
        Action action = SetupPlan.action(node);
        if (action.needsPackage()) {
            install(shell, plan.packageFor(node).orElseThrow());
        }
        if (plan.standing(node) == Standing.NEW_CA && !node.has("issuer")) {
            // The service doesn't start with a damaged CA.
            createCa(shell);
        }
        if (action != Action.NONE) {
            nodes.progress(shell, "Starting...");
            shell.require(
                    "The service didn't start. For its whole log, run: "
                            + shell.commandLine("sudo journalctl -u corelink -e"),
                    "start_service",
                    // An upgrade has already restarted a running service.
                    action == Action.RESTART || !node.isActive() ? "restart" : "start");
        }
    }

    private void install(NodeShell shell, PackageFile file) throws SetupException, InterruptedException {
        nodes.progress(shell, "Copying the package...");
        shell.upload(file.path());
        nodes.progress(shell, "Installing...");
        Reply reply = retryWhileBusy(
                shell,
                DPKG_WAIT,
                "Waiting up to 10 minutes for another installation, such as an automatic update...",
                "install_package");
        if (!reply.hasCode(0)) {
            throw shell.failure("The installation failed.", reply);
        }
        reply.lines().forEach(line -> nodes.progress(shell, line));
    }

    private Reply retryWhileBusy(NodeShell shell, Duration limit, String progress, String... step)
            throws SetupException, InterruptedException {
        Reply reply = shell.call(step);
        if (reply.hasCode(BUSY)) {
            nodes.progress(shell, progress);
        }
        for (long left = limit.dividedBy(BUSY_PAUSE); reply.hasCode(BUSY) && left > 0; left--) {
            Thread.sleep(BUSY_PAUSE);
            reply = shell.call(step);
        }
        return reply;
    }

    private void shareKeys() throws SetupException, InterruptedException {
        List<NodeFacts> joiners = plan.joiners();
        for (NodeFacts node : plan.nodes()) {
            if (!joiners.contains(node)
                    && node.state().filter(state -> state.mode() == Mode.OPEN).isPresent()) {
                nodes.progress(nodes.shell(node), "Turning on encryption...");
                nodes.shell(node).require("Can't turn on encryption.", "corelink", "encrypt", "--gossip", "mixed");
            }
        }
        if (!joiners.isEmpty()) {
            NodeFacts caNode = plan.caNode().orElseThrow();
            JsonObject invitation = invite(caNode, joiners.size());
            nodes.change(joiners, node -> join(node, invitation, caNode.get("ca-port")));
        }
    }

    private JsonObject invite(NodeFacts caNode, int uses) throws SetupException, InterruptedException {
        NodeShell shell = nodes.shell(caNode);
        String port = caNode.get("invite-port");
        nodes.progress(shell, "Inviting...");
        Reply reply = retryWhileBusy(
                shell,
                INVITE_PORT_WAIT,
                "Waiting up to two minutes for TCP port " + port + ", which is in use...",
                "invite",
                Integer.toString(uses));
        if (reply.hasCode(BUSY)) {
            throw new SetupException(shell.target() + ": Can't invite the other nodes, because TCP port " + port
                    + " is in use. Stop the program that uses it, or set another invite-port in /etc/corelink.conf"
                    + " on this node. To find the program, run: "
                    + shell.commandLine("sudo ss -tanp sport " + ShellWord.of(port)));
        }
        if (!reply.hasCode(0)) {
            throw shell.failure("Can't invite the other nodes.", reply);
        }
        return reply.json().orElseThrow();
    }

    /** Only one of the CA node's addresses may be on this node's network. */
    private void join(NodeFacts node, JsonObject invitation, String caPort)
            throws SetupException, InterruptedException {
        NodeShell shell = nodes.shell(node);
        nodes.progress(shell, "Joining...");
        List<String> addresses = invitation.list("addresses", String.class);
        for (String address : addresses) {
            Reply reply = shell.call(
                    "join_cluster",
                    invitation.requiredText("token"),
                    address,
                    "--ca-hash=" + invitation.requiredText("caHash"),
                    "--ca-server=" + address.substring(0, address.lastIndexOf(':') + 1) + caPort,
                    "--merge");
            if (reply.hasCode(0)) {
                return;
            }
            if (!reply.hasCode(UNREACHABLE)) {
                throw shell.failure("Can't join the cluster.", reply);
            }
        }
        throw new SetupException(shell.target() + ": Can't reach the CA node at " + String.join(" or ", addresses)
                + ". Allow that TCP port in its firewall, and " + caPort + " for renewals.");
    }
}
