package org.corelink.host.setup;

import static org.corelink.host.setup.SlurmConfig.name;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.feature.terminal.SetupState;
import org.corelink.host.machine.ClusterPorts.Use;
import org.corelink.shared.text.ShellWord;

/**
 * Decides what Slurm needs on each node, and why it can't be set up. Like {@link SetupPlan}, it only depends on what the nodes look like now.
 *
 * @param command the admin's command line, to which advice appends
 */
record SlurmPlan(List<NodeFacts> nodes, String command, boolean withoutCgroups) {
    /** The first one that knows cgroup v2. */
    private static final String MIN_RELEASE = "22.05";

    private static final int MAX_LISTED_JOBS = 5;

    private static Optional<String> controllerName(NodeFacts node) {
        return SlurmConfig.read(node, SlurmConfig.SLURM).value("SlurmctldHost");
    }

    private Optional<NodeFacts> named(String name) {
        return nodes.stream().filter(node -> name(node).equals(name)).findFirst();
    }

    /** A former controller that has come back still names itself. */
    private Optional<String> presentController() {
        return nodes.stream()
                .filter(node -> controllerName(node).isPresent())
                .max(Comparator.comparingLong(SlurmConfig::firstJobId))
                .flatMap(SlurmPlan::controllerName);
    }

    /** It stays where it is. If that node wasn't named, the first one takes over. */
    NodeFacts controller() {
        return presentController().flatMap(this::named).orElse(nodes.getFirst());
    }

    /** A controller that is only switched off still has its queue, so the admin has to ask for a move. */
    Optional<String> unaskedMove() {
        return presentController()
                .filter(name -> named(name).isEmpty())
                .map(name -> "Slurm's controller is on " + name
                        + ". Name that node too. If it is lost, move the controller to "
                        + controller().target() + ": " + command + " --queue slurm");
    }

    /** The node with the admin's lines and munge's key. That is the controller, unless it has been replaced. */
    NodeFacts source() {
        NodeFacts controller = controller();
        return Stream.concat(Stream.of(controller), nodes.stream())
                .filter(node -> node.usesSlurm() && controllerName(node).isPresent())
                .findFirst()
                .orElse(controller);
    }

    SlurmConfig config() {
        return new SlurmConfig(nodes, controller(), source(), withoutCgroups);
    }

    boolean isController(NodeFacts node) {
        return node.target().equals(controller().target());
    }

    /** In the order in which they start. */
    List<String> daemons(NodeFacts node) {
        return isController(node) ? List.of("slurmd", "slurmctld") : List.of("slurmd");
    }

    List<String> missingPackages(NodeFacts node) {
        return Stream.concat(Stream.of("munge", "slurm-client"), daemons(node).stream())
                .filter(name -> !node.has("installed/" + name))
                .toList();
    }

    boolean needsInstallation(NodeFacts node) {
        return !missingPackages(node).isEmpty() || !node.has("our-slurm");
    }

    boolean needsKey(NodeFacts node) {
        return !node.get("munge-key").equals(source().get("munge-key"));
    }

    /** Those of {@code files} that the node doesn't have like this. */
    static List<String> changedFiles(NodeFacts node, Map<String, String> files) {
        return files.keySet().stream()
                .filter(file -> !SlurmConfig.read(node, file).text().equals(files.get(file)))
                .sorted()
                .toList();
    }

    boolean needsRestart(NodeFacts node, Map<String, String> files) {
        boolean isUp =
                node.has("active/munge") && daemons(node).stream().allMatch(daemon -> node.has("active/" + daemon));
        return !isUp
                || !node.has("slurm-applied")
                || needsKey(node)
                || !changedFiles(node, files).isEmpty();
    }

    /** A line of the plan for each node that has something to do, by its target. */
    Map<String, String> steps() {
        Map<String, String> files = config().files();
        boolean isIncomplete = nodes.stream().anyMatch(node -> needsInstallation(node) || !node.has("has-gpu-list"));
        Map<String, String> steps = new LinkedHashMap<>();
        for (NodeFacts node : nodes) {
            String role = isController(node) ? " with its controller" : "";
            if (!node.usesSlurm() || needsInstallation(node)) {
                steps.put(
                        node.target(),
                        "set up Slurm " + SlurmConfig.release(node) + role + ", try a job, and hand it the queue");
            } else if (isIncomplete || needsRestart(node, files)) {
                steps.put(node.target(), "update Slurm's configuration" + role + ", and restart it");
            }
        }
        return steps;
    }

    private boolean isNew() {
        return nodes.stream().noneMatch(NodeFacts::usesSlurm);
    }

    /** A lab that already has Slurm isn't kept from its updates by these. */
    List<String> warnings(BiFunction<NodeFacts, String, String> onNode) {
        return isNew() ? List.of() : new AccountCheck(nodes).gidProblems(onNode);
    }

    List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (isNew()) {
            notes.add("With Slurm, a waiting job of --node any starts on whichever node gets free, and users of run -d"
                    + " still take turns. You lose reserve, run --for, --share and --max-running, and the pause of a"
                    + " GPU that fails jobs. No job starts while the controller's node is down.");
        }
        if (isNew() || !SlurmConfig.read(source(), SlurmConfig.SLURM).text().contains("bf_window=")) {
            notes.add("The jobs of run --param get a time limit of four weeks, so that Slurm can keep GPUs for a larger"
                    + " job. --time none lifts it. A job for several GPUs can still wait long behind jobs without"
                    + " a limit.");
        }
        if (config().hasLostState()) {
            notes.add("The former controller's queue is lost, so its waiting jobs have to be submitted again.");
        }
        if (withoutCgroups) {
            notes.add("Without cgroups, a job can use GPUs that it wasn't given, and can leave processes behind.");
        }
        List<String> partial = new AccountCheck(nodes).missingSomewhere();
        if (!partial.isEmpty()) {
            notes.add("These accounts don't exist on all nodes, so their jobs fail on the others: "
                    + String.join(", ", partial) + ".");
        }
        return notes;
    }

    List<String> problems(BiFunction<NodeFacts, String, String> onNode) {
        List<String> foreign = foreignProblems();
        if (!foreign.isEmpty()) {
            return foreign;
        }
        List<String> problems = new ArrayList<>();
        // The other nodes' files are replaced anyway.
        if (source().has("slurm-error")) {
            problems.add(source().target() + ": Slurm can't read /etc/slurm/slurm.conf (" + source().get("slurm-error")
                    + "). Correct it now, because jobs that Slurm starts there fail until you do.");
        }
        for (NodeFacts node : nodes) {
            UnaryOperator<String> there = line -> onNode.apply(node, line);
            Stream.of(releaseProblem(node, there), cgroupProblem(node), nameProblem(node, there), gpuProblem(node))
                    .flatMap(Optional::stream)
                    .forEach(problem -> problems.add(node.target() + ": " + problem));
        }
        AccountCheck accounts = new AccountCheck(nodes);
        problems.addAll(isNew() ? accounts.slurmProblems(onNode) : accounts.uidProblems(onNode));
        FirewallPlan firewalls = new FirewallPlan(nodes, Optional.empty(), true);
        if (nodes.size() > 1 && nodes.stream().anyMatch(node -> firewalls.blocks(node, Use.SLURM))) {
            problems.addAll(firewalls.advice(onNode));
        }
        unnamedProblem().ifPresent(problems::add);
        return problems;
    }

    List<String> foreignProblems() {
        return nodes.stream()
                .filter(node -> node.has("other-slurm"))
                .map(node -> node.target() + ": It has a Slurm that setup didn't configure (" + node.get("other-slurm")
                        + "), so that stays as it is. Set queue = slurm or queue = builtin in /etc/corelink.conf"
                        + " yourself, and restart CoreLink.")
                .toList();
    }

    /** All nodes need the same files, and none may be left with a controller that has stopped. */
    Optional<String> unnamedProblem() {
        Set<String> known =
                SlurmConfig.read(source(), SlurmConfig.SLURM).nodeLines().keySet();
        List<String> online = nodes.stream()
                .flatMap(node -> node.peers().stream())
                .map(peer -> peer.name().split("\\.", 2)[0])
                .filter(name -> known.contains(name) && named(name).isEmpty())
                .distinct()
                .toList();
        return online.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Slurm has more online nodes. Name them too: " + command + " " + String.join(" ", online));
    }

    private Optional<String> releaseProblem(NodeFacts node, UnaryOperator<String> there) {
        String release = SlurmConfig.release(node);
        String wanted = SlurmConfig.release(controller());
        if (release.isEmpty()) {
            return Optional.of(
                    "apt has no package slurmd. On Ubuntu, it's in universe. To read the package lists, run: "
                            + there.apply("sudo apt-get update"));
        }
        if (release.compareTo(MIN_RELEASE) < 0) {
            return Optional.of("It has Slurm " + release
                    + ", which can't use cgroup v2. Upgrade it to Debian 12 or Ubuntu 24.04," + " or leave it out.");
        }
        return wanted.isEmpty() || release.equals(wanted)
                ? Optional.empty()
                : Optional.of(
                        "It has Slurm " + release + ", but " + controller().target() + " has " + wanted
                                + ", and a job can start on any node from any other. Upgrade to the same system, or"
                                + " leave it out.");
    }

    private Optional<String> cgroupProblem(NodeFacts node) {
        if (!config().usesCgroups() || node.get("cgroups").matches("v[12]")) {
            return Optional.empty();
        }
        return Optional.of("Slurm can't use its cgroups, because "
                + (node.get("cgroups").equals("mixed") ? "both v1 and v2 are mounted" : "controllers are missing")
                + ". Boot it with only cgroup v2. To go without, run: " + command + " --no-cgroups");
    }

    private Optional<String> nameProblem(NodeFacts node, UnaryOperator<String> there) {
        if (!name(node).matches("[A-Za-z0-9][\\w-]*+")) {
            return Optional.of("Slurm can't use its hostname. Rename it with hostnamectl.");
        }
        List<NodeFacts> unresolved =
                nodes.stream().filter(other -> !resolves(node, other)).toList();
        if (unresolved.isEmpty()) {
            return Optional.empty();
        }
        String entries = unresolved.stream()
                .map(other -> " -e " + ShellWord.of("1i " + address(node, other) + " " + name(other)))
                .collect(Collectors.joining());
        return Optional.of(
                "It doesn't find " + unresolved.stream().map(SlurmConfig::name).collect(Collectors.joining(", "))
                        + " under that name. Correct your DNS, or with fixed IP addresses, run: "
                        + there.apply("sudo sed -i" + entries + " /etc/hosts"));
    }

    /** Debian and Ubuntu give a node's own name a loopback address. */
    private static boolean resolves(NodeFacts node, NodeFacts other) {
        List<String> found = List.of(node.get("address/" + name(other)).split(" ", -1));
        boolean isSelf = node.target().equals(other.target());
        return found.stream()
                .anyMatch(address -> other.addresses().contains(address) || (isSelf && address.startsWith("127.")));
    }

    private static String address(NodeFacts node, NodeFacts other) {
        return node.peers().stream()
                .filter(peer -> other.isNamed(peer.name()))
                .map(SetupState.Peer::address)
                .findFirst()
                .orElse(other.addresses().getFirst());
    }

    /** Slurm would give these jobs' GPUs to others. A new controller kills the jobs that it doesn't know. */
    private Optional<String> gpuProblem(NodeFacts node) {
        if (node.has("gpu-problem")) {
            return Optional.of(node.get("gpu-problem"));
        }
        if (!node.has("jobs") || (node.usesSlurm() && !config().hasLostState())) {
            return Optional.empty();
        }
        return Optional.of("It has jobs that Slurm wouldn't know about: "
                + shorten(List.of(node.get("jobs").split(" ", -1)))
                + ". Wait for them, or have them killed. To see them, run: corelink jobs");
    }

    static String shorten(List<String> jobs) {
        return jobs.stream().limit(MAX_LISTED_JOBS).collect(Collectors.joining(", "))
                + (jobs.size() > MAX_LISTED_JOBS ? " and " + (jobs.size() - MAX_LISTED_JOBS) + " more" : "");
    }
}
