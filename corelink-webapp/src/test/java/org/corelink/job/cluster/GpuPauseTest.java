package org.corelink.job.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.gossip.NodeId;
import org.corelink.job.Exit;
import org.corelink.job.FailureCause;
import org.corelink.job.JobFindings;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.JobResult;
import org.corelink.job.JobSummary;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GpuPauseTest {
    private static final Instant START = Instant.parse("2026-12-21T01:00:00Z");
    private static final int RUNNING = -1;

    private final List<JobPart> jobs = new ArrayList<>();

    private static JobPart job(int number, String user, String node, int gpu, int start, int end, int code) {
        Instant ended = START.plusSeconds(end);
        JobRecord record = new JobRecord(
                number,
                JobLabels.of(JobLabels.Starter.DETACHED, user, "train.py", "", 1)
                        .with(sweep("a")),
                START,
                START.plusSeconds(start),
                List.of(JobRecord.GpuUse.unused(gpu)),
                JobRecord.Processes.NONE,
                end == RUNNING ? null : JobResult.of(Exit.of(OptionalInt.of(code << 8), "", false, 0), ended, ended),
                JobSummary.UNKNOWN,
                null);
        return new JobPart(new NodeId(node), node, record, START);
    }

    private static JobLabels.Stored sweep(String id) {
        return new JobLabels.Stored("", true, "", "", id);
    }

    private void add(String user, String node, int gpu, int start, int end, int code) {
        jobs.add(job(jobs.size() + 1, user, node, gpu, start, end, code));
    }

    private void failThrice(String user, String node, int gpu) {
        IntStream.range(0, 3).forEach(turn -> add(user, node, gpu, 10 * turn, 10 * turn + 9, 1));
    }

    private List<String> paused(int second) {
        return GpuPause.find(jobs).stream()
                .filter(pause -> pause.isActive(START.plusSeconds(second)))
                .map(pause -> pause.host() + ":" + pause.gpu())
                .toList();
    }

    @Test
    void pauseNeedsAJobOfTheSameUserThatDoesWellElsewhere() {
        failThrice("anna", "ws1", 3);
        add("ben", "ws1", 0, 0, RUNNING, 0);
        add("anna", "ws1", 1, 25, RUNNING, 0);
        assertThat(paused(30)).isEmpty();
        add("anna", "ws2", 0, 0, 12, 0);
        assertThat(paused(30)).containsExactly("ws1:3");
    }

    @Test
    void threeDifferentErrorsAreNotTheGpus() {
        add("anna", "ws1", 0, 0, RUNNING, 0);
        IntStream.range(0, 3).forEach(turn -> add("anna", "ws1", 3, 10 * turn, 10 * turn + 9, turn + 1));
        assertThat(paused(30)).isEmpty();
        add("anna", "ws1", 3, 30, 39, 2);
        assertThat(paused(40)).hasSize(1);
    }

    @Test
    void oneJobTriesAgainAfterThirtyMinutes() {
        add("anna", "ws1", 0, 0, RUNNING, 0);
        failThrice("anna", "ws1", 3);
        assertThat(paused(1_828)).hasSize(1);
        assertThat(paused(1_829)).isEmpty();
        add("anna", "ws1", 3, 1_830, 1_835, 1);
        assertThat(paused(3_600)).hasSize(1);
        add("anna", "ws1", 3, 1_900, 1_901, 0);
        assertThat(paused(1_902)).isEmpty();
    }

    @Test
    void onlyAnEqualAndQuickFailureElsewhereEndsIt() {
        add("anna", "ws1", 0, 0, RUNNING, 0);
        failThrice("anna", "ws1", 3);
        add("anna", "ws1", 1, 30, 35, 2);
        add("anna", "ws1", 1, 35, 200, 1);
        assertThat(paused(201)).hasSize(1);
        add("anna", "ws1", 1, 200, 205, 1);
        assertThat(paused(206)).isEmpty();
    }

    @Test
    void nodeThatFailsWhatAnotherRunsIsPausedButNotAScriptThatFailsEverywhere() {
        failThrice("anna", "ws1", 0);
        failThrice("anna", "ws1", 1);
        add("anna", "ws2", 0, 0, RUNNING, 0);
        assertThat(paused(30)).containsExactly("ws1:0", "ws1:1");
        failThrice("anna", "ws2", 1);
        assertThat(paused(30)).isEmpty();
    }

    @Test
    void secondUserMakesItAnAlert() {
        List<ProblemKind> kinds = new ArrayList<>();
        for (String user : List.of("anna", "ben")) {
            add(user, "ws2", 0, 0, RUNNING, 0);
            failThrice(user, "ws1", 3);
            GpuProblems.of(List.of(), GpuPause.find(jobs), START)
                    .forEach(found -> kinds.add(found.problem().kind()));
        }
        assertThat(kinds).containsExactly(ProblemKind.PAUSED, ProblemKind.FAILS_JOBS);
    }

    /** The simulated time that four GPUs need for 200 jobs, a tenth of which fail in the same way within a minute. */
    private static int secondsForSweep(long seed, boolean hasPauses) {
        Random random = new Random(seed);
        List<JobPart> known = new ArrayList<>();
        Map<Integer, JobPart> coming = new HashMap<>();
        int second = 0;
        List<GpuPause> pauses = List.of();
        for (; known.size() < 200 || !coming.isEmpty(); second += 5) {
            Instant now = START.plusSeconds(second);
            for (JobPart job : List.copyOf(coming.values())) {
                if (!Objects.requireNonNull(job.record().result()).time().isAfter(now)) {
                    known.set((int) job.record().number() - 1, job);
                    coming.values().remove(job);
                    pauses = hasPauses ? GpuPause.find(known) : pauses;
                }
            }
            for (int gpu = 0; gpu < 4 && known.size() < 200; gpu++) {
                int index = gpu;
                if (!coming.containsKey(gpu)
                        && pauses.stream().noneMatch(pause -> pause.gpu() == index && pause.isActive(now))) {
                    int code = random.nextInt(10) == 0 ? 1 : 0;
                    int length = code == 1 ? 5 + random.nextInt(50) : 120 + random.nextInt(480);
                    coming.put(gpu, job(known.size() + 1, "anna", "ws1", gpu, second, second + length, code));
                    known.add(job(known.size() + 1, "anna", "ws1", gpu, second, RUNNING, 0));
                }
            }
        }
        return second;
    }

    @Test
    void randomFailuresDelayASweepByAtMostFivePercent() {
        DoubleSummaryStatistics ratios = LongStream.range(0, 60)
                .mapToDouble(seed -> (double) secondsForSweep(seed, true) / secondsForSweep(seed, false))
                .summaryStatistics();
        assertThat(ratios.getMax())
                .as("some sweep had a pause")
                .isGreaterThan(1)
                .isLessThanOrEqualTo(1.05);
    }

    private void change(int index, UnaryOperator<JobRecord> change) {
        JobPart part = jobs.get(index);
        jobs.set(index, new JobPart(part.node(), part.host(), change.apply(part.record()), START));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void jobOfAnotherSweepIsNeitherEvidenceNorAFailure(int index) {
        add("anna", "ws1", 0, 0, RUNNING, 0);
        failThrice("anna", "ws1", 3);
        assertThat(GpuPause.gpus(GpuPause.find(jobs), "anna", "a", new NodeId("ws1"), START))
                .containsExactly(3);
        assertThat(GpuPause.gpus(GpuPause.find(jobs), "anna", "b", new NodeId("ws1"), START))
                .isEmpty();

        change(index, job -> job.with(job.labels().with(sweep("b"))));
        assertThat(paused(30)).isEmpty();
    }

    /** Sets the sweep and the second of the submission of each job so far. */
    private void submitAs(String sweeps, String seconds) {
        for (int index = 0; index < jobs.size(); index++) {
            JobLabels.Stored sweep = sweep(sweeps.substring(index, index + 1));
            Instant submitted = START.plusSeconds(Long.parseLong(seconds.split(" ", -1)[index]));
            change(
                    index,
                    job -> new JobRecord(
                            job.number(),
                            job.labels().with(sweep),
                            submitted,
                            job.start(),
                            job.gpus(),
                            job.processes(),
                            job.result(),
                            job.summary(),
                            null));
        }
    }

    /** The first job does well. The others start on GPU 3 at 100, 104 and so on, and fail after three seconds. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a script for each job              | abcd     | 90 90 91 91                | true
        two jobs for each script           | aabbc    | 90 90 91 91 92             | true
        a loop that sleeps                 | abcdefg  | 96 100 104 108 112 116 120 | true
        a slow loop on a busy node         | abcdefg  | 0 10 20 30 40 50 60        | true
        two failures                       | abc      | 90 90 91                   | false
        tries that wait for their results  | abcdef   | 96 100 104 108 112 116     | false
        tries typed on a busy node         | abcd     | 40 50 60 70                | false
        two tries at once, and a third     | abcd     | 96 100 100 108             | false
        many tries of two scripts          | abcbcbcb | 96 100 104 108 112 116 120 124 | false
        a broken sweep between good ones   | abbbbc   | 90 90 90 91 91 91          | false
        a loop long after the good job     | abcd     | 50 90 91 91                | false
        """)
    void loopOfSeveralSweepsIsPausedButNotTriesByHand(String name, String sweeps, String seconds, boolean isPaused) {
        add("anna", "ws1", 0, 96, RUNNING, 0);
        IntStream.range(0, sweeps.length() - 1)
                .forEach(turn -> add("anna", "ws1", 3, 100 + 4 * turn, 103 + 4 * turn, 1));
        submitAs(sweeps, seconds);

        assertThat(paused(200)).as(name).isEqualTo(isPaused ? List.of("ws1:3") : List.of());
    }

    private List<Integer> pausedFor(String user, String sweep, int second) {
        return GpuPause.gpus(GpuPause.find(jobs), user, sweep, new NodeId("ws1"), START.plusSeconds(second));
    }

    @Test
    void pauseOfALoopCoversItsNextJobsAndEndsLikeASweeps() {
        add("anna", "ws2", 0, 0, RUNNING, 0);
        failThrice("anna", "ws1", 3);
        add("anna", "ws2", 1, 29, RUNNING, 0);
        submitAs("abcde", "0 0 1 1 20");
        assertThat(pausedFor("anna", "e", 600)).containsExactly(3);
        assertThat(pausedFor("anna", "new", 49)).containsExactly(3);
        assertThat(pausedFor("anna", "new", 50)).isEmpty();
        assertThat(pausedFor("ben", "new", 49)).isEmpty();
        assertThat(GpuPause.find(jobs).getFirst().explain(_ -> "noon")).contains("together with ws1/2 until noon");

        add("anna", "ws2", 2, 30, 35, 1);
        submitAs("abcdef", "0 0 1 1 20 21");
        assertThat(paused(40)).isEmpty();
    }

    @Test
    void runningOutOfMemoryNeverCounts() {
        add("anna", "ws1", 0, 0, RUNNING, 0);
        failThrice("anna", "ws1", 3);
        JobFindings noMemory = JobFindings.NONE.with(new FailureCause(FailureCause.Kind.GPU_OUT_OF_MEMORY, ""));
        for (int index = 1; index <= 3; index++) {
            change(
                    index,
                    job -> new JobRecord(
                            job.number(),
                            job.labels(),
                            START,
                            job.start(),
                            job.gpus(),
                            job.processes(),
                            job.result(),
                            job.summary(),
                            null,
                            noMemory));
        }
        assertThat(paused(30)).isEmpty();
    }
}
