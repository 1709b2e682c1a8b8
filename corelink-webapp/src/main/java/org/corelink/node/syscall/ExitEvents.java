package org.corelink.node.syscall;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.LongStream;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.PidNamespace;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/**
 * The exit statuses of other processes, from the kernel's process events connector. It only exists in the host's namespaces, and needs
 * {@code CAP_NET_ADMIN} to subscribe before Linux 6.6. The kernel sends only the exits of watched processes. Thread-safe.
 */
@Impure
final class ExitEvents {
    /** The descriptor of a socket that {@link ExitSubscriber} has subscribed. */
    static final String INHERITED = "CORELINK_EXIT_SOCKET";

    private static final System.Logger LOG = System.getLogger(ExitEvents.class.getName());

    // From linux/connector.h and linux/cn_proc.h. Offsets count from the start of struct cn_msg.
    private static final int NETLINK_CONNECTOR = 11;
    private static final int PROC = 1;
    private static final int LISTEN = 1;
    private static final int ACKNOWLEDGMENT = 0;
    private static final int EXIT = 0x8000_0000;
    private static final int WHAT = 20;
    private static final int ERROR_NUMBER = 36;
    private static final int THREAD = 36;
    private static final int PROCESS = 40;
    private static final int STATUS = 44;

    // Classic BPF.
    private static final int LOAD = 0x20;
    private static final int IF_EQUAL = 0x15;
    private static final int RETURN = 0x06;
    private static final long ACCEPT = instruction(RETURN, 0xFFFF, 0, 0);
    private static final long DROP = instruction(RETURN, 0, 0, 0);

    /** Older kernels have 20 kB for a socket's filters. With more processes, all exits are received. */
    private static final int MAX_FILTERED = 128;

    private static final int MAX_PACKET_BYTES = 1_024;

    /** An overflow of the socket's buffer causes a single error. */
    private static final int MAX_ERRORS = 100;

    private static @Nullable ExitEvents ofThisHost;

    private final @Nullable NetlinkSocket socket;
    private final Map<Long, Watched> watched = new HashMap<>();

    private static final class Watched {
        int watchers;
        OptionalInt status = OptionalInt.empty();
    }

    private ExitEvents(@Nullable NetlinkSocket socket) {
        this.socket = socket;
    }

    /** The first call subscribes. */
    static synchronized ExitEvents ofThisHost() {
        if (ofThisHost == null) {
            String inherited = System.getenv().getOrDefault(INHERITED, "");
            NetlinkSocket socket = inherited.matches("[0-9]{1,6}")
                    ? new NetlinkSocket(Integer.parseInt(inherited))
                    : subscribe().orElse(null);
            ExitEvents events = new ExitEvents(socket);
            if (socket != null) {
                Thread.ofPlatform().daemon().name("exit-events").start(() -> events.read(socket));
            }
            ofThisHost = events;
        }
        return ofThisHost;
    }

    /** A socket that receives nothing yet; empty if the kernel refuses. */
    static Optional<NetlinkSocket> subscribe() {
        NetlinkSocket socket = NetlinkSocket.open(NETLINK_CONNECTOR);
        ByteBuffer request = NetlinkSocket.allocate(WHAT + Integer.BYTES);
        request.putInt(PROC).putInt(PROC).putLong(0).putInt(Integer.BYTES).putInt(LISTEN);
        // Events have the host's process IDs, which mean other processes in a container.
        if (PidNamespace.isOfHost(LinuxProcess.PROC)
                && socket.bind(PROC)
                && socket.send(NetlinkSocket.DONE, 0, request)
                && socket.filter(new long[] {DROP})
                && isAcknowledged(socket)) {
            return Optional.of(socket);
        }
        socket.close();
        return Optional.empty();
    }

    /** A kernel without process events ignores the request. */
    private static boolean isAcknowledged(NetlinkSocket socket) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment buffer = arena.allocate(MAX_PACKET_BYTES);
            for (var messages = socket.receive(buffer, false);
                    !messages.isEmpty();
                    messages = socket.receive(buffer, false)) {
                ByteBuffer event = messages.getFirst().body();
                if (event.limit() > STATUS && event.getInt(WHAT) == ACKNOWLEDGMENT) {
                    return event.getInt(ERROR_NUMBER) == 0;
                }
            }
            return false;
        }
    }

    boolean isSubscribed() {
        return socket != null;
    }

    synchronized void watch(long pid) {
        Watched process = watched.computeIfAbsent(pid, _ -> new Watched());
        process.watchers++;
        updateFilter();
    }

    synchronized void unwatch(long pid) {
        watched.computeIfPresent(pid, (_, process) -> --process.watchers == 0 ? null : process);
        updateFilter();
    }

    /** The status as {@code wait} returns it. It is final once the process is gone, and can arrive a moment after that. */
    synchronized OptionalInt status(long pid) {
        Watched process = watched.get(pid);
        return process == null ? OptionalInt.empty() : process.status;
    }

    private void updateFilter() {
        if (socket != null && (watched.size() > MAX_FILTERED || !socket.filter(filter(watched.keySet(), DROP)))) {
            socket.filter(filter(Set.of(), ACCEPT));
        }
    }

    /** BPF loads words in network byte order. */
    private static long[] filter(Set<Long> pids, long otherExits) {
        LongStream.Builder program = LongStream.builder()
                .add(instruction(LOAD, NetlinkSocket.HEADER_BYTES + WHAT, 0, 0))
                .add(instruction(IF_EQUAL, Integer.reverseBytes(EXIT), 1, 0))
                .add(DROP)
                .add(instruction(LOAD, NetlinkSocket.HEADER_BYTES + PROCESS, 0, 0));
        pids.forEach(pid -> program.add(instruction(IF_EQUAL, Integer.reverseBytes(pid.intValue()), 0, 1))
                .add(ACCEPT));
        return program.add(otherExits).build().toArray();
    }

    private static long instruction(int code, int operand, long skipIfTrue, long skipIfFalse) {
        return code | (skipIfTrue << 16) | (skipIfFalse << 24) | (Integer.toUnsignedLong(operand) << 32);
    }

    private void read(NetlinkSocket source) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment buffer = arena.allocate(MAX_PACKET_BYTES);
            int errors = 0;
            while (errors < MAX_ERRORS) {
                List<NetlinkSocket.Message> messages = source.receive(buffer, true);
                messages.forEach(message -> onEvent(message.body()));
                errors = messages.isEmpty() ? errors + 1 : 0;
            }
        }
        LOG.log(
                System.Logger.Level.WARNING,
                "Can't read the kernel's exit events, so job results may be unknown. Restart CoreLink.");
    }

    /** Each thread has an event. All that are left get the process's status, and those that return earlier get 0. */
    private synchronized void onEvent(ByteBuffer event) {
        if (event.limit() <= STATUS || event.getInt(WHAT) != EXIT) {
            return;
        }
        Watched process = watched.get((long) event.getInt(PROCESS));
        int status = event.getInt(STATUS);
        boolean isMainThread = event.getInt(THREAD) == event.getInt(PROCESS);
        if (process != null && (status != 0 || (isMainThread && process.status.isEmpty()))) {
            process.status = OptionalInt.of(status);
        }
    }
}
