package org.corelink.ui.terminal;

import java.util.Optional;
import java.util.regex.Pattern;
import org.corelink.cluster.NodeView;
import org.corelink.shared.text.ShellWord;

/** What to call a node in an {@code ssh} command. Any node can call itself anything, so only a host name or an IP address is used. */
public final class SshTarget {
    private static final Pattern HOST_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,252}");
    private static final Pattern ADDRESS = Pattern.compile("[0-9a-f][0-9a-f.:]{1,44}");

    private SshTarget() {}

    /** Empty if the node has neither. */
    public static Optional<String> of(NodeView node) {
        return Optional.of(node.name())
                .filter(name -> HOST_NAME.matcher(name).matches()
                        && (!node.nameTaken() || address(node).isEmpty()))
                .or(() -> Optional.of(address(node)).filter(address -> !address.isEmpty()));
    }

    /** For a name that doesn't resolve; empty if unknown. */
    public static String address(NodeView node) {
        return ADDRESS.matcher(node.address()).matches() ? node.address() : "";
    }

    /** Refuses a node that can't run a command now. */
    public static String require(NodeView node) throws CommandException {
        if (!node.isAlive()) {
            throw new CommandException(
                    CommandException.UNAVAILABLE,
                    node.name() + " is " + node.status().label() + "."
                            + (node.isAsleep()
                                    ? " To wake it: corelink wake " + ShellWord.of(node.name())
                                    : " Try again when it's back online."));
        }
        if (node.state().simulated()) {
            throw new CommandException(
                    CommandException.FAILED, node.name() + " is simulated, so it can't run commands.");
        }
        return of(node).orElseThrow(() -> new CommandException(
                CommandException.FAILED, node.name() + " has no host name or IP address that SSH can use."));
    }
}
