package org.corelink.host.cli;

import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.corelink.host.certificates.CaCertificate.CaHash;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.Enrolment;
import org.corelink.host.certificates.GroupKeyStore;
import org.corelink.host.certificates.GroupKeyStore.Sealing;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.enrolment.Endpoint;
import org.corelink.host.enrolment.Invitation.JoinToken;
import org.corelink.host.enrolment.JoinClient;
import org.corelink.host.enrolment.JoinException;
import org.corelink.host.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code --join}: joins the sealed cluster of the inviting node. */
final class JoinCommand extends HostCommand {
    @Parameters(
            paramLabel = "HOST[:PORT]",
            converter = OptionValues.InvitationAddress.class,
            description = "Address of the inviting node.")
    private @Nullable Endpoint inviter;

    @Option(
            names = "--ca-hash",
            required = true,
            paramLabel = "HASH",
            description = "Hash of the CA's public key, from --invite.")
    private @Nullable CaHash caHash;

    @Option(
            names = "--ca-server",
            paramLabel = "HOST[:PORT]",
            converter = OptionValues.CaAddress.class,
            description = "Address of the CA for renewals (default: the inviting node).")
    private @Nullable Endpoint caServer;

    @Override
    ExitCode run(CommandContext context) throws IOException, StoreException, JoinException {
        Terminal terminal = context.terminal();
        Host host = context.host();
        Endpoint server = Objects.requireNonNull(inviter);
        Endpoint ca = caServer == null ? new Endpoint(server.host(), Endpoint.CA_PORT) : caServer;
        HostNames names = context.names();
        CertificateStore store = context.announcedStore();
        GroupKeyStore keys = store.groupKeys(names);
        // Reports unusable files before the invitation is used.
        keys.load();
        Optional<JoinToken> token = terminal.secret("Token:").flatMap(JoinToken::parse);
        if (token.isEmpty()) {
            terminal.printError("The token is invalid. Paste the complete line that corelink --invite has printed, or"
                    + " enter the 32 digits after \"echo\".");
            context.ownContainer()
                    .ifPresent(own -> terminal.printError(
                            "The token only reaches the container with the option -i: " + own.command("exec -i")));
            return ExitCode.USAGE;
        }
        Enrolment enrolment = store.enrolment(names);
        JoinClient.Joined joined = new JoinClient(server, Objects.requireNonNull(caHash), host.clock())
                .join(token.get(), names, enrolment.newKeys());
        keys.adopt(joined.keyring(), joined.mode());
        enrolment.adopt(joined.inviter(), joined.pair());
        enrolment.saveCaServer(ca.toString());
        terminal.print("This node has joined the cluster of " + joined.inviter() + " as " + names.name() + ".");
        SealCommand.print(new Sealing(joined.keyring(), joined.mode(), keys.file(), false), context);
        terminal.print("Its certificate is now from the CA of " + joined.inviter()
                + ", which every browser needs: corelink --get-ca");
        terminal.print("Keys and certificate are renewed at " + ca
                + (context.ownContainer().isPresent()
                        ? " while CoreLink runs on both nodes."
                        : " while corelink --serve or corelink --agent runs on both nodes."));
        return ExitCode.DONE;
    }
}
