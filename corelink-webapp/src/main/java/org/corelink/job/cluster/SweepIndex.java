package org.corelink.job.cluster;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.job.JobLabels;
import org.corelink.job.JobState;

/**
 * Puts each detached job into exactly one {@link WholeSweep}: that of the job that it repeats, or else that of its own sweep ID. One thread.
 *
 * <p>It only uses what every release since 0.03.2 shares of a job, so all nodes agree. A link never leads to another user's job. A rerun whose
 * original has expired stays with the sweep from whose ID its own was {@linkplain #rerunId derived}.
 */
public final class SweepIndex {
    /** Another node's records can have links that go in a circle. */
    private static final int MAX_LINKS = 1_000;

    /** The search for a sweep's derived IDs ends after so many in a row without a record. */
    private static final int MAX_UNUSED_ROUNDS = 6;

    private static final Duration CLOCK_OFFSET = Duration.ofMinutes(1);

    /** A Slurm job's record only begins on its node, so its times don't follow the submissions. */
    public static final Comparator<JobPart> BY_SUBMISSION = Comparator.comparingLong(SweepIndex::slurmNumber)
            .thenComparing(part -> part.record().submitted())
            .thenComparingLong(part -> part.record().number());

    private record Key(String user, String id) {
        static Key of(JobPart part, String id) {
            return new Key(part.record().labels().user(), id);
        }
    }

    // These are by the IDs of parts.
    private final Map<String, JobPart> parts = new LinkedHashMap<>();
    private final Map<String, JobPart> originals = new HashMap<>();
    private final Map<String, WholeSweep> sweeps = new HashMap<>();
    private final Set<String> repeated = new HashSet<>();

    private final Map<Key, List<JobPart>> byShortId = new HashMap<>();
    private final Map<String, List<WholeSweep>> named = new HashMap<>();

    /** For each user who has needed it, a job of the sweep that each derived ID continues. */
    private final Map<String, Map<String, JobPart>> continued = new HashMap<>();

    /** Ignores the parts without a job file. */
    public SweepIndex(Stream<JobPart> all) {
        all.filter(part -> part.record().labels().stored() != null).forEach(part -> parts.putIfAbsent(part.id(), part));
        for (JobPart part : parts.values()) {
            byShortId
                    .computeIfAbsent(Key.of(part, part.shortId()), _ -> new ArrayList<>(1))
                    .add(part);
        }
        for (JobPart part : parts.values()) {
            findOriginal(part).ifPresent(original -> {
                originals.put(part.id(), original);
                repeated.add(original.id());
            });
        }
        parts.values().stream()
                .collect(Collectors.groupingBy(this::findKey))
                .values()
                .forEach(this::add);
    }

    /** The sweep ID of the jobs that one call of {@code rerun} makes of a sweep's. Calls are counted from 0. */
    public static String rerunId(String sweep, int round) {
        return shorten(UUID.nameUUIDFromBytes((sweep + "/" + round).getBytes(StandardCharsets.UTF_8)));
    }

    /** A sweep ID. It starts with a letter, so no search takes it for a job's number. */
    public static String shorten(UUID id) {
        return "s" + Long.toString(id.getLeastSignificantBits() & 0xF_FFFF_FFFFL, Character.MAX_RADIX);
    }

    private static JobLabels.Stored stored(JobPart part) {
        return Objects.requireNonNull(part.record().labels().stored());
    }

    private static long slurmNumber(JobPart part) {
        JobLabels labels = part.record().labels();
        return labels.isSlurmJob() ? JobPart.slurmNumber(labels.slurmJob()) : 0;
    }

    /** After a reinstallation, a node uses its numbers again. */
    private Optional<JobPart> findOriginal(JobPart rerun) {
        Instant latest = rerun.record().submitted().plus(CLOCK_OFFSET);
        return byShortId.getOrDefault(Key.of(rerun, stored(rerun).rerunOf()), List.of()).stream()
                .filter(part -> !part.id().equals(rerun.id()))
                .filter(part -> part.record().submitted().isBefore(latest)
                        || rerun.hasId(stored(part).rerunAs()))
                .max(Comparator.comparing(part -> part.record().submitted()));
    }

    private Key findKey(JobPart part) {
        JobPart first = firstAttempt(part);
        for (int link = 0; link < MAX_LINKS && !stored(first).rerunOf().isEmpty(); link++) {
            JobPart earlier = continued
                    .computeIfAbsent(first.record().labels().user(), this::deriveIds)
                    .get(stored(first).sweep());
            if (earlier == null) {
                break;
            }
            first = firstAttempt(earlier);
        }
        return Key.of(
                first,
                stored(first).sweep().isEmpty() ? first.id() : stored(first).sweep());
    }

    private Map<String, JobPart> deriveIds(String user) {
        Map<String, JobPart> bySweep = new HashMap<>();
        parts.values().stream()
                .filter(part -> part.record().labels().user().equals(user)
                        && !stored(part).sweep().isEmpty())
                .forEach(part -> bySweep.putIfAbsent(stored(part).sweep(), part));
        Map<String, JobPart> derived = new HashMap<>();
        bySweep.forEach((sweep, part) -> {
            for (int round = 0, last = MAX_UNUSED_ROUNDS; round < last; round++) {
                String id = rerunId(sweep, round);
                if (bySweep.containsKey(id)) {
                    derived.put(id, part);
                    last = round + 1 + MAX_UNUSED_ROUNDS;
                }
            }
        });
        return derived;
    }

    private void add(List<JobPart> members) {
        Map<String, List<JobPart>> byJob = members.stream()
                .sorted(Comparator.comparing((JobPart part) -> originals.containsKey(part.id()))
                        .thenComparing(BY_SUBMISSION))
                .collect(Collectors.groupingBy(
                        part -> firstAttempt(part).id(), LinkedHashMap::new, Collectors.toList()));
        WholeSweep sweep = new WholeSweep(
                byJob.values().stream().flatMap(List::stream).toList(),
                byJob.size(),
                members.stream().anyMatch(this::hasBrokenLink));
        members.forEach(part -> sweeps.put(part.id(), sweep));
    }

    private boolean hasBrokenLink(JobPart part) {
        JobLabels.Stored stored = stored(part);
        boolean lacksOriginal = !stored.rerunOf().isEmpty() && !originals.containsKey(part.id());
        boolean lacksRerun = !stored.rerunAs().isEmpty() && !byShortId.containsKey(Key.of(part, stored.rerunAs()));
        return lacksOriginal || lacksRerun;
    }

    /** The part as it was given; empty if it has no job file. */
    public Optional<JobPart> part(String partId) {
        return Optional.ofNullable(parts.get(partId));
    }

    public Optional<WholeSweep> sweepOf(String partId) {
        return Optional.ofNullable(sweeps.get(partId));
    }

    /** The job that this one repeats, if its record is kept. */
    public Optional<JobPart> originalOf(String partId) {
        return Optional.ofNullable(originals.get(partId));
    }

    /** The earliest known job that this one repeats, or else itself. */
    public JobPart firstAttempt(JobPart part) {
        JobPart first = part;
        for (int link = 0; link < MAX_LINKS && originals.containsKey(first.id()); link++) {
            first = Objects.requireNonNull(originals.get(first.id()));
        }
        return first;
    }

    /** Whether it has ended without success, and a known rerun takes its place. An unknown result may be a success. */
    public boolean isReplaced(JobStatus status) {
        boolean isUnsuccessful = status.hasFailed() || status.state() == JobState.STOPPED;
        return status.state().isOver()
                && isUnsuccessful
                && repeated.contains(status.job().id());
    }

    /** The sweeps that have a job with this ID or sweep ID, or else a rerun of the job with this ID. */
    public List<WholeSweep> named(String id) {
        return named.computeIfAbsent(id, _ -> {
            List<WholeSweep> found =
                    find(id, part -> part.hasId(id) || stored(part).sweep().equalsIgnoreCase(id));
            return found.isEmpty() ? find(id, part -> stored(part).rerunOf().equals(id)) : found;
        });
    }

    private List<WholeSweep> find(String id, Predicate<JobPart> filter) {
        return parts.values().stream()
                .filter(part -> !id.isEmpty() && filter.test(part))
                .flatMap(part -> sweepOf(part.id()).stream())
                .distinct()
                .toList();
    }
}
