package org.corelink.host.cli;

import java.io.IOException;
import java.util.Optional;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.certificates.NodeCertificate;
import org.corelink.host.enrolment.Endpoint;
import org.corelink.host.enrolment.JoinException;
import org.corelink.host.enrolment.Reenrolment;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.host.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** {@code corelink regen-cert}: creates a new key and certificate for this node. */
final class RegenCertCommand extends HostCommand {
    private static final String REQUESTED = "requested";

    @Option(
            names = "--ca-server",
            paramLabel = "HOST[:PORT]",
            converter = OptionValues.CaAddress.class,
            description = "The CA node's new address, if it has moved. Only for nodes that joined a cluster.")
    private @Nullable Endpoint caServer;

    @Override
    ExitCode run(CommandContext typed)
            throws IOException, StoreException, JoinException, ConsoleException, InterruptedException {
        CommandContext context = RunningNode.contextOf(typed);
        Terminal terminal = context.terminal();
        Host host = context.host();
        CertificateStore store = context.announcedStore();
        HostNames names = context.names();
        boolean hasJoined = store.enrolment(names).membership().isPresent();
        if (!hasJoined && caServer != null) {
            terminal.printError(
                    "--ca-server only applies to nodes that have joined another node's cluster. This one hasn't.");
            return ExitCode.USAGE;
        }
        if (caServer != null) {
            store.enrolment(names).saveCaServer(caServer.toString());
        }
        Optional<Reenrolment.Renewed> renewed = new Reenrolment(store, host.clock()).renew(names, REQUESTED);
        NodeCertificate certificate = renewed.isPresent() ? store.ensure(names) : store.reissue(names);
        renewed.flatMap(Reenrolment.Renewed::newAddress)
                .ifPresent(address -> terminal.print("New CA address  " + address));
        renewed.flatMap(result -> result.newEpoch().stream().boxed().findFirst())
                .ifPresent(epoch -> terminal.print("New cluster key epoch " + epoch));
        terminal.print("New certificate " + certificate.chain());
        terminal.print("CA certificate  " + certificate.ca().file() + (certificate.caIsNew() ? " (new)" : ""));
        terminal.print("If CoreLink is running, it picks up the new certificate within seconds.");
        Optional.ofNullable(certificate.reminder()).ifPresent(terminal::printError);
        if (!StatusCommand.isRunningHere(context) && !DataFolder.isServiceInUse(host)) {
            terminal.printProgress(
                    "CoreLink isn't running. To create a certificate and start the container in one step, run:"
                            + " corelink --start --regen-cert"
                            + context.dataOption());
        }
        return ExitCode.DONE;
    }
}
