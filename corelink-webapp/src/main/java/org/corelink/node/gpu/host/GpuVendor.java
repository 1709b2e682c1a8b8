package org.corelink.node.gpu.host;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.amd.AmdCommands;
import org.corelink.node.gpu.amd.AmdGpuSource;
import org.corelink.node.gpu.amd.KfdTopology;
import org.corelink.node.gpu.nvml.DriverUpdate;
import org.corelink.node.gpu.nvml.FabricDaemonCheck;
import org.corelink.node.gpu.nvml.JetsonReadings;
import org.corelink.node.gpu.nvml.NvidiaCommands;
import org.corelink.node.gpu.nvml.NvmlGpuSource;
import org.corelink.node.gpu.nvml.PendingResets;
import org.corelink.node.gpu.nvml.SleepingGpus;
import org.corelink.node.gpu.nvml.UninitializedGpus;
import org.corelink.node.gpu.nvml.UnlistedProcesses;
import org.corelink.node.gpu.smi.NvidiaSmiGpuSource;
import org.corelink.node.gpu.source.ChosenGpuSource;
import org.corelink.node.gpu.source.DeviceNodes;
import org.corelink.node.gpu.source.GpuSource;
import org.corelink.node.gpu.source.GpuSurroundings;
import org.corelink.node.gpu.source.LinkComparison;
import org.corelink.node.gpu.source.PlausibleReadings;
import org.corelink.node.gpu.source.ProcessClassifier;
import org.corelink.node.gpu.source.ProcessKindRule;
import org.corelink.node.gpu.source.StuckLoad;
import org.corelink.node.gpu.source.SysfsPcie;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcFiles;
import org.corelink.node.linux.ProcessTable;
import org.corelink.shared.Impure;

/** The vendors whose GPUs CoreLink reads. A host numbers its GPUs in this order. */
@Impure
public enum GpuVendor {
    // After the error that counts, its driver names functions that fail in consequence, ended programs (XID 45) and its
    // advice (154).
    NVIDIA(
            "0x10de",
            "nvidia",
            "NVIDIA ",
            "CUDA_VISIBLE_DEVICES",
            GpuVendor::cudaNames,
            "^NVRM: (?!(?:GPU[0-9]+ )?\\w+: |Xid .*\\): (?:45|154),)"
                    + ".*(Xid|fallen off|fail|error|mismatch|time[d ]?-?out|not respond|unable|No NVIDIA)",
            NvidiaCommands.BY_NAME,
            GpuVendor::nvidia),
    // Ray does not start if ROCR_VISIBLE_DEVICES is set.
    AMD(
            "0x1002",
            "amdgpu",
            "AMD ",
            "HIP_VISIBLE_DEVICES",
            GpuVendor::hipNumbers,
            // A reset that succeeds follows another error.
            "amdgpu.*(ring \\S+ timeout|page fault|gpu hang|lost from bus|fatal error|uncorrectable|gpu reset\\S*"
                    + " failed)",
            AmdCommands.BY_NAME,
            (_, _) -> AmdGpuSource.ofThisHost());

    /** Finds the errors of all vendors in the log of the kernel. */
    public static final String ERRORS =
            Arrays.stream(values()).map(vendor -> vendor.errors).collect(Collectors.joining("|"));

    /** Classes of VGA and 3D controllers, and of accelerators. */
    private static final Pattern GPU = Pattern.compile("0x(03|12)[0-9a-f]{4}\\s*");

    private final String number;
    private final String driver;
    private final String prefix;

    private final String variable;

    @SuppressWarnings("ImmutableEnumChecker") // It refers to a method.
    private final Names names;

    private final String errors;

    @SuppressWarnings("ImmutableEnumChecker") // An immutable map.
    private final Map<String, String> commands;

    @SuppressWarnings("ImmutableEnumChecker") // It refers to a method.
    private final Sources source;

    /**
     * A vendor.
     *
     * @param number of the PCI-SIG, as the kernel writes it
     * @param driver name of its kernel driver
     * @param prefix with which the names of its models begin; CoreLink leaves out that of NVIDIA
     * @param variable of the environment, by which a program uses only some GPUs
     * @param names of GPUs in this variable
     * @param errors finds errors of its driver in the log of the kernel
     * @param commands for the next step after a problem, by their names in the table of problems
     * @param source of its GPUs on this host
     */
    GpuVendor(
            String number,
            String driver,
            String prefix,
            String variable,
            Names names,
            String errors,
            Map<String, String> commands,
            Sources source) {
        this.number = number;
        this.driver = driver;
        this.prefix = prefix;
        this.variable = variable;
        this.names = names;
        this.errors = errors;
        this.commands = Map.copyOf(commands);
        this.source = source;
    }

    private interface Sources {
        GpuSource open(PendingResets resets, boolean withActivity);
    }

    private static GpuSource nvidia(PendingResets resets, boolean withActivity) {
        GpuSurroundings surroundings = GpuSurroundings.ofThisHost(NVIDIA.driver);
        GpuSource driver = new ChosenGpuSource(List.of(
                NvmlGpuSource.ofThisHost(surroundings, resets, withActivity),
                NvidiaSmiGpuSource.ofThisHost(surroundings)));
        GpuSource complete =
                new JetsonReadings(new SleepingGpus(driver, Path.of("/"), System::nanoTime), Path.of("/sys"));
        GpuSource checked = new FabricDaemonCheck(
                new UninitializedGpus(complete, Path.of("/"), () -> NVIDIA.scan(SysfsPcie.PCI_DEVICES)),
                ProcessTable.OF_HOST);
        return new DriverUpdate(new UnlistedProcesses(checked, Path.of("/"), surroundings.owners()));
    }

    /**
     * The GPUs of this host.
     *
     * @param data the data directory
     * @param withActivity whether to measure SM, tensor and DRAM activity
     */
    public static GpuSource ofThisHost(Path data, List<ProcessKindRule> rules, boolean withActivity) {
        PendingResets resets = PendingResets.ofThisHost(data);
        GpuSource all = new HostGpus(Arrays.stream(values())
                .map(vendor -> vendor.gpus(vendor.source.open(resets, withActivity), SysfsPcie.PCI_DEVICES))
                .toList());
        return StuckLoad.ofThisHost(
                new ProcessClassifier(new LinkComparison(new PlausibleReadings(all)), LinuxProcess.PROC, rules));
    }

    /** Whether the PCI bus is known to have no GPU of any vendor, and no driver offers one in another way, as on a Jetson or in WSL. */
    public static boolean isAbsent() {
        return Arrays.stream(values())
                        .allMatch(vendor -> vendor.count(SysfsPcie.PCI_DEVICES).orElse(1) == 0)
                && Stream.of("/dev/nvidiactl", "/dev/nvgpu", "/dev/dxg")
                        .map(Path::of)
                        .noneMatch(Files::exists);
    }

    /** Models of the GPUs of this host if it has none of NVIDIA. They need no driver package. */
    public static List<String> others() {
        return NVIDIA.count(SysfsPcie.PCI_DEVICES).orElse(0) > 0
                ? List.of()
                : Arrays.stream(values())
                        .filter(vendor -> vendor != NVIDIA)
                        .flatMap(vendor -> vendor.source.open(PendingResets.inMemory(), false).sample().gpus().stream())
                        .map(Gpu::model)
                        .toList();
    }

    /** The number of its GPUs on the PCI bus, with any driver, as for virtual machines; empty if there is no such bus. */
    OptionalInt count(Path devices) {
        return Files.isDirectory(devices) ? OptionalInt.of(scan(devices).size()) : OptionalInt.empty();
    }

    /** Its GPUs, given their source and the directory of PCI devices. */
    VendorGpus gpus(GpuSource from, Path devices) {
        return new VendorGpus(from, () -> count(devices), new PciGpus(() -> scan(devices), driver));
    }

    private List<Path> scan(Path devices) {
        return ProcFiles.list(devices, "*").stream().filter(this::isGpu).toList();
    }

    private boolean isGpu(Path device) {
        return ProcFiles.read(device.resolve("vendor")).strip().equals(number)
                && GPU.matcher(ProcFiles.read(device.resolve("class"))).matches();
    }

    /** The vendor of a model as CoreLink names it. */
    public static GpuVendor of(String model) {
        return Arrays.stream(values())
                .filter(vendor -> model.startsWith(vendor.prefix))
                .findFirst()
                .orElse(NVIDIA);
    }

    /** GPUs by their vendors, in the order of the list. */
    public static Map<GpuVendor, List<Gpu>> byVendor(List<Gpu> gpus) {
        return gpus.stream()
                .collect(Collectors.groupingBy(gpu -> of(gpu.model()), LinkedHashMap::new, Collectors.toList()));
    }

    /** Groups of GPUs that a program can use together: of one vendor, and whole ones before parts. */
    public static List<List<Gpu>> together(List<Gpu> gpus) {
        return gpus.stream().collect(Collectors.partitioningBy(Gpu::isPart)).values().stream()
                .flatMap(kind -> byVendor(kind).values().stream())
                .toList();
    }

    /** A model with its vendor: {@code "NVIDIA H100 80GB HBM3"}. */
    public static String fullName(String model) {
        String prefix = of(model).prefix;
        return model.startsWith(prefix) ? model : prefix + model;
    }

    /** The command with this name in the table of problems, or empty if only NVIDIA has it. Any other text stays as it is. */
    public String command(String name) {
        return commands.getOrDefault(name, NVIDIA.commands.containsKey(name) ? "" : name);
    }

    /** How programs name GPUs. */
    private interface Names {
        /**
         * The names of GPUs.
         *
         * @param chosen GPUs, or parts of them
         * @param all GPUs of the vendor
         */
        Stream<String> of(List<Gpu> chosen, List<Gpu> all);
    }

    /**
     * The numbers of {@code nvidia-smi}, because DeepSpeed, vLLM and others read no other names. CUDA does not say how it numbers the GPUs of a
     * host on which one is divided (MIG), so they have their unique names there.
     */
    private static Stream<String> cudaNames(List<Gpu> chosen, List<Gpu> all) {
        boolean isNumbered = all.stream().noneMatch(gpu -> gpu.inventory().mig().isEnabled());
        return chosen.stream().map(gpu -> {
            String uuid = gpu.inventory().identity().uuid();
            return isNumbered || uuid == null ? Integer.toString(gpu.index()) : uuid;
        });
    }

    /** HIP numbers each partition of a GPU. Without ROCm, nothing else is known than the order of the GPUs. */
    private static Stream<String> hipNumbers(List<Gpu> chosen, List<Gpu> all) {
        List<String> devices = KfdTopology.OF_HOST.busIds(all.stream()
                .map(gpu -> String.valueOf(gpu.inventory().identity().busId()))
                .collect(Collectors.toSet()));
        return chosen.stream()
                .flatMapToInt(gpu -> {
                    String busId = gpu.inventory().identity().busId();
                    return devices.contains(busId)
                            ? IntStream.range(0, devices.size())
                                    .filter(number -> devices.get(number).equals(busId))
                            : IntStream.of(all.stream().map(Gpu::index).toList().indexOf(gpu.index()));
                })
                .mapToObj(Integer::toString);
    }

    /**
     * Environment variables that limit a program to some GPUs of this host, and hide all others.
     *
     * @param chosen GPUs, or parts of them
     * @param all GPUs of this host
     */
    public static Map<String, String> environment(List<Gpu> chosen, List<Gpu> all) {
        Map<String, String> variables = new TreeMap<>();
        byVendor(all)
                .forEach((vendor, gpus) -> variables.put(
                        vendor.variable,
                        vendor.names(chosen, gpus).isEmpty() ? vendor.none() : vendor.names(chosen, gpus)));
        if (variables.containsKey(NVIDIA.variable)) {
            // Otherwise CUDA begins with the fastest GPU.
            variables.put("CUDA_DEVICE_ORDER", "PCI_BUS_ID");
        }
        return variables;
    }

    /**
     * The value that hides all its GPUs. vLLM for ROCm refuses to start if both variables have different values, but ignores an empty one.
     * HIP ignores an empty one too, and would show every GPU.
     */
    private String none() {
        return this == NVIDIA ? "" : "-1";
    }

    private String names(List<Gpu> chosen, List<Gpu> all) {
        return names.of(chosen.stream().filter(gpu -> of(gpu.model()) == this).toList(), all)
                .collect(Collectors.joining(","));
    }

    /**
     * The options by which {@code docker run} gives a container these GPUs, quoted for a shell. It ignores the variables.
     *
     * @param chosen GPUs of one vendor, or parts of them
     * @param all GPUs of this host
     */
    public static String dockerOptions(List<Gpu> chosen, List<Gpu> all) {
        if (of(chosen.getFirst().model()) == AMD) {
            DeviceNodes devices = new DeviceNodes(Path.of("/"));
            return Stream.concat(Stream.of("/dev/kfd"), chosen.stream().flatMap(gpu -> devices.of(gpu).stream()))
                    .map(device -> "--device " + device)
                    .collect(Collectors.joining(" "));
        }
        String names = NVIDIA.names(chosen, byVendor(all).getOrDefault(NVIDIA, List.of()));
        // Docker splits the value at commas outside quotes.
        return names.contains(",") ? "--gpus '\"device=" + names + "\"'" : "--gpus device=" + names;
    }
}
