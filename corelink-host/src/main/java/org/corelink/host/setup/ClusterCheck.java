package org.corelink.host.setup;

import static org.corelink.shared.text.Plural.counted;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.corelink.feature.terminal.SetupState;
import org.corelink.gossip.Mode;
import org.corelink.host.terminal.Terminal;
import org.corelink.shared.Impure;
import org.corelink.shared.JsonObject;
import org.corelink.shared.text.ShellWord;

/** The end of a setup. It only turns off unencrypted traffic if no online node needs it, and only reports what the nodes themselves see. */
@Impure
record ClusterCheck(SetupNodes nodes, SetupPlan plan, Terminal terminal) {
    private static final Duration TIMEOUT = Duration.ofSeconds(45);
    private static final Duration POLL = Duration.ofMillis(500);

    /** Returns whether all traffic is encrypted. */
    boolean finish() throws SetupException, InterruptedException {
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
            return false;
        }
        if (states.stream().anyMatch(state -> state.mode() != Mode.SEALED)) {
            states = turnOffUnencrypted();
        }
        printSummary(states);
        checkJobs(states);
        return true;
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

    private void requireContact(List<SetupState> states) throws SetupException, InterruptedException {
        if (states.stream().allMatch(state -> unseen(state).isEmpty())) {
            return;
        }
        List<NodeShell.Reply> firewalls = nodes.onAll(shell -> shell.call("check_firewall"));
        List<String> problems = new ArrayList<>();
        List<String> peerCommands = new ArrayList<>();
        for (int i = 0; i < states.size(); i++) {
            NodeShell shell = nodes.shell(plan.nodes().get(i));
            List<NodeFacts> unseen = unseen(states.get(i));
            if (!unseen.isEmpty()) {
                problems.add(shell.target() + ": It gets no encrypted traffic from "
                        + unseen.stream().map(NodeFacts::target).collect(Collectors.joining(", ")) + ". "
                        + String.join(" ", states.get(i).advice())
                        + firewalls.get(i).quote());
                String peers = unseen.stream()
                        .map(node -> node.addresses().getFirst().replaceAll("[^0-9a-f.:]", ""))
                        .collect(Collectors.joining(","));
                peerCommands.add("  "
                        + shell.commandLine(
                                SetupPlan.addSetting("peer=" + peers) + " && sudo systemctl restart corelink"));
            }
        }
        long port = plan.nodes().getFirst().number("gossip-port").orElseThrow();
        problems.add("Allow UDP ports " + port + " and " + (port + 1)
                + " between the nodes. If the network has no multicast, or the nodes are"
                + " in different subnets, list them as peers:");
        problems.addAll(peerCommands);
        SetupException.requireNone(problems);
    }

    private void printSummary(List<SetupState> states) throws SetupException, InterruptedException {
        terminal.print((states.size() == 1 ? "1 node is" : states.size() + " nodes are")
                + " online and encrypted, with "
                + counted(
                        states.stream()
                                .mapToLong(state -> state.gpus().orElse(0L))
                                .sum(),
                        "GPU") + ".");
        int online = states.getFirst().peers().size() + 1;
        if (online > states.size()) {
            terminal.print("With those that you didn't name, the cluster has " + online + " online nodes.");
        }
        for (int i = 0; i < states.size(); i++) {
            if (states.get(i).gpus().filter(count -> count > 0).isEmpty()) {
                terminal.print(states.get(i).node() + " hasn't reported a GPU. To check its driver, run: "
                        + nodes.shell(plan.nodes().get(i)).commandLine("sudo corelink check"));
            }
        }
        NodeShell first = nodes.shell(plan.nodes().getFirst());
        // A link is a credential, so it only goes to a terminal.
        Optional<JsonObject> link =
                terminal.isInteractive() ? first.call("corelink_login").json() : Optional.empty();
        terminal.print(link.map(json -> "Sign in within 5 minutes: " + json.requiredText("url"))
                .orElse("The web UI is at " + states.getFirst().url() + ". For a sign-in link, run: "
                        + first.commandLine("sudo corelink login")));
    }

    /** Tries what {@code run --node any} needs, as the account that has logged in. */
    private void checkJobs(List<SetupState> states) throws SetupException, InterruptedException {
        if (states.size() == 1) {
            return;
        }
        NodeFacts origin = plan.nodes().stream()
                .filter(node -> nodes.shell(node).isLocal())
                .findFirst()
                .orElse(plan.nodes().getFirst());
        NodeShell from = nodes.shell(origin);
        nodes.change(plan.nodes(), node -> nodes.shell(node).leaveRoot());
        NodeShell.Reply marker = from.call("mark_home");
        String user = from.call("own_name").lines().getLast();
        List<String> unshared = new ArrayList<>();
        List<String> logins = new ArrayList<>();
        for (NodeFacts node :
                plan.nodes().stream().filter(each -> !each.equals(origin)).toList()) {
            if (!marker.hasCode(0)
                    || !nodes.shell(node)
                            .call("has_file", marker.lines().getLast())
                            .hasCode(0)) {
                unshared.add(node.name());
            }
            SetupState.Peer peer = states.get(plan.nodes().indexOf(origin)).peers().stream()
                    .filter(each -> node.isNamed(each.name()))
                    .findFirst()
                    .orElseThrow();
            String[] portAndUser = nodes.shell(node)
                    .call("describe_login", user)
                    .lines()
                    .getLast()
                    .split(" ", 2);
            NodeShell.Reply login = from.call("try_ssh", peer.name(), peer.address(), portAndUser[0], portAndUser[1]);
            if (!login.hasCode(0)) {
                logins.add(login.lines().getLast());
            }
        }
        if (!logins.isEmpty()) {
            terminal.print("For --node any, you need SSH logins without a password from " + origin.name()
                    + ". To set up the missing ones, run:");
            terminal.print("  "
                    + from.commandLine("test -e ~/.ssh/id_ed25519 || ssh-keygen -t ed25519 -f ~/.ssh/id_ed25519; "
                            + String.join("; ", logins)));
        }
        if (!unshared.isEmpty()) {
            terminal.print("Your home directory on " + origin.name()
                    + (marker.hasCode(0) ? " isn't" : " isn't writable, and may not be") + " shared with "
                    + String.join(", ", unshared)
                    + ". Clone your project to the same path there, and submit jobs with --node any --snapshot.");
        } else if (logins.isEmpty()) {
            terminal.print("Your jobs can use all these nodes with --node any: SSH works from " + origin.name()
                    + ", and your home directory is shared.");
        }
    }
}
