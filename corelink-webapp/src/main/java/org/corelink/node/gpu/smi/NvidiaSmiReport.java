package org.corelink.node.gpu.smi;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.smi.NvidiaSmiClient.NvidiaSmiAnswer;
import org.corelink.node.gpu.source.GpuSurroundings;
import org.corelink.node.gpu.source.KnownCards;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;

/** Converts the output of nvidia-smi to a sample. A broken GPU never hides the remaining GPUs. */
final class NvidiaSmiReport {
    private static final String NO_DEVICES = "no devices were found";
    private static final String WARNING = "warning";

    private final KnownCards cards;
    private final GpuSurroundings surroundings;

    NvidiaSmiReport(KnownCards cards, GpuSurroundings surroundings) {
        this.cards = cards;
        this.surroundings = surroundings;
    }

    /** The sample that the answers amount to; processes are unknown where the answer lacks them. */
    GpuSample toSample(NvidiaSmiAnswer gpuAnswer, @Nullable NvidiaSmiAnswer processAnswer) {
        NvidiaSmiTable table = gpuAnswer.table();
        Map<Integer, Gpu> byIndex = new TreeMap<>();
        List<Gpu> unnumbered = new ArrayList<>();
        boolean isIncomplete = processAnswer != null && isIncomplete(processAnswer.table(), table);
        for (Map<String, String> row : table.rows()) {
            NvidiaSmiGpu gpu = new NvidiaSmiGpu(row);
            List<GpuProcess> processes = processAnswer == null ? null : processes(gpu.uuid(), processAnswer);
            if (isIncomplete && List.of().equals(processes)) {
                processes = null;
            }
            Gpu read = gpu.toGpu(processes, surroundings.pcie().apply(gpu.busId()));
            if (!gpu.isNumbered() || byIndex.putIfAbsent(read.index(), read) != null) {
                unnumbered.add(read);
            }
        }
        table.broken().forEach((busId, fault) -> unnumbered.add(KnownCards.broken(0, busId, fault)));
        number(unnumbered, byIndex);
        List<Gpu> gpus = cards.restored(new ArrayList<>(byIndex.values()));
        cards.learn(gpus);
        String missing = gpus.isEmpty() ? null : cards.missing(gpus, surroundings.isReleased());
        return GpuSample.of(gpus).orProblem(missing).orProblem(problem(gpuAnswer, gpus));
    }

    /** A broken card may not report its number: it keeps its former one, unless another card has it. */
    private void number(List<Gpu> unnumbered, Map<Integer, Gpu> byIndex) {
        int free = 0;
        for (Gpu gpu : unnumbered) {
            while (byIndex.containsKey(free)) {
                free++;
            }
            int former = cards.indexAt(gpu.inventory().identity().busId()).orElse(free);
            int index = byIndex.containsKey(former) ? free : former;
            byIndex.put(index, gpu.withIndex(index));
        }
    }

    /** Whether the process table has a line that can't be read or assigned to a GPU. That process could be on any GPU. */
    private static boolean isIncomplete(NvidiaSmiTable processes, NvidiaSmiTable gpus) {
        Set<String> uuids = gpus.rows().stream()
                .map(row -> new NvidiaSmiValues(row).text("uuid"))
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
        return processes.remarks().stream()
                        .anyMatch(line -> !line.toLowerCase(Locale.ROOT).startsWith(WARNING))
                || processes.rows().stream()
                        .map(NvidiaSmiValues::new)
                        .anyMatch(process -> process.count("pid") == 0 || !uuids.contains(process.word("gpu_uuid")));
    }

    private @Nullable List<GpuProcess> processes(String uuid, NvidiaSmiAnswer answer) {
        return surroundings.processes(answer.table().rows().stream()
                .filter(row -> uuid.equals(row.get("gpu_uuid")))
                .map(NvidiaSmiValues::new)
                .filter(process -> process.count("pid") > 0)
                .sorted(Comparator.comparingInt(process -> process.count("pid")))
                .limit(GpuProcess.MAX_PROCESSES)
                .map(this::process)
                .toList());
    }

    private GpuProcess process(NvidiaSmiValues process) {
        int pid = process.count("pid");
        var memory = process.number("used_memory");
        return new GpuProcess(
                pid,
                GpuProcess.Type.COMPUTE,
                memory.isPresent() ? GpuMetric.MEMORY_USED.believed(memory.getAsDouble()) : null,
                surroundings.owners().apply(pid).orCommand(process.text("process_name")));
    }

    private static @Nullable String problem(NvidiaSmiAnswer answer, List<Gpu> gpus) {
        String words = ownWords(answer);
        if (gpus.isEmpty() && words.toLowerCase(Locale.ROOT).contains(NO_DEVICES)) {
            return GpuSample.NO_GPU;
        }
        if (!gpus.isEmpty() && words.toLowerCase(Locale.ROOT).startsWith(WARNING)) {
            // Such as a damaged infoROM: the GPUs work, and NVML reports it as one of many errors that harm nothing.
            return null;
        }
        if (answer.exitCode() != 0) {
            return "nvidia-smi exited with code " + answer.exitCode() + (words.isEmpty() ? "" : ": " + words);
        }
        if (gpus.isEmpty()) {
            return words.isEmpty() ? GpuSample.NO_GPU : GpuSample.NO_GPU + ": " + words;
        }
        return answer.table().remarks().stream().findFirst().orElse(null);
    }

    private static String ownWords(NvidiaSmiAnswer answer) {
        Stream<String> errors = answer.errors()
                .lines()
                .map(line -> PrintableText.clean(line, NvidiaSmiTable.MAX_REMARK_LENGTH))
                .filter(line -> !line.isEmpty());
        return Stream.concat(errors, answer.table().remarks().stream())
                .findFirst()
                .orElse("");
    }
}
