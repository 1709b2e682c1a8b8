package org.corelink.node.clock;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.ByteOrder;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import org.corelink.node.syscall.LibC;
import org.corelink.shared.Impure;

/**
 * The time service of this host, or a named NTP server. Only the service knows how far the clock is from the time of
 * its servers: an NTP request to this host would compare the clock with itself.
 */
@Impure
public final class HostClock {
    private HostClock() {}

    /**
     * The source for this node: the named server; or else chronyd, ntpd, and at last the kernel, for which
     * systemd-timesyncd sets the pace. No other node is asked unless it was named.
     */
    public static ClockSource of(Optional<NtpServer> server) {
        return server.<ClockSource>map(named -> new NtpClient(named, System::nanoTime))
                .orElseGet(() -> ClockSource.firstOf(
                        new ChronyClient(ChronyClient.PORT),
                        new NtpdClient(NtpServer.DEFAULT_PORT),
                        new AdjtimexCall()));
    }

    /** Asks the kernel by {@code adjtimex} with no change wanted, which needs no privilege. Any thread; never blocks. */
    static final class AdjtimexCall implements ClockSource {
        private static final MethodHandle ADJTIMEX =
                LibC.function("adjtimex", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS));

        @Override
        public Optional<ClockReading> read() {
            try (Arena arena = Arena.ofConfined()) {
                // All zero: the modes of change are none.
                MemorySegment timex = arena.allocate(KernelClock.BYTES, Long.BYTES);
                int state = (int) ADJTIMEX.invokeExact(timex);
                return Optional.of(KernelClock.read(state, timex.asByteBuffer().order(ByteOrder.nativeOrder())));
            } catch (Throwable e) {
                throw new AssertionError("functions of the C library throw nothing", e);
            }
        }
    }

    /** Asks the ntpd of this host how far the clock is from the time of its servers. */
    static final class NtpdClient implements ClockSource {
        private static final Duration TIMEOUT = Duration.ofMillis(500);

        private final UdpQuestion question;
        private final SecureRandom random = new SecureRandom();

        /** Asks at {@code port} of the loopback address. */
        NtpdClient(int port) {
            question = new UdpQuestion("127.0.0.1", port, TIMEOUT);
        }

        @Override
        public Optional<ClockReading> read() {
            short sequence = (short) random.nextInt();
            return question.ask(NtpdVariables.request(sequence), packet -> NtpdVariables.answers(packet, sequence))
                    .map(answer -> NtpdVariables.read(answer.bytes()));
        }
    }

    /**
     * Asks the chronyd of this host how far the clock still is from its time. Its control port is open to programs on the
     * same host, for reading only.
     */
    static final class ChronyClient implements ClockSource {
        static final int PORT = 323;

        private static final Duration TIMEOUT = Duration.ofMillis(500);

        private final UdpQuestion question;
        private final SecureRandom random = new SecureRandom();

        /** Asks at {@code port} of the loopback address. */
        ChronyClient(int port) {
            question = new UdpQuestion("127.0.0.1", port, TIMEOUT);
        }

        @Override
        public Optional<ClockReading> read() {
            int sequence = random.nextInt();
            return question.ask(ChronyTracking.request(sequence), packet -> ChronyTracking.answers(packet, sequence))
                    .map(answer -> ChronyTracking.read(answer.bytes()));
        }
    }
}
