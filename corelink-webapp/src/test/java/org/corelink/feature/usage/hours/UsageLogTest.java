package org.corelink.feature.usage.hours;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.feature.usage.hours.UsageLog.GpuTime;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.usage.UserDays;
import org.corelink.node.usage.UserDays.DayTime;
import org.corelink.node.usage.UserUsage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class UsageLogTest {
    private static final long MINUTE = 60;
    private static final long HOUR = 3_600;
    private static final long DAY = 24 * HOUR;

    /** 2026-11-18T10:00Z. */
    private static final HostTime THEN = new HostTime(1_794_996_000, "4b1f9a0e-6d0c-4a53-9f2e-8d1c0e5b7a66", 50_000);

    private final UsageLog log = new UsageLog(THEN.hour());
    private HostTime now = THEN;

    static Gpu gpu(int index, int percent, @Nullable String... users) {
        return gpu(index, percent, GpuProcess.Type.COMPUTE, null, users);
    }

    /** With processes that started at an uptime. */
    static Gpu gpuSince(long startMinutes, String... users) {
        return gpu(0, 97, GpuProcess.Type.COMPUTE, startMinutes, users);
    }

    private static Gpu gpu(
            int index, int percent, GpuProcess.Type type, @Nullable Long startMinutes, @Nullable String... users) {
        List<GpuProcess> processes = Stream.of(users)
                .map(user -> new GpuProcess(7, type, null, GpuProcess.Owner.ofProgram(user, "train.py", startMinutes)))
                .toList();
        return new Gpu(
                GpuInventory.of(index, "H100", PcieLink.UNKNOWN),
                new GpuReading(Map.of(GpuMetric.UTILIZATION, percent), null, processes),
                GpuCondition.WORKING);
    }

    private void pass(long seconds) {
        now = new HostTime(now.epochSeconds() + seconds, now.boot(), now.uptimeSeconds() + seconds);
    }

    private void run(long minutes, Set<Integer> busy, Gpu... gpus) {
        for (long minute = 0; minute < minutes; minute++) {
            pass(MINUTE);
            new GpuShares(List.of(gpus), busy, Map.of()).addTo(log, now, MINUTE);
        }
    }

    private List<UserUsage> usage() {
        return log.usage(now.epochSeconds());
    }

    @Test
    void usersOfOneGpuShareItsTime() {
        run(180, Set.of(0), gpu(0, 97, "anna", "ben", "anna"));
        assertThat(usage()).containsExactly(new UserUsage("anna", 90, 90, 0), new UserUsage("ben", 90, 90, 0));
    }

    @Test
    void severalGpusAddUpAndIdleTimeIsPartOfIt() {
        run(60, Set.of(0), gpu(0, 97, "anna"), gpu(1, 0, "anna"), gpu(2, 0));
        assertThat(usage()).containsExactly(new UserUsage("anna", 120, 120, 60, 60));
    }

    @Test
    void aDesktopIsNoUsageAndAnUnknownUserIsNotNamed() {
        GpuProcess editor = new GpuProcess(
                7,
                GpuProcess.Type.COMPUTE_AND_GRAPHICS,
                60,
                GpuProcess.Owner.ofProgram("anna", "gnome-text-editor", null));
        run(
                60,
                Set.of(0),
                gpu(0, 50).with(new GpuReading(Map.of(GpuMetric.UTILIZATION, 50), null, List.of(editor))),
                gpu(1, 50, new String[] {null}));
        assertThat(usage()).isEmpty();
    }

    @Test
    void aDayAndAWeekOfConstantUseAreExact() {
        run(8 * 24 * 60 + 17, Set.of(0), gpu(0, 97, "anna"));
        assertThat(usage()).containsExactly(new UserUsage("anna", 1_440, 10_080, 0));
    }

    @Test
    void idleTimeBelongsToItsPeriod() {
        run(6 * 24 * 60, Set.of(0), gpu(0, 97, "anna"));
        run(24 * 60, Set.of(), gpu(0, 0, "anna"));
        assertThat(usage()).containsExactly(new UserUsage("anna", 1_440, 10_080, 1_440, 1_440));
        assertThat(log.days(now.epochSeconds()).getLast().days())
                .as("from 10:00 to 10:00, the newest day first")
                .startsWith(new DayTime(600, 600), new DayTime(1_440, 840), new DayTime(1_440, 0));
    }

    @Test
    void daysRemainForFiveWeeksWithAllUsers() {
        Gpu[] gpus =
                IntStream.range(0, 12).mapToObj(i -> gpu(i, 97, "user" + i)).toArray(Gpu[]::new);
        run(60, IntStream.range(0, 12).boxed().collect(Collectors.toSet()), gpus);
        pass(33 * DAY);
        log.compact(now.hour());
        assertThat(usage()).isEmpty();
        List<UserDays> days = log.days(now.epochSeconds());
        assertThat(days).hasSize(13).allMatch(user -> user.days().size() == 34);
        assertThat(days)
                .extracting(user -> user.on(THEN.hour() / 24))
                .startsWith(new DayTime(720, 0), new DayTime(60, 0), new DayTime(60, 0));
    }

    @Test
    void aWrongClockRemovesAtMostOneDay() {
        for (int day = 0; day < UserDays.MOST; day++) {
            run(60, Set.of(0), gpu(0, 97, "anna"));
            log.compact(now.hour());
            pass(DAY - HOUR);
        }
        long days = log.hours().size();
        run(1, Set.of(0), gpu(0, 97, "anna"));
        log.compact(now.hour() + 24 * 3_650);
        assertThat(log.hours()).hasSize((int) days);
    }

    @Test
    void timeIsAddedForProcessesThatRanDuringAPause() {
        pass(10 * HOUR);
        long pause = now.uptimeSeconds() - 10 * HOUR;
        new GpuShares(List.of(gpuSince(pause / 60 - 300, "anna")), Set.of(0), Map.of()).addTo(log, now, 10 * HOUR);
        new GpuShares(List.of(gpuSince(pause / 60 + 300, "ben")), Set.of(0), Map.of()).addTo(log, now, 10 * HOUR);
        new GpuShares(List.of(gpu(0, 97, "unknown")), Set.of(0), Map.of()).addTo(log, now, 10 * HOUR);
        assertThat(usage())
                .containsExactly(
                        new UserUsage("anna", 600, 600, 0),
                        new UserUsage("ben", 300, 300, 0),
                        new UserUsage("unknown", 2, 2, 0));
    }

    @Test
    void writtenContentIsReadWithItsAge() {
        run(90, Set.of(0), gpu(0, 97, "anna", "DOMAIN\\ben smith"));
        UsageText same = UsageText.read(UsageText.write(log, now), now);
        assertThat(same.damaged()).isZero();
        assertThat(same.written()).isEqualTo(now);
        assertThat(same.log().firstHour()).isEqualTo(log.firstHour());
        assertThat(same.log().hours()).isEqualTo(log.hours());
        assertThat(same.log().usage(now.epochSeconds() + 25 * HOUR).getFirst())
                .isEqualTo(new UserUsage("DOMAIN\\ben smith", 0, 45, 0));
    }

    /** As CoreLink 0.02.0 has written it: the hours count from the start of the log. */
    @Test
    void logOfAnEarlierReleaseIsRead() {
        String text = "now 720000 1794996000 4b1f 50000\n199 3600000 60000 anna\n176 1800000 0 anna\n";
        UsageLog read = UsageText.read(text, THEN).log();
        assertThat(read.usage(THEN.epochSeconds())).containsExactly(new UserUsage("anna", 90, 90, 1, 1));
        assertThat(read.firstHour())
                .as("it has seven days, of which the first is incomplete")
                .isEqualTo((THEN.hour() / 24 - 6) * 24);
        assertThat(UsageText.read("now 7200 1794996000 4b1f 50000\n", THEN)
                        .log()
                        .firstHour())
                .as("it began two hours ago")
                .isEqualTo(THEN.hour() - 2);
    }

    /** Written at 00:12 by a log that had begun at 23:57. */
    @Test
    void anHourOfAnEarlierReleaseIsDividedAtMidnight() {
        long midnight = THEN.hour() / 24 * DAY;
        HostTime written = new HostTime(midnight + 12 * MINUTE, "4b1f", 50_000);
        UsageLog read = UsageText.read("now 900 " + written.epochSeconds() + " 4b1f 50000\n0 900000 0 anna\n", written)
                .log();
        assertThat(read.days(written.epochSeconds()).getLast().days())
                .containsExactly(new DayTime(12, 0), new DayTime(3, 0));
    }

    @Test
    void damagedLinesAreIgnored() {
        String text = """
            now 7200 1794996000 4b1f 50000
            1 3600000 0 anna
            1 3600000
            1 10 20 idleForLonger
            1 99999999999999 0 much
            999 3600000 0 inTheFuture
            \u0000\u0000\u0000
            1 1800000 1800000 ben
            """;
        UsageText read = UsageText.read(text, THEN);
        assertThat(read.damaged()).isEqualTo(4);
        assertThat(read.log().hours())
                .isEqualTo(Map.of(
                        THEN.hour() - 1,
                        Map.of("anna", new GpuTime(3_600_000, 0), "ben", new GpuTime(1_800_000, 1_800_000))));
    }

    @Test
    void aDamagedFirstLineLosesNoUsage() {
        UsageText read = UsageText.read("now ?\n30 3600000 0 anna\n31 3600000 0 anna\n", THEN);
        assertThat(read.damaged()).isEqualTo(1);
        assertThat(read.log().usage(THEN.epochSeconds())).containsExactly(new UserUsage("anna", 120, 120, 0));
        assertThat(UsageText.read("", THEN).log().usage(THEN.epochSeconds())).isEmpty();
    }
}
