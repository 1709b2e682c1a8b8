package org.corelink.node.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.corelink.node.exec.ProgramResult.Ended;
import org.corelink.node.exec.ProgramResult.NotInstalled;
import org.corelink.node.machine.PreviousBoot.End;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Output of the oldest and the newest supported version of each program that tells why a node was lost. */
class RecordedOutputTest {
    private static final Path RECORDED = Path.of("src/test/resources/recorded");
    private static final Instant ALIVE = Instant.parse("2026-12-21T02:13:00Z");

    @TempDir
    private Path root;

    /** A host that has started again after five minutes. */
    private PreviousBoot end(String program, String output) throws IOException, InterruptedException {
        Files.createDirectories(root.resolve("proc"));
        Files.createDirectories(root.resolve("dev"));
        Files.writeString(
                root.resolve("proc/stat"), "btime " + ALIVE.plusSeconds(300).getEpochSecond() + "\n");
        Files.writeString(root.resolve("dev/ipmi0"), "");
        return new BootRecords(
                        root,
                        (command, _) -> command.program().equals(program)
                                ? new Ended(command, 0, output, "")
                                : new NotInstalled(command))
                .end("1", ALIVE, false);
    }

    @ParameterizedTest
    @CsvSource({
        "239-shutdown,          SHUTDOWN, ''",
        "258-shutdown,          SHUTDOWN, ''",
        "239-logout,            UNKNOWN,  ''",
        "258-logout,            UNKNOWN,  ''",
        "apcupsd-3.14,          POWER,    Battery power exhausted.",
        "apcupsd-3.14-restored, UNKNOWN,  ''",
        "nut-2.7,               POWER,    UPS office@localhost battery is low",
        "nut-2.8,               POWER,    UPS office@localhost battery is low"
    })
    void journalTellsHowABootHasEnded(String file, End end, String evidence) throws Exception {
        assertThat(end("journalctl", Files.readString(RECORDED.resolve("journalctl/" + file))))
                .isEqualTo(new PreviousBoot(end, evidence));
    }

    @ParameterizedTest
    @CsvSource({
        "1.8.18,             UTC",
        "1.8.18,             Asia/Tokyo",
        "1.8.19,             UTC",
        "1.8.19-zone,        America/Sao_Paulo",
        "1.8.19-unset-clock, Europe/Berlin"
    })
    void managementControllerTellsOfAPowerCut(String file, ZoneId zone) throws IOException {
        String log = Files.readString(RECORDED.resolve("ipmitool/" + file));
        assertThat(ControllerLog.powerCut(log, ALIVE.minusSeconds(600), ALIVE.plusSeconds(900), zone))
                .contains("Power Unit #0x01 | AC lost");
        assertThat(ControllerLog.powerCut(log, ALIVE.minusSeconds(172_800), ALIVE.minusSeconds(40_000), zone))
                .as("only a power supply was off the day before")
                .isEmpty();
    }

    @Test
    void logOfTheControllerIsReadAfterAReboot() throws Exception {
        assertThat(end("ipmitool", Files.readString(RECORDED.resolve("ipmitool/1.8.18"))))
                .isEqualTo(new PreviousBoot(End.POWER, "Power Unit #0x01 | AC lost"));
    }

    /** Drivers and the kernel write many lines after the error that counts. */
    @ParameterizedTest
    @CsvSource({
        "nvidia-470, GPU has fallen off the bus.",
        "nvidia-580, GPU has fallen off the bus.",
        "amdgpu-5.4, 'ring gfx timeout, signaled seq=228661, emitted seq=228662'",
        "amdgpu-7.0, 'ring gfx_0.0.0 timeout, signaled seq=57638, emitted seq=57641'",
        "pcie-4.18,  'Uncorrected (Fatal) error received: 0000:41:00.0'",
        "pcie-6.17,  'Uncorrectable (Fatal) error message received from 0000:41:00.0'"
    })
    void lastErrorOfTheKernelIsItsCause(String file, String end) throws IOException {
        List<String> errors = new ArrayList<>();
        for (String line : Files.readAllLines(RECORDED.resolve("kmsg/" + file))) {
            KernelLog.error(line, 0).ifPresent(errors::add);
        }
        assertThat(errors.getLast()).endsWith(end);
    }
}
