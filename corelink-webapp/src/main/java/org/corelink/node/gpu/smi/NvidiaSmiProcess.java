package org.corelink.node.gpu.smi;

import java.io.File;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.corelink.node.exec.ChildProcess;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramResult;
import org.corelink.shared.Impure;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * Runs nvidia-smi with a time limit and a limit on its output.
 *
 * <p>If a process cannot be killed because the kernel waits for the driver, no second one is started: at most one is
 * ever stuck. Any thread; callers wait for each other.
 */
@Impure
public final class NvidiaSmiProcess {
    /** Limit for each of the two outputs; a GPU takes about 400 bytes. */
    public static final int MAX_OUTPUT_BYTES = 8 << 20;

    /** A killed process that exists longer than this is stuck. */
    private static final Duration KILL_TIME = Duration.ofMillis(500);

    private final Path executable;
    private final Duration timeout;
    private @Nullable ChildProcess last;

    /**
     * Starts nothing yet.
     *
     * @param executable a name to search on the PATH, or a path
     * @param timeout time from the start to the complete output
     */
    public NvidiaSmiProcess(Path executable, Duration timeout) {
        this.timeout = timeout;
        this.executable = executable;
    }

    /** No output of nvidia-smi; the message states the reason. */
    static final class NoAnswerException extends Exception {
        private static final long serialVersionUID = 1L;

        NoAnswerException(String reason) {
            super(reason);
        }
    }

    boolean isInstalled() {
        if (executable.getNameCount() > 1 || executable.isAbsolute()) {
            return Files.exists(executable);
        }
        return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .anyMatch(folder -> Files.exists(Path.of(folder).resolve(executable)));
    }

    /**
     * Runs nvidia-smi once. Returns half a second after the time limit at the latest. An interrupt of the calling thread
     * kills nvidia-smi, and the thread remains interrupted.
     *
     * @throws NoAnswerException if nvidia-smi did not end by itself
     */
    synchronized ProgramResult.Ended run(List<String> arguments) throws NoAnswerException {
        try {
            if (last != null && !last.endsWithin(KILL_TIME)) {
                throw new NoAnswerException("a previous nvidia-smi is hung and can't be killed");
            }
            List<String> argv = new ArrayList<>(List.of(executable.toString()));
            argv.addAll(arguments);
            last = ChildProcess.start(new Command(argv, timeout), MAX_OUTPUT_BYTES);
            ProgramResult result = last.await();
            if (result instanceof ProgramResult.Ended ended) {
                return ended;
            }
            throw new NoAnswerException(reason(result));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NoAnswerException("reading the GPUs was interrupted");
        }
    }

    private static String reason(ProgramResult result) {
        return switch (result) {
            case ProgramResult.Ended ended -> "nvidia-smi exited with code " + ended.exitCode();
            case ProgramResult.TimedOut late ->
                "nvidia-smi timed out after " + inSeconds(late.command().timeout()) + " s";
            case ProgramResult.TooMuchOutput flood -> "nvidia-smi printed more than " + flood.maxBytes() + " bytes";
            case ProgramResult.NotInstalled _ -> "nvidia-smi is not installed";
            case ProgramResult.NotStarted failed ->
                failed.isPermissionDenied()
                        ? "can't run nvidia-smi: permission denied"
                        : "can't run nvidia-smi: "
                                + PrintableText.clean(failed.reason(), NvidiaSmiTable.MAX_REMARK_LENGTH);
        };
    }

    private static String inSeconds(Duration duration) {
        return BigDecimal.valueOf(duration.toMillis(), 3).stripTrailingZeros().toPlainString();
    }
}
