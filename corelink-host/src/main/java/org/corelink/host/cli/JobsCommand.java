package org.corelink.host.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.feature.job.JobListJson;
import org.corelink.feature.job.JobPeriod;
import org.corelink.feature.job.JobSearch;
import org.corelink.feature.terminal.JobTable;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.cli.PortOptions.ConsolePortOption;
import org.corelink.host.terminal.ClusterSource;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.host.terminal.Terminal;
import org.corelink.local.ClientTerminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code jobs}: lists jobs, the queue and reservations. Usually {@code lib/local} has the server print them, and Java never starts. */
@Command(
        footer = {
            "corelink jobs",
            "corelink jobs mine",
            "corelink jobs --all failed",
            "corelink jobs queued node:ws3",
            "corelink jobs 'util<30' --json"
        })
final class JobsCommand extends HostCommand {
    @Parameters(
            paramLabel = "SEARCH",
            arity = "0..*",
            description = "Show only the jobs that match, such as mine, stalled, user:anna, train.py or 'util<30'.")
    private List<String> words = List.of();

    @Mixin
    private final ConsolePortOption port = new ConsolePortOption();

    @Option(names = "--search", paramLabel = "SEARCH", description = "The same as the argument SEARCH.")
    private String search = "";

    @Option(
            names = "--all",
            description =
                    "Include the jobs that ended more than an hour ago: 30 days for this node, and up to 7 for others.")
    private boolean all;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    private String query() {
        return Stream.concat(Stream.of(search), words.stream())
                .collect(Collectors.joining(" "))
                .strip();
    }

    /** Servers of earlier releases refuse a period. */
    private Map<String, String> parameters() {
        return all ? Map.of("q", query(), "period", JobPeriod.ALL.key()) : Map.of("q", query());
    }

    @Override
    void check(Host host) {
        try {
            var _ = JobSearch.parse(query(), null);
        } catch (IllegalArgumentException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
    }

    @Override
    ExitCode run(CommandContext context) throws ConsoleException, IOException, StoreException, InterruptedException {
        Terminal terminal = context.terminal();
        ClusterSource source = new ClusterAccess(context).open(port.number);
        try (var _ = source.client()) {
            if (json) {
                byte[] body = source.content(JobListJson.PATH, parameters());
                terminal.print(new String(body, StandardCharsets.UTF_8));
            } else {
                ClientTerminal output = new ClientTerminal(
                        terminal.width(),
                        terminal.isColoured(),
                        ZoneId.systemDefault().getRules());
                JobTable.lines(source.jobs(parameters()), !query().isEmpty(), output)
                        .forEach(terminal::print);
            }
        }
        return ExitCode.DONE;
    }
}
