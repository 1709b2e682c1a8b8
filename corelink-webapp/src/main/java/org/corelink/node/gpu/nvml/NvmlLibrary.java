package org.corelink.node.gpu.nvml;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.corelink.node.gpu.nvml.NvmlCall.NvmlResult;
import org.corelink.node.gpu.nvml.NvmlCall.NvmlShape;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/**
 * The loaded library. A call blocks for as long as the driver takes, which may be for ever; a function that the library
 * lacks returns {@link NvmlResult#FUNCTION_NOT_FOUND}. Stays loaded until the program ends: a call that hangs could
 * never be left otherwise.
 */
@Impure
final class NvmlLibrary {
    private static final int MAX_WORDS = 128;

    private final Map<NvmlCall, MethodHandle> functions = new EnumMap<>(NvmlCall.class);

    /** {@code nvmlErrorString}, which returns a text; null if the library has none. */
    private final @Nullable MethodHandle words;

    @SuppressWarnings("restricted")
    private NvmlLibrary(SymbolLookup library) {
        for (NvmlCall call : NvmlCall.values()) {
            MethodHandle function = find(library, call);
            if (function != null) {
                functions.put(call, function);
            }
        }
        words = library.find("nvmlErrorString")
                .map(symbol -> Linker.nativeLinker()
                        .downcallHandle(symbol, FunctionDescriptor.of(ValueLayout.ADDRESS, ValueLayout.JAVA_INT)))
                .orElse(null);
    }

    /** What a function has returned, in the driver's own words. */
    @SuppressWarnings("restricted")
    String inWords(int result) {
        if (words == null) {
            return "NVML error " + result;
        }
        try {
            MemorySegment text = (MemorySegment) words.invokeExact(result);
            return text.reinterpret(MAX_WORDS).getString(0);
        } catch (Throwable e) {
            throw new AssertionError("nvmlErrorString takes a number", e);
        }
    }

    /**
     * Loads a library.
     *
     * @param library a name, which the system's loader looks for, or a path
     * @return empty if there is none that can be loaded
     */
    @SuppressWarnings("restricted") // Native access is what this class is for; the manifest allows it.
    static Optional<NvmlLibrary> load(Path library) {
        try {
            SymbolLookup lookup = library.getNameCount() > 1 || library.isAbsolute()
                    ? SymbolLookup.libraryLookup(library, Arena.global())
                    : SymbolLookup.libraryLookup(library.toString(), Arena.global());
            return Optional.of(new NvmlLibrary(lookup)).filter(NvmlLibrary::isUsable);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    @SuppressWarnings("restricted")
    private static @Nullable MethodHandle find(SymbolLookup library, NvmlCall call) {
        for (String name : call.names()) {
            Optional<MemorySegment> symbol = library.find(name);
            if (symbol.isPresent()) {
                return Linker.nativeLinker()
                        .downcallHandle(symbol.get(), call.shape().descriptor());
            }
        }
        return null;
    }

    private boolean isUsable() {
        return has(NvmlCall.INIT) && has(NvmlCall.COUNT) && has(NvmlCall.HANDLE);
    }

    boolean has(NvmlCall call) {
        return functions.containsKey(call);
    }

    int call(NvmlCall call) {
        return run(call, function -> (int) function.invokeExact());
    }

    int call(NvmlCall call, MemorySegment out) {
        return run(call, function -> (int) function.invokeExact(out));
    }

    int call(NvmlCall call, MemorySegment out, int size) {
        return run(call, function -> (int) function.invokeExact(out, size));
    }

    int call(NvmlCall call, int number, MemorySegment out) {
        return run(call, function -> (int) function.invokeExact(number, out));
    }

    int call(NvmlCall call, int number, MemorySegment out, int size) {
        return run(call, function -> (int) function.invokeExact(number, out, size));
    }

    int call(NvmlCall call, long handle) {
        return run(call, function -> (int) function.invokeExact(handle));
    }

    int call(NvmlCall call, long handle, MemorySegment out) {
        return run(call, function -> (int) function.invokeExact(handle, out));
    }

    int call(NvmlCall call, long handle, MemorySegment out, int size) {
        return run(call, function -> (int) function.invokeExact(handle, out, size));
    }

    int call(NvmlCall call, long handle, int number, MemorySegment out) {
        return run(call, function -> (int) function.invokeExact(handle, number, out));
    }

    int call(NvmlCall call, long handle, MemorySegment first, MemorySegment second) {
        return run(call, function -> (int) function.invokeExact(handle, first, second));
    }

    int call(NvmlCall call, long handle, int number, MemorySegment first, MemorySegment second) {
        return run(call, function -> (int) function.invokeExact(handle, number, first, second));
    }

    int call(NvmlCall call, long handle, int first, int second, MemorySegment out) {
        return run(call, function -> (int) function.invokeExact(handle, first, second, out));
    }

    /** Calls a function of shape {@link NvmlShape#HPPPP}, which returns four adjacent 32-bit numbers. */
    int callForFour(NvmlCall call, long handle, MemorySegment out) {
        return run(call, function -> (int) function.invokeExact(
                handle,
                out.asSlice(0, Integer.BYTES),
                out.asSlice(Integer.BYTES, Integer.BYTES),
                out.asSlice(2 * Integer.BYTES, Integer.BYTES),
                out.asSlice(3 * Integer.BYTES, Integer.BYTES)));
    }

    /** Calls a function of shape {@link NvmlShape#HH}. */
    int callWithHandles(NvmlCall call, long handle, long other) {
        return run(call, function -> (int) function.invokeExact(handle, other));
    }

    /** Calls a function of shape {@link NvmlShape#HHP}. */
    int callForPair(NvmlCall call, long handle, long other, MemorySegment out) {
        return run(call, function -> (int) function.invokeExact(handle, other, out));
    }

    int call(NvmlCall call, long handle, long number, long other) {
        return run(call, function -> (int) function.invokeExact(handle, number, other));
    }

    /** A call with its arguments. */
    private interface Invocation {
        int on(MethodHandle function) throws Throwable;
    }

    private int run(NvmlCall call, Invocation invocation) {
        MethodHandle function = functions.get(call);
        if (function == null) {
            return NvmlResult.FUNCTION_NOT_FOUND;
        }
        try {
            return invocation.on(function);
        } catch (Throwable e) {
            throw new AssertionError("the arguments of " + call + " are not those of its shape", e);
        }
    }
}
