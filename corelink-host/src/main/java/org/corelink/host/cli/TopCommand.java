package org.corelink.host.cli;

import java.io.IOException;
import org.corelink.feature.terminal.NodesOptions;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.machine.Docker.DockerException;
import org.corelink.host.machine.InterruptOnSignal;
import org.corelink.host.terminal.ClusterSource;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.host.terminal.Terminal;
import org.corelink.host.terminal.Top;
import org.corelink.ui.table.TerminalSyntax;
import org.corelink.ui.terminal.CommandException;

/** {@code corelink top}: shows the cluster live in the terminal. */
final class TopCommand extends NodesCommand {

    TopCommand() {
        super(TerminalSyntax.TOP);
    }

    /** Only {@code --nodes} has a table of its own for the flag form. */
    @Override
    void read() throws CommandException {
        isFlagForm = false;
        super.read();
    }

    @Override
    ExitCode run(CommandContext context)
            throws ConsoleException, DockerException, IOException, StoreException, InterruptedException {
        Terminal terminal = context.terminal();
        if (options.output() == NodesOptions.Output.JSON) {
            return super.run(context);
        }
        if (terminal.width().isEmpty()) {
            terminal.printError("top needs a terminal. To print the table once: corelink nodes");
            return ExitCode.PREREQUISITE_MISSING;
        }
        ClusterSource source = new ClusterAccess(context).open(port.number);
        String name = context.localNames().name();
        try (var _ = source.client()) {
            boolean isColoured = terminal.isColoured();
            InterruptOnSignal.run(() -> Top.run(source, options, name, isColoured));
        }
        return ExitCode.DONE;
    }
}
