package org.corelink.server.process;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.function.LongSupplier;
import org.corelink.node.syscall.LibC;
import org.corelink.shared.Impure;

/**
 * Gives back what the heap has grown by. The serial collector lets the old generation grow to its limit before it looks for
 * garbage there, so that a server which has long come to rest keeps the memory of its start. Not safe for threads.
 */
@Impure
final class HeapWatch {
    /** So much more than after the last collection is worth another, which takes less than a tenth of a second. */
    static final long GROWTH_BYTES = 8L * 1024 * 1024;

    private final LongSupplier size;
    private final Runnable collection;
    private long sizeBefore = -GROWTH_BYTES;

    /**
     * A watch that has not looked yet, and takes the first look for reason enough.
     *
     * @param size bytes of the heap that are taken from the system
     * @param collection collects all garbage and gives back what is free
     */
    HeapWatch(LongSupplier size, Runnable collection) {
        this.size = size;
        this.collection = collection;
    }

    static HeapWatch ofThisProcess() {
        return new HeapWatch(Runtime.getRuntime()::totalMemory, System::gc);
    }

    /** Returns the memory that the compiler has freed. The option {@code TrimNativeHeapInterval} would wake a thread every few seconds. */
    static void trimNativeHeap() {
        try {
            int _ = (int) NativeHeap.TRIM.invokeExact(0L);
        } catch (Throwable e) {
            throw new AssertionError("functions of the C library throw nothing", e);
        }
    }

    /** Loaded at the first call, not at the start. */
    private static final class NativeHeap {
        static final MethodHandle TRIM =
                LibC.function("malloc_trim", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG));
    }

    /** Collects if it is worth it. Called every half minute. */
    void look() {
        if (size.getAsLong() - sizeBefore >= GROWTH_BYTES) {
            collection.run();
            sizeBefore = size.getAsLong();
        }
    }
}
