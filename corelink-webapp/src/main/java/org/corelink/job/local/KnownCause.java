package org.corelink.job.local;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.job.FailureCause.Kind;

/**
 * A cause that an error message states. Advice that only mentions one doesn't count.
 *
 * @param index the line of the log that states it
 */
record KnownCause(Kind kind, int index) {
    /** The first match counts: NCCL also reports that memory or a port was missing, and a full /dev/shm reads like a full disk. */
    private static final List<Map.Entry<Kind, Pattern>> PATTERNS = List.of(
            Map.entry(
                    Kind.SHARED_MEMORY_FULL,
                    anyOf(
                            "(?:/dev/shm|</torch_|shared memory).{0,160}No space left on device",
                            "No space left on device.{0,10}(?:/dev/shm|/psm_)",
                            "Error while creating shared memory segment",
                            "workers are out of shared memory",
                            "bus error encountered in worker")),
            Map.entry(
                    Kind.DISK_FULL,
                    anyOf(
                            "No space left on device",
                            "Disk quota exceeded",
                            "PytorchStreamWriter failed writing",
                            "inline_container.cc:[0-9]++\\] \\. unexpected pos")),
            Map.entry(
                    Kind.GPU_OUT_OF_MEMORY,
                    anyOf(
                            "(?:CUDA|HIP)(?:\\]:|(?: driver)? error:| failure(?: 2)?| failed with error 2)? '?out of"
                                    + " memory",
                            "(?:CUDA runtime error|cudaMalloc).{0,80}out of memory",
                            "(?:torch|cuda|memory)\\.OutOfMemoryError",
                            "cudaErrorMemoryAllocation|CUDA_ERROR_OUT_OF_MEMORY",
                            "hipErrorOutOfMemory",
                            "CU(?:BLAS|DNN|SOLVER|SPARSE)_STATUS_ALLOC_FAILED|CUFFT_ALLOC_FAILED",
                            "CUDNN_STATUS_INTERNAL_ERROR_DEVICE_ALLOCATION_FAILED",
                            // PyTorch fails to list the GPU's processes for its message, as with MIG and on a Jetson.
                            "NVML_SUCCESS == r INTERNAL ASSERT FAILED at .{0,160}CUDACachingAllocator",
                            "Dst tensor is not initialized|Failed to allocate scratch buffer for device",
                            "on GPU:[0-9]++ failed\\. Status: out of memory",
                            "Failed to CUDA calloc",
                            "ResourceExhaustedError|OOM when allocating tensor",
                            "RESOURCE.EXHAUSTED: (?:Out of memory|Failed to allocate)",
                            "Free memory on device.{0,60} is less than desired",
                            "No available memory for the cache blocks",
                            "larger than the available KV cache memory")),
            Map.entry(Kind.MISSING_MODULE, anyOf("ModuleNotFoundError", "No module named")),
            Map.entry(Kind.PORT_IN_USE, anyOf("address already in use", "EADDRINUSE")),
            Map.entry(
                    Kind.NCCL_ERROR,
                    anyOf(
                            "NCCL (?:error|communicator was aborted|watchdog)",
                            "nccl[a-z]{2,20}Error",
                            "Watchdog caught collective operation timeout")));

    /** TensorFlow and JAX raise the same errors for host RAM and other resources. */
    private static final Pattern NOT_GPU = anyOf(
            "by allocator (?:mkl)?cpu|(?:gpu|cuda)_host_bfc",
            "(?:bytes (?:on|of)|pinned) host|cudaMallocHost|cudaHostAlloc",
            "EXHAUSTED: Out of memory allocating",
            "to \\S{0,80}device:CPU:[0-9]++ in order to run",
            "Too many open files");

    private static final Pattern ADVICE = anyOf(
            "(?<![\\w/-])(?:if|in case|avoids?|prevents?|(?:may|might|can|could) (?:cause|lead|result)) [^.:\\n]*+",
            "\\b(?:hint|tip): .*+");

    private static Pattern anyOf(String... patterns) {
        return Pattern.compile(String.join("|", patterns), Pattern.CASE_INSENSITIVE);
    }

    /** Searches the lines of one message. If it's wrapped, a phrase can span lines. */
    static Optional<KnownCause> find(List<LogLine> message, boolean isWrapped) {
        StringBuilder joined = new StringBuilder();
        NavigableMap<Integer, Integer> indexByOffset = new TreeMap<>();
        for (LogLine line : message) {
            indexByOffset.put(joined.length(), line.index());
            joined.append(line.text().strip()).append(isWrapped ? ' ' : '\n');
        }
        String text = ADVICE.matcher(joined)
                .replaceAll(advice -> " ".repeat(advice.group().length()));
        for (Map.Entry<Kind, Pattern> each : PATTERNS) {
            Matcher match = each.getValue().matcher(text);
            if (match.find()
                    && !(each.getKey() == Kind.GPU_OUT_OF_MEMORY
                            && NOT_GPU.matcher(text).find())) {
                return Optional.ofNullable(indexByOffset.lowerEntry(match.end()))
                        .map(line -> new KnownCause(each.getKey(), line.getValue()));
            }
        }
        return Optional.empty();
    }

    boolean isMemory() {
        return kind == Kind.GPU_OUT_OF_MEMORY || kind == Kind.SHARED_MEMORY_FULL;
    }

    /** False for an NCCL error, which is often the result of another cause. */
    boolean isSpecific() {
        return kind != Kind.NCCL_ERROR;
    }
}
