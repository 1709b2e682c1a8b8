package org.corelink.feature.alert.owner;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobLabels;
import org.corelink.job.JobState;
import org.corelink.job.cluster.GpuPause;
import org.corelink.job.cluster.Job;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.JobStatus;
import org.corelink.node.owner.UserName;
import org.corelink.shared.text.ShellWord;

/** The notifications for users about a GPU that is paused for them, or that isn't used by the job that it was given to. */
public final class GpuWarnings {
    private static final Duration LEFTOVER_DELAY = Duration.ofMinutes(5);

    private GpuWarnings() {}

    /** Those that apply now, including those that were already sent. */
    public static Stream<PersonalMessages.Personal> of(List<JobStatus> jobs, List<GpuPause> pauses, Instant now) {
        return Stream.of(
                        jobs.stream().flatMap(status -> leftover(status, jobs, now).stream()),
                        jobs.stream()
                                .flatMap(status ->
                                        status.job().parts().stream().flatMap(part -> conflicts(part, status.job()))),
                        pauses.stream().filter(pause -> pause.isActive(now)).map(GpuWarnings::paused))
                .flatMap(messages -> messages)
                .filter(message -> UserName.isAccount(message.user()));
    }

    /** People leave servers running on purpose, which only matters once another job needs the GPUs. */
    private static Optional<PersonalMessages.Personal> leftover(JobStatus status, List<JobStatus> jobs, Instant now) {
        Job job = status.job();
        NodeId node = job.parts().getFirst().node();
        return status.leftover()
                .filter(each -> !each.idleSince().plus(LEFTOVER_DELAY).isAfter(now))
                .filter(_ -> jobs.stream()
                        .anyMatch(other -> other.state() == JobState.QUEUED
                                && other.job().parts().getFirst().node().equals(node)))
                .map(each -> new PersonalMessages.Personal(
                        job.user(),
                        List.of(PersonalMessages.key("leftover", job.user(), job.id())),
                        List.of(),
                        "Your " + job.name() + " keeps its GPUs while other jobs wait",
                        each.describe() + " Nothing was killed. If you no longer need it: corelink kill "
                                + ShellWord.of(job.shortId()),
                        node,
                        job.address()));
    }

    /** The jobs of a sweep all make the same mistake, so there is one notification a day for a program. */
    private static Stream<PersonalMessages.Personal> conflicts(JobPart part, Job job) {
        JobLabels labels = part.record().labels();
        return part.record().findings().conflicts().stream()
                .map(conflict -> new PersonalMessages.Personal(
                        labels.user(),
                        List.of(PersonalMessages.key(
                                "conflict",
                                labels.user(),
                                part.node().value(),
                                labels.program(),
                                conflict.isIntruder() + " "
                                        + part.record().begin().truncatedTo(ChronoUnit.DAYS))),
                        List.of(),
                        conflict.isIntruder()
                                ? "Your " + labels.name() + " is using a GPU that it wasn't given"
                                : "Another job is using a GPU of your " + labels.name(),
                        "This is about your job " + part.shortId() + ". " + conflict.explain() + " Nothing was killed.",
                        part.node(),
                        job.address()));
    }

    private static PersonalMessages.Personal paused(GpuPause pause) {
        return new PersonalMessages.Personal(
                pause.user(),
                PersonalMessages.key(
                        "paused", pause.user(), pause.node().value(), pause.gpu() + " " + pause.firstJob()),
                "GPU " + pause.gpu() + " on " + pause.host() + " is paused for your sweep",
                pause.explain(PersonalMessages::time) + "\nTo see the failures: corelink jobs mine failed",
                pause.node());
    }
}
