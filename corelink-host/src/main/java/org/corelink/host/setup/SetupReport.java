package org.corelink.host.setup;

import static org.corelink.shared.text.Plural.counted;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.corelink.feature.terminal.SetupState;
import org.corelink.host.machine.ClusterPorts.Use;
import org.corelink.host.terminal.Terminal;
import org.corelink.shared.Impure;
import org.corelink.shared.JsonObject;

/** The end of a setup. It only reports what the nodes themselves see, and what it has tried. */
@Impure
record SetupReport(SetupNodes nodes, SetupPlan plan, Terminal terminal) {
    private static final int CONNECT_MILLIS = 3_000;
    private static final int HTTPS_PORT = 443;
    private static final int TIMED_OUT = 124;

    void print(List<SetupState> states) throws SetupException, InterruptedException {
        printSummary(states);
        plan.firewalls().advice(nodes::commandLine).forEach(terminal::printProgress);
        checkRenewals(states);
        printWebUi(states.getFirst());
        if (plan.membership().changesCa()) {
            terminal.print("Browsers and scripts need the new CA certificate. For the steps, run: "
                    + nodes.commandLine(plan.caNode().orElseThrow(), "sudo corelink get-ca"));
        }
        checkJobs(states);
    }

    /** A firewall can also be in a place whose rules setup can't read. */
    private void checkRenewals(List<SetupState> states) throws SetupException, InterruptedException {
        Optional<NodeFacts> ca = plan.caNode().filter(node -> !plan.firewalls().blocks(node, Use.RENEWAL));
        if (ca.isEmpty()) {
            return;
        }
        String port = ca.get().get("ca-port");
        nodes.change(plan.nodes(), node -> {
            Optional<String> endpoint = states.get(plan.nodes().indexOf(node)).peers().stream()
                    .filter(peer -> ca.get().isNamed(peer.name()))
                    .map(peer -> peer.address() + ":" + port)
                    .findFirst();
            if (endpoint.isPresent()
                    && nodes.shell(node).call("can_connect", endpoint.get()).hasCode(TIMED_OUT)) {
                terminal.printProgress(node.target() + ": It can't reach " + endpoint.get()
                        + ", so its certificate will" + " expire. Allow that TCP port in the CA node's firewall.");
            }
        });
    }

    private void printWebUi(SetupState state) throws SetupException, InterruptedException {
        NodeFacts node = plan.nodes().getFirst();
        String login = nodes.commandLine(node, "sudo corelink login");
        if (!isReachable(URI.create(state.url()))) {
            terminal.print("This machine can't reach the web UI at " + state.url() + ". Check that name, the route and "
                    + node.target() + "'s firewall. Then, for a sign-in link, run: " + login);
            return;
        }
        if (plan.firewalls().blocks(node, Use.WEB)) {
            terminal.print("Other machines can't open the web UI until its port is open in the firewall.");
        }
        // A link is a credential, so it only goes to a terminal.
        Optional<JsonObject> link = terminal.isInteractive()
                ? nodes.shell(node).call("corelink_login").json()
                : Optional.empty();
        terminal.print(link.map(json -> "Sign in within 5 minutes: " + json.requiredText("url"))
                .orElse("The web UI is at " + state.url() + ". For a sign-in link, run: " + login));
    }

    private static boolean isReachable(URI url) {
        try (Socket socket = new Socket()) {
            int port = url.getPort() < 0 ? HTTPS_PORT : url.getPort();
            socket.connect(new InetSocketAddress(url.getHost(), port), CONNECT_MILLIS);
            return true;
        } catch (IOException | IllegalArgumentException _) {
            return false;
        }
    }

    private void printSummary(List<SetupState> states) {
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
            // With Slurm, only logs and rerun need SSH, and only without a shared home.
            if (plan.usesSlurm() && !unshared.contains(node.name())) {
                continue;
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
            terminal.print((plan.usesSlurm() ? "For logs and rerun" : "For --node any")
                    + ", you need SSH logins without a password from " + origin.name()
                    + ". To set up the missing ones, run:");
            terminal.print("  "
                    + from.commandLine("test -e ~/.ssh/id_ed25519 || ssh-keygen -t ed25519 -f ~/.ssh/id_ed25519; "
                            + String.join("; ", logins)));
        }
        if (!unshared.isEmpty()) {
            terminal.print("Your home directory on " + origin.name()
                    + (marker.hasCode(0) ? " isn't" : " isn't writable, and may not be") + " shared with "
                    + String.join(", ", unshared)
                    + (plan.usesSlurm()
                            ? ". Slurm copies no files, so put your project and its environment at the same"
                                    + " path there."
                            : ". Clone your project to the same path there, and submit jobs with --node any"
                                    + " --snapshot."));
        } else if (logins.isEmpty() && !plan.usesSlurm()) {
            terminal.print("Your jobs can use all these nodes with --node any: SSH works from " + origin.name()
                    + ", and your home directory is shared.");
        }
    }
}
