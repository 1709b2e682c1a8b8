package org.corelink.host.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.corelink.feature.event.CardStore;
import org.corelink.feature.terminal.GpuReport;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.cli.PortOptions.ConsolePortOption;
import org.corelink.host.terminal.ClusterSource;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.host.terminal.LocalClient;
import org.corelink.ui.terminal.LocalReply;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gpu-report}: prints what a vendor asks for about this node's GPUs. */
final class GpuReportCommand extends HostCommand {
    @Mixin
    private final ConsolePortOption port = new ConsolePortOption();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    ExitCode run(CommandContext context) throws ConsoleException, IOException, StoreException, InterruptedException {
        ClusterAccess access = new ClusterAccess(context);
        LocalClient local = access.local(port.number);
        LocalReply reply = local.call("gpu-report", json ? List.of("--json") : List.of());
        if (!reply.isFromCommand()) {
            ClusterSource source = access.open(port.number);
            try (var _ = source.client()) {
                Path data = context.store().dataFolder(context.localNames());
                reply = GpuReport.reply(source.node(), CardStore.in(data), json);
            }
        }
        local.print(reply);
        return ClusterAccess.exitCode(reply);
    }
}
