package org.corelink.node.gpu.smi;

import java.nio.file.Path;
import java.time.Duration;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.smi.NvidiaSmiClient.NvidiaSmiAnswer;
import org.corelink.node.gpu.smi.NvidiaSmiProcess.NoAnswerException;
import org.corelink.node.gpu.source.ChosenGpuSource.Candidate;
import org.corelink.node.gpu.source.ChosenGpuSource.Opening;
import org.corelink.node.gpu.source.GpuSource;
import org.corelink.node.gpu.source.GpuSurroundings;
import org.corelink.node.gpu.source.KnownCards;
import org.jspecify.annotations.Nullable;

/**
 * GPUs as nvidia-smi lists them. Call from one thread at a time; a call blocks for twice the time-out of the
 * {@link NvidiaSmiProcess} at most, beside the time that the kernel's files take.
 */
public final class NvidiaSmiGpuSource implements GpuSource {
    /**
     * Time for one answer. Without the driver's persistence mode each answer wakes the cards, which takes a node with many of
     * them up to 30 s; a second attempt begins from the start.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final String NAME = "nvidia-smi";

    private final NvidiaSmiClient client;
    private final NvidiaSmiReport report;

    public NvidiaSmiGpuSource(NvidiaSmiProcess process, GpuSurroundings surroundings) {
        client = new NvidiaSmiClient(process);
        report = new NvidiaSmiReport(new KnownCards(), surroundings);
    }

    /** The source for this node: {@code nvidia-smi} on the PATH. */
    public static Candidate ofThisHost(GpuSurroundings surroundings) {
        NvidiaSmiProcess process = new NvidiaSmiProcess(Path.of(NAME), TIMEOUT);
        return new Candidate(
                NAME,
                () -> process.isInstalled()
                        ? new Opening.Ready(new NvidiaSmiGpuSource(process, surroundings), "nvidia-smi is on the PATH")
                        : new Opening.Missing("nvidia-smi is not installed"));
    }

    @Override
    public GpuSample sample() {
        try {
            NvidiaSmiAnswer gpus = client.ask(NvidiaSmiQuery.GPUS);
            return report.toSample(gpus, gpus.table().rows().isEmpty() ? null : processes());
        } catch (NoAnswerException e) {
            return GpuSample.none(String.valueOf(e.getMessage()));
        }
    }

    /** Null where the answer lacks them, which hides no GPU. */
    private @Nullable NvidiaSmiAnswer processes() {
        try {
            NvidiaSmiAnswer answer = client.ask(NvidiaSmiQuery.PROCESSES);
            return answer.exitCode() == 0 ? answer : null;
        } catch (NoAnswerException e) {
            return null;
        }
    }
}
