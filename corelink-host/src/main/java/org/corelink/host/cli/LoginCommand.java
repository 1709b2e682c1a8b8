package org.corelink.host.cli;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Objects;
import org.corelink.feature.admin.users.LinkCommand;
import org.corelink.host.certificates.HostNames.Attachment;
import org.corelink.host.cli.PortOptions.ConsolePortOption;
import org.corelink.host.terminal.Terminal;
import org.corelink.shared.Impure;
import org.corelink.ui.terminal.LocalReply;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code corelink login}: asks the server on this node for a sign-in link. */
@Command(
        description = "The link works once, for 5 minutes, and needs no password. It signs you in as a viewer, or as an"
                + " admin if you use sudo or are root. If you started corelink serve yourself, you get your own role.",
        footer = {"corelink login", "sudo corelink login"})
@Impure
final class LoginCommand extends HostCommand {
    /** {@code SSH_CONNECTION} has the client's address and port, then the server's. */
    private static final int SSH_SERVER_FIELD = 2;

    @Mixin
    private final ConsolePortOption port = new ConsolePortOption();

    @Option(names = "--json", description = "Print the link as JSON.")
    private boolean json;

    @Override
    ExitCode run(CommandContext context) throws IOException, InterruptedException {
        Terminal terminal = context.terminal();
        LocalReply reply = requestLink(context, port.number, json);
        reply.output().lines().forEach(terminal::print);
        reply.error().lines().forEach(reply.exitCode() == 0 ? terminal::printProgress : terminal::printError);
        return ClusterAccess.exitCode(reply);
    }

    /** @param port the server's HTTPS port; null for any */
    static LocalReply requestLink(CommandContext context, @Nullable Integer port, boolean json)
            throws IOException, InterruptedException {
        String[] ssh =
                Objects.requireNonNullElse(System.getenv("SSH_CONNECTION"), "").split(" ", -1);
        String lan = context.host().reachableAttachments().stream()
                .map(Attachment::address)
                .filter(address -> address instanceof Inet4Address
                        && !address.isLoopbackAddress()
                        && !address.isLinkLocalAddress())
                .map(InetAddress::getHostAddress)
                .findFirst()
                .orElse("");
        return new ClusterAccess(context)
                .local(port)
                .call(
                        LinkCommand.NAME,
                        LinkCommand.arguments(json, ssh.length > SSH_SERVER_FIELD ? ssh[SSH_SERVER_FIELD] : "", lan));
    }
}
