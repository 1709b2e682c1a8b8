package org.corelink.feature.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.corelink.node.exec.ProgramResult;
import org.corelink.node.exec.ProgramRunner;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WakeOnLanSettingTest {
    @TempDir
    Path root;

    /** The bridge br0 has the card eno1. */
    @BeforeEach
    void createCards() throws IOException {
        FakeHost host = new FakeHost(root);
        for (int card = 1; card <= 2; card++) {
            host.write("sys/class/net/eno" + card + "/device/uevent", "DRIVER=igb\n");
            host.write("sys/class/net/eno" + card + "/address", "3c:ec:ef:00:11:0" + card + "\n");
        }
        host.write("sys/class/net/br0/address", "3c:ec:ef:00:11:01\n");
        Files.createSymbolicLink(root.resolve("sys/class/net/br0/lower_eno1"), Path.of("../eno1"));
    }

    private String problem(ProgramRunner ethtool, String... interfaces) throws InterruptedException {
        return new WakeOnLanSetting(root, ethtool)
                .problem(List.of(interfaces))
                .map(WakeOnLanSetting.WakeRisk::text)
                .orElse("");
    }

    private static String settings(String wakeOn) {
        return "Settings for eno1:\n\tSupports Wake-on: pumbg\n\tWake-on: " + wakeOn + "\n\tLink detected: yes\n";
    }

    @ParameterizedTest
    @CsvSource({"g, true", "umbg, true", "d, false", "p, false"})
    void cardMustListenForTheMagicPacket(String wakeOn, boolean isEnabled) throws InterruptedException {
        assertThat(problem((command, _) -> new ProgramResult.Ended(command, 0, settings(wakeOn), ""), "br0"))
                .isEqualTo(isEnabled ? "" : "Wake-on-LAN is off on eno1 (to turn it on: ethtool -s eno1 wol g)");
    }

    @Test
    void onlyCardsOfTheClusterCount() throws InterruptedException {
        ProgramRunner secondIsOn = (command, _) ->
                new ProgramResult.Ended(command, 0, settings(command.argv().contains("eno2") ? "g" : "d"), "");
        assertThat(problem(secondIsOn, "br0")).contains("off on eno1");
        assertThat(problem(secondIsOn, "br0", "eno2")).isEmpty();
        assertThat(problem(secondIsOn, "lo")).contains("any of its physical network interfaces");
    }

    @ParameterizedTest
    @CsvSource({
        "0, '', eno1 doesn't support Wake-on-LAN",
        "0, netlink error: Operation not permitted, run this command as root",
        "75, No data available, exited with code 75"
    })
    void missingSettingIsExplained(int exitCode, String errors, String expected) throws InterruptedException {
        assertThat(problem((command, _) -> new ProgramResult.Ended(command, exitCode, "", errors), "eno1"))
                .contains(expected);
    }

    @Test
    void ethtoolIsFoundOutsideThePath() throws Exception {
        ProgramRunner cron = (command, _) -> command.program().startsWith("/")
                ? new ProgramResult.Ended(command, 0, settings("g"), "")
                : new ProgramResult.NotInstalled(command);
        assertThat(problem(cron, "eno1")).contains("can't tell", "ethtool is not installed");
        new FakeHost(root).write("usr/sbin/ethtool", "");
        assertThat(problem(cron, "eno1")).isEmpty();
    }
}
