package org.corelink.job.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.corelink.job.Exit;
import org.corelink.job.JobState;
import org.corelink.job.LauncherReport;
import org.corelink.job.LauncherReport.WorkerFailure;
import org.corelink.job.LauncherSection;
import org.corelink.job.WorkerActivity;
import org.corelink.node.LegacyText;
import org.corelink.node.Section;
import org.corelink.node.linux.Cgroups;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.usage.ExitReason;
import org.corelink.node.usage.FailedProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalJobsTest {
    private final TestNode node;

    LocalJobsTest(@TempDir Path data) throws IOException {
        node = new TestNode("ws1", data, (_, _) -> {});
    }

    private List<FailedProcess> failures(int second) {
        return node.at(second).state().host().failures();
    }

    @Test
    void kernelLogExplainsAnUnknownExitButNotASuccess() {
        String error = "Memory cgroup out of memory: Killed process 7 (python)";
        assertThat(Exit.of(OptionalInt.empty(), error, false, 9))
                .isEqualTo(new Exit(JobState.FAILED, new ExitReason.KernelError(error), 9));
        assertThat(Exit.of(OptionalInt.empty(), "", true, 9))
                .as("another process can be the victim")
                .isEqualTo(Exit.unknown(9));
        assertThat(Exit.of(OptionalInt.of(0), error, true, 9).state()).isEqualTo(JobState.FINISHED);
    }

    /** Older nodes take any published failure for the result of the job. */
    @ParameterizedTest
    @CsvSource({"0, 0", "256, 1"})
    void failedWorkerIsOnlyPublishedIfItsJobFails(int launcherStatus, int published) {
        node.start(0, 101);
        failures(0);
        node.exit(101, 256);
        assertThat(failures(1)).isEmpty();
        node.exit(TestNode.LAUNCHER, launcherStatus);
        FailedProcess failure =
                new FailedProcess(List.of(0), "anna", "train.py", TestNode.UPTIME + 1, new ExitReason.Code(1));
        assertThat(failures(2)).isEqualTo(Collections.nCopies(published, failure));
        assertThat(failures(303)).isEmpty();
        assertThat(node.recorder.launchers()).isEmpty();
    }

    @Test
    void reportsSurviveTheWireAsFarAsTheyFit() {
        LauncherReport report = new LauncherReport(
                4_194_303,
                90_000,
                true,
                false,
                List.of(2L),
                List.of(3L, 4L),
                Set.of(4L),
                3,
                List.of(new WorkerFailure(7, new ExitReason.KernelError("Xid 13"), 90_001)),
                new Exit(JobState.FAILED, new ExitReason.Code(255), 90_002));
        byte[] bytes = LauncherSection.write(Collections.nCopies(100, report));
        assertThat(bytes.length).isLessThanOrEqualTo(Section.MAX_BYTES);
        assertThat(LauncherSection.read(bytes)).hasSizeGreaterThan(10).containsOnly(report);
    }

    @ParameterizedTest
    @CsvSource({"0", "-1"})
    void processGroupsNeverReachAKillCommand(long pid) {
        LauncherReport report =
                new LauncherReport(pid, 1, false, true, List.of(), List.of(), Set.of(), 0, List.of(), null);
        assertThat(Section.Sections.NONE
                        .with(LauncherSection.SECTION, List.of(report))
                        .get(LauncherSection.SECTION))
                .isEmpty();
    }

    /** A hung rank is asleep. One that writes a checkpoint, uploads it or has a busy child makes progress. */
    @ParameterizedTest
    @CsvSource({
        "S, 30, 0, 0, 900, ASLEEP",
        "S, 3000, 0, 0, 0, COMPUTING",
        "S, 0, 9000000, 0, 0, PROGRESSING",
        "D, 0, 0, 0, 0, UNKNOWN",
        "S, 0, 0, 3000, 0, PROGRESSING",
        "S, 0, 0, 0, 90000, PROGRESSING"
    })
    void onlyAnInactiveProcessIsAsleep(
            String state,
            long ticks,
            long bytes,
            long childTicks,
            long sent,
            WorkerActivity expected,
            @TempDir Path proc)
            throws IOException {
        Files.writeString(Files.createDirectories(proc.resolve("7/task/9")).resolve("children"), "8 ");
        Path socket = Path.of("socket:[5]");
        Files.createSymbolicLink(Files.createDirectories(proc.resolve("8/fd")).resolve("3"), socket);
        Files.createFile(Files.createDirectories(proc.resolve("7/net")).resolve("tcp"));
        Files.createSymbolicLink(proc.resolve("self"), Path.of("7"));
        Map<Path, Long> sockets = new HashMap<>();
        ActivityWatch watch = new ActivityWatch(LinuxProcess.of(proc, 7), () -> Optional.of(sockets));
        WorkerActivity activity = WorkerActivity.UNKNOWN;

        for (int step = 0; step <= 10; step++) {
            assertThat(activity).isNotEqualTo(WorkerActivity.ASLEEP);
            write(proc.resolve("7"), state, step * ticks, step * bytes);
            write(proc.resolve("8"), "S", step * childTicks, 0);
            sockets.put(socket, step * sent);
            sockets.put(Path.of("socket:[6]"), step * 1_000_000L);
            activity = watch.activity(1_000 + 30L * step);
        }

        assertThat(activity).isEqualTo(expected);
    }

    private static void write(Path process, String state, long ticks, long bytes) throws IOException {
        Files.createDirectories(process);
        Files.writeString(
                process.resolve("stat"), "7 (a) b) " + state + " 1".repeat(10) + " " + ticks + " 0".repeat(10) + "\n");
        Files.writeString(process.resolve("io"), "rchar: 0\nwchar: " + bytes + "\n");
    }

    @ParameterizedTest
    @CsvSource({
        "0, ''",
        "256, exit code 1",
        "9, ''",
        "15, ''",
        "36608, ''",
        "35072, ''",
        "139, SIGSEGV",
        "10, ''",
        "13, ''",
        "64, ''",
        "35584, exit code 139",
        "24, signal 24"
    })
    void endsOnPurposeAreNoFailures(int status, String reason) {
        assertThat(FailedProcess.reason(status).map(LegacyText::writeExit).orElse(""))
                .isEqualTo(reason);
    }

    /** A group disappears with its last process. That above counts for all of its containers. */
    @ParameterizedTest
    @CsvSource({
        "0::/system.slice/docker-7.scope, memory.events, ''",
        "3:cpu:/x|7:memory:/system.slice/docker-7.scope, memory.oom_control, memory"
    })
    void countersTellLackOfMemory(String groups, String file, String root, @TempDir Path folder) throws IOException {
        Path above = folder.resolve(root).resolve("system.slice").resolve(file);
        Path own = above.resolveSibling("docker-7.scope").resolve(file);
        Files.createDirectories(own.getParent());
        Files.writeString(above, "oom 1\noom_kill 5\n");
        Files.writeString(own, "oom 0\noom_kill 0\n");
        MemoryKills kills = MemoryKills.of(Cgroups.parse(groups.replace('|', '\n')), folder);
        Files.writeString(above, "oom 1\noom_kill 6\n");
        kills.look(100);
        assertThat(kills.haveHappened(100)).as("in another container").isFalse();
        Files.delete(own);
        kills.look(101);
        assertThat(kills.haveHappened(101)).as("docker stop").isFalse();
        Files.writeString(above, "oom 1\noom_kill 7\n");
        kills.look(102);
        assertThat(kills.haveHappened(110)).isTrue();
        assertThat(kills.haveHappened(170)).isFalse();
    }
}
