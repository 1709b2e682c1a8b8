package org.corelink.testing;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/**
 * Makes {@code PIDFD_GET_INFO} fail as on Linux 6.1, with a seccomp filter. Needs neither root nor a compiler.
 *
 * {@snippet :
 * TestingConsole console = OldKernel.call(() -> TestingConsole.builder(directory).start());
 * }
 */
public final class OldKernel {
    private static final int PR_SET_SECCOMP = 22;
    private static final int PR_SET_NO_NEW_PRIVS = 38;
    private static final int SECCOMP_MODE_FILTER = 2;
    private static final int SYS_IOCTL = System.getProperty("os.arch").equals("aarch64") ? 29 : 16;

    /** The request's type and number. Its upper half has the size of the structure, which varies. */
    private static final int PIDFD_GET_INFO = 0xFF0B;

    private static final int LOAD = 0x20;
    private static final int AND = 0x54;
    private static final int IF_EQUAL = 0x15;
    private static final int RETURN = 0x06;
    private static final int SYSCALL_OFFSET = 0;
    private static final int SECOND_ARGUMENT_OFFSET = 24;
    private static final int FAIL_WITH_ENOTTY = 0x0005_0000 | 25;
    private static final int ALLOW = 0x7FFF_0000;

    private OldKernel() {}

    /** Runs the action in a new thread. The filter stays on every thread and process that the action starts. */
    public static <T> T call(Callable<T> action) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread.ofPlatform().name("old-kernel").start(() -> {
            try {
                installFilter();
                result.complete(action.call());
            } catch (Throwable e) {
                result.completeExceptionally(e);
            }
        });
        return result.join();
    }

    private static void installFilter() throws Throwable {
        long[] filter = {
            instruction(LOAD, SYSCALL_OFFSET, 0),
            instruction(IF_EQUAL, SYS_IOCTL, 4),
            instruction(LOAD, SECOND_ARGUMENT_OFFSET, 0),
            instruction(AND, 0xFFFF, 0),
            instruction(IF_EQUAL, PIDFD_GET_INFO, 1),
            instruction(RETURN, FAIL_WITH_ENOTTY, 0),
            instruction(RETURN, ALLOW, 0)
        };
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment program = arena.allocate(ADDRESS, 2);
            program.set(JAVA_SHORT, 0, (short) filter.length);
            program.setAtIndex(ADDRESS, 1, arena.allocateFrom(JAVA_LONG, filter));
            // Only root may install a filter and still run setuid programs.
            if (!prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, program.address())
                    && !(prctl(PR_SET_NO_NEW_PRIVS, 1, 0)
                            && prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, program.address()))) {
                throw new IllegalStateException("This test needs seccomp filters, which the kernel refuses here.");
            }
        }
    }

    /** A little-endian {@code struct sock_filter}. */
    private static long instruction(int code, long operand, long skipIfFalse) {
        return code | (skipIfFalse << 24) | (operand << 32);
    }

    @SuppressWarnings("restricted") // The JDK has no API for seccomp.
    private static boolean prctl(int option, long first, long second) throws Throwable {
        Linker linker = Linker.nativeLinker();
        FunctionDescriptor signature =
                FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG);
        int result = (int) linker.downcallHandle(
                        linker.defaultLookup().findOrThrow("prctl"), signature, Linker.Option.firstVariadicArg(1))
                .invokeExact(option, first, second, 0L, 0L);
        return result == 0;
    }
}
