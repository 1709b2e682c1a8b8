package org.corelink.server.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.corelink.shared.Impure;

/**
 * A connection to logind through sd-bus, which is part of libsystemd. Java's own sockets can't receive the file descriptor that an
 * inhibitor lock consists of. Only the thread that opened it may use it.
 */
@Impure
@SuppressWarnings("restricted") // Native access is what this class is for; the manifest allows it.
final class LogindBus implements SuspendWatch.Logind {
    private static final String SERVICE = "org.freedesktop.login1";
    private static final String OBJECT = "/org/freedesktop/login1";
    private static final String MANAGER = "org.freedesktop.login1.Manager";
    private static final String MATCH = "type='signal',sender='%s',path='%s',interface='%s',member='PrepareForSleep'"
            .formatted(SERVICE, OBJECT, MANAGER);

    /** {@code sd_bus_error}: name, message, and a flag. */
    private static final int ERROR_BYTES = 24;

    private static final int MAX_MESSAGE_BYTES = 4_096;
    private static final int EINTR = 4;
    private static final int CALL_METHOD_FIXED_ARGUMENTS = 8;

    private final Arena arena = Arena.ofConfined();
    private final Map<String, MethodHandle> functions = new HashMap<>();
    private final Map<String, MemorySegment> strings = new HashMap<>();
    private final MemorySegment out = arena.allocate(ADDRESS);
    private final MemorySegment error = arena.allocate(ERROR_BYTES, ADDRESS.byteAlignment());
    private final SymbolLookup library;
    private MemorySegment bus = MemorySegment.NULL;

    /** The reply that owns the file descriptor of the lock. */
    private MemorySegment lock = MemorySegment.NULL;

    private LogindBus(SymbolLookup library) {
        this.library = library;
    }

    /** Connects to the system bus and subscribes to PrepareForSleep. */
    static LogindBus open() throws IOException {
        LogindBus logind = new LogindBus(load());
        try {
            logind.check("sd_bus_open_system", logind.out);
            logind.bus = logind.out.get(ADDRESS, 0);
            logind.check(
                    "sd_bus_add_match", logind.bus, MemorySegment.NULL, MATCH, MemorySegment.NULL, MemorySegment.NULL);
            return logind;
        } catch (IOException e) {
            logind.close();
            throw e;
        }
    }

    private static SymbolLookup load() throws IOException {
        try {
            return SymbolLookup.libraryLookup("libsystemd.so.0", Arena.global());
        } catch (IllegalArgumentException e) {
            throw new IOException("libsystemd.so.0 is not installed", e);
        }
    }

    @Override
    public boolean isPreparingForSleep() throws IOException {
        check(
                "sd_bus_get_property_trivial",
                bus,
                SERVICE,
                OBJECT,
                MANAGER,
                "PreparingForSleep",
                error,
                (byte) 'b',
                out);
        return out.get(JAVA_INT, 0) != 0;
    }

    @Override
    public void delaySleep() throws IOException {
        inhibitSleep("Tells the other nodes that this node is going to sleep", "delay");
    }

    /** Takes a lock, which lasts until {@link #allowSleep} or the end of this process. */
    void inhibitSleep(String reason, String mode) throws IOException {
        allowSleep();
        check(
                "sd_bus_call_method",
                bus,
                SERVICE,
                OBJECT,
                MANAGER,
                "Inhibit",
                error,
                out,
                "ssss",
                "sleep",
                "CoreLink",
                reason,
                mode);
        lock = out.get(ADDRESS, 0);
    }

    @Override
    public void allowSleep() {
        call("sd_bus_message_unref", lock);
        lock = MemorySegment.NULL;
    }

    @Override
    public boolean awaitSignal(Duration timeout) throws IOException {
        if (drain()) {
            return true;
        }
        int result = call("sd_bus_wait", bus, TimeUnit.MICROSECONDS.convert(timeout));
        if (result < 0 && result != -EINTR) {
            throw failure("sd_bus_wait", result);
        }
        return drain();
    }

    private boolean drain() throws IOException {
        boolean hasReceived = false;
        while (check("sd_bus_process", bus, MemorySegment.NULL) > 0) {
            hasReceived = true;
        }
        return hasReceived;
    }

    @Override
    public void close() {
        allowSleep();
        call("sd_bus_flush_close_unref", bus);
        arena.close();
    }

    /** Calls a function that returns a negative errno on failure. */
    private int check(String function, Object... arguments) throws IOException {
        int result = call(function, arguments);
        if (result < 0) {
            throw failure(function, result);
        }
        return result;
    }

    private IOException failure(String function, int result) {
        if (error.get(ADDRESS, 0).address() == 0) {
            call("sd_bus_error_set_errno", error, result);
        }
        MemorySegment message = error.getAtIndex(ADDRESS, 1);
        String text = message.address() == 0
                ? "error " + -result
                : message.reinterpret(MAX_MESSAGE_BYTES).getString(0);
        call("sd_bus_error_free", error);
        return new IOException(function + ": " + text);
    }

    /** The result is meaningless for a function that doesn't return an int. */
    private int call(String function, Object... arguments) {
        MethodHandle handle = functions.computeIfAbsent(function, _ -> link(function, arguments));
        Object[] values = Arrays.stream(arguments)
                .map(value -> value instanceof String text ? strings.computeIfAbsent(text, arena::allocateFrom) : value)
                .toArray();
        try {
            return (int) handle.invokeWithArguments(values);
        } catch (Throwable e) {
            throw new AssertionError(function + " was linked with other arguments", e);
        }
    }

    private MethodHandle link(String function, Object... arguments) {
        MemoryLayout[] layouts =
                Arrays.stream(arguments).map(LogindBus::layoutOf).toArray(MemoryLayout[]::new);
        Linker.Option[] options = function.equals("sd_bus_call_method")
                ? new Linker.Option[] {Linker.Option.firstVariadicArg(CALL_METHOD_FIXED_ARGUMENTS)}
                : new Linker.Option[0];
        return Linker.nativeLinker()
                .downcallHandle(library.findOrThrow(function), FunctionDescriptor.of(JAVA_INT, layouts), options);
    }

    private static MemoryLayout layoutOf(Object argument) {
        return switch (argument) {
            case Byte _ -> JAVA_BYTE;
            case Integer _ -> JAVA_INT;
            case Long _ -> JAVA_LONG;
            default -> ADDRESS;
        };
    }
}
