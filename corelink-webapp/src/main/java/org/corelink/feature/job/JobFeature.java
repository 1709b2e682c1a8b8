package org.corelink.feature.job;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.api.Route;
import org.corelink.cluster.ClusterState.FoundProblem;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.console.Console;
import org.corelink.feature.Feature;
import org.corelink.history.EventKind;
import org.corelink.history.EventLog.EventDetails;
import org.corelink.history.EventRecorder;
import org.corelink.linux.Uptime;
import org.corelink.node.Detail;
import org.corelink.node.HostReading;
import org.corelink.node.machine.KernelLog;
import org.corelink.shared.Impure;
import org.corelink.web.StalledProgram;

/** Finds jobs, and reports those that stall or fail. */
@Impure
public final class JobFeature implements Feature {
    private final JobTracker tracker = new JobTracker();
    private final EarlierJobs simulated = new EarlierJobs();
    private final EventRecorder events;

    // Both are empty if this node neither publishes nor stores anything about its users.
    private final Optional<LocalJobs> local;
    private final Optional<JobStore> store;

    /** {@code people} is whether this node publishes its users. */
    public JobFeature(Console console, Path data, boolean people) {
        Optional<KernelLog> kernel = console.find(KernelLog.class);
        local = people ? Optional.of(console.add(LocalJobs.class, localJobs(kernel))) : Optional.empty();
        store = people ? Optional.of(new JobStore(data, tracker)) : Optional.empty();
        events = console.get(EventRecorder.class);
        console.add(JobTracker.class, tracker);
        console.add(
                StalledProgram.Source.class,
                () -> tracker.runs().stream()
                        .flatMap(job -> job.stalled().stream())
                        .toList());
    }

    private static LocalJobs localJobs(Optional<KernelLog> kernel) {
        return new LocalJobs(process -> new KernelWatch(
                process, pid -> kernel.map(log -> log.about(pid)).orElse("")));
    }

    @Override
    public List<Route> routes() {
        return new JobResources(tracker).routes();
    }

    @Override
    public HostReading published(HostReading host) {
        return local.map(jobs -> jobs.addTo(host)).orElse(host);
    }

    @Override
    public void look(ClusterView view, Moment now) {
        local.ifPresent(jobs -> view.self()
                .map(node -> node.state().gpus())
                .filter(jobs::isNeeded)
                .ifPresent(gpus -> jobs.update(gpus, Uptime.now().toSeconds())));
        simulated.update(tracker, view, now);
        events.add(tracker.look(view, now).stream()
                .flatMap(job -> job.newsOfFailure().stream().map(cause -> failure(job, cause)))
                .toList());
        store.ifPresent(file -> file.saveIfDue(now.nanos()));
    }

    private static EventDetails failure(JobStatus status, Suspect cause) {
        Detail job =
                new Detail.FailedJob(status.job().user(), status.job().program(), status.duration(), cause.cause());
        List<Integer> gpus = cause.gpu() == null ? List.of() : List.of(cause.gpu());
        return EventDetails.of(EventKind.RUN_FAILED, cause.node(), cause.host(), gpus, job);
    }

    @Override
    public Stream<FoundProblem> problems() {
        return tracker.runs().stream().flatMap(job -> job.problem().stream());
    }

    @Override
    public void close() {
        store.ifPresent(JobStore::close);
        local.ifPresent(LocalJobs::close);
    }
}
