package org.corelink.host.setup;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.feature.terminal.SetupState;
import org.corelink.gossip.Mode;
import org.corelink.host.machine.ClusterPorts;
import org.corelink.host.terminal.Terminal;
import org.corelink.shared.Impure;
import org.corelink.shared.text.ShellWord;

/** Waits until the nodes see each other. It only turns off unencrypted traffic if no online node needs it. */
@Impure
record ClusterCheck(SetupNodes nodes, SetupPlan plan, Terminal terminal) {
    private static final Duration TIMEOUT = Duration.ofSeconds(45);
    private static final Duration POLL = Duration.ofMillis(500);

    /** Returns each node's state. Empty if unencrypted traffic stays on. */
    Optional<List<SetupState>> finishEncryption() throws SetupException, InterruptedException {
        List<SetupState> states =
                await(state -> unseen(state).isEmpty() && state.gpus().isPresent());
        requireContact(states);
        List<SetupState.Peer> strangers = states.stream()
                .filter(state -> state.mode() != Mode.SEALED)
                .flatMap(state -> state.peers().stream())
                .filter(peer -> !peer.hasJoined()
                        && plan.nodes().stream()
                                .noneMatch(node -> node.addresses().contains(peer.address())))
                .distinct()
                .toList();
        if (!strangers.isEmpty()) {
            terminal.printError(
                    "The named nodes are online and have joined. Unencrypted traffic stays on, because these nodes"
                            + " would drop out: "
                            + strangers.stream().map(SetupState.Peer::name).collect(Collectors.joining(", ")) + ".");
            terminal.printError("To add them, run: " + plan.command()
                    + strangers.stream()
                            .map(peer -> " " + ShellWord.of(peer.address()))
                            .collect(Collectors.joining()));
            terminal.printError(
                    "To go on without them, run: " + caShell().commandLine("sudo corelink encrypt --all --force"));
            return Optional.empty();
        }
        if (states.stream().anyMatch(state -> state.mode() != Mode.SEALED)) {
            states = turnOffUnencrypted();
        }
        return Optional.of(states);
    }

    private NodeShell caShell() {
        return nodes.shell(plan.caNode().orElse(plan.nodes().getFirst()));
    }

    private List<SetupState> turnOffUnencrypted() throws SetupException, InterruptedException {
        nodes.progress(caShell(), "Turning off unencrypted traffic...");
        // The command's own check would only use what the CA node saw some seconds ago.
        caShell().require("Can't turn off unencrypted traffic.", "corelink", "encrypt", "--all", "--force");
        List<SetupState> states =
                await(state -> state.mode() == Mode.SEALED && unseen(state).isEmpty());
        requireContact(states);
        SetupException.requireNone(states.stream()
                .filter(state -> state.mode() != Mode.SEALED)
                .map(state ->
                        state.node() + ": It still accepts unencrypted traffic. " + String.join(" ", state.advice()))
                .toList());
        return states;
    }

    /** Each node's state when it meets the condition, or after the timeout. */
    private List<SetupState> await(Predicate<SetupState> condition) throws SetupException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        return nodes.onAll(shell -> {
            while (true) {
                SetupState state =
                        SetupState.read(shell.require("The service isn't responding.", "ask", SetupState.COMMAND)
                                .json()
                                .orElseThrow());
                if (condition.test(state) || System.nanoTime() - deadline > 0) {
                    return state;
                }
                Thread.sleep(POLL);
            }
        });
    }

    private List<NodeFacts> unseen(SetupState state) {
        return plan.nodes().stream()
                .filter(node -> !node.isNamed(state.node())
                        && state.peers().stream().noneMatch(peer -> peer.hasJoined() && node.isNamed(peer.name())))
                .toList();
    }

    private void requireContact(List<SetupState> states) throws SetupException {
        if (states.stream().allMatch(state -> unseen(state).isEmpty())) {
            return;
        }
        List<String> problems = new ArrayList<>();
        List<String> peerCommands = new ArrayList<>();
        for (int i = 0; i < states.size(); i++) {
            NodeShell shell = nodes.shell(plan.nodes().get(i));
            List<NodeFacts> unseen = unseen(states.get(i));
            if (!unseen.isEmpty()) {
                problems.add(shell.target() + ": It gets no encrypted traffic from "
                        + unseen.stream().map(NodeFacts::target).collect(Collectors.joining(", ")) + ". "
                        + String.join(" ", states.get(i).advice()));
                String peers = unseen.stream()
                        .map(node -> node.addresses().getFirst().replaceAll("[^0-9a-f.:]", ""))
                        .collect(Collectors.joining(","));
                peerCommands.add("  "
                        + shell.commandLine(
                                SetupPlan.addSetting("peer=" + peers) + " && sudo systemctl restart corelink"));
            }
        }
        List<String> firewalls = plan.firewalls().advice(nodes::commandLine);
        if (plan.nodes().stream().anyMatch(node -> plan.firewalls().blocks(node, ClusterPorts.Use.TRAFFIC))) {
            SetupException.requireNone(
                    Stream.concat(problems.stream(), firewalls.stream()).toList());
        }
        problems.addAll(firewalls);
        long port = plan.nodes().getFirst().number("gossip-port").orElseThrow();
        problems.add("Allow UDP ports " + port + " and " + (port + 1)
                + " between the nodes. If the network has no multicast, or the nodes are"
                + " in different subnets, list them as peers:");
        problems.addAll(peerCommands);
        SetupException.requireNone(problems);
    }
}
