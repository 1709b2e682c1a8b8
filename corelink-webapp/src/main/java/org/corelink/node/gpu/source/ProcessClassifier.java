package org.corelink.node.gpu.source;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.KnownPrograms;
import org.corelink.node.gpu.ProcessKind;
import org.corelink.node.launcher.Launcher;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/**
 * Decides the {@link ProcessKind} of every GPU process on this node. The driver's type can't: a file manager computes and draws, just
 * like a simulator. In doubt, a process is a job. Not thread-safe.
 */
@Impure
public final class ProcessClassifier implements GpuSource {
    /** An application that isn't known by name is no longer a desktop once it has used this much. */
    private static final int MAX_UNKNOWN_APPLICATION_MIB = 1_024;

    private final GpuSource source;
    private final Path proc;
    private final List<ProcessKindRule> rules;
    private Map<RunningProcess, History> known = Map.of();

    private record History(@Nullable String command, ProcessOrigin origin, int peakMiB) {}

    /** @param rules of the admin; the last one for a program applies */
    public ProcessClassifier(GpuSource source, Path proc, List<ProcessKindRule> rules) {
        this.source = source;
        this.proc = proc;
        this.rules = List.copyOf(rules);
    }

    @Override
    public GpuSample sample() {
        GpuSample sample = source.sample();
        Map<RunningProcess, History> seen = new HashMap<>();
        List<Gpu> gpus = sample.gpus().stream().map(gpu -> classify(gpu, seen)).toList();
        known = seen;
        return sample.with(gpus);
    }

    private Gpu classify(Gpu gpu, Map<RunningProcess, History> seen) {
        GpuReading reading = gpu.reading();
        List<GpuProcess> processes = reading.processes();
        return processes == null || processes.isEmpty()
                ? gpu
                : gpu.with(new GpuReading(
                        reading.values(),
                        reading.throttleReasons(),
                        processes.stream()
                                .map(process -> process.with(decide(process, history(process, seen))))
                                .toList()));
    }

    private History history(GpuProcess process, Map<RunningProcess, History> seen) {
        RunningProcess running = process.owner().running();
        String command = process.owner().command();
        int mib = Objects.requireNonNullElse(process.memoryMiB(), 0);
        if (running == null) {
            return new History(command, ProcessOrigin.of(words(command)), mib);
        }
        History before = seen.getOrDefault(running, known.get(running));
        History now = before != null && Objects.equals(before.command, command)
                ? new History(command, before.origin, Math.max(mib, before.peakMiB))
                : new History(command, read(running, command), mib);
        seen.put(running, now);
        return now;
    }

    private ProcessOrigin read(RunningProcess running, @Nullable String command) {
        LinuxProcess process = LinuxProcess.of(proc, running.pid());
        List<String> arguments = process.arguments();
        return ProcessOrigin.of(process, arguments.isEmpty() ? words(command) : arguments);
    }

    private static List<String> words(@Nullable String command) {
        return command == null ? List.of() : List.of(command.split(" ", -1));
    }

    private ProcessKind decide(GpuProcess process, History history) {
        String name = history.origin.name();
        Optional<ProcessKind> ruled =
                ProcessKindRule.kindOf(rules, name, process.owner().program());
        if (ruled.isPresent()) {
            return ruled.get();
        }
        if (KnownPrograms.isService(name)) {
            return ProcessKind.SERVICE;
        }
        Launcher launcher = process.owner().launcher();
        boolean isScheduled = launcher != null && launcher.evidence() != Launcher.Evidence.PROCESS_TREE;
        return !isScheduled && isDesktop(process.type(), history.origin, history.peakMiB)
                ? ProcessKind.DESKTOP
                : ProcessKind.JOB;
    }

    static boolean isDesktop(GpuProcess.Type type, ProcessOrigin origin, int peakMiB) {
        String name = origin.name();
        if (KnownPrograms.isRemoteDesktop(name)) {
            return true;
        }
        if (origin.isWork()) {
            return false;
        }
        boolean draws = type == GpuProcess.Type.GRAPHICS || type == GpuProcess.Type.COMPUTE_AND_GRAPHICS;
        if (origin.isBrowserHelper()
                || (KnownPrograms.isDesktop(name) && draws && origin.path().startsWith("/"))) {
            return true;
        }
        // nvidia-smi lists a process that computes and draws as one that computes, so a known name counts with any
        // type.
        return origin.isInstalled()
                && (KnownPrograms.isDesktop(name)
                        || (KnownPrograms.isOfDesktopFamily(name)
                                && (draws || origin.path().startsWith("/")))
                        || (draws && origin.isFromDesktop() && peakMiB < MAX_UNKNOWN_APPLICATION_MIB));
    }
}
