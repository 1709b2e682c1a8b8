package org.corelink.node.syscall;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * A socket to the kernel (netlink(7)).
 *
 * @param descriptor negative if it couldn't be opened. Every call fails then
 */
record NetlinkSocket(int descriptor) implements AutoCloseable {
    static final int HEADER_BYTES = 16;

    static final int DONE = 3;

    private static final int AF_NETLINK = 16;
    private static final int SOCK_DGRAM = 2;
    private static final int SOL_SOCKET = 1;
    private static final int SO_ATTACH_FILTER = 26;
    private static final int MSG_DONTWAIT = 0x40;

    record Message(int type, ByteBuffer body) {}

    static NetlinkSocket open(int protocol) {
        return new NetlinkSocket(LibC.call("socket", AF_NETLINK, SOCK_DGRAM, protocol));
    }

    static ByteBuffer allocate(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.nativeOrder());
    }

    /** Joins multicast groups, given as a bit mask. */
    boolean bind(int groups) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment address = arena.allocateFrom(JAVA_INT, AF_NETLINK, 0, groups);
            return LibC.call("bind", descriptor, address.address(), address.byteSize()) == 0;
        }
    }

    boolean send(int type, int flags, ByteBuffer body) {
        byte[] packet = new byte[HEADER_BYTES + body.capacity()];
        ByteBuffer message = ByteBuffer.wrap(packet).order(ByteOrder.nativeOrder());
        message.putInt(message.capacity())
                .putShort((short) type)
                .putShort((short) flags)
                .putLong(0)
                .put(body.clear());
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment bytes = arena.allocateFrom(JAVA_BYTE, packet);
            return LibC.call("send", descriptor, bytes.address(), bytes.byteSize(), 0) > 0;
        }
    }

    /** The messages of the next packet, which are valid until the buffer is used again. Empty after an error, or if none is waiting. */
    List<Message> receive(MemorySegment buffer, boolean waits) {
        int length = LibC.call("recv", descriptor, buffer.address(), buffer.byteSize(), waits ? 0 : MSG_DONTWAIT);
        ByteBuffer packet = buffer.asByteBuffer().order(ByteOrder.nativeOrder());
        List<Message> messages = new ArrayList<>();
        int start = 0;
        while (start + HEADER_BYTES <= length) {
            int size = packet.getInt(start);
            if (size < HEADER_BYTES || size > length - start) {
                break;
            }
            ByteBuffer body =
                    packet.slice(start + HEADER_BYTES, size - HEADER_BYTES).order(ByteOrder.nativeOrder());
            messages.add(new Message(packet.getShort(start + Integer.BYTES), body));
            start += Math.ceilDiv(size, Integer.BYTES) * Integer.BYTES;
        }
        return messages;
    }

    /** Replaces the classic BPF program that selects packets. Each element is a {@code struct sock_filter}. */
    boolean filter(long[] instructions) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment program = arena.allocate(ADDRESS, 2);
            program.set(JAVA_SHORT, 0, (short) instructions.length);
            program.setAtIndex(ADDRESS, 1, arena.allocateFrom(JAVA_LONG, instructions));
            return LibC.call(
                            "setsockopt",
                            descriptor,
                            SOL_SOCKET,
                            SO_ATTACH_FILTER,
                            program.address(),
                            program.byteSize())
                    == 0;
        }
    }

    @Override
    public void close() {
        LibC.call("close", descriptor);
    }
}
