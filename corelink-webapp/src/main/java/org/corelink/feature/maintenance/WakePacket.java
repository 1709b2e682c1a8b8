package org.corelink.feature.maintenance;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.corelink.shared.Impure;
import org.corelink.shared.files.FileErrors;

/** Sends Wake-on-LAN packets. */
@Impure
public final class WakePacket {
    static final int PORT = 9;

    private static final System.Logger LOG = System.getLogger(WakePacket.class.getName());
    private static final int ADDRESS_BYTES = 6;
    private static final int REPETITIONS = 16;

    private WakePacket() {}

    /** The packet for a hardware address of 12 hexadecimal digits. */
    static byte[] of(String address) {
        byte[] bytes = HexFormat.of().parseHex(address);
        byte[] packet = new byte[ADDRESS_BYTES * (REPETITIONS + 1)];
        Arrays.fill(packet, 0, ADDRESS_BYTES, (byte) 0xff);
        for (int start = ADDRESS_BYTES; start < packet.length; start += ADDRESS_BYTES) {
            System.arraycopy(bytes, 0, packet, start, ADDRESS_BYTES);
        }
        return packet;
    }

    /** Sends a packet for each address to the subnets of these interfaces. Returns the interfaces on which that was possible. */
    public static List<String> send(List<String> addresses, List<String> interfaces) {
        List<String> used = new ArrayList<>();
        for (String name : interfaces) {
            try {
                NetworkInterface found = NetworkInterface.getByName(name);
                if (found != null && send(addresses, found)) {
                    used.add(name);
                }
            } catch (IOException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Couldn''t send a Wake-on-LAN packet on {0}: {1}",
                        name,
                        FileErrors.reason(e));
            }
        }
        return used;
    }

    private static boolean send(List<String> addresses, NetworkInterface found) throws IOException {
        boolean isSent = false;
        for (InterfaceAddress subnet : found.getInterfaceAddresses()) {
            if (subnet.getAddress() instanceof Inet4Address own && !own.isLoopbackAddress()) {
                InetAddress everybody = broadcast(own, subnet.getNetworkPrefixLength());
                try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress(subnet.getAddress(), 0))) {
                    socket.setBroadcast(true);
                    for (String address : addresses) {
                        byte[] packet = of(address);
                        socket.send(new DatagramPacket(packet, packet.length, everybody, PORT));
                    }
                    isSent = true;
                }
            }
        }
        return isSent;
    }

    /** The last address of a subnet. An interface that was configured by hand may have no broadcast address. */
    static InetAddress broadcast(Inet4Address address, int prefix) throws IOException {
        int hosts = (int) ((1L << (Integer.SIZE - prefix)) - 1);
        int last = ByteBuffer.wrap(address.getAddress()).getInt() | hosts;
        return InetAddress.getByAddress(
                ByteBuffer.allocate(Integer.BYTES).putInt(last).array());
    }
}
