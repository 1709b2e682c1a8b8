package org.corelink.host.setup;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.corelink.feature.terminal.SetupState;
import org.corelink.gossip.Mode;
import org.corelink.host.setup.Membership.Standing;
import org.corelink.job.QueueEngine;

/**
 * Decides what setup does on each node, and why it must not begin. It only depends on what the nodes look like now, so a second run continues
 * an interrupted one.
 */
final class SetupPlan {
    /** For the package, its files beside the former ones, and the startup cache. */
    private static final long MIN_FREE_MIB = 500;

    /** From the median. Joining tolerates five minutes between two nodes. */
    private static final long MAX_CLOCK_SECONDS = 150;

    private final List<NodeFacts> nodes;
    private final List<PackageFile> packages;
    private final String command;
    private final boolean usesSlurm;
    private final Membership membership;
    private final Map<String, Standing> standings;

    /** {@code command} is the admin's command line, to which advice appends. {@code queue} is what {@code --queue} asks for. */
    SetupPlan(
            List<NodeFacts> nodes,
            List<PackageFile> packages,
            String command,
            boolean replacesCa,
            Optional<QueueEngine> queue) {
        usesSlurm = queue.map(QueueEngine.SLURM::equals).orElse(nodes.stream().anyMatch(NodeFacts::usesSlurm));
        this.nodes = nodes;
        this.packages = packages;
        this.command = command;
        membership = new Membership(nodes, replacesCa);
        standings = membership.standings();
    }

    List<NodeFacts> nodes() {
        return nodes;
    }

    String command() {
        return command;
    }

    Membership membership() {
        return membership;
    }

    SettingsPlan settings() {
        return new SettingsPlan(nodes, standings);
    }

    /** Whether the lab has Slurm afterward. */
    boolean usesSlurm() {
        return usesSlurm;
    }

    FirewallPlan firewalls() {
        return new FirewallPlan(nodes, caNode(), usesSlurm && nodes.size() > 1);
    }

    enum Action {
        INSTALL,
        UPGRADE,
        REINSTALL,
        RESTART,
        START,
        NONE;

        boolean needsPackage() {
            return this == INSTALL || this == UPGRADE || this == REINSTALL;
        }
    }

    static Action action(NodeFacts node) {
        if (!node.has("version")) {
            return Action.INSTALL;
        }
        if (node.has("older") || node.has("outdated")) {
            return Action.UPGRADE;
        }
        if (node.has("damaged")) {
            return Action.REINSTALL;
        }
        if (node.isActive() && node.state().isEmpty()) {
            return Action.RESTART;
        }
        return node.isActive() && node.get("UnitFileState").equals("enabled") ? Action.NONE : Action.START;
    }

    Optional<PackageFile> packageFor(NodeFacts node) {
        return packages.stream()
                .filter(file -> file.architecture().equals(node.get("architecture")))
                .findFirst();
    }

    Optional<NodeFacts> caNode() {
        return membership.caNode();
    }

    Standing standing(NodeFacts node) {
        return Objects.requireNonNull(standings.get(node.target()));
    }

    List<NodeFacts> joiners() {
        return nodes.stream().filter(node -> standing(node).joins()).toList();
    }

    boolean isFinished() {
        return nodes.stream()
                .allMatch(node -> action(node) == Action.NONE
                        && node.isEncrypted()
                        && standing(node) == Standing.MEMBER
                        && settings().copiesFor(node).isEmpty());
    }

    /** {@code lastStep} is what Slurm needs. */
    String describe(NodeFacts node, Optional<String> lastStep) {
        String version = packageFor(node).map(PackageFile::version).orElse("");
        List<String> steps = new ArrayList<>();
        switch (action(node)) {
            case INSTALL -> steps.add("install " + version);
            case UPGRADE -> steps.add("upgrade from " + node.get("version") + " to " + version);
            case REINSTALL -> steps.add("repair the installation");
            case RESTART -> steps.add("restart the service");
            case START -> steps.add("enable and start the service");
            case NONE -> {}
        }
        if (standing(node) != Standing.MEMBER) {
            steps.add(standing(node).step);
        } else if (node.state().isPresent() && !node.isEncrypted()) {
            steps.add("turn off unencrypted traffic");
        }
        settings().copiesFor(node).forEach(copy -> steps.add(copy.describe()));
        String own = list(steps);
        return lastStep.map(step -> steps.isEmpty() ? step : own + ". Then " + step)
                        .orElse(own)
                + (node.has("newer") ? " (it keeps its newer version " + node.get("version") + ")" : "");
    }

    private static String list(List<String> steps) {
        if (steps.size() < 2) {
            return steps.isEmpty() ? "nothing to do" : steps.getFirst();
        }
        String first = String.join(", ", steps.subList(0, steps.size() - 1));
        boolean needsComma = steps.size() > 2 || first.contains(" and ");
        return first + (needsComma ? ", and " : " and ") + steps.getLast();
    }

    /** What the admin should know, but doesn't stop setup. */
    List<String> warnings(BiFunction<NodeFacts, String, String> onNode) {
        return Stream.of(
                        membership.notes(command),
                        settings().notes(),
                        new AccountCheck(nodes).warnings(onNode),
                        firewalls().advice(onNode))
                .flatMap(List::stream)
                .toList();
    }

    /** {@code onNode} turns a command for a node into one that the admin can paste. */
    List<String> problems(BiFunction<NodeFacts, String, String> onNode) {
        List<String> problems = new ArrayList<>();
        for (NodeFacts node : nodes) {
            UnaryOperator<String> there = line -> onNode.apply(node, line);
            Stream.of(
                            packageProblem(node, there),
                            serviceProblem(node, there),
                            settingsProblem(node),
                            nameProblem(node),
                            clockProblem(node, there))
                    .flatMap(Optional::stream)
                    .forEach(problem -> problems.add(node.target() + ": " + problem));
        }
        membership.problem(command, onNode).ifPresent(problems::add);
        if (nodes.size() > 1 && !joiners().isEmpty() && firewalls().blocksJoining()) {
            problems.addAll(firewalls().advice(onNode));
        }
        // These would otherwise only be named once the others are fixed.
        if (!problems.isEmpty() && usesSlurm && nodes.stream().noneMatch(NodeFacts::usesSlurm)) {
            problems.addAll(new AccountCheck(nodes).slurmProblems(onNode));
        }
        return problems;
    }

    private Optional<String> packageProblem(NodeFacts node, UnaryOperator<String> there) {
        Optional<PackageFile> file = packageFor(node);
        if (!action(node).needsPackage()) {
            return Optional.empty();
        }
        if (file.isEmpty()) {
            return Optional.of("It needs a package for " + node.get("architecture")
                    + ". Add one with --package FILE, from a release or"
                    + " from ./corelink package on such a machine.");
        }
        if (node.has("newer")) {
            return Optional.of("Its version " + node.get("version")
                    + " is damaged, and setup never downgrades. Use a package that is at least as new.");
        }
        if (node.get("wish").equals("hold")) {
            return Optional.of("Its package is on hold. To allow the change, run: "
                    + there.apply("sudo apt-mark unhold corelink"));
        }
        if (node.number("glibc").filter(glibc -> glibc < file.get().glibc()).isPresent()) {
            return Optional.of("It has glibc 2." + node.get("glibc") + ", but the package needs 2."
                    + file.get().glibc()
                    + ". Build the package on the node with the oldest system, or use that of a release.");
        }
        return node.number("free").filter(free -> free >= MIN_FREE_MIB).isPresent()
                ? Optional.empty()
                : Optional.of(
                        "It needs " + MIN_FREE_MIB + " MiB of free space in /opt and /var. To see what it has, run: "
                                + there.apply("df -h /opt /var/cache /var/lib"));
    }

    private static Optional<String> serviceProblem(NodeFacts node, UnaryOperator<String> there) {
        if (node.get("UnitFileState").startsWith("masked")) {
            return Optional.of(
                    "Its service is masked. To allow it, run: " + there.apply("sudo systemctl unmask corelink"));
        }
        if (node.has("UnitFileState") && !node.has("version")) {
            return Optional.of(
                    "Its service isn't from the package. Stop it and remove its unit file, or leave this node out.");
        }
        if (node.isActive()) {
            return Optional.empty();
        }
        if (node.has("server")) {
            return Optional.of(
                    "CoreLink already runs there, in a terminal or a container. Stop it first. The service only keeps"
                            + " the options that you saved with --save. To find its process, run: "
                            + there.apply("sudo ss -ltnp sport 27104"));
        }
        if (node.has("busy-port")) {
            return Optional.of("Another program uses TCP port " + node.get("busy-port") + ". Stop it, or "
                    + (node.get("busy-port").equals("443")
                            ? "choose another port: " + there.apply(addSetting("port=8443"))
                            : "change the port in /etc/corelink.conf."));
        }
        return node.number("busy-gossip-port")
                .map(port -> "Another program uses UDP port " + port
                        + ". Stop it, or set gossip-port in /etc/corelink.conf on all nodes.");
    }

    /** The file's last line may lack its line feed. */
    static String addSetting(String line) {
        return "printf \"\\n" + line + "\\n\" | sudo tee -a /etc/corelink.conf";
    }

    private Optional<String> settingsProblem(NodeFacts node) {
        NodeFacts reference = caNode().orElse(nodes.getFirst());
        boolean isModeInTheWay = node.has("gossip")
                && !(node.isMember() && Mode.named(node.get("gossip")).equals(Optional.of(Mode.SEALED)));
        if (isModeInTheWay || node.has("gossip-keys")) {
            return Optional.of("Its /etc/corelink.conf sets " + (isModeInTheWay ? "gossip" : "gossip-keys")
                    + ", so setup can't turn on encryption. Remove that line, and restart the service if it's"
                    + " running.");
        }
        return node.get("gossip-port").equals(reference.get("gossip-port"))
                ? Optional.empty()
                : Optional.of(
                        "It uses gossip-port " + node.get("gossip-port") + ", but " + reference.target() + " uses "
                                + reference.get("gossip-port") + ". Set the same in /etc/corelink.conf on all nodes.");
    }

    private Optional<String> nameProblem(NodeFacts node) {
        Stream<String> named = nodes.stream()
                .takeWhile(other -> !other.equals(node))
                .filter(other -> node.isNamed(other.name()))
                .map(NodeFacts::target);
        Stream<String> online = caNode().flatMap(NodeFacts::state).stream()
                .flatMap(state -> state.peers().stream())
                .filter(peer -> !node.isMember()
                        && node.isNamed(peer.name())
                        && !node.addresses().contains(peer.address()))
                .map(SetupState.Peer::address);
        return Stream.concat(named, online)
                .findFirst()
                .map(other -> "It has the same hostname as " + other + ": " + node.name()
                        + ". If that is the same machine, name it once. Otherwise, rename one with hostnamectl.");
    }

    private Optional<String> clockProblem(NodeFacts node, UnaryOperator<String> there) {
        // This machine's clock settles a tie.
        long[] offsets = LongStream.concat(
                        nodes.stream().mapToLong(NodeFacts::clockOffset),
                        LongStream.of(0).limit(1 - nodes.size() % 2))
                .sorted()
                .toArray();
        long error = Math.abs(node.clockOffset() - offsets[offsets.length / 2]);
        return error <= MAX_CLOCK_SECONDS || joiners().isEmpty()
                ? Optional.empty()
                : Optional.of("Its clock differs from the others by " + error
                        + " seconds, so certificates could be refused. To set it, run: "
                        + there.apply("sudo timedatectl set-ntp true"));
    }
}
