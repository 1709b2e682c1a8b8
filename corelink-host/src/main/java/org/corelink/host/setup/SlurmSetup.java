package org.corelink.host.setup;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.host.terminal.Terminal;
import org.corelink.job.QueueEngine;
import org.corelink.shared.Impure;

/**
 * Carries out a {@link SlurmPlan}. CoreLink only hands its jobs to Slurm once a job has run on each node, so after any failure the built-in
 * queue still works. Without {@code --queue}, it keeps a Slurm of its own in step. That comes after a repair or an upgrade, and is skipped
 * if the plan has a problem.
 */
@Impure
final class SlurmSetup {
    private static final Pattern DRAINED_NODE = Pattern.compile("([\\w.-]++) (.*+)");
    private static final String UNKNOWN_QUEUE =
            "Slurm's controller isn't responding, so it may still have waiting jobs."
                    + " Those won't start, and have to be submitted again. Running jobs go on and keep their GPUs,"
                    + " but lose their time limits, and can't start new steps with srun.";

    private final SetupNodes nodes;
    private final Terminal terminal;
    private final ClusterSetup.Options options;

    SlurmSetup(SetupNodes nodes, Terminal terminal, ClusterSetup.Options options) {
        this.nodes = nodes;
        this.terminal = terminal;
        this.options = options;
    }

    private boolean goesBack() {
        return options.queue().equals(Optional.of(QueueEngine.BUILTIN));
    }

    /** Empty if Slurm is none of this run's business. */
    private Optional<SlurmPlan> survey(List<NodeFacts> known) throws SetupException, InterruptedException {
        if (options.queue().isEmpty() && known.stream().noneMatch(node -> node.has("our-slurm") && node.usesSlurm())) {
            return Optional.empty();
        }
        String[] request = Stream.concat(
                        Stream.of("slurm_facts"), known.stream().map(SlurmConfig::name))
                .toArray(String[]::new);
        List<NodeFacts> facts = nodes.ask(
                known,
                node -> node.with(nodes.shell(node)
                        .require("Can't look at Slurm.", request)
                        .lines()));
        SlurmPlan plan = new SlurmPlan(facts, options.command(), options.withoutCgroups());
        // An upgrade of some nodes leaves Slurm alone.
        boolean isPartial = plan.unnamedProblem().isPresent() && facts.stream().allMatch(NodeFacts::usesSlurm);
        return options.queue().isEmpty() && isPartial ? Optional.empty() : Optional.of(plan);
    }

    /**
     * What a run does about Slurm.
     *
     * @param steps by each node's target
     */
    record Preview(Map<String, String> steps, List<String> notes) {}

    /** Throws an exception if what {@code --queue} asks for can't be done. */
    Preview preview(List<NodeFacts> known) throws SetupException, InterruptedException {
        Optional<SlurmPlan> found = survey(known);
        if (found.isEmpty()) {
            return new Preview(Map.of(), List.of());
        }
        SlurmPlan plan = found.get();
        if (goesBack()) {
            boolean isQueueKnown = requireNoJobs(plan);
            return new Preview(
                    leaving(plan).stream()
                            .collect(Collectors.toMap(
                                    NodeFacts::target, _ -> "return to the built-in queue, and stop Slurm")),
                    isQueueKnown ? List.of() : List.of(UNKNOWN_QUEUE));
        }
        List<String> problems = problems(plan);
        if (options.queue().isPresent()) {
            SetupException.requireNone(problems);
        }
        if (!problems.isEmpty()) {
            return new Preview(Map.of(), List.of(skipped(problems)));
        }
        List<String> notes = plan.steps().isEmpty() ? List.of() : plan.notes();
        return new Preview(
                plan.steps(),
                Stream.concat(notes.stream(), plan.warnings(nodes::commandLine).stream())
                        .toList());
    }

    private List<String> problems(SlurmPlan plan) {
        boolean mayMove = options.queue().isPresent() || options.replacesCa();
        Optional<String> move = mayMove ? Optional.empty() : plan.unaskedMove();
        return move.map(List::of).orElseGet(() -> plan.problems(nodes::commandLine));
    }

    private static String skipped(List<String> problems) {
        return "Slurm is left as it is until this is fixed:\n" + String.join("\n", problems);
    }

    /** Returns false if Slurm had to be left out of step. */
    boolean apply(List<NodeFacts> known) throws SetupException, InterruptedException {
        Optional<SlurmPlan> found = survey(known);
        if (found.isEmpty()) {
            return true;
        }
        SlurmPlan plan = found.get();
        if (goesBack()) {
            goBack(plan);
            return true;
        }
        List<String> problems = problems(plan);
        if (options.queue().isEmpty() && !problems.isEmpty()) {
            terminal.printProgress(skipped(problems));
            return false;
        }
        SetupException.requireNone(problems);
        if (!plan.steps().isEmpty()) {
            List<NodeFacts> installing =
                    plan.nodes().stream().filter(plan::needsInstallation).toList();
            nodes.change(installing, node -> install(node, plan.missingPackages(node)));
            configure(survey(known).orElseThrow());
            handOver(survey(known).orElseThrow());
        }
        terminal.print("Slurm runs the jobs, with its controller on " + SlurmConfig.name(plan.controller())
                + ". With --node any, they start on whichever node gets free.");
        printDrainedNodes(nodes.shell(plan.controller()));
        return true;
    }

    /** Somebody may have drained them on purpose, so they stay as they are. */
    private void printDrainedNodes(NodeShell controller) throws SetupException, InterruptedException {
        for (String line : controller.call("list_drained_nodes").lines()) {
            Matcher drained = DRAINED_NODE.matcher(line);
            if (drained.matches()) {
                terminal.print(drained.group(1) + " is drained in Slurm (" + drained.group(2)
                        + "), so it gets no jobs. To resume it, run: "
                        + controller.commandLine(
                                "sudo scontrol update NodeName=" + drained.group(1) + " State=RESUME"));
            }
        }
    }

    private void install(NodeFacts node, List<String> packages) throws SetupException, InterruptedException {
        NodeShell shell = nodes.shell(node);
        nodes.progress(shell, "Installing Slurm...");
        shell.require(
                "Can't install Slurm. If a download has failed, run: " + shell.commandLine("sudo apt-get update"),
                Stream.concat(Stream.of("install_slurm"), packages.stream()).toArray(String[]::new));
    }

    private void configure(SlurmPlan plan) throws SetupException, InterruptedException {
        SetupException.requireNone(plan.nodes().stream()
                .filter(node -> !node.has("has-gpu-list") || !node.has("hardware"))
                .map(node -> node.target()
                        + ": Can't read its CPUs or GPUs. It needs CoreLink 0.03.3, and this has to work: "
                        + nodes.commandLine(node, "sudo slurmd -C"))
                .toList());
        Map<String, String> files = plan.config().files();
        // Neither this reply nor the request with the key is ever quoted.
        NodeShell.Reply key = nodes.shell(plan.source()).call("read_munge_key");
        if (!key.hasCode(0) || key.lines().isEmpty()) {
            throw new SetupException(plan.source().target() + ": It has no key for munge. To create one, run: "
                    + nodes.commandLine(plan.source(), "sudo -u munge /usr/sbin/mungekey"));
        }
        List<NodeFacts> changed = plan.nodes().stream()
                .filter(node -> plan.needsRestart(node, files))
                .toList();
        nodes.change(changed, node -> {
            NodeShell shell = nodes.shell(node);
            nodes.progress(shell, "Configuring Slurm...");
            if (plan.needsKey(node)) {
                shell.require(
                        "Can't store munge's key.",
                        "write_munge_key",
                        key.lines().getLast());
            }
            for (String file : SlurmPlan.changedFiles(node, files)) {
                byte[] content = Objects.requireNonNull(files.get(file)).getBytes(StandardCharsets.UTF_8);
                shell.require(
                        "Can't write " + file + ".",
                        "write_slurm_file",
                        file,
                        Base64.getEncoder().encodeToString(content));
            }
        });
        // The controller keeps the GPU types that a node first reports to it, so it restarts after all nodes.
        SetupNodes.Change start = node -> start(node, plan.daemons(node));
        nodes.change(changed.stream().filter(node -> !plan.isController(node)).toList(), start);
        nodes.change(changed.stream().filter(plan::isController).toList(), start);
    }

    private void start(NodeFacts node, List<String> daemons) throws SetupException, InterruptedException {
        NodeShell shell = nodes.shell(node);
        nodes.progress(shell, "Starting Slurm...");
        shell.require(
                "Slurm didn't start. For its whole log, run: "
                        + shell.commandLine("sudo journalctl -u " + String.join(" -u ", daemons) + " -e"),
                Stream.concat(Stream.of("start_slurm"), daemons.stream()).toArray(String[]::new));
    }

    private void handOver(SlurmPlan plan) throws SetupException, InterruptedException {
        // Somebody may have submitted a job in the meantime.
        SetupException.requireNone(plan.problems(nodes::commandLine));
        NodeShell controller = nodes.shell(plan.controller());
        for (NodeFacts node : plan.nodes()) {
            String log = " For its log, run: " + nodes.commandLine(node, "sudo journalctl -u slurmd -e");
            controller.require(
                    "Slurm can't use " + node.target() + "." + log, "await_slurm_node", SlurmConfig.name(node));
            if (!node.usesSlurm()) {
                nodes.progress(nodes.shell(node), "Trying a job...");
                controller.require(
                        "A job failed on " + node.target() + "." + log,
                        "try_slurm_job",
                        SlurmConfig.name(node),
                        Integer.toString(SlurmConfig.gpuCount(node)));
            }
        }
        setQueue(plan.nodes().stream().filter(node -> !node.usesSlurm()).toList(), "slurm");
    }

    private void setQueue(List<NodeFacts> changing, String queue) throws SetupException, InterruptedException {
        nodes.change(changing, node -> {
            nodes.progress(nodes.shell(node), "Setting queue = " + queue + "...");
            nodes.shell(node).require("Can't change the queue.", "set_queue", queue);
        });
    }

    private static List<NodeFacts> leaving(SlurmPlan plan) {
        return plan.nodes().stream()
                .filter(node -> node.usesSlurm()
                        || (node.has("our-slurm")
                                && !node.keysAfter("active/slurm").isEmpty()))
                .toList();
    }

    /** Returns false if the controller can't be asked. A lab that has lost it can go back beside its running jobs. */
    private boolean requireNoJobs(SlurmPlan plan) throws SetupException, InterruptedException {
        if (leaving(plan).isEmpty()) {
            return true;
        }
        SetupException.requireNone(plan.foreignProblems());
        SetupException.requireNone(plan.unnamedProblem().stream().toList());
        List<NodeShell.Reply> replies = nodes.onAll(shell -> shell.call("list_slurm_jobs"));
        List<String> jobs = replies.stream()
                .filter(reply -> reply.hasCode(0))
                .flatMap(reply -> reply.lines().stream())
                .distinct()
                .toList();
        if (!jobs.isEmpty()) {
            throw new SetupException("Slurm still has jobs: " + SlurmPlan.shorten(jobs)
                    + ". Wait for them, or have them killed. To see them, run: corelink jobs");
        }
        return replies.stream().anyMatch(reply -> reply.hasCode(0));
    }

    private void goBack(SlurmPlan plan) throws SetupException, InterruptedException {
        requireNoJobs(plan);
        setQueue(plan.nodes().stream().filter(NodeFacts::usesSlurm).toList(), "builtin");
        // Until the last node had changed, it could still submit.
        requireNoJobs(plan);
        nodes.change(leaving(plan), node -> {
            nodes.progress(nodes.shell(node), "Stopping Slurm...");
            nodes.shell(node).require("Can't stop Slurm.", "stop_slurm");
        });
        terminal.print("Each node has its own queue. No package or configuration of Slurm was removed.");
    }
}
