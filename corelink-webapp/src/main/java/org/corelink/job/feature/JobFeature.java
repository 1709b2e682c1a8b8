package org.corelink.job.feature;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterState.FoundProblem;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.history.EventKind;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.corelink.cluster.history.EventRecorder;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.corelink.job.cluster.EarlierJobs;
import org.corelink.job.cluster.GpuProblems;
import org.corelink.job.cluster.Job;
import org.corelink.job.cluster.JobCache;
import org.corelink.job.cluster.JobExchange;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.cluster.NoteFile;
import org.corelink.job.cluster.Suspect;
import org.corelink.job.list.JobResources;
import org.corelink.job.local.JobRecorder;
import org.corelink.node.Detail;
import org.corelink.node.HostReading;
import org.corelink.shared.Impure;
import org.corelink.shared.TaskThread;
import org.corelink.ui.Feature;
import org.corelink.ui.api.Route;
import org.corelink.ui.context.ConsoleGossip;
import org.corelink.ui.page.dashboard.StalledProgram;

/** Records this node's jobs, exchanges records with other nodes, and reports jobs that stall or fail. */
@Impure
public final class JobFeature implements Feature {
    /** Messages beyond this many are dropped like lost packets, and asked for again. */
    private static final int MAX_WAITING_MESSAGES = 512;

    private final JobTracker tracker = new JobTracker();
    private final EarlierJobs simulated = new EarlierJobs();
    private final TaskThread messages = new TaskThread("job-exchange");
    private final Semaphore room = new Semaphore(MAX_WAITING_MESSAGES);
    private final EventRecorder events;
    private final JobExchange exchange;

    // These are empty if this node neither publishes nor stores anything about its users.
    private final Optional<JobRecorder> recorder;
    private final Optional<JobCache> cache;
    private final Optional<NoteFile> notes;

    /** @param recorder empty with {@code --people no} */
    public JobFeature(
            Path data,
            NodeId self,
            String name,
            Optional<JobRecorder> recorder,
            EventRecorder events,
            ConsoleGossip gossip) {
        this.recorder = recorder;
        this.events = events;
        recorder.ifPresent(own -> tracker.replicas().useOwn(self, name, own.records()));
        cache = recorder.map(own ->
                new JobCache(data, tracker, self, part -> own.adopt(part.record(), part.lastOnline()), Instant.now()));
        notes = recorder.map(_ -> new NoteFile(data, tracker.notes()));
        exchange = new JobExchange(
                ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE),
                recorder.map(JobRecorder::records),
                tracker.replicas(),
                gossip::sendTo);
    }

    public JobTracker tracker() {
        return tracker;
    }

    /** The stalled jobs, for lists of GPUs. */
    public List<StalledProgram> stalled() {
        return tracker.runs().stream()
                .filter(JobStatus::isStalled)
                .map(JobFeature::stalled)
                .toList();
    }

    private static StalledProgram stalled(JobStatus status) {
        Job job = status.job();
        Suspect suspect = status.suspects().getFirst();
        Set<String> waiting = job.gpus().stream()
                .map(Job.JobGpu::key)
                .filter(gpu -> !(gpu.node().equals(suspect.node()) && Objects.equals(gpu.gpu(), suspect.gpu())))
                .map(gpu -> gpu.node() + "/" + gpu.gpu())
                .collect(Collectors.toSet());
        return new StalledProgram(
                job.user(),
                job.name(),
                job.address(),
                Objects.requireNonNull(status.stalledSince()),
                suspect.node(),
                suspect.gpu(),
                suspect.gpu() == null ? suspect.host() : suspect.host() + " GPU " + suspect.gpu(),
                suspect.evidence(),
                waiting);
    }

    @Override
    public List<Route> routes() {
        return new JobResources(tracker).routes();
    }

    @Override
    public HostReading published(HostReading host) {
        return exchange.addTo(recorder.map(own -> own.addTo(host)).orElse(host));
    }

    @Override
    public void onDirect(NodeId from, Payload data) {
        if (room.tryAcquire()) {
            messages.run("Exchanging job records", () -> {
                room.release();
                exchange.onMessage(from, data, Instant.now());
            });
        }
    }

    @Override
    public void look(ClusterView view, Moment now) {
        recorder.ifPresent(own -> view.self().map(NodeView::state).ifPresent(own::update));
        simulated.update(tracker, view, now);
        events.add(tracker.look(view, now).stream()
                .flatMap(job -> job.newsOfFailure().stream().map(cause -> failure(job, cause)))
                .toList());
        exchange.tick(now.time());
        cache.ifPresent(file -> file.saveIfDue(now.nanos()));
        notes.ifPresent(file -> file.saveIfDue(now));
    }

    private static EventDetails failure(JobStatus status, Suspect cause) {
        Detail job = new Detail.FailedJob(status.job().user(), status.job().name(), status.duration(), cause.cause());
        List<Integer> gpus = cause.gpu() == null ? List.of() : List.of(cause.gpu());
        return EventDetails.of(EventKind.RUN_FAILED, cause.node(), cause.host(), gpus, job);
    }

    @Override
    public Stream<FoundProblem> problems() {
        List<JobStatus> running = tracker.runs();
        return Stream.concat(
                running.stream().flatMap(job -> job.problem().stream()),
                GpuProblems.of(running, tracker.pauses(), Instant.now()));
    }

    @Override
    public void close() {
        messages.close();
        cache.ifPresent(JobCache::close);
        notes.ifPresent(NoteFile::close);
    }
}
