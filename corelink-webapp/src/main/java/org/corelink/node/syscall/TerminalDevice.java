package org.corelink.node.syscall;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.corelink.node.linux.ProcFiles;

/**
 * Writes to a terminal without waiting for it. Its user can stop it with Ctrl-S, for days. Java can only open files in a way that
 * waits.
 */
public final class TerminalDevice {
    /** {@code O_WRONLY | O_NOCTTY | O_NONBLOCK | O_CLOEXEC}, the same on x86-64 and ARM. */
    private static final int FLAGS = 0x1 | 0x100 | 0x800 | 0x8_0000;

    /** {@code EAGAIN} */
    private static final int WOULD_WAIT = 11;

    private static final StructLayout STATE = Linker.Option.captureStateLayout();
    private static final VarHandle ERRNO = STATE.varHandle(StructLayout.PathElement.groupElement("errno"));

    private static final MethodHandle OPEN = LibC.function(
            "open",
            FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT),
            Linker.Option.firstVariadicArg(2),
            Linker.Option.captureCallState("errno"));

    private static final MethodHandle WRITE = LibC.function(
            "write",
            FunctionDescriptor.of(
                    ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_LONG),
            Linker.Option.captureCallState("errno"));

    private TerminalDevice() {}

    /** The pseudoterminals in a directory such as {@code /dev/pts}. */
    public static List<Path> list(Path directory) {
        return ProcFiles.list(directory, "[0-9]*");
    }

    /**
     * Writes a text, of which the rest is lost if the terminal takes only a part.
     *
     * @throws IOException if the terminal takes nothing now; the message states the reason
     */
    public static void write(Path device, String text) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(STATE);
            int descriptor = open(state, arena.allocateFrom(device.toString()));
            requireSuccess(descriptor, device, state);
            try {
                byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
                MemorySegment content = arena.allocateFrom(ValueLayout.JAVA_BYTE, bytes);
                requireSuccess(write(state, descriptor, content), device, state);
            } finally {
                close(descriptor);
            }
        }
    }

    private static String describe(int error) {
        return switch (error) {
            // ENOENT, EIO and ENXIO
            case 2, 5, 6 -> "the terminal has been closed";
            // EPERM and EACCES
            case 1, 13 -> "permission denied";
            default -> "system error " + error;
        };
    }

    private static void requireSuccess(long result, Path device, MemorySegment state) throws IOException {
        if (result < 0) {
            int error = (int) ERRNO.get(state, 0L);
            throw new IOException(
                    error == WOULD_WAIT
                            ? "output to " + device + " is paused. Press Ctrl-Q there to resume it"
                            : "can't write to " + device + ": " + describe(error));
        }
    }

    private static int open(MemorySegment state, MemorySegment path) {
        try {
            return (int) OPEN.invokeExact(state, path, FLAGS);
        } catch (Throwable e) {
            throw new AssertionError("functions of the C library throw nothing", e);
        }
    }

    private static long write(MemorySegment state, int descriptor, MemorySegment content) {
        try {
            return (long) WRITE.invokeExact(state, descriptor, content, content.byteSize());
        } catch (Throwable e) {
            throw new AssertionError("functions of the C library throw nothing", e);
        }
    }

    private static void close(int descriptor) {
        try {
            int _ = (int) LibC.CLOSE.invokeExact(descriptor);
        } catch (Throwable e) {
            throw new AssertionError("functions of the C library throw nothing", e);
        }
    }
}
