package org.corelink.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.catalina.Context;
import org.apache.catalina.LifecycleState;
import org.corelink.ui.context.Console;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the server ends, and how it refuses to begin. */
class ShutdownIT {
    @TempDir
    Path folder;

    @Test
    void sigtermEndsEverything() throws Exception {
        requireEnd(TestingConsole.builder(folder).simulatedNodes(2).build());
    }

    @Test
    void sigtermIsNotDelayedByAHangingDriver() throws Exception {
        TestingConsole console = TestingConsole.builder(folder).build();
        console.nvidiaSmi().set("mode", "hang");
        requireEnd(console);
    }

    @Test
    void stopListenersRunBeforeTheWebServerStopsEvenIfOneFails() throws Exception {
        List<LifecycleState> seen = new ArrayList<>();
        try (TestingConsole server = TestingConsole.builder(folder).inProcess().start()) {
            Context application = server.application();
            Console console = Wiring.console(application.getServletContext()).orElseThrow();
            console.addStopListener(() -> {
                throw new IllegalStateException("the disk is full");
            });
            console.addStopListener(() -> seen.add(application.getState()));
        }
        assertThat(seen).containsExactly(LifecycleState.STARTED);
    }

    private static void requireEnd(TestingConsole console) throws Exception {
        console.start().close();
        assertThat(console.log()).doesNotContain("Exception");
    }

    @Test
    void takenPortNamesItsOwnerAndExitsWithOne() throws Exception {
        try (ServerSocket taken = new ServerSocket(0)) {
            String port = Integer.toString(taken.getLocalPort());
            ServerProcess server = TestingConsole.builder(folder)
                    .set("CORELINK_PORT", port)
                    .build()
                    .launch();
            assertThat(server.awaitExit()).isEqualTo(1);
            assertThat(server.log())
                    .contains("Port " + port + " is in use by process "
                            + ProcessHandle.current().pid());
        }
    }

    @Test
    void takenGossipPortNamesItsOwnerAndExitsWithOne() throws Exception {
        TestingConsole console = TestingConsole.builder(folder).build();
        int unicast = console.gossipPort() + 1;
        try (var taken = new java.net.DatagramSocket(unicast, InetAddress.getByName("0.0.0.0"))) {
            ServerProcess server = console.launch();
            assertThat(server.awaitExit()).isEqualTo(1);
            assertThat(server.log())
                    .contains(
                            "UDP",
                            ":" + taken.getLocalPort(),
                            "The port is in use by process "
                                    + ProcessHandle.current().pid())
                    .contains("--gossip-port")
                    .doesNotContain("\tat ");
        }
    }

    @Test
    void wrongSettingIsNamedAndExitsWithTwo() throws Exception {
        ServerProcess server = TestingConsole.builder(folder)
                .set("CORELINK_PORT", "eighty")
                .build()
                .launch();
        assertThat(server.awaitExit()).isEqualTo(2);
        assertThat(server.log()).contains("CORELINK_PORT: \"eighty\" must be an integer.");
    }
}
