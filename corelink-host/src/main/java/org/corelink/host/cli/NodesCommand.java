package org.corelink.host.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalInt;
import org.corelink.cluster.search.RowSelection;
import org.corelink.feature.terminal.NodeList;
import org.corelink.feature.terminal.NodesOptions;
import org.corelink.feature.terminal.NodesOptions.Output;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.machine.Docker.DockerException;
import org.corelink.host.terminal.ClusterSource;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.host.terminal.Terminal;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.CommandSyntax;

/** {@code corelink nodes}: prints a table of the cluster. */
class NodesCommand extends ClusterCommand {

    /** Valid from {@link #read} on. */
    NodesOptions options = new NodesOptions("", "", "", "", Output.TABLE, false);

    NodesCommand(CommandSyntax syntax) {
        super(syntax);
    }

    @Override
    void read() throws CommandException {
        options = NodesOptions.of(arguments, isFlagForm);
        List<String> faults = options.faults();
        if (!faults.isEmpty()) {
            throw CommandException.usage(faults.getFirst());
        }
    }

    @Override
    ExitCode run(CommandContext context)
            throws ConsoleException, DockerException, IOException, StoreException, InterruptedException {
        if (options.output() == Output.NAMES) {
            return super.run(context);
        }
        Terminal terminal = context.terminal();
        OptionalInt width = terminal.width();
        RowSelection rows = options.selection(width);
        ClusterSource source = new ClusterAccess(context).open(port.number);
        try (var _ = source.client()) {
            if (options.output() == Output.JSON) {
                terminal.print(new String(source.rows(rows), StandardCharsets.UTF_8));
            } else {
                NodeList.lines(source.listing(rows), options, width, terminal.isColoured())
                        .forEach(terminal::print);
            }
        }
        return ExitCode.DONE;
    }
}
