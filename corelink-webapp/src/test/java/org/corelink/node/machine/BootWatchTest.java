package org.corelink.node.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.corelink.node.exec.ProgramResult.Ended;
import org.corelink.node.exec.ProgramResult.NotInstalled;
import org.corelink.node.exec.ProgramRunner;
import org.corelink.node.machine.PreviousBoot.End;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shutdowns, crashes and power cuts of a made-up host. */
class BootWatchTest {
    private static final Instant LOST = Instant.parse("2026-12-21T02:13:00Z");
    private static final String AC_LOST = " | Power Unit Pwr Unit Status | AC lost | Asserted\n";
    private static final String LOG = "Dec 21 02:12:59 ws7 ";
    private static final String PANIC = "Kernel panic - not syncing: Fatal exception in interrupt";

    @TempDir
    private Path root;

    private final Map<String, String> outputs = new HashMap<>();

    private final ProgramRunner programs = (command, _) -> {
        String output = outputs.get(command.program());
        return output == null ? new NotInstalled(command) : new Ended(command, 0, output, "");
    };

    private BootWatch watch(Instant now) {
        return new BootWatch(root, root, programs, Clock.fixed(now, ZoneOffset.UTC));
    }

    private void write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        Files.setLastModifiedTime(file, FileTime.from(LOST));
    }

    private void boot(int number, Instant start) throws IOException {
        write("proc/sys/kernel/random/boot_id", "0000000" + number + "-0000-0000-0000-000000000000\n");
        write("proc/stat", "cpu 1 2\nbtime " + start.getEpochSecond() + "\n");
    }

    /** The console runs until then, and starts again after a reboot that takes five minutes. */
    @BeforeEach
    void reboot() throws IOException {
        boot(1, LOST.minusSeconds(86_400));
        assertThat(watch(LOST).previous()).isEqualTo(PreviousBoot.UNOBSERVED);
        boot(2, LOST.plusSeconds(300));
    }

    private PreviousBoot previous() {
        return watch(LOST.plusSeconds(330)).previous();
    }

    @Test
    void aCrashIsKnownByItsMessage() throws IOException {
        write(
                "sys/fs/pstore/dmesg-efi_pstore-1",
                "Panic#1 Part1\n<0>[86400.1] " + PANIC + "\n<0>[86400.2] Rebooting\n");
        assertThat(previous()).isEqualTo(new PreviousBoot(End.CRASH, PANIC));
        assertThat(watch(LOST.plusSeconds(9_000)).previous())
                .as("after a restart of the console, when systemd has moved the file")
                .isEqualTo(new PreviousBoot(End.CRASH, PANIC));
    }

    @Test
    void anOldCrashIsNotTheCause() throws IOException {
        write("var/crash/202611010000/dmesg.202611010000", PANIC);
        Files.setLastModifiedTime(
                root.resolve("var/crash/202611010000/dmesg.202611010000"), FileTime.from(LOST.minusSeconds(90_000)));
        assertThat(previous()).isEqualTo(new PreviousBoot(End.UNKNOWN, ""));
    }

    @Test
    void aShutdownIsInTheJournal() throws IOException {
        write("sys/module/pstore/parameters/backend", "efi_pstore\n");
        write("sys/fs/pstore/dmesg-efi_pstore-1", "<4>[86399.1] BUG: an error after which the kernel ran on\n");
        outputs.put("journalctl", LOG + "systemd[1]: Reached target reboot.target - System Reboot.\n");
        assertThat(previous().end()).isEqualTo(End.SHUTDOWN);
    }

    /** Times have 64 bits there. */
    @Test
    void listOfLoginsOfArmIsRead() throws IOException {
        ByteBuffer entries = ByteBuffer.allocate(3 * 400).order(ByteOrder.nativeOrder());
        List<Instant> times = List.of(LOST.minusSeconds(86_400), LOST.plusSeconds(60), LOST.plusSeconds(300));
        for (int entry = 0; entry < 3; entry++) {
            entries.putShort(entry * 400, (short) (entry == 1 ? 1 : 2));
            entries.put(entry * 400 + 44, (entry == 1 ? "shutdown" : "reboot").getBytes(StandardCharsets.US_ASCII));
            entries.putLong(entry * 400 + 344, times.get(entry).getEpochSecond());
        }
        write("var/log/wtmp", "");
        Files.write(root.resolve("var/log/wtmp"), entries.array());
        assertThat(previous().end()).isEqualTo(End.SHUTDOWN);
    }

    @Test
    void aShutdownIsInTheListOfLogins() throws IOException {
        ByteBuffer entries = ByteBuffer.allocate(3 * 384).order(ByteOrder.nativeOrder());
        add(entries, 0, 2, "reboot", LOST.minusSeconds(86_400));
        add(entries, 1, 1, "shutdown", LOST.plusSeconds(60));
        add(entries, 2, 2, "reboot", LOST.plusSeconds(300));
        write("var/log/wtmp", "");
        Files.write(root.resolve("var/log/wtmp"), entries.array());
        assertThat(previous().end()).isEqualTo(End.SHUTDOWN);
        // Years of logins before it, 77 MB.
        try (FileChannel log = FileChannel.open(root.resolve("var/log/wtmp"), StandardOpenOption.WRITE)) {
            log.write(entries.duplicate().clear(), 200_000L * 384);
        }
        Files.delete(root.resolve("boot"));
        reboot();
        assertThat(previous().end()).isEqualTo(End.SHUTDOWN);
        add(entries, 1, 1, "runlevel", LOST.minusSeconds(86_000));
        Files.write(root.resolve("var/log/wtmp"), entries.array());
        Files.delete(root.resolve("boot"));
        reboot();
        assertThat(previous().end()).isEqualTo(End.UNKNOWN);
    }

    private static void add(ByteBuffer entries, int number, int type, String user, Instant time) {
        int start = number * 384;
        entries.putShort(start, (short) type);
        entries.put(start + 44, new byte[32]);
        entries.put(start + 44, user.getBytes(StandardCharsets.US_ASCII));
        entries.putInt(start + 340, (int) time.getEpochSecond());
    }

    @Test
    void withoutALogTheConsoleItselfWasStopped() throws IOException {
        boot(1, LOST.minusSeconds(86_400));
        try (BootWatch before = watch(LOST)) {
            before.previous();
        }
        boot(2, LOST.plusSeconds(300));
        assertThat(previous().end()).isEqualTo(End.SHUTDOWN);
    }

    @Test
    void aPowerCutIsLikelyWhereCrashesAreRecorded() throws IOException {
        outputs.put(
                "journalctl",
                LOG + "systemd[2345]: Reached target shutdown.target - Shutdown.\n" + LOG
                        + "upsmon[900]: UPS office@localhost on battery\n" + LOG
                        + "upsmon[900]: UPS office@localhost on line power\n");
        write("sys/module/pstore/parameters/backend", "efi_pstore\n");
        assertThat(previous()).isEqualTo(new PreviousBoot(End.POWER, ""));
    }

    @Test
    void withoutAnyRecordTheCauseIsUnknown() throws IOException {
        write("sys/module/pstore/parameters/backend", "(null)\n");
        assertThat(previous()).isEqualTo(new PreviousBoot(End.UNKNOWN, ""));
    }

    @Test
    void theUpsOrTheManagementControllerReportsThePower() throws IOException {
        outputs.put("journalctl", LOG + "upsmon[900]: UPS office@localhost on battery\n");
        assertThat(previous()).isEqualTo(new PreviousBoot(End.POWER, "UPS office@localhost on battery"));
        outputs.clear();
        Files.delete(root.resolve("boot"));
        reboot();
        write("dev/ipmi0", "");
        outputs.put(
                "ipmitool", "  1 | 01/02/2025 | 02:13:05" + AC_LOST + "  2 | " + bmcTime("MM/dd/yyyy", "") + AC_LOST);
        assertThat(previous()).isEqualTo(new PreviousBoot(End.POWER, "Power Unit Pwr Unit Status | AC lost"));
    }

    private static String bmcTime(String day, String zone) {
        return DateTimeFormatter.ofPattern(day + " | HH:mm:ss" + zone, Locale.ROOT)
                .format(LOST.atZone(zone.isEmpty() ? ZoneId.systemDefault() : ZoneOffset.UTC));
    }

    /** As {@code ipmitool} 1.8.19 writes it. */
    @Test
    void theManagementControllerHasTimesOfItsOwnZone() throws IOException {
        write("dev/ipmi0", "");
        outputs.put("ipmitool", "   1 | " + bmcTime("MM/dd/yy", " 'UTC'") + AC_LOST);
        assertThat(previous().end()).isEqualTo(End.POWER);
    }
}
