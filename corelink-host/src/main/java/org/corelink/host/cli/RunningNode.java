package org.corelink.host.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.corelink.feature.admin.nodes.Installation;
import org.corelink.feature.admin.nodes.NodeSetup;
import org.corelink.host.cli.DataFolder.Origin;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.host.terminal.ConsoleClient.ConsoleException.Cause;
import org.corelink.host.terminal.LocalClient;
import org.corelink.shared.Impure;
import org.corelink.ui.terminal.LocalReply;

/** Finds the data directory and the name of the server on this node, so that a command changes the keys that the server uses. */
@Impure
final class RunningNode {
    private static final String DATA_DIRECTORY = "data-directory";

    private RunningNode() {}

    /**
     * The context for the running server's node. {@code --data} and {@code --hostname} have priority, and without a server nothing changes.
     *
     * @throws ConsoleException if a server is running, but this command can't reach its files
     */
    static CommandContext contextOf(CommandContext context) throws IOException, ConsoleException, InterruptedException {
        Path configured = context.settings().data().path();
        boolean isFixed = context.settings().data().origin() == Origin.OPTION
                || context.ownContainer().isPresent();
        if (isFixed && context.options().hostName() != null) {
            return context;
        }
        LocalReply reply = client(context, Optional.of(configured)).call(DATA_DIRECTORY, List.of());
        if (reply.exitCode() == 0 && !reply.output().isBlank()) {
            return withNode(context, configured, context.settings());
        }
        return isFixed ? context : ofOtherDirectory(context);
    }

    private static CommandContext ofOtherDirectory(CommandContext context)
            throws IOException, ConsoleException, InterruptedException {
        LocalReply reply = client(context, Optional.empty()).call(DATA_DIRECTORY, List.of());
        if (reply.exitCode() == LocalReply.NO_SERVER) {
            return context;
        }
        if (reply.exitCode() != 0 || reply.output().isBlank()) {
            return besideUnknownServer(context, reply);
        }
        // The server names its own directory, which is data/NODE.
        Path data = Path.of(reply.output().strip()).resolve("../..").normalize();
        requireOnHost(!Files.notExists(data));
        if (!Files.isWritable(data)) {
            throw new ConsoleException(
                    Cause.ERROR,
                    "The running server keeps its keys in " + data + ", which you can't write to. Run the command"
                            + " again with 'sudo " + context.host().command() + "' in place of '"
                            + context.host().command() + "'.");
        }
        CommandContext found = withNode(context, data, Settings.read(context.host(), "--data", data.toString()));
        context.terminal().printProgress("Using the running server's data directory: " + data);
        return found;
    }

    /** A server belongs to another user, or isn't responding. A second, unused node next to it would help nobody. */
    private static CommandContext besideUnknownServer(CommandContext context, LocalReply reply)
            throws ConsoleException {
        Path configured = context.settings().data().path();
        String cause = reply.exitCode() == LocalReply.NO_RESPONSE
                ? "CoreLink is running on this node, but isn't responding."
                : "The CoreLink server on this node is run by another user, or outside this container.";
        if (!Files.isDirectory(configured.resolve("nodes"))) {
            throw new ConsoleException(
                    Cause.ERROR,
                    cause + " Run this command as the server's user, or name its data directory with --data DIR.");
        }
        context.terminal().printError(cause + " This command uses your own data directory, " + configured + ".");
        return context;
    }

    private static CommandContext withNode(CommandContext context, Path data, Settings settings)
            throws ConsoleException, InterruptedException {
        LocalReply reply = client(context, Optional.of(data)).call(NodeSetup.COMMAND, List.of());
        // Earlier releases don't have this command. They usually run with the hostname.
        Optional<NodeSetup> setup = reply.exitCode() == 0 ? NodeSetup.parse(reply.output()) : Optional.empty();
        requireOnHost(context.ownContainer().isPresent()
                || setup.filter(found -> found.installation() == Installation.DOCKER)
                        .isEmpty());
        String name = Optional.ofNullable(context.options().hostName())
                .or(() -> setup.map(NodeSetup::name))
                .orElse(null);
        return new CommandContext(
                context.terminal(),
                context.host(),
                context.starter(),
                context.runner(),
                settings,
                context.options().withNode(data, name));
    }

    private static void requireOnHost(boolean isOnHost) throws ConsoleException {
        if (!isOnHost) {
            throw new ConsoleException(
                    Cause.ERROR,
                    "The running server keeps its keys in its container. Run the command again with '"
                            + Installation.DOCKER.program() + "' in place of 'corelink'.");
        }
    }

    private static LocalClient client(CommandContext context, Optional<Path> data) {
        return new LocalClient(context.host().application(), Optional.empty(), data, context.terminal());
    }
}
