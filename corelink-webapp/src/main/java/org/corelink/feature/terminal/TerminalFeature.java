package org.corelink.feature.terminal;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.corelink.cluster.NodeAccess;
import org.corelink.cluster.search.RowSelection;
import org.corelink.feature.alert.AlertList;
import org.corelink.feature.event.CardRecords;
import org.corelink.job.JobRecord;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.command.EditAction;
import org.corelink.job.command.JobLookup;
import org.corelink.job.command.JobSyntax;
import org.corelink.job.command.JobsAction;
import org.corelink.job.command.KillAction;
import org.corelink.job.command.LogsAction;
import org.corelink.job.command.ReportedResults;
import org.corelink.job.command.RerunAction;
import org.corelink.job.command.SnapshotJobs;
import org.corelink.job.command.SweepResults;
import org.corelink.job.command.WaitAction;
import org.corelink.job.kill.JobKiller;
import org.corelink.job.run.LeftOutNodes;
import org.corelink.job.slurm.SlurmListing;
import org.corelink.shared.Impure;
import org.corelink.shared.JsonObject;
import org.corelink.ui.Feature;
import org.corelink.ui.api.ApiRequest;
import org.corelink.ui.api.ApiResponse;
import org.corelink.ui.api.Snapshot;
import org.corelink.ui.table.Listing;
import org.corelink.ui.table.TerminalSyntax;
import org.corelink.ui.table.TextTable;
import org.corelink.ui.terminal.ClientSteps;
import org.corelink.ui.terminal.ClientTerminal;
import org.corelink.ui.terminal.CommandArguments;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.CommandSyntax;
import org.corelink.ui.terminal.LocalCommand;
import org.corelink.ui.terminal.LocalReply;
import org.corelink.ui.terminal.LocalRequest;

/** The local commands that read the state of the cluster. */
@Impure
public final class TerminalFeature implements Feature {
    private static final int OK = 200;
    private static final int MAX_MAINTENANCE_NOTES = 5;

    private final ServerFacts server;
    private final Sources sources;
    private final SweepResults sweeps;

    /** Where the data comes from. All of it is asked for at the time of a command. */
    public record Sources(
            Supplier<Snapshot> snapshots,
            Supplier<AlertList> alerts,
            Supplier<CardRecords> cards,
            Supplier<JobTracker> jobs,
            SlurmListing slurm,
            JobKiller killer,
            Function<JobRecord, String> output,
            Supplier<List<String>> accessLimit,
            Function<ApiRequest, ApiResponse> api) {}

    public TerminalFeature(ServerFacts server, Sources sources, ReportedResults reported) {
        this.server = server;
        this.sources = sources;
        sweeps = new SweepResults(reported, sources.killer()::runProcesses);
    }

    @Override
    public List<LocalCommand> localCommands() {
        return List.of(
                LocalCommand.forViewers(
                        TerminalSyntax.NODES,
                        (request, arguments) -> nodes(request, NodesOptions.of(arguments, false))),
                LocalCommand.forViewers(
                        "--nodes",
                        TerminalSyntax.NODES,
                        (request, arguments) -> nodes(request, NodesOptions.of(arguments, true))),
                LocalCommand.forViewers(
                        TerminalSyntax.JOBS,
                        withJobs(
                                TerminalSyntax.JOBS,
                                (jobs, arguments, terminal) ->
                                        new JobsAction(jobs, arguments, terminal, sources.output()).run())),
                LocalCommand.forAnyone(
                        JobSyntax.LOGS,
                        withJobs(
                                JobSyntax.LOGS,
                                (jobs, arguments, _) ->
                                        new LogsAction(jobs, arguments, sources.killer()::runProcesses).run())),
                LocalCommand.forAnyone(
                        JobSyntax.EDIT,
                        withJobs(
                                JobSyntax.EDIT,
                                (jobs, arguments, terminal) -> new EditAction(
                                                jobs, arguments, terminal, sources.killer()::runProcesses)
                                        .run())),
                searching(
                        JobSyntax.WAIT,
                        (jobs, arguments, terminal) -> new WaitAction(jobs, arguments, sweeps, terminal).run()),
                searching(
                        JobSyntax.KILL,
                        (jobs, arguments, terminal) ->
                                new KillAction(jobs, sources.killer(), arguments, terminal).run()),
                searching(
                        JobSyntax.RERUN,
                        (jobs, arguments, terminal) -> new RerunAction(jobs, arguments, terminal).run()),
                LocalCommand.forAnyone("ended-jobs", this::endedJobs),
                LocalCommand.forViewers(TerminalSyntax.MODELS, this::models),
                LocalCommand.forViewers("status", this::status),
                LocalCommand.forViewers(
                        SetupState.COMMAND,
                        request -> LocalReply.ok(SetupState.of(
                                        server.node(),
                                        server.url(request.httpsPort()),
                                        server.encryption().get())
                                .toJson())),
                LocalCommand.forViewers("gpu-report", this::gpuReport),
                LocalCommand.forViewers("api", this::api));
    }

    @FunctionalInterface
    private interface JobHandler {
        LocalReply run(JobLookup jobs, CommandArguments arguments, ClientTerminal terminal)
                throws CommandException, InterruptedException;
    }

    /** First asks the client for its submissions, if they can add to the response. */
    private LocalCommand.ParsedHandler withJobs(CommandSyntax syntax, JobHandler handler) {
        return (request, arguments) -> {
            JobLookup jobs = jobs(request, arguments);
            boolean isOffered = "".equals(request.submissions());
            boolean areNeeded = JobSyntax.needsLogNotes(syntax, arguments, jobs.view())
                    || (JobSyntax.needsArguments(syntax, arguments, request.terminal()) && jobs.lacksCommands());
            if (isOffered && areNeeded) {
                return LocalReply.NEEDS_SUBMISSIONS;
            }
            return handler.run(jobs.withSubmissions(request.submissions()), arguments, request.terminal());
        };
    }

    /** A command that replies with steps. With a search, it first names the nodes whose jobs it can't find. */
    private LocalCommand searching(CommandSyntax syntax, JobHandler action) {
        LocalCommand.ParsedHandler handler = withJobs(syntax, action);
        LeftOutNodes leftOut = new LeftOutNodes();
        return LocalCommand.forAnyone(syntax, (request, arguments) -> {
            boolean isSearch = !String.join("", arguments.words()).isBlank() && !JobLookup.areIds(arguments.words());
            List<String> notes = isSearch && request.caller().mayView()
                    ? LeftOutNodes.forSearch(
                            sources.snapshots().get().view(),
                            sources.jobs().get().replicas().loading())
                    : List.of();
            try {
                LocalReply reply = handler.run(request, arguments);
                if (reply.equals(LocalReply.NEEDS_SUBMISSIONS)) {
                    return reply;
                }
                ClientSteps warnings = new ClientSteps();
                leftOut.unheard(request.caller().user(), notes, Instant.now()).forEach(warnings::warn);
                return warnings.before(reply);
            } catch (CommandException e) {
                throw e.followedBy(notes);
            }
        });
    }

    private JobLookup jobs(LocalRequest request, CommandArguments arguments) {
        // Commands that wait can share Slurm's response.
        Instant now = Instant.now();
        Instant listed = ClientSteps.since(arguments)
                .map(since -> Collections.max(List.of(since, now.minusSeconds(1))))
                .orElse(now);
        JobLookup jobs = JobLookup.of(
                sources.jobs().get(), sources.snapshots().get().view(), request.caller(), sources.slurm(), listed);
        jobs.slurm().useHistory(request.slurmHistory());
        return jobs;
    }

    private LocalReply endedJobs(LocalRequest request) {
        JobLookup jobs = JobLookup.of(
                sources.jobs().get(),
                sources.snapshots().get().view(),
                request.caller(),
                sources.slurm(),
                Instant.now());
        return reply(new SnapshotJobs(jobs).ended(request.arguments()));
    }

    private LocalReply models(LocalRequest request, CommandArguments arguments) {
        ApiResponse response = get(request, ModelList.PATH, Map.of());
        if (response.status() != OK) {
            return LocalReply.notUnderstood();
        }
        return arguments.has(CommandSyntax.JSON)
                ? LocalReply.ok(body(response))
                : reply(ModelList.lines(JsonObject.read(response.body()), request.terminal()));
    }

    private LocalReply nodes(LocalRequest request, NodesOptions options) throws CommandException {
        ClientTerminal terminal = request.terminal();
        ListingBuilder builder = builder(request);
        RowSelection.Reading reading = options.read(terminal.columns(), builder.view());
        if (!reading.faults().isEmpty()) {
            throw CommandException.usage(reading.faults().getFirst());
        }
        RowSelection selection = reading.selection();
        if (options.output() == NodesOptions.Output.JSON) {
            ApiResponse response = get(request, "/api/v1/rows.json", selection.parameters());
            return response.status() == OK ? LocalReply.ok(body(response)) : LocalReply.notUnderstood();
        }
        Listing listing = builder.build(selection, request.caller().person());
        if (options.output() == NodesOptions.Output.NAMES) {
            return reply(NodeList.names(listing));
        }
        List<String> lines = new ArrayList<>(NodeList.lines(listing, options, terminal.columns(), terminal.color()));
        terminal.columns()
                .ifPresent(width -> builder.maintenance().stream()
                        .limit(MAX_MAINTENANCE_NOTES)
                        .forEach(text -> lines.addAll(TextTable.wrap(text, width))));
        if (builder.view().nodes().stream()
                .anyMatch(node -> node.isAlive()
                        && NodeAccess.of(node).isBetterOnNode()
                        && node.state().gpus().stream().anyMatch(gpu -> !node.isFree(gpu)))) {
            terminal.columns()
                    .ifPresent(width -> lines.addAll(TextTable.wrap(
                            "Users on other nodes are n/a because cluster traffic is unencrypted. For the next step:"
                                    + " corelink status",
                            width)));
        }
        return reply(lines);
    }

    /** For a container, {@code --json} also has fields that only Docker knows. The full command line adds them to {@code --server-json}. */
    private LocalReply status(LocalRequest request) {
        StatusReport report = new StatusReport(
                server,
                request.httpsPort(),
                builder(request),
                sources.alerts().get().items().stream()
                        .filter(item -> item.section() == AlertList.Section.SILENCED)
                        .count(),
                sources.jobs().get().counts(sources.snapshots().get().view()));
        List<String> arguments = request.arguments();
        if (arguments.isEmpty()) {
            return reply(report.lines(
                    request.terminal().columns(),
                    request.terminal().color(),
                    sources.accessLimit().get()));
        }
        boolean isComplete = server.launch() != ServerFacts.Launch.CONTAINER;
        return arguments.equals(List.of("--server-json")) || (isComplete && arguments.equals(List.of("--json")))
                ? LocalReply.ok(report.json())
                : LocalReply.notUnderstood();
    }

    private LocalReply gpuReport(LocalRequest request) {
        ApiResponse response = get(
                request,
                "/api/v1/nodes/"
                        + sources.snapshots()
                                .get()
                                .view()
                                .self()
                                .map(self -> self.id().value())
                                .orElse("-"),
                Map.of());
        if (response.status() != OK) {
            return LocalReply.failure(1, "CoreLink is still starting. Try again in a few seconds.");
        }
        return GpuReport.reply(
                JsonObject.read(response.body()),
                sources.cards().get(),
                request.arguments().contains("--json"));
    }

    /** {@code PATH NAME=VALUE...}: a GET request for the full command line. The output is the status, a line feed and the body. */
    private LocalReply api(LocalRequest request) {
        List<String> arguments = request.arguments();
        if (arguments.isEmpty() || !arguments.stream().skip(1).allMatch(each -> each.contains("="))) {
            return LocalReply.notUnderstood();
        }
        Map<String, String> query = new HashMap<>();
        arguments.stream().skip(1).map(each -> each.split("=", 2)).forEach(pair -> query.put(pair[0], pair[1]));
        if (arguments.getFirst().equals(Listing.PATH)) {
            RowSelection selection = RowSelection.read(
                            name -> Optional.ofNullable(query.get(name)),
                            RowSelection.USUAL_COLUMNS,
                            sources.snapshots().get().view())
                    .selection();
            return LocalReply.ok(OK + "\n"
                    + builder(request)
                            .build(selection, request.caller().person())
                            .toJson());
        }
        ApiResponse response = get(request, arguments.getFirst(), query);
        return LocalReply.ok(response.status() + "\n" + body(response));
    }

    private ApiResponse get(LocalRequest request, String path, Map<String, String> query) {
        Map<String, List<String>> parameters = new HashMap<>();
        query.forEach((name, value) -> parameters.put(name, List.of(value)));
        return sources.api()
                .apply(new ApiRequest(
                        "GET",
                        path,
                        parameters,
                        ApiResponse.JSON,
                        null,
                        request.caller().person(),
                        false,
                        "127.0.0.1"));
    }

    private ListingBuilder builder(LocalRequest request) {
        Snapshot snapshot = sources.snapshots().get();
        return new ListingBuilder(
                snapshot.view(),
                NodeAlert.of(sources.alerts().get()),
                snapshot.nowNanos(),
                snapshot.time(),
                request.terminal().zone());
    }

    private static String body(ApiResponse response) {
        return new String(response.body(), StandardCharsets.UTF_8);
    }

    private static LocalReply reply(List<String> lines) {
        return LocalReply.ok(String.join("\n", lines));
    }
}
