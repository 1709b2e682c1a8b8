package org.corelink.host.machine;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;
import org.corelink.host.certificates.HostNames.Attachment;
import org.corelink.host.machine.Prerequisites.Requirements;
import org.corelink.shared.Impure;
import org.corelink.shared.text.AddressRange;

/** Tests the path from this host to another node. */
@Impure
public final class PathSurvey {
    /** An answer from the LAN takes a millisecond. */
    private static final int REFUSAL_MILLIS = 500;

    private PathSurvey() {}

    /**
     * Tests the path.
     *
     * @param attached the addresses of this host
     * @throws OnlyIpv6Exception if the name has no IPv4 address
     * @throws UnknownHostException if the name has no address
     */
    public static NodePath to(String host, Requirements requirements, List<Attachment> attached)
            throws IOException, InterruptedException {
        InetAddress[] all = InetAddress.getAllByName(host);
        InetAddress address = Stream.of(all)
                .filter(Inet4Address.class::isInstance)
                .findFirst()
                .orElseThrow(() -> new OnlyIpv6Exception(host, all[0]));
        return new NodePath(
                address,
                attached.stream()
                        .anyMatch(own -> AddressRange.around(own.address(), own.prefixLength())
                                .contains(address)),
                ConsolePort.ask(address, requirements.port()),
                isClosed(address, requirements.gossipPort() + 1));
    }

    /** The name is known, and has no IPv4 address. The message names the address that it has. */
    public static final class OnlyIpv6Exception extends UnknownHostException {
        private static final long serialVersionUID = 1L;

        OnlyIpv6Exception(String host, InetAddress address) {
            super(host + " only has an IPv6 address, " + address.getHostAddress()
                    + ", but nodes discover each other over IPv4.");
        }
    }

    /** Sends a datagram of one byte, which nodes ignore. The kernel reports a closed port of the other host as an error. */
    private static boolean isClosed(InetAddress address, int port) throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(address, port));
            socket.setSoTimeout(REFUSAL_MILLIS);
            socket.send(new DatagramPacket(new byte[1], 1));
            socket.receive(new DatagramPacket(new byte[1], 1));
            return false;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (PortUnreachableException e) {
            return true;
        }
    }
}
