package org.corelink.host.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.corelink.cluster.search.JobQuery;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.terminal.ClusterSource;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.host.terminal.Terminal;
import org.corelink.job.command.JobTable;
import org.corelink.job.command.JobsOptions;
import org.corelink.job.list.JobList;
import org.corelink.job.list.JobListJson;
import org.corelink.job.list.JobPeriod;
import org.corelink.ui.table.TerminalSyntax;
import org.corelink.ui.terminal.CommandException;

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
        JobsOptions options;
        try {
            options = JobsOptions.of(arguments, terminal.output(), Instant.now());
        } catch (CommandException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
        Map<String, String> parameters = new HashMap<>(Map.of("q", search));
        if (options.since() != null) {
            parameters.put("since", options.since().toString());
        }
        // Servers of earlier releases refuse a period.
        if (options.since() != null
                || (options.period() != JobPeriod.HOUR
                        && (options.form() != JobsOptions.Form.TERMINAL || !options.isUsualPeriod()))) {
            parameters.put("period", options.period().key());
        }
        ClusterSource source = new ClusterAccess(context).open(port.number);
        try (var _ = source.client()) {
            if (options.form() == JobsOptions.Form.JSON) {
                terminal.print(new String(source.content(JobListJson.PATH, parameters), StandardCharsets.UTF_8));
            } else {
                JobList list = source.jobs(parameters);
                options.lines(list, search, Map.of()).forEach(terminal::print);
                if (!list.hints().isEmpty()) {
                    terminal.printError(JobTable.hints(list));
                }
                options.omissions(list, 0).forEach(terminal::printError);
            }
        }
        return ExitCode.DONE;
    }
}
