package org.corelink.node.gpu.amd;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.corelink.node.linux.ProcFiles;
import org.jspecify.annotations.Nullable;

/** Programs that compute by ROCm, as the kernel lists them. It knows GPUs by numbers of its own. One thread. */
final class ComputeProcesses {
    private final Path kfd;
    private final KfdTopology topology;
    private final Map<String, String> busIds = new HashMap<>();

    /** Reads under {@code kfd}, which is {@code /sys/class/kfd/kfd} outside tests. */
    ComputeProcesses(Path kfd) {
        this.kfd = kfd;
        topology = new KfdTopology(kfd);
    }

    /**
     * A program on a GPU.
     *
     * @param busId of the GPU; empty if the kernel does not tell which one it is
     * @param bytes memory of the GPU that it uses; null if unknown
     */
    record Use(long pid, String busId, @Nullable Long bytes) {}

    /** The GPUs that each program uses, by its process id. It opens each GPU that it sees, but has queues only on those that it uses. */
    Map<Long, List<Use>> list(Set<String> cards) {
        if (new Attributes(kfd).exists() && !new Attributes(kfd.resolve("proc")).isListable()) {
            // ROCm is available, and any number of processes may be using it.
            return Map.of(0L, List.of(new Use(0, "", null)));
        }
        Map<Long, List<Use>> uses = new HashMap<>();
        for (Path process : ProcFiles.list(kfd.resolve("proc"), "[0-9]*")) {
            long pid = Long.parseLong(String.valueOf(process.getFileName()));
            uses.put(pid, uses(pid, process, cards));
        }
        return uses;
    }

    private List<Use> uses(long pid, Path process, Set<String> cards) {
        if (!new Attributes(process.resolve("queues")).isListable() && new Attributes(process).exists()) {
            // The kernel is too old to list queues, or denies access.
            return List.of(new Use(pid, "", null));
        }
        List<Path> contexts = Stream.concat(Stream.of(process), ProcFiles.list(process, "context_*").stream())
                .toList();
        return contexts.stream()
                .flatMap(context -> ProcFiles.list(context.resolve("queues"), "*").stream())
                .flatMap(queue -> Stream.of(new Attributes(queue).text("gpuid"))
                        // Without this file, the queue has just ended.
                        .filter(gpu -> !gpu.isEmpty()
                                || !ProcFiles.list(queue, "gpuid").isEmpty()))
                .distinct()
                .map(gpu -> new Use(pid, KfdTopology.cardAt(busId(gpu), cards), memory(contexts, gpu)))
                .toList();
    }

    private static @Nullable Long memory(List<Path> contexts, String gpu) {
        return contexts.stream()
                .map(context -> new Attributes(context).number("vram_" + gpu))
                .filter(Objects::nonNull)
                .reduce(Long::sum)
                .orElse(null);
    }

    private String busId(String gpu) {
        return Objects.requireNonNullElse(busIds.computeIfAbsent(gpu, this::known), "");
    }

    private @Nullable String known(String gpu) {
        return topology.busId(gpu).orElse(null);
    }
}
