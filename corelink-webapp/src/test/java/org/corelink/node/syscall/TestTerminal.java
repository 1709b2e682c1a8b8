package org.corelink.node.syscall;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** A terminal like that of a user. */
public final class TestTerminal implements AutoCloseable {
    /** Of {@code tcflow}: as Ctrl-S and Ctrl-Q. */
    private static final int STOP = 0;

    private static final int CONTINUE = 1;

    private static final int NAME_BYTES = 64;

    private static final MethodHandle OPEN = LibC.function(
            "openpty",
            FunctionDescriptor.of(
                    ValueLayout.JAVA_INT,
                    ValueLayout.ADDRESS,
                    ValueLayout.ADDRESS,
                    ValueLayout.ADDRESS,
                    ValueLayout.ADDRESS,
                    ValueLayout.ADDRESS));

    private static final MethodHandle FLOW = LibC.function(
            "tcflow", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));

    private static final MethodHandle READ = LibC.function(
            "read",
            FunctionDescriptor.of(
                    ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_LONG));

    private static final int MOST_BYTES = 4_096;

    private final int user;
    private final int program;
    private final Path device;

    private TestTerminal(int user, int program, Path device) {
        this.user = user;
        this.program = program;
        this.device = device;
    }

    public static TestTerminal open() throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment ends = arena.allocate(ValueLayout.JAVA_INT, 2);
            MemorySegment name = arena.allocate(NAME_BYTES);
            int result = (int)
                    OPEN.invokeExact(ends, ends.asSlice(Integer.BYTES), name, MemorySegment.NULL, MemorySegment.NULL);
            if (result != 0) {
                throw new IOException("there are no more terminals");
            }
            return new TestTerminal(
                    ends.getAtIndex(ValueLayout.JAVA_INT, 0),
                    ends.getAtIndex(ValueLayout.JAVA_INT, 1),
                    Path.of(name.getString(0)));
        } catch (IOException e) {
            throw e;
        } catch (Throwable e) {
            throw new AssertionError("functions of the C library throw nothing", e);
        }
    }

    /** Such as {@code /dev/pts/3}. */
    public Path device() {
        return device;
    }

    /** Waits for the next text on the screen. */
    public String read() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment text = arena.allocate(MOST_BYTES);
            long length = (long) READ.invokeExact(user, text, text.byteSize());
            return new String(
                    text.asSlice(0, Math.max(0, length)).toArray(ValueLayout.JAVA_BYTE), StandardCharsets.UTF_8);
        } catch (Throwable e) {
            throw new AssertionError("functions of the C library throw nothing", e);
        }
    }

    /** As the user does with Ctrl-S. */
    public void stop() {
        flow(STOP);
    }

    /** As the user does with Ctrl-Q. */
    public void resume() {
        flow(CONTINUE);
    }

    private void flow(int action) {
        try {
            int _ = (int) FLOW.invokeExact(program, action);
        } catch (Throwable e) {
            throw new AssertionError("functions of the C library throw nothing", e);
        }
    }

    @Override
    public void close() {
        try {
            int _ = (int) LibC.CLOSE.invokeExact(program);
            int _ = (int) LibC.CLOSE.invokeExact(user);
        } catch (Throwable e) {
            throw new AssertionError("functions of the C library throw nothing", e);
        }
    }
}
