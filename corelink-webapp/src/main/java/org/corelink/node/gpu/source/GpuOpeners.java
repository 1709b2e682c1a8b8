package org.corelink.node.gpu.source;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.KnownPrograms;
import org.corelink.node.gpu.ProcessKind;
import org.corelink.node.launcher.ProgramName;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.PidNamespace;
import org.corelink.node.linux.ProcFiles;
import org.corelink.node.linux.ProcessTable;
import org.corelink.node.owner.ProcessAccount;
import org.corelink.shared.Impure;

/**
 * Finds GPU work by the device files that processes have open, so it needs no working driver. Monitors, NVIDIA's daemons and desktops keep
 * these files open forever, and aren't work. In doubt, a process is work. A search reads the open files of every process.
 *
 * @param rules of the admin; the last one for a program applies
 */
@Impure
public record GpuOpeners(ProcessTable table, List<ProcessKindRule> rules) {
    /** Reloading a driver can delete the files. */
    private static final Pattern DEVICE = Pattern.compile("/dev/(?:nvidia[0-9]++|nvidia-uvm|kfd)(?: \\(deleted\\))?");

    private static final Pattern COMPUTE_DEVICE = Pattern.compile("/dev/(?:nvidia-uvm|kfd)");

    /** The memory map of a process that has a CUDA context, draws, or has loaded a framework. */
    private static final Pattern WORK_MAPPING =
            Pattern.compile("/dev/nvidia-uvm|/lib(?:nvidia-e?glcore|amdhip|torch|tensorflow)|/jaxlib/");

    private static final Pattern MONITOR_MAPPING = Pattern.compile("/lib(?:nvidia-ml|rocm_smi|amd_smi)");
    private static final long MIN_USER_UID = 1_000;

    /** Whether a search sees every process that a reboot would kill. With its own init, a container reboots by itself. */
    public boolean isComplete() {
        LinuxProcess init = table.get(1);
        boolean isWholeSystem =
                PidNamespace.isOfHost(table.proc()) || Set.of("systemd", "init").contains(init.name());
        return isWholeSystem && init.openFiles().findAny().isPresent();
    }

    /**
     * One process that works on a GPU, such as {@code "anna's train.py (PID 7)"}; empty if none is visible.
     *
     * @param listed the processes that the driver lists, which are left out
     * @param isListComplete whether the driver can read all GPUs. Then it only misses a job that is about to compute
     */
    public Optional<String> findWork(Set<Long> listed, boolean isListComplete) {
        return table.scan().stream()
                .filter(process -> !listed.contains(process.pid()) && isWork(process, isListComplete))
                .findFirst()
                .map(GpuOpeners::describe);
    }

    /**
     * Whether a process has a GPU open for work. One that has only asked NVIDIA's libraries about the GPUs, as a monitor or
     * {@code torch.cuda.is_available()} does, has no CUDA context in its memory map.
     */
    public static boolean computes(LinuxProcess process) {
        List<String> files = process.openFiles().map(Path::toString).toList();
        if (files.contains("/dev/kfd") || files.contains("/dev/dxg")) {
            return true;
        }
        if (files.stream().noneMatch(DEVICE.asMatchPredicate())) {
            return false;
        }
        String mappings = ProcFiles.read(process.directory().resolve("maps"));
        boolean hasLibrary = mappings.contains("/libcuda.so") || mappings.contains("/libnvidia-ml");
        return mappings.contains("/dev/nvidia-uvm") || !hasLibrary;
    }

    private boolean isWork(LinuxProcess process, boolean isListComplete) {
        List<String> devices = process.openFiles()
                .map(Path::toString)
                .filter(DEVICE.asMatchPredicate())
                .toList();
        if (devices.isEmpty()) {
            return false;
        }
        boolean computes = devices.stream().anyMatch(COMPUTE_DEVICE.asPredicate());
        long uid = process.uid().orElse(0);
        boolean isDaemon = uid < MIN_USER_UID && (uid > 0 || !computes);
        if (isListComplete && (isDaemon || !computes)) {
            return false;
        }
        ProcessOrigin origin = ProcessOrigin.of(process, arguments(process));
        Optional<ProcessKind> ruled = ProcessKindRule.kindOf(rules, origin.name(), null);
        if (ruled.isPresent()) {
            return ruled.get() == ProcessKind.JOB;
        }
        if (isBackground(origin, computes)) {
            return false;
        }
        String mappings = ProcFiles.read(process.directory().resolve("maps"));
        if (WORK_MAPPING.matcher(mappings).find()) {
            return true;
        }
        return !MONITOR_MAPPING.matcher(mappings).find() && (!isDaemon || origin.isWork());
    }

    private static boolean isBackground(ProcessOrigin origin, boolean computes) {
        // Its GPU memory is unknown, so an application that computes is only a desktop if its name says so.
        int assumedMiB = computes ? Integer.MAX_VALUE : 0;
        return KnownPrograms.isService(origin.name())
                || KnownPrograms.isMonitor(origin.name())
                || ProcessClassifier.isDesktop(GpuProcess.Type.GRAPHICS, origin, assumedMiB);
    }

    /** The command line of a process that hangs in the driver can't be read. */
    private static List<String> arguments(LinuxProcess process) {
        List<String> arguments = process.arguments();
        return arguments.isEmpty() ? List.of(process.name()) : arguments;
    }

    private static String describe(LinuxProcess process) {
        String user = Objects.requireNonNullElse(ProcessAccount.of(process), "a user");
        String program = Objects.requireNonNullElse(ProgramName.of(arguments(process)), "process");
        return user + "'s " + program + " (PID " + process.pid() + ")";
    }
}
