package org.corelink.job.run;

import static org.corelink.shared.text.Plural.counted;

import java.time.Instant;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Quantity;
import org.corelink.job.RunPeriod;
import org.corelink.job.WaitReason;
import org.corelink.job.cluster.RecordHead;
import org.corelink.job.local.RunRequest;
import org.corelink.job.queue.GpuRequest;
import org.corelink.job.queue.GpuSearch;
import org.corelink.job.queue.Lease;
import org.corelink.job.queue.NodeQueue;
import org.corelink.job.queue.QueueEffect.Outcome;
import org.corelink.job.queue.ReservationBook;
import org.corelink.job.reservation.GpuHolders;
import org.corelink.job.reservation.NodeNames;
import org.corelink.job.reservation.ReservationMessages;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.host.GpuVendor;
import org.corelink.node.linux.Uptime;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationReading;
import org.corelink.shared.Impure;
import org.corelink.shared.text.PeriodEnd;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.TerminalTime;

/** What the queue tells {@code corelink run}. */
@Impure
public record RunMessages(ReservationBook book, Supplier<ClusterView> view, BooleanSupplier isOpen) {
    public static final String STORAGE = "its data directory is full, read-only or not responding";

    /** Programs that leave the choice of their GPUs to a server. */
    private static final Set<String> ENGINES = Set.of("docker", "podman", "nerdctl");

    /** Programs that can hide the choice of GPUs from those that they start, and what to write instead. */
    private static final Map<String, String> HIDING = Map.of(
            "sudo", "sudo corelink run -n %d -- COMMAND",
            "su", "su - USER -c 'corelink run -n %d -- COMMAND'",
            "ssh", "corelink run --node NODE -n %d -- COMMAND");

    NodeView self() {
        return view.get().self().orElseThrow();
    }

    /** Whether the server has read its GPUs and gives them out, which takes some seconds after its start. */
    boolean isReady() {
        return isOpen.getAsBoolean() && hasReadGpus();
    }

    boolean hasReadGpus() {
        return view.get().self().filter(self -> self.state().hasReadGpus()).isPresent();
    }

    String id(long number) {
        return self().name() + "/" + number;
    }

    ReservationNotes notes(ZoneRules zone, boolean showsNames) {
        return new ReservationNotes(book.plans(), new TerminalTime(Instant.now(), zone), showsNames);
    }

    /** The indexes of this node's GPUs that can match. */
    List<Integer> matching(GpuSearch search) {
        NodeView node = self();
        return node.state().gpus().stream()
                .filter(gpu -> search.couldMatch(node, gpu))
                .map(Gpu::index)
                .toList();
    }

    /** Why the queue hasn't taken a job. */
    CommandException refusal(Outcome outcome) {
        return switch (outcome) {
            case FULL ->
                new CommandException(
                        CommandException.NONE_FREE,
                        "The queue on " + self().name() + " is full (" + Quantity.count(NodeQueue.MAX_JOBS)
                                + " jobs). Try again later, or cancel jobs: corelink kill mine queued");
            case NOT_STORED ->
                new CommandException(
                        CommandException.UNAVAILABLE,
                        "CoreLink can't store the job, because " + STORAGE
                                + ". Nothing was started. Ask an admin to check CoreLink's log.");
            case WITHDRAWN ->
                new CommandException(
                        CommandException.UNAVAILABLE,
                        "CoreLink restarted during the submission, and the job has left the queue since. Nothing was"
                                + " started. Try again.");
            default ->
                new CommandException(
                        CommandException.NONE_FREE, "Not enough free GPUs on " + self().name() + " right now.");
        };
    }

    /** For a question with an end. */
    static String limit(RunQuestion question) {
        return "The GPUs will be held " + (question.end() instanceof PeriodEnd.At ? "until " : "for ")
                + question.endText() + " at most.";
    }

    /** {@code " GPU 1: usage can't be read."}, which explains why a partitioned GPU counts as none. */
    private static String unreadable(NodeView node) {
        List<Integer> gpus = node.state().gpus().stream()
                .filter(gpu -> node.availability(gpu).has(Reason.NO_DATA))
                .map(Gpu::index)
                .toList();
        return gpus.isEmpty() ? "" : " " + Reservation.names(gpus) + ": " + Reason.NO_DATA.describe() + ".";
    }

    /** A line for each group of suitable GPUs that isn't free. Only those who may see the cluster get names. */
    private List<String> holders(RunQuestion question, GpuSearch search, boolean mayView) {
        Instant now = Instant.now();
        Instant boot = now.minus(Uptime.now());
        // The book is ahead of the view, which may not have a job that has just started.
        var _ = book.look();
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

    /** The line that sets their UUIDs, which also hold outside a job's cgroup; empty unless each is known. */
    static String setUuids(List<Gpu> gpus) {
        List<String> uuids = gpus.stream()
                .flatMap(gpu -> Stream.ofNullable(gpu.inventory().identity().uuid()))
                .toList();
        return uuids.isEmpty() || uuids.size() < gpus.size()
                ? ""
                : "set CORELINK_GPU_UUIDS=" + String.join(",", uuids) + "\n";
    }

    /** Commands of former releases do not set the order to which numbers refer. */
    private static Map<String, String> environment(boolean isFormer, List<Gpu> own, List<Gpu> all) {
        Map<String, String> variables = GpuVendor.environment(own, all);
        if (isFormer) {
            String names = own.stream()
                    .map(gpu -> gpu.inventory().identity().uuid())
                    .filter(Objects::nonNull)
                    .collect(Collectors.joining(","));
            variables.computeIfPresent(
                    "CUDA_VISIBLE_DEVICES", (_, value) -> value.isEmpty() ? "-1" : names.isEmpty() ? value : names);
        }
        return variables;
    }

    /** {@code "ws7 has 2 free. To use them, add --node ws7"}; empty if no other node has enough. */
    String others(RunQuestion question, GpuSearch search) {
        int count = question.count();
        RunPeriod period =
                RunPeriod.of(search.user(), Instant.now(), question.options().timeLimit());
        return view.get().nodes().stream()
                .filter(node -> !node.self() && !node.state().simulated() && search.free(node, period) >= count)
                .max(Comparator.comparingLong(search::free))
                .map(node -> node.name() + " has " + search.free(node) + " free. " + howToUse(node, count))
                .orElseGet(() -> ReservationMessages.asleep(view.get(), count, search));
    }

    /** Only a node that shares its records is known to take {@code --node}. */
    private static String howToUse(NodeView node, int count) {
        return RecordHead.of(node).isPresent()
                ? "To use them, add " + NodeNames.option(node)
                : "For a shell with them: " + NodeNames.sshWithTerminal(node) + " corelink run -n " + count;
    }

    /** Why this node can never give these GPUs; empty if it can. */
    Optional<String> impossibility(RunQuestion question, GpuSearch search) {
        NodeView node = self();
        // A container without GPUs does not see the processes of its host either.
        if (node.state().gpus().isEmpty()) {
            return Optional.of("CoreLink doesn't see any GPUs on " + node.name() + ". "
                    + node.state().explainMissingGpus());
        }
        long all = node.state().gpus().stream()
                .mapToLong(gpu -> gpu.parts().size())
                .sum();
        if (question.count() > all) {
            return Optional.of(
                    node.name() + " has " + counted(all, "GPU") + ", not " + question.count() + "." + unreadable(node));
        }
        long possible = search.possible(node);
        if (question.count() <= possible) {
            return Optional.empty();
        }
        return Optional.of("You asked for " + counted(question.count(), "GPU") + ", but "
                + (possible == 0 ? "none" : "only " + possible) + " of the " + all + " on " + node.name() + " can "
                + (question.search().isEmpty() ? "be used together" : "match '" + question.search() + "'") + "."
                + unreadable(node));
    }

    /** Who holds the GPUs, and where else there are enough. */
    List<String> details(RunQuestion question, GpuSearch search, boolean mayView) {
        List<String> lines = new ArrayList<>(holders(question, search, mayView));
        if (!question.waits()) {
            lines.add(notes(question.zone(), mayView)
                    .refusal(search.user(), question.options().timeLimit(), matching(search)));
        }
        lines.add(mayView ? others(question, search) : "");
        return lines;
    }

    String position(GpuRequest request, int position) {
        return "Queued for " + counted(request.count(), "GPU") + " on " + self().name() + " (position " + position
                + ").";
    }

    /** What keeps it waiting besides other jobs; may be empty. */
    String delay(GpuRequest request, boolean isStorageFailing) {
        return sentence(book.isAfterRestart(request), WaitReason.Kind.REBOOT)
                + sentence(self().maintenance(Instant.now()).isPresent(), WaitReason.Kind.MAINTENANCE)
                + sentence(isStorageFailing, WaitReason.Kind.STORAGE);
    }

    private static String sentence(boolean applies, WaitReason.Kind kind) {
        return applies ? " " + WaitReason.of(kind).describe() : "";
    }

    /** The lines that start the command. {@code program} is its file name, or empty for a shell. */
    String start(long number, String program, Lease lease, boolean hasWaited, boolean isFormer) {
        Reservation reservation = lease.reservation();
        List<Gpu> all = self().state().gpus();
        List<Gpu> own = lease.of(all);
        StringBuilder answer = new StringBuilder();
        boolean isShell = program.isEmpty();
        if (isShell || hasWaited) {
            answer.append("say You have " + (lease.parts().isEmpty() ? "" : "part of ")
                    + Reservation.names(reservation.gpus()) + " on " + self().name() + " until "
                    + (isShell ? "this shell" : reservation.purpose()) + " exits.\n");
        }
        if (lease.parts().size() > 1) {
            answer.append("say These are " + lease.parts().size() + " MIG instances. Each process can use only one.\n");
        }
        if (isShell || ENGINES.contains(program)) {
            answer.append(
                    "say To use these GPUs in a container: docker run " + GpuVendor.dockerOptions(own, all) + "\n");
        }
        String instead = HIDING.get(program);
        if (instead != null) {
            answer.append("say " + program + " may drop the environment variables that select your GPUs."
                    + " Use this instead: " + instead.formatted(own.size()) + "\n");
        }
        environment(isFormer, own, all).forEach((name, value) -> answer.append("set " + name + "=" + value + "\n"));
        answer.append(setUuids(own));
        answer.append("set " + RunRequest.VARIABLE + "=" + lease.run() + "\n");

        return answer + "set CORELINK_JOB_ID=" + id(number) + "\nrun";
    }
}
