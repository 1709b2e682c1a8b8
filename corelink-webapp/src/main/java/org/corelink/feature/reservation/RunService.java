package org.corelink.feature.reservation;

import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.auth.AuditLog;
import org.corelink.auth.AuditLog.AuditEvent;
import org.corelink.auth.Role;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.exec.ProcessAccount;
import org.corelink.feature.reservation.ReservationService.Accounts;
import org.corelink.files.PeriodEnd;
import org.corelink.files.ShellWord;
import org.corelink.gpu.Availability.Reason;
import org.corelink.gpu.Gpu;
import org.corelink.gpu.host.GpuVendor;
import org.corelink.job.JobRecord.JobCommand;
import org.corelink.job.local.JobName;
import org.corelink.job.local.JobRecorder;
import org.corelink.job.local.RunRequest;
import org.corelink.linux.LinuxProcess;
import org.corelink.linux.RunningProcess;
import org.corelink.linux.Uptime;
import org.corelink.local.CommandException;
import org.corelink.local.LocalCommand;
import org.corelink.local.LocalConnection;
import org.corelink.local.TerminalTime;
import org.corelink.node.label.Maintenance;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationReading;
import org.corelink.shared.PrintableText;

/**
 * Gives GPUs of this node to commands {@code corelink --run}. An answer has lines: {@code say TEXT}, {@code for END},
 * {@code set VARIABLE=VALUE}, {@code run}, or {@code end CODE TEXT}.
 */
final class RunService {
    private static final Duration LOOK = Duration.ofSeconds(1);

    /** After so many looks, a command with {@code --no-wait} ends, also if other programs end all the time. */
    private static final int MOST_LOOKS = 5;

    /** Commands that wait look each second whether the console runs again. */
    private static final Duration RETURN = Duration.ofSeconds(3);

    /** Programs that leave the choice of their GPUs to a server. */
    private static final Set<String> ENGINES = Set.of("docker", "podman", "nerdctl");

    /** Programs that can hide the choice of GPUs from those that they start, and what to write instead. */
    private static final Map<String, String> HIDING = Map.of(
            "sudo", "sudo corelink run -n %d -- COMMAND",
            "su", "su - USER -c 'corelink run -n %d -- COMMAND'",
            "ssh", "ssh NODE corelink run -n %d -- COMMAND");

    private final ReservationBook book;
    private final JobRecorder recorder;
    private final Runnable renewJobs;
    private final Supplier<ClusterView> view;
    private final Accounts accounts;
    private final AuditLog audit;
    private final Runnable publish;

    /** @param renewJobs updates the jobs of Slurm and Kubernetes that the book knows */
    RunService(
            ReservationBook book,
            JobRecorder recorder,
            Runnable renewJobs,
            Supplier<ClusterView> view,
            Accounts accounts,
            AuditLog audit,
            Runnable publish) {
        this.book = book;
        this.recorder = recorder;
        this.renewJobs = renewJobs;
        this.view = view;
        this.accounts = accounts;
        this.audit = audit;
        this.publish = publish;
        book.openAfter(RETURN);
    }

    List<LocalCommand> commands() {
        return List.of(
                new LocalCommand.Queued(RunQuestion.FIRST, this::serve),
                new LocalCommand.Queued(RunQuestion.FLAG_FORM, this::serve),
                new LocalCommand.Queued(RunQuestion.FORMER, this::serve));
    }

    private void serve(LocalConnection connection) throws IOException, InterruptedException {
        try {
            answer(connection);
        } catch (CommandException e) {
            connection.send("end " + e.code() + " " + e.getMessage());
        } catch (IllegalArgumentException e) {
            connection.send("end " + CommandException.USAGE + " " + e.getMessage());
        }
    }

    private void answer(LocalConnection connection) throws IOException, InterruptedException, CommandException {
        RunQuestion question = RunQuestion.read(connection.input());
        RunningProcess process = process(question, connection);
        String user = Objects.requireNonNullElse(
                ProcessAccount.of(LinuxProcess.of(process.pid())), Long.toString(connection.uid()));
        GpuSearch search = new GpuSearch(question.query(), user, view);
        RunRequest job = job(question, process, user, connection.arrival());
        connection.awaitTurn();
        GpuRequest request =
                new GpuRequest(process, user, job.name(), question.count(), search, question.end(), job.since());
        book.add(request);
        connection.letNextProceed();
        publish.run();
        try {
            await(connection, question, job, request, search);
        } finally {
            recorder.onDisconnected(process);
            book.remove(request);
            publish.run();
        }
    }

    private static RunningProcess process(RunQuestion question, LocalConnection connection) throws CommandException {
        return connection
                .process(question.pid())
                .orElseThrow(() -> new CommandException(
                        CommandException.FAILED,
                        "CoreLink can't see this process. Run CoreLink as root, or mount /proc without hidepid. In a"
                                + " container, run this command on the host."));
    }

    private static RunRequest job(RunQuestion question, RunningProcess process, String user, Duration arrival) {
        LinuxProcess source = LinuxProcess.of(process.pid());
        List<String> words = question.command(source.arguments());
        JobCommand command = new JobCommand(
                words.stream().map(ShellWord::of).collect(Collectors.joining(" ")),
                source.workingDirectory().map(Path::toString).orElse(""));
        String name =
                words.isEmpty() ? RunRequest.SHELL : PrintableText.clean(JobName.of(words), Reservation.MAX_PURPOSE);
        return new RunRequest(process, user, name, question.count(), question.since(arrival), command);
    }

    private NodeView self() {
        return view.get().self().orElseThrow();
    }

    /** Whether the console has read its GPUs and all waiting commands, which takes some seconds after its start. */
    private boolean isReady() {
        return book.isOpen()
                && view.get().self().filter(node -> node.state().hasReadGpus()).isPresent();
    }

    /** Rejects what this node can never give. */
    private void check(LocalConnection connection, RunQuestion question, GpuSearch search, boolean isNew)
            throws CommandException, InterruptedException {
        NodeView node = self();
        // A container without GPUs does not see the processes of its host either.
        if (node.state().gpus().isEmpty()) {
            throw new CommandException(
                    CommandException.TOO_MANY, "CoreLink doesn't see any GPUs on " + node.name() + ".");
        }
        // Commands that were already queued keep their positions, also when they ask again after a restart.
        Optional<Maintenance> maintenance = node.maintenance(Instant.now());
        if (maintenance.isPresent() && isNew && !question.waitsForMaintenance()) {
            TerminalTime time = new TerminalTime(Instant.now(), question.zone());
            throw new CommandException(
                    CommandException.NONE_FREE,
                    (ReservationMessages.inMaintenance(node.name(), maintenance.get(), time::format)
                                    + " It takes no new jobs. "
                                    + (mayView(connection, search) ? others(question, search) : ""))
                            .strip());
        }
        long all = node.state().gpus().stream()
                .mapToLong(gpu -> gpu.parts().size())
                .sum();
        long possible = question.count() > all ? all : search.possible(node);
        if (question.count() <= possible) {
            return;
        }
        String reason = question.count() > all
                ? node.name() + " has " + gpus(all) + ", not " + question.count() + "."
                : "You asked for " + gpus(question.count()) + ", but " + (possible == 0 ? "none" : "only " + possible)
                        + " of the " + all + " on " + node.name() + " can "
                        + (question.search().isEmpty() ? "be used together" : "match '" + question.search() + "'")
                        + ".";
        String others = mayView(connection, search) ? others(question, search) : "";
        throw new CommandException(CommandException.TOO_MANY, (reason + unreadable(node) + " " + others).strip());
    }

    /** {@code " GPU 1: usage can't be read."}, which explains why a partitioned GPU counts as none. */
    private static String unreadable(NodeView node) {
        List<Integer> gpus = node.state().gpus().stream()
                .filter(gpu -> node.availability(gpu).has(Reason.NO_DATA))
                .map(Gpu::index)
                .toList();
        return gpus.isEmpty() ? "" : " " + Reservation.names(gpus) + ": " + Reason.NO_DATA.describe() + ".";
    }

    private boolean mayView(LocalConnection connection, GpuSearch search) throws InterruptedException {
        return connection.uid() == 0 || accounts.rolesOf(search.user()).contains(Role.VIEWER);
    }

    /** Who holds the GPUs, and where else there are enough. */
    private List<String> details(LocalConnection connection, RunQuestion question, GpuSearch search)
            throws InterruptedException {
        boolean mayView = mayView(connection, search);
        return Stream.concat(
                        holders(question, search, mayView).stream(), Stream.of(mayView ? others(question, search) : ""))
                .toList();
    }

    private void await(
            LocalConnection connection, RunQuestion question, RunRequest job, GpuRequest request, GpuSearch search)
            throws IOException, InterruptedException, CommandException {
        connection.setTimeout(LOOK);
        if (question.end() != null) {
            connection.send("say The GPUs will be held " + endOf(question) + " at most.\nfor " + question.endText());
        }
        String told = "";
        int looks = 0;
        Optional<Lease> lease = lease(request);
        while (lease.isEmpty()) {
            if (question.end() != null && question.end().minutes(Instant.now()) <= 0) {
                throw new CommandException(
                        CommandException.NONE_FREE, "No GPUs became free before " + question.endText() + ".");
            }
            if (isReady()) {
                check(
                        connection,
                        question,
                        search,
                        looks == 0 && question.waited().compareTo(RETURN) < 0);
                looks++;
                if (!question.waits() && (looks > MOST_LOOKS || !book.isOutdated())) {
                    say(connection, details(connection, question, search));
                    throw new CommandException(
                            CommandException.NONE_FREE, "Not enough free GPUs on " + self().name() + " right now.");
                }
                String position = position(request);
                if (question.waits() && !position.equals(told)) {
                    recorder.onQueued(job);
                    say(connection, List.of(position + (told.isEmpty() ? " Press Ctrl-C to cancel." : "")));
                    say(connection, told.isEmpty() ? details(connection, question, search) : List.of());
                    told = position;
                }
            }
            if (hasEnded(connection.input())) {
                return;
            }
            lease = lease(request);
        }
        recorder.onStarted(job, lease.get().reservation().gpus());
        start(connection, question, lease.get(), !told.isEmpty());
    }

    /** A line for each group of suitable GPUs that isn't free. Only those who may see the cluster get names. */
    private List<String> holders(RunQuestion question, GpuSearch search, boolean mayView) {
        Instant now = Instant.now();
        Instant boot = now.minus(Uptime.now());
        // The book is ahead of the view, which may not have a job that has just started.
        NodeView shown = self();
        NodeView node = new NodeView(
                shown.id(),
                shown.name(),
                shown.nameTaken(),
                shown.membership(),
                shown.reason(),
                true,
                false,
                shown.address(),
                shown.heardNanos(),
                shown.state().with(new ReservationReading(book.current(), null, List.of())));
        return new GpuHolders(
                        node,
                        new TerminalTime(now, question.zone()),
                        mayView,
                        gpu -> book.programs(List.of(gpu)).stream()
                                .map(lease -> boot.plus(lease.startedAfterBoot()))
                                .min(Comparator.naturalOrder()))
                .describe(gpu -> search.couldMatch(node, gpu));
    }

    private String position(GpuRequest request) {
        return "Queued for " + gpus(request.count()) + " on " + self().name() + " (position "
                + Math.max(1, book.line().indexOf(request) + 1) + ")."
                + (book.isAfterRestart(request) ? " The node will reboot first, once its running jobs finish." : "")
                + (self().maintenance(Instant.now()).isPresent() ? " Waiting for maintenance to end." : "");
    }

    private static void say(LocalConnection connection, List<String> lines) throws IOException {
        for (String line : lines) {
            if (!line.isEmpty()) {
                connection.send("say " + line);
            }
        }
    }

    private static String endOf(RunQuestion question) {
        return (question.end() instanceof PeriodEnd.At ? "until " : "for ") + question.endText();
    }

    /** The GPUs of a request; empty if it waits. A job that has just started is unknown until the next look at all jobs. */
    private Optional<Lease> lease(GpuRequest request) {
        if (book.lease(request).isPresent()) {
            renewJobs.run();
        }
        return book.lease(request);
    }

    /** Waits a moment for the end. A command sends nothing more before. */
    private static boolean hasEnded(InputStream command) throws IOException {
        try {
            int _ = command.read();
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        }
    }

    private void start(LocalConnection connection, RunQuestion question, Lease lease, boolean hasWaited)
            throws IOException {
        Reservation reservation = lease.reservation();
        audit.record(AuditEvent.of("reservation", "", reservation.user())
                .with("gpus", reservation.numbers())
                .with("program", reservation.purpose()));
        List<Gpu> all = self().state().gpus();
        List<Gpu> own = lease.of(all);
        StringBuilder answer = new StringBuilder();
        boolean isShell = question.program().isEmpty();
        if (isShell || hasWaited) {
            answer.append("say You have " + (lease.parts().isEmpty() ? "" : "part of ")
                    + Reservation.names(reservation.gpus()) + " on " + self().name() + " until "
                    + (isShell ? "this shell" : reservation.purpose()) + " exits.\n");
        }
        if (lease.parts().size() > 1) {
            answer.append("say These are " + lease.parts().size() + " MIG instances. Each process can use only one.\n");
        }
        if (isShell || ENGINES.contains(question.program())) {
            answer.append(
                    "say To use these GPUs in a container: docker run " + GpuVendor.dockerOptions(own, all) + "\n");
        }
        String instead = HIDING.get(question.program());
        if (instead != null) {
            answer.append("say " + question.program() + " may drop the environment variables that select your GPUs."
                    + " Use this instead: " + instead.formatted(question.count()) + "\n");
        }
        environment(question, own, all).forEach((name, value) -> answer.append("set " + name + "=" + value + "\n"));
        answer.append("set " + Lease.RUN + "=" + lease.run() + "\n");
        connection.send(answer + "run");
    }

    /** Commands of former releases do not set the order to which numbers refer. */
    private static Map<String, String> environment(RunQuestion question, List<Gpu> own, List<Gpu> all) {
        Map<String, String> variables = GpuVendor.environment(own, all);
        if (question.isFormer()) {
            String names = own.stream()
                    .map(gpu -> gpu.inventory().identity().uuid())
                    .filter(Objects::nonNull)
                    .collect(Collectors.joining(","));
            variables.computeIfPresent(
                    "CUDA_VISIBLE_DEVICES", (_, value) -> value.isEmpty() ? "-1" : names.isEmpty() ? value : names);
        }
        return variables;
    }

    private static String gpus(long count) {
        return count == 1 ? "1 GPU" : count + " GPUs";
    }

    /** {@code "ws7 has 2 free: ssh ws7 corelink run -n 2 ..."}; empty if no other node has enough. */
    private String others(RunQuestion question, GpuSearch search) {
        int count = question.count();
        return view.get().nodes().stream()
                .filter(node -> !node.self() && search.free(node) >= count)
                .max(Comparator.comparingLong(search::free))
                .map(node -> node.name() + " has " + search.free(node) + " free: " + NodeNames.ssh(node)
                        + " corelink run -n " + count + " ...")
                .orElseGet(() -> asleep(view.get(), count, search));
    }

    /** Names a sleeping node with enough GPUs; empty if there is none. */
    static String asleep(ClusterView view, int count, GpuSearch search) {
        return view.nodes().stream()
                .filter(node -> node.isAsleep() && search.possible(node) >= count)
                .findFirst()
                .map(node -> node.name() + " is sleeping. To wake it: corelink wake " + ShellWord.of(node.name()))
                .orElse("");
    }
}
