package org.corelink.host.cli;

import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.corelink.host.certificates.CaCertificate.CaHash;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.Enrolment;
import org.corelink.host.certificates.GroupKeyStore;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.enrolment.Endpoint;
import org.corelink.host.enrolment.Invitation.JoinToken;
import org.corelink.host.enrolment.JoinClient;
import org.corelink.host.enrolment.JoinException;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.host.terminal.Terminal;
import org.corelink.shared.text.CommandStyle;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code corelink join}: joins the sealed cluster of the inviting node. */
@Command(
        description = "Paste the command from 'corelink invite' or from Admin > Nodes on the CA node. The token is read"
                + " from standard input. If it fails or is interrupted, run the same command again.",
        footer = "echo TOKEN | corelink join 10.0.0.5 --ca-hash sha256:HASH")
final class JoinCommand extends HostCommand {
    @Parameters(
            paramLabel = "HOST[:PORT]",
            converter = OptionValues.InvitationAddress.class,
            description = "The node that's running 'corelink invite'.")
    private @Nullable Endpoint inviter;

    @Option(
            names = "--ca-hash",
            required = true,
            paramLabel = "HASH",
            description = "Hash of the CA's public key, as printed by 'corelink invite'. Required.")
    private @Nullable CaHash caHash;

    @Option(
            names = "--ca-server",
            paramLabel = "HOST[:PORT]",
            converter = OptionValues.CaAddress.class,
            description = "Where to renew keys and certificates (default: the inviting node).")
    private @Nullable Endpoint caServer;

    @Mixin
    private final ClusterMerge merge = new ClusterMerge();

    @Override
    ExitCode run(CommandContext typed)
            throws IOException, StoreException, JoinException, ConsoleException, InterruptedException {
        CommandContext context = RunningNode.contextOf(typed);
        Terminal terminal = context.terminal();
        Host host = context.host();
        Endpoint server = Objects.requireNonNull(inviter);
        Endpoint ca = caServer == null ? new Endpoint(server.host(), Endpoint.CA_PORT) : caServer;
        HostNames names = context.names();
        CertificateStore store = context.announcedStore();
        GroupKeyStore keys = store.groupKeys(names);
        // Reports unusable files before the invitation is used.
        keys.load();
        if (!merge.allows(context, Objects.requireNonNull(caHash))) {
            return ExitCode.FAILED;
        }
        Optional<JoinToken> token = terminal.secret("Token:").flatMap(JoinToken::parse);
        if (token.isEmpty()) {
            terminal.printError(
                    "Invalid token. Paste the whole command that 'corelink invite' printed, or enter the 32 characters"
                            + " after \"echo\".");
            context.ownContainer()
                    .ifPresent(own -> terminal.printError(
                            "To pipe the token into the container, use -i: " + own.command("exec -i")));
            return ExitCode.USAGE;
        }
        Enrolment enrolment = store.enrolment(names);
        JoinClient.Joined joined = new JoinClient(server, Objects.requireNonNull(caHash), host.clock())
                .join(token.get(), names, enrolment.newKeys(), received -> {
                    enrolment.beginJoin(CaHash.of(received.pair().chain().getLast()));
                    merge.adopt(context, received.keyring(), received.mode());
                    enrolment.saveCaServer(ca.toString());
                    received.saveCertificates(enrolment);
                });
        terminal.print("Joined " + joined.inviter() + "'s cluster as " + names.name() + ".");
        SealCommand.printMode(keys.require(), context, terminal::print);
        terminal.print("This node's certificate is now signed by " + joined.inviter()
                + "'s CA. Browsers that already trust that CA can open this node by its IP address. For other"
                + " browsers, or to use the node's short name, install the current CA certificate: corelink get-ca");
        terminal.print("Keys and certificates renew automatically from " + ca.host()
                + (context.style().kind() != CommandStyle.Kind.USER
                        ? " while CoreLink is running on both nodes."
                        : " while 'corelink serve' or 'corelink agent' is running on both nodes."));
        return ExitCode.DONE;
    }
}
