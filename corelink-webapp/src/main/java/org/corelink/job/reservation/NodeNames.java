package org.corelink.job.reservation;

import java.util.List;
import java.util.stream.Collectors;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.shared.text.KnownWords;
import org.corelink.shared.text.ShellWord;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.SshTarget;

/** Nodes in commands that people type or paste. */
public final class NodeNames {
    private NodeNames() {}

    /** The node with this id, name or IP address. A domain after the name is ignored. */
    public static NodeView find(ClusterView view, String asked) throws CommandException {
        List<NodeView> exact = view.nodes().stream()
                .filter(node -> node.id().value().equals(asked)
                        || node.name().equalsIgnoreCase(asked)
                        || (!asked.isEmpty() && node.address().equals(asked))
                        || (node.self() && asked.equals("localhost")))
                .toList();
        List<NodeView> found = exact.isEmpty()
                ? view.nodes().stream()
                        .filter(node -> node.name().equalsIgnoreCase(asked.split("\\.", 2)[0]))
                        .toList()
                : exact;
        if (found.isEmpty()) {
            throw CommandException.usage("Unknown node \"" + asked + "\". "
                    + KnownWords.nearest(
                                    asked,
                                    view.nodes().stream().map(NodeView::name).toList())
                            .map(name -> "Did you mean " + name + "?")
                            .orElse("To list the nodes: corelink nodes"));
        }
        if (found.size() > 1) {
            throw CommandException.usage("\"" + asked + "\" matches several nodes. Use one of these IDs: "
                    + found.stream().map(node -> node.id().value()).collect(Collectors.joining(", ")));
        }
        return found.getFirst();
    }

    /** {@code "--node ws3"}. */
    public static String option(NodeView node) {
        return "--node " + ShellWord.of(node.nameTaken() ? node.id().value() : node.name());
    }

    /** {@code "ssh ws3"}. */
    static String ssh(NodeView node) {
        return "ssh " + SshTarget.of(node).orElse("NODE");
    }

    /** The same for a command that needs a terminal, as for Ctrl-C or a password. */
    public static String sshWithTerminal(NodeView node) {
        return "ssh -t " + SshTarget.of(node).orElse("NODE");
    }

    /** Refuses a node that requests can't reach, and names the command to run there instead. */
    static void requireReachable(ReservationDesk desk, NodeView node, String verb, List<String> arguments)
            throws CommandException {
        if (!node.isAlive()) {
            throw new CommandException(
                    CommandException.FAILED,
                    node.name() + " is " + node.status().label() + "."
                            + (node.isAsleep() ? " To wake it: corelink wake " + ShellWord.of(node.name()) : ""));
        }
        if (!desk.canReach(node)) {
            throw new CommandException(CommandException.FAILED, needsEncryption(node, verb, arguments));
        }
    }

    static String needsEncryption(NodeView node, String verb, List<String> arguments) {
        String command = "corelink " + verb
                + arguments.stream().map(word -> " " + ShellWord.of(word)).collect(Collectors.joining());

        return "Reservations on other nodes need an encrypted cluster (to see how, run corelink status).\n"
                + "Run the command on " + node.name() + " instead: " + ssh(node) + " "
                + remoteCommand(command);
    }

    /** A command as the argument of {@code ssh}. The local shell removes one level of quotes. */
    public static String remoteCommand(String command) {
        return command.contains("'") ? ShellWord.of(command) : command;
    }
}
