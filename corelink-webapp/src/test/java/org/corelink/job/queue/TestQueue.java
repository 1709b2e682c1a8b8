package org.corelink.job.queue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.corelink.job.JobLabels;
import org.corelink.job.JobOptions;
import org.corelink.job.JobRecord.JobCommand;
import org.corelink.job.NodeJobs;
import org.corelink.job.QueueOrder;
import org.corelink.job.local.JobNumbers;
import org.corelink.job.local.JournalEntry;
import org.corelink.job.local.StoredRequest;
import org.corelink.job.queue.QueueEffect.Reply;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.reservation.Reservation;
import org.jspecify.annotations.Nullable;

/** A {@link NodeQueue} whose disk, commands and recorder respond immediately. The test plays the runners. */
final class TestQueue {
    final NodeJobs records = new NodeJobs();
    /** What programs have left running, by their first process. */
    final Map<RunningProcess, RunningProcess> leftovers = new HashMap<>();
    /** The offers to runners. */
    final Deque<QueueEffect.Offer> offers = new ArrayDeque<>();

    final List<Reply> replies = new ArrayList<>();
    boolean isDiskWorking = true;

    /** Those of the next detached jobs. */
    JobOptions options = JobOptions.NONE;

    /** What a restart finds. */
    final Map<Long, JournalEntry> journal = new TreeMap<>();

    private final JobNumbers numbers = new JobNumbers();
    private final Deque<QueueEvent> events = new ArrayDeque<>();
    private final Supplier<Moment> clock;
    private final QueueOrder order;
    private NodeQueue queue;
    private long written;

    TestQueue(QueueOrder order, Supplier<Moment> clock) {
        this.order = order;
        this.clock = clock;
        restart(List.of());
    }

    /** {@code leases} are those in the lease files. */
    TestQueue restart(List<Lease> leases) {
        queue = new NodeQueue(order, "boot", numbers, records::find);
        written = 0;
        finish(queue.resume(
                new FormerQueue(
                        journal.values().stream()
                                .filter(entry -> !entry.job().isOver())
                                .toList(),
                        leases,
                        records,
                        _ -> _ -> true),
                clock.get()));
        return this;
    }

    void on(QueueEvent event) {
        events.add(event);
        while (!events.isEmpty()) {
            finish(queue.on(events.remove(), clock.get()));
        }
    }

    private void finish(NodeQueue.Step step) {
        step.entries().forEach(entry -> journal.put(entry.job().number(), entry));
        if (isDiskWorking ? step.number() > written : !step.entries().isEmpty()) {
            written = isDiskWorking ? step.number() : written;
            events.add(new QueueEvent.Written(step.number(), isDiskWorking));
        }
        for (QueueEffect effect : step.effects()) {
            switch (effect) {
                case QueueEffect.Publish(JournalEntry entry) -> records.put(entry.job());
                case QueueEffect.Offer offer
                when offer.client().isCommand() ->
                    events.add(new QueueEvent.Claim(
                            offer.number(), "", offer.client().process(), null, false));
                case QueueEffect.Offer offer -> offers.add(offer);
                case QueueEffect.Search search -> onSearch(search);
                case Reply reply -> replies.add(reply);
                default -> {}
            }
        }
    }

    private void onSearch(QueueEffect.Search search) {
        RunningProcess successor = leftovers.remove(search.lease().process());
        events.add(new QueueEvent.Found(search.number(), successor));
        if (successor == null) {
            journal.remove(search.number());
            events.add(new QueueEvent.Finished(search.number()));
        }
    }

    /** A job in the foreground. */
    void add(GpuRequest request, boolean waits) {
        on(new QueueEvent.Submit(
                0,
                request,
                JobLabels.of(JobLabels.Starter.RUN, request.user(), request.program(), "", request.count()),
                new JobCommand("", "", ""),
                null,
                waits,
                null));
    }

    /** A detached job. Returns its number. */
    long add(GpuRequest request, String directory, QueueEvent.@Nullable Replaced replaced) {
        long number = numbers.last() + 1;
        long old = replaced == null ? 0 : replaced.number();
        JobLabels labels = JobLabels.of(
                        JobLabels.Starter.DETACHED, request.user(), request.program(), "", request.count())
                .with(options)
                .with(new JobLabels.Stored("", true, old == 0 ? "" : "ws1/" + old, "", ""));
        on(new QueueEvent.Submit(
                0,
                request,
                labels,
                new JobCommand("", directory, "").withFile(file(number)),
                new StoredRequest(
                        request.client().uid(), request.client().process(), "", request.end(), "", "", "", old),
                true,
                replaced));
        return number;
    }

    static String file(long number) {
        return "/jobs/" + number;
    }

    QueueSnapshot snapshot() {
        return queue.snapshot();
    }

    Optional<Lease> of(RunningProcess process) {
        return snapshot().leases().stream()
                .filter(lease -> lease.process().equals(process))
                .findFirst();
    }

    List<Integer> gpus(GpuRequest request) {
        return of(request.client().process())
                .map(lease -> lease.reservation().gpus())
                .orElse(List.of());
    }

    List<Reservation> reservations() {
        return snapshot().leases().stream().map(Lease::reservation).toList();
    }

    List<GpuRequest> line() {
        return snapshot().line().get();
    }
}
