package org.corelink.feature.usage.hours;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.feature.usage.hours.UsageLogTest.gpu;
import static org.corelink.feature.usage.hours.UsageLogTest.gpuSince;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.usage.UserDays.DayTime;
import org.corelink.node.usage.UserUsage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UsageWatchTest {
    private static final long HOUR = 3_600;
    private static final long YEAR = 365 * 24 * HOUR;

    @TempDir
    Path data;

    /** 2026-11-18T10:00Z. */
    private HostTime now = new HostTime(1_794_996_000, "4b1f", 50_000);

    private UsageWatch start() {
        return new UsageWatch(data, () -> now, () -> {});
    }

    private void pass(long seconds) {
        now = new HostTime(now.epochSeconds() + seconds, now.boot(), now.uptimeSeconds() + seconds);
    }

    private void setClock(long by) {
        now = new HostTime(now.epochSeconds() + by, now.boot(), now.uptimeSeconds());
    }

    private void run(UsageWatch watch, int minutes, Gpu... gpus) {
        for (int minute = 0; minute < minutes; minute++) {
            watch.onGpus(List.of(gpus));
            pass(60);
            watch.count();
        }
    }

    @Test
    void aKilledConsoleLosesNothingOfARunningProcess() throws IOException {
        UsageWatch killed = start();
        run(killed, 30, gpuSince(60, "anna"));
        pass(8 * HOUR + 59);
        UsageWatch next = start();
        assertThat(next.usage()).containsExactly(new UserUsage("anna", 30, 30, 0));
        next.count();
        assertThat(next.usage()).as("the GPUs have not been read yet").hasSize(1);
        run(next, 30, gpuSince(60, "anna"));
        assertThat(next.usage()).containsExactly(new UserUsage("anna", 541, 541, 0));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data.resolve(UsageWatch.FILE))))
                .isEqualTo("rw-------");
    }

    @Test
    void timeWithoutUsersIsNotAddedToTheNextOne() {
        UsageWatch watch = start();
        run(watch, 300, gpu(0, 0));
        pass(300);
        UsageWatch next = start();
        run(next, 1, gpuSince(1, "anna"));
        assertThat(next.usage().getFirst().day()).as("of five hours").isLessThanOrEqualTo(16);
    }

    @Test
    void theLastMinuteIsCountedAtTheEnd() {
        UsageWatch watch = start();
        watch.onGpus(List.of(gpu(0, 97, "anna")));
        pass(60);
        watch.close();
        assertThat(start().usage()).containsExactly(new UserUsage("anna", 1, 1, 0));
    }

    @Test
    void aMinuteIsIdleOnlyIfTheGpuWasNeverUsedInIt() {
        UsageWatch watch = start();
        watch.onGpus(List.of(gpu(0, 5, "anna"), gpu(1, 4, "anna")));
        watch.onGpus(List.of(gpu(0, 0, "anna"), gpu(1, 0, "anna")));
        pass(60);
        watch.count();
        assertThat(watch.usage()).containsExactly(new UserUsage("anna", 2, 2, 1, 1));
    }

    @Test
    void timeInWhichTheHostSleptIsNoUsage() {
        UsageWatch watch = start();
        run(watch, 1, gpuSince(60, "anna"));
        now = new HostTime(now.epochSeconds() + 10 * HOUR, now.boot(), now.uptimeSeconds() + 10 * HOUR, 50_120);
        watch.onGpus(List.of(gpuSince(60, "anna")));
        watch.count();
        assertThat(watch.usage()).containsExactly(new UserUsage("anna", 2, 2, 0));
    }

    @Test
    void afterAnEarlierSleepThePauseOfTheConsoleCounts() {
        passAfterSleep(0);
        UsageWatch watch = start();
        watch.onGpus(List.of(gpuSince(60, "anna")));
        passAfterSleep(60);
        watch.close();
        passAfterSleep(HOUR);
        UsageWatch next = start();
        next.onGpus(List.of(gpuSince(60, "anna")));
        next.count();
        assertThat(next.usage()).containsExactly(new UserUsage("anna", 61, 61, 0));
    }

    private void passAfterSleep(long seconds) {
        pass(seconds);
        now = new HostTime(now.epochSeconds(), now.boot(), now.uptimeSeconds(), now.uptimeSeconds() - 10 * HOUR);
    }

    /** In seconds: a year back and forward. */
    @ParameterizedTest
    @ValueSource(longs = {-YEAR, YEAR})
    void aChangeOfTheClockMovesTheHoursOfThisBoot(long change) {
        UsageWatch watch = start();
        run(watch, 60, gpuSince(60, "anna"));
        setClock(change);
        run(watch, 60, gpuSince(60, "anna"));
        assertThat(watch.usage()).containsExactly(new UserUsage("anna", 120, 120, 0));
        setClock(-change);
        run(watch, 1, gpuSince(60, "anna"));
        assertThat(watch.days().users().getLast().days().getFirst()).isEqualTo(new DayTime(121, 0));
    }

    /** The battery of its clock is empty, and the time server answers after a while. */
    @Test
    void aClockThatWasSetBackDuringARestartKeepsEverything() {
        UsageWatch before = start();
        run(before, 60, gpuSince(60, "anna"));
        now = new HostTime(0, "other", 120);
        UsageWatch watch = start();
        assertThat(watch.usage()).containsExactly(new UserUsage("anna", 60, 60, 0));
        run(watch, 60, gpuSince(1, "anna"));
        assertThat(watch.usage().getFirst().day()).isEqualTo(120);
        setClock(1_794_996_000 + 24 * HOUR);
        run(watch, 60, gpuSince(1, "anna"));
        assertThat(watch.days().users().getLast().days()).containsExactly(new DayTime(120, 0), new DayTime(60, 0));
    }

    @Test
    void aFileThatCannotBeWrittenDoesNotStopTheCount() throws IOException {
        UsageWatch watch = start();
        Files.createDirectories(data.resolve(UsageWatch.FILE + "/in-the-way"));
        run(watch, 3, gpu(0, 97, "anna"));
        assertThat(watch.usage()).containsExactly(new UserUsage("anna", 3, 3, 0));
    }
}
