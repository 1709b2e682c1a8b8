package org.corelink.host.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.corelink.feature.terminal.ModelList;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.terminal.ClusterSource;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.host.terminal.Terminal;
import org.corelink.ui.table.TerminalSyntax;
import org.corelink.ui.terminal.CommandSyntax;

/** {@code corelink models}: prints the served models of the cluster. */
final class ModelsCommand extends ClusterCommand {

    ModelsCommand() {
        super(TerminalSyntax.MODELS);
    }

    @Override
    ExitCode run(CommandContext context) throws ConsoleException, IOException, StoreException, InterruptedException {
        Terminal terminal = context.terminal();
        ClusterSource source = new ClusterAccess(context).open(port.number);
        try (var _ = source.client()) {
            if (arguments.has(CommandSyntax.JSON)) {
                terminal.print(new String(source.content(ModelList.PATH, Map.of()), StandardCharsets.UTF_8));
            } else {
                ModelList.lines(source.object(ModelList.PATH, Map.of()), terminal.output())
                        .forEach(terminal::print);
            }
        }
        return ExitCode.DONE;
    }
}
