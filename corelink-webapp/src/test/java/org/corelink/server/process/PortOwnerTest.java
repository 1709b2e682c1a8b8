package org.corelink.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PortOwnerTest {
    private static final long SELF = ProcessHandle.current().pid();

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "0.0.0.0", "::1"})
    void listenerIsFoundWithPidAndCommand(String address) throws Exception {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.ofLiteral(address))) {
            Optional<PortOwner> owner = PortOwner.ofTcp(socket.getLocalPort());
            assertThat(owner).map(PortOwner::pid).contains(SELF);
            assertThat(owner).map(PortOwner::command).get().asString().contains("java");
            assertThat(owner.orElseThrow().describe()).startsWith("process " + SELF + " (");
        }
    }

    @Test
    void clientPortIsNoListener() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket client = new Socket(server.getInetAddress(), server.getLocalPort())) {
            assertThat(PortOwner.ofTcp(client.getLocalPort())).isEmpty();
        }
    }

    @Test
    void datagramSocketIsFound() throws Exception {
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            assertThat(PortOwner.ofUdp(socket.getLocalPort()))
                    .map(PortOwner::pid)
                    .contains(SELF);
            assertThat(PortOwner.ofTcp(socket.getLocalPort())).isEmpty();
        }
    }

    @Test
    void freePortHasNoOwner() throws Exception {
        int port;
        try (ServerSocket socket = new ServerSocket(0)) {
            port = socket.getLocalPort();
        }
        assertThat(PortOwner.ofTcp(port)).isEmpty();
    }

    @Test
    void ownerThatIsNotOursToSeeIsToldByItsUser() {
        assertThat(new PortOwner(null, "", 33).describe()).isEqualTo("a process of user 33 (root can see which)");
    }
}
