package org.corelink.host.cli;

import java.io.IOException;
import java.util.HexFormat;
import org.corelink.gossip.Mode;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.GroupKeyStore.Sealing;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** {@code --seal}: creates the keys of a sealed cluster, and sets the formats of gossip for the next start. */
final class SealCommand extends HostCommand {
    @Option(
            names = "--gossip",
            paramLabel = "MODE",
            description = "open, sealed, or mixed for both (default: the mode that is set; else mixed).")
    private @Nullable Mode mode;

    @Override
    ExitCode run(CommandContext context) throws IOException, StoreException {
        Terminal terminal = context.terminal();
        HostNames names = context.localNames();
        CertificateStore store = context.announcedStore();
        Sealing sealing = store.groupKeys(names).seal(mode);
        print(sealing, context);
        terminal.print(
                switch (sealing.mode()) {
                    case MIXED ->
                        "Next, invite each other node: corelink --invite. When all nodes have joined, run on each:"
                                + " corelink --seal --gossip sealed";
                    case SEALED -> "To add a node: corelink --invite";
                    case OPEN -> "The keys are kept. To use them again: corelink --seal --gossip mixed";
                });
        return ExitCode.DONE;
    }

    static void print(Sealing sealing, CommandContext context) {
        Terminal terminal = context.terminal();
        terminal.print((sealing.isNew() ? "New keys   " : "Keys       ") + sealing.file() + ", epoch "
                + sealing.keyring().current().epoch());
        terminal.print(
                "Cluster    " + HexFormat.of().toHexDigits(sealing.keyring().cluster()));
        terminal.print("Gossip     " + sealing.mode().word() + ": "
                + switch (sealing.mode()) {
                    case OPEN -> "every host on the network can read it and pretend to be a node";
                    case MIXED -> "nodes of both formats see this node; nodes of the open format are marked unverified";
                    case SEALED -> "hosts without these keys can neither read nor change it";
                });
        terminal.print("This applies after the next start"
                + context.ownContainer()
                        .map(own -> ". On the host, run: " + own.command("restart"))
                        .orElse(": corelink --restart, or stop and start corelink --serve."));
    }
}
