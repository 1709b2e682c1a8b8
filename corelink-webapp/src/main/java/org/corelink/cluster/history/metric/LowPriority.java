package org.corelink.cluster.history.metric;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import org.corelink.node.syscall.LibC;
import org.corelink.shared.Impure;

/** Lets a thread run only while nothing else needs the processor. Linux ignores the priorities of Java. */
@Impure
final class LowPriority {
    private static final int LEAST = 19;

    private LowPriority() {}

    /** Lowers the priority of the calling thread, for good: on Linux, nice(2) changes no other. */
    static void ofThisThread() {
        MethodHandle nice = LibC.function("nice", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
        try {
            int _ = (int) nice.invokeExact(LEAST);
        } catch (Throwable e) {
            throw new AssertionError("functions of the C library throw nothing", e);
        }
    }
}
