package org.corelink.feature.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.corelink.server.TestNetwork;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A Wake-on-LAN packet between two hosts on a LAN of their own. Needs root. */
@NeedsRoot
class WakePacketIT {
    private static final String ADDRESS = "3cecef001122";

    private static List<String> command(String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                WakeHostMain.class.getName()));
        command.addAll(List.of(arguments));
        return command;
    }

    @Test
    @Timeout(120)
    void otherHostOfTheSubnetReceivesThePacket() throws IOException {
        try (TestNetwork network = TestNetwork.create()) {
            TestNetwork.Host awake = network.addHost("awake");
            TestNetwork.Host asleep = network.addHost("asleep");
            awake.plugIn();
            asleep.plugIn();
            List<String> receive = new ArrayList<>(asleep.prefix());
            receive.addAll(command("receive"));
            Process receiver =
                    new ProcessBuilder(receive).redirectErrorStream(true).start();
            try (BufferedReader printed = receiver.inputReader()) {
                assertThat(printed.readLine()).isEqualTo(WakeHostMain.READY);
                String[] send = command("send", ADDRESS, TestNetwork.NIC).toArray(String[]::new);
                assertThat(awake.run(send)).contains("[" + TestNetwork.NIC + "]");
                assertThat(printed.readLine()).isEqualTo("ffffffffffff" + ADDRESS.repeat(16));
            } finally {
                receiver.destroyForcibly();
            }
        }
    }
}
