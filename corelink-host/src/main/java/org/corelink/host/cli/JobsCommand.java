package org.corelink.host.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.corelink.cluster.search.JobQuery;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.terminal.ClusterSource;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.host.terminal.Terminal;
import org.corelink.job.command.JobTable;
import org.corelink.job.list.JobList;
import org.corelink.job.list.JobListJson;
import org.corelink.job.list.JobPeriod;
import org.corelink.ui.table.TerminalSyntax;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.CommandSyntax;

/** {@code corelink jobs}: lists jobs, the queue and reservations. */
final class JobsCommand extends ClusterCommand {

    JobsCommand() {
        super(TerminalSyntax.JOBS);
    }

    @Override
    void read() throws CommandException {
        try {
            var _ = JobQuery.parse(TerminalSyntax.search(arguments));
        } catch (IllegalArgumentException e) {
            throw CommandException.usage(String.valueOf(e.getMessage()));
        }
    }

    @Override
    ExitCode run(CommandContext context) throws ConsoleException, IOException, StoreException, InterruptedException {
        Terminal terminal = context.terminal();
        String search = TerminalSyntax.search(arguments);
        // Servers of earlier releases refuse a period.
        Map<String, String> parameters = arguments.has(TerminalSyntax.ALL)
                ? Map.of("q", search, "period", JobPeriod.ALL.key())
                : Map.of("q", search);
        ClusterSource source = new ClusterAccess(context).open(port.number);
        try (var _ = source.client()) {
            if (arguments.has(CommandSyntax.JSON)) {
                terminal.print(new String(source.content(JobListJson.PATH, parameters), StandardCharsets.UTF_8));
            } else {
                JobList list = source.jobs(parameters);
                JobTable.lines(list, search, terminal.output()).forEach(terminal::print);
                if (!list.hints().isEmpty()) {
                    terminal.printError(JobTable.hints(list));
                }
            }
        }
        return ExitCode.DONE;
    }
}
