package org.corelink.node.gpu.amd;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.node.gpu.amd.ComputeProcesses.Use;
import org.corelink.node.gpu.source.SysfsPcie;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcFiles;
import org.corelink.node.linux.ProcessTable;

/**
 * Programs that draw, or compute by Vulkan or OpenCL: the kernel describes their memory with their open files. Only root sees the files
 * of others.
 *
 * @param proc {@code /proc} outside tests
 */
record DrawingProcesses(Path proc) {
    private static final Path DEVICES = Path.of("/dev/dri");
    private static final Pattern DEVICE = line("pdev", "[0-9a-f:.]{12}");
    private static final Pattern CLIENT = line("client-id", "[0-9]{1,18}");
    private static final Pattern MEMORY = line("memory-vram", "[0-9]{1,12}(?= KiB)");
    private static final Pattern WORK = line("engine-[a-z0-9_]+", "[1-9][0-9]* ns");
    private static final long KIB = 1_024;

    private static Pattern line(String key, String value) {
        return Pattern.compile("^drm-" + key + ":\\s*(" + value + ")", Pattern.MULTILINE);
    }

    /**
     * A client of the driver: a file that was opened. Several processes have it if they were forked.
     *
     * @param hasWorked whether the driver itself has given work to the GPU for it. For programs of ROCm, the GPU takes it from their queues
     */
    record Client(String busId, String id, long bytes, boolean hasWorked) {
        static Optional<Client> of(String text) {
            Matcher device = DEVICE.matcher(text);
            Matcher client = CLIENT.matcher(text);
            Matcher memory = MEMORY.matcher(text);
            return device.find() && client.find() && memory.find()
                    ? Optional.of(new Client(
                            SysfsPcie.busId(device.group(1)),
                            client.group(1),
                            KIB * Long.parseLong(memory.group(1)),
                            WORK.matcher(text).find()))
                    : Optional.empty();
        }
    }

    /** Whether the programs of all users are visible. */
    boolean areAllVisible() {
        return !ProcFiles.list(proc.resolve("1/fd"), "*").isEmpty();
    }

    /** The clients by the id of their process. Reads the open files of all processes, which takes some milliseconds. */
    Map<Long, Set<Client>> list() {
        return new ProcessTable(proc)
                .recent().stream()
                        .filter(process -> process.openFiles().anyMatch(file -> file.startsWith(DEVICES)))
                        .collect(Collectors.toMap(LinuxProcess::pid, DrawingProcesses::clients));
    }

    private static Set<Client> clients(LinuxProcess process) {
        return ProcFiles.list(process.directory().resolve("fdinfo"), "*").stream()
                .flatMap(file -> Client.of(ProcFiles.beginning(file)).stream())
                .collect(Collectors.toSet());
    }

    /**
     * What these clients use. A program of ROCm opens all GPUs as such a client too, and its child processes inherit the files: that alone
     * is no use.
     *
     * @param computing ids of the programs of ROCm
     */
    static List<Use> uses(Map<Long, Set<Client>> clients, Set<Long> computing) {
        Set<String> opened = clients.entrySet().stream()
                .filter(process -> computing.contains(process.getKey()))
                .flatMap(process -> process.getValue().stream())
                .map(Client::id)
                .collect(Collectors.toSet());
        List<Use> uses = new ArrayList<>();
        clients.forEach((pid, all) -> all.stream()
                .filter(client -> client.hasWorked() || !opened.contains(client.id()))
                .collect(Collectors.groupingBy(Client::busId, Collectors.summingLong(Client::bytes)))
                .forEach((busId, bytes) -> uses.add(new Use(pid, busId, bytes))));
        return uses;
    }
}
