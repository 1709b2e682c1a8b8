package org.corelink.node.syscall;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.corelink.shared.Impure;

/** The functions of the C library. */
@Impure
public final class LibC {
    public static final MethodHandle IOCTL = function(
            "ioctl",
            FunctionDescriptor.of(
                    ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG, ValueLayout.ADDRESS),
            Linker.Option.firstVariadicArg(2));

    public static final MethodHandle CLOSE =
            function("close", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));

    private static final int MAX_ARGUMENTS = 5;
    private static final Map<String, MethodHandle> FUNCTIONS = new ConcurrentHashMap<>();

    private LibC() {}

    /** Calls a function that takes up to five integers or addresses. Both supported ABIs pass those alike, in registers. */
    static int call(String name, long... arguments) {
        long[] all = Arrays.copyOf(arguments, MAX_ARGUMENTS);
        MethodHandle function = FUNCTIONS.computeIfAbsent(
                name,
                _ -> function(
                        name,
                        FunctionDescriptor.of(
                                ValueLayout.JAVA_INT,
                                ValueLayout.JAVA_LONG,
                                ValueLayout.JAVA_LONG,
                                ValueLayout.JAVA_LONG,
                                ValueLayout.JAVA_LONG,
                                ValueLayout.JAVA_LONG)));
        try {
            return (int) function.invokeExact(all[0], all[1], all[2], all[3], all[4]);
        } catch (Throwable e) {
            throw new AssertionError("functions of the C library throw nothing", e);
        }
    }

    /**
     * A function that throws nothing.
     *
     * @param type as in its manual page
     */
    @SuppressWarnings("restricted") // The manifest allows native access.
    public static MethodHandle function(String name, FunctionDescriptor type, Linker.Option... options) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type, options);
    }
}
