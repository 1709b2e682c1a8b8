package org.corelink.host.setup;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.host.machine.ClusterPorts;

/**
 * Slurm's three files for a lab, from what each node really has. Every line is valid in Slurm 22.05 to 25.11. A node that wasn't named keeps
 * its lines.
 *
 * @param source the node whose files have the admin's lines
 * @param withoutCgroups whether the admin has given {@code --no-cgroups}
 */
record SlurmConfig(List<NodeFacts> nodes, NodeFacts controller, NodeFacts source, boolean withoutCgroups) {
    static final String SLURM = "slurm.conf";
    static final String GRES = "gres.conf";
    static final String CGROUP = "cgroup.conf";

    private static final String NO_CGROUPS = "ProctrackType=proctrack/linuxproc";
    private static final String NO_BINDING = "TaskPlugin=task/none";

    private static final String GPU = "gpu/dev/nvidia";
    private static final List<String> TOPOLOGY =
            List.of("Boards", "SocketsPerBoard", "CoresPerSocket", "ThreadsPerCore");

    /** Slurm drains a node that has less than its line says, and a new kernel can take a little more. */
    private static final int MEMORY_PERCENT = 95;

    /** A controller without its state would reuse job IDs, which records and logs still have. */
    private static final long ID_STEP = 1_000_000;

    /** Below Slurm's MaxJobId. */
    private static final long MAX_FIRST_ID = 60_000_000;

    static SlurmFile read(NodeFacts node, String file) {
        return SlurmFile.parse(new String(Base64.getDecoder().decode(node.get(file)), StandardCharsets.UTF_8));
    }

    static String name(NodeFacts node) {
        return node.get("slurm-name");
    }

    /** The release that a node has or would get, such as {@code 22.05}; empty if it has no package. */
    static String release(NodeFacts node) {
        String version = node.has("installed/slurmd") ? node.get("installed/slurmd") : node.get("slurm-candidate");
        return version.replaceFirst("^(?:[0-9]++:)?([0-9]++\\.[0-9]++).*+", "$1");
    }

    /** It rises with each new controller. */
    static long firstJobId(NodeFacts node) {
        return read(node, SLURM)
                .value("FirstJobId")
                .filter(id -> id.matches("[0-9]{1,8}"))
                .map(Long::valueOf)
                .orElse(1L);
    }

    static int gpuCount(NodeFacts node) {
        return node.keysAfter(GPU).size();
    }

    boolean usesCgroups() {
        return !withoutCgroups
                && read(source, SLURM).value("ProctrackType").orElse("cgroup").contains("cgroup");
    }

    boolean hasLostState() {
        return source.usesSlurm() && !controller.has("has-slurm-state");
    }

    /** The text of each file, by its name. */
    Map<String, String> files() {
        // Releases before 0.03.4 wrote these for --no-cgroups, which would now keep each job on one core.
        SlurmFile slurm = read(source, SLURM)
                .replacing(NO_CGROUPS + "\nTaskPlugin=task/affinity\n", NO_CGROUPS + "\n" + NO_BINDING + "\n");
        SlurmFile cgroup = read(source, CGROUP);
        if (withoutCgroups) {
            slurm = slurm.withAdminLine(NO_CGROUPS).withAdminLine(NO_BINDING);
            cgroup =
                    release(controller).compareTo("24.05") < 0 ? cgroup : cgroup.withAdminLine("CgroupPlugin=disabled");
        }
        SlurmFile gres = read(source, GRES);
        return Map.of(
                SLURM, slurm.withOwnLines(settings(slurm)).text(),
                GRES, gres.withOwnLines(nodeLines(gres, this::gresLines)).text(),
                CGROUP,
                        cgroup.withOwnLines(usesCgroups() ? List.of("ConstrainDevices=yes") : List.of())
                                .text());
    }

    private List<String> settings(SlurmFile former) {
        List<String> nodeLines = nodeLines(former, node -> List.of(nodeLine(node)));
        long firstId = firstJobId(source);
        List<String> lines = new ArrayList<>(List.of(
                "ClusterName=lab",
                "SlurmctldHost=" + name(controller),
                "SlurmUser=slurm",
                "StateSaveLocation=/var/lib/slurm/slurmctld",
                "SlurmdSpoolDir=/var/lib/slurm/slurmd",
                "SlurmctldPidFile=/run/slurmctld.pid",
                "SlurmdPidFile=/run/slurmd.pid",
                "ProctrackType=proctrack/cgroup",
                "TaskPlugin=task/cgroup",
                "SelectType=select/cons_tres",
                "SelectTypeParameters=CR_Core",
                "PriorityType=priority/basic",
                // Backfill only keeps GPUs for a large job if the running ones end within this many minutes.
                // Only the periodic pass notices that a requeued job may start again.
                "SchedulerParameters=bf_interval=2,bf_window=43200,sched_interval=5,enable_user_top",
                "GresTypes=gpu",
                "ReturnToService=2",
                // A silent node keeps its jobs. Slurm then no longer pings, so the check is what keeps new jobs from a
                // node that is off.
                "SlurmdTimeout=0",
                "HealthCheckProgram=/bin/true",
                "HealthCheckInterval=15",
                "KillWait=120",
                "SrunPortRange=" + ClusterPorts.SRUN_RANGE,
                "FirstJobId=" + (hasLostState() ? (firstId + ID_STEP) % MAX_FIRST_ID : firstId)));
        // Each job takes a core, but can use them all. A node that has none to spare for work without a GPU has to
        // share them.
        long jobsPerCore = nodeLines.stream()
                .filter(line -> gpus(line) > 0)
                .mapToLong(line -> Math.ceilDiv(gpus(line) + 1, cores(line)))
                .max()
                .orElse(1);
        lines.addAll(nodeLines);
        lines.add("PartitionName=main Nodes=ALL Default=YES"
                + (jobsPerCore > 1 ? " OverSubscribe=FORCE:" + jobsPerCore : ""));
        return lines;
    }

    private List<String> nodeLines(SlurmFile former, Function<NodeFacts, List<String>> describe) {
        Map<String, List<String>> lines = former.nodeLines();
        nodes.forEach(node -> lines.put(name(node), describe.apply(node)));
        return lines.values().stream().flatMap(List::stream).toList();
    }

    /** Slurm derives the number of CPUs. That of {@code slurmd -C} doesn't fit the rest on processors with two kinds of cores. */
    private String nodeLine(NodeFacts node) {
        String hardware = node.get("hardware");
        long memory = number(hardware, "RealMemory");
        long former = read(source, SLURM).nodeLines().getOrDefault(name(node), List.of()).stream()
                .mapToLong(line -> number(line, "RealMemory"))
                .findFirst()
                .orElse(0);
        // A few megabytes more or less are no reason to restart Slurm.
        boolean stillFits = former <= memory && former * 10 > memory * 9;
        String gres = hasTypes(node)
                ? gpuFiles(node).entrySet().stream()
                        .map(type ->
                                "gpu:" + type.getKey() + ":" + type.getValue().size())
                        .collect(Collectors.joining(","))
                : "gpu:" + gpuCount(node);
        return "NodeName=" + name(node)
                + TOPOLOGY.stream()
                        .map(key -> " " + key + "=" + number(hardware, key))
                        .collect(Collectors.joining())
                + " RealMemory=" + (stillFits ? former : memory * MEMORY_PERCENT / 100)
                + (gres.isEmpty() ? "" : " Gres=" + gres);
    }

    /**
     * Slurm numbers a node's GPUs type by type. Without cgroups, a job gets those numbers as they are, so types that alternate between the
     * devices would send it to the wrong GPU.
     */
    private boolean hasTypes(NodeFacts node) {
        List<Integer> byType =
                gpuFiles(node).values().stream().flatMap(List::stream).toList();
        return usesCgroups() || byType.equals(devices(node));
    }

    /** Without the flag, jobs would also get AMD's variables. */
    private List<String> gresLines(NodeFacts node) {
        boolean hasTypes = hasTypes(node);
        return devices(node).stream()
                .map(device -> "NodeName=%s Name=gpu%s File=/dev/nvidia%d Flags=nvidia_gpu_env"
                        .formatted(name(node), hasTypes ? " Type=" + type(node.get(GPU + device)) : "", device))
                .toList();
    }

    private static List<Integer> devices(NodeFacts node) {
        return node.keysAfter(GPU).stream().map(Integer::valueOf).sorted().toList();
    }

    private static Map<String, List<Integer>> gpuFiles(NodeFacts node) {
        return devices(node).stream()
                .collect(Collectors.groupingBy(
                        device -> type(node.get(GPU + device)), LinkedHashMap::new, Collectors.toList()));
    }

    /** For example {@code rtx_3090}. Slurm would take a leading digit for a count. */
    private static String type(String model) {
        String type = model.toLowerCase(Locale.ROOT)
                .replaceAll("\\b(?:nvidia|geforce)\\b", "")
                .replaceAll("[^a-z0-9]++", " ")
                .strip()
                .replace(' ', '_');
        return type.matches("[a-z].*+") ? type : "gpu_" + type;
    }

    private static long number(String line, String key) {
        Matcher value = Pattern.compile("\\b" + key + "=([0-9]{1,12})").matcher(line);
        return value.find() ? Math.max(1, Long.parseLong(value.group(1))) : 1;
    }

    private static long cores(String line) {
        return number(line, "Boards") * number(line, "SocketsPerBoard") * number(line, "CoresPerSocket");
    }

    private static long gpus(String line) {
        return Pattern.compile("gpu:(?:\\w++:)?([0-9]{1,3})")
                .matcher(line)
                .results()
                .mapToLong(gres -> Long.parseLong(gres.group(1)))
                .sum();
    }
}
