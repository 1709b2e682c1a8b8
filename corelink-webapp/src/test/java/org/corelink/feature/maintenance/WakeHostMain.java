package org.corelink.feature.maintenance;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/** A host of {@link WakePacketIT}: {@code send ADDRESS INTERFACE}, or {@code receive}, which prints the first packet. */
final class WakeHostMain {
    static final String READY = "ready";

    private WakeHostMain() {}

    public static void main(String... arguments) throws IOException {
        if (arguments[0].equals("send")) {
            System.out.println(WakePacket.send(List.of(arguments[1]), List.of(arguments[2])));
            return;
        }
        try (DatagramSocket socket = new DatagramSocket(WakePacket.PORT)) {
            System.out.println(READY);
            DatagramPacket packet = new DatagramPacket(new byte[1_500], 1_500);
            socket.receive(packet);
            System.out.println(HexFormat.of().formatHex(Arrays.copyOf(packet.getData(), packet.getLength())));
        }
    }
}
