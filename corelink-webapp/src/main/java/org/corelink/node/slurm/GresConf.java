package org.corelink.node.slurm;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuInventory.MigPartition;
import org.corelink.node.gpu.host.GpuVendor;
import org.corelink.node.gpu.source.DeviceNodes;
import org.corelink.shared.files.ForeignFile;

/**
 * How Slurm counts the GPUs of a node. Since Slurm 21.08, the number of a GPU is its position in a list that follows from the file
 * {@code gres.conf}. It can differ from the index and from the number of the device file. Without AutoDetect, a node with several types of GPUs has them in the order of {@code Gres=} in {@code slurm.conf}. If the order is not certain, no number is known.
 *
 * @param autoDetect how Slurm finds the GPUs: {@code nvml}, {@code rsmi}, ...; {@code off} if the file lists them
 * @param devices the GPUs that the file lists, in its order
 * @param types of the GPUs of the node, in the order of {@code slurm.conf}
 */
record GresConf(String autoDetect, List<Device> devices, List<String> types) {
    private static final String OFF = "off";

    /** Ways of detection with a known order. */
    private static final Map<String, Detection> DETECTIONS = Map.of(
            OFF,
            new Detection(GpuVendor.NVIDIA, DeviceNodes.NVIDIA, false),
            "nvidia",
            new Detection(GpuVendor.NVIDIA, DeviceNodes.NVIDIA, false),
            "nvml",
            new Detection(GpuVendor.NVIDIA, DeviceNodes.NVIDIA, true),
            "rsmi",
            new Detection(GpuVendor.AMD, "/dev/dri/renderD", true));

    private static final Pattern TYPE = Pattern.compile("gpu:([^:,()]+(?=:)|[^:,()]*[^:,()\\d][^:,()]*)(?=[:,(]|$)");

    /**
     * The GPUs that Slurm finds.
     *
     * @param files begin of the names of their device files
     * @param isByIndex whether it counts GPUs and their parts (MIG) as the driver does, and not device files
     */
    private record Detection(GpuVendor vendor, String files, boolean isByIndex) {
        private boolean finds(Map.Entry<String, Gpu> gpu) {
            return gpu.getKey().startsWith(files) && GpuVendor.of(gpu.getValue().model()) == vendor;
        }
    }

    /**
     * A GPU in the file.
     *
     * @param file such as {@code /dev/nvidia3} or {@code /dev/dri/renderD128}
     */
    private record Device(String type, String file) {}

    private static final Pattern SETTING = Pattern.compile("\\b(\\w++)\\s*+=\\s*+\"?([^\\s\"]++)");
    private static final Pattern REMARK = Pattern.compile("(?<!\\\\)#.*");

    /** A part of a list of names: a comma, numbers in brackets, or text. */
    private static final Pattern LIST_PART = Pattern.compile("(,)|\\[([^\\]]*+)]?|[^\\[,]++");

    /** Slurm expands no more either. A longer expansion counts as a single name. */
    private static final int MOST_NAMES = 1 << 15;

    private static final int LONGEST_NAME = 1_000;

    private static final Pattern RANGE = Pattern.compile("(\\d{1,6})-(\\d{1,6})");

    /**
     * Reads {@code gres.conf} for the node of this name. Lines for other nodes and other resources are ignored.
     *
     * @param slurm the text of {@code slurm.conf}
     */
    static GresConf parse(String text, String slurm, String node) {
        String global = OFF;
        String own = "";
        List<Device> devices = new ArrayList<>();
        for (Map<String, String> settings : lines(text)) {
            String nodes = settings.get("nodename");
            if (nodes != null && !expand(nodes).contains(node)) {
                continue;
            }
            String detect = settings.getOrDefault("autodetect", "").toLowerCase(Locale.ROOT);
            if (nodes == null && !detect.isEmpty()) {
                global = detect;
            } else if (!detect.isEmpty()) {
                own = detect;
            }
            if ("gpu".equalsIgnoreCase(settings.get("name"))) {
                devices.addAll(devices(settings));
            }
        }
        return new GresConf(own.isEmpty() ? global : own, List.copyOf(devices), types(slurm, node));
    }

    private static List<Map<String, String>> lines(String text) {
        return ForeignFile.entries(text).stream()
                .map(line -> settings(REMARK.matcher(line).replaceFirst("")))
                .toList();
    }

    /** The types in the last line of the node, or else in that of all nodes. */
    private static List<String> types(String slurm, String node) {
        String usual = "";
        String own = "";
        for (Map<String, String> settings : lines(slurm)) {
            String nodes = settings.getOrDefault("nodename", "");
            String gres = settings.getOrDefault("gres", "");
            if (nodes.equalsIgnoreCase("default")) {
                usual = gres;
            } else if (expand(nodes).contains(node)) {
                own = gres;
            }
        }
        return TYPE.matcher(own.isEmpty() ? usual : own)
                .results()
                .map(type -> type.group(1).toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
    }

    private static Map<String, String> settings(String line) {
        Map<String, String> settings = new TreeMap<>();
        Matcher matcher = SETTING.matcher(line);
        while (matcher.find()) {
            settings.put(matcher.group(1).toLowerCase(Locale.ROOT), matcher.group(2));
        }
        return settings;
    }

    private static List<Device> devices(Map<String, String> settings) {
        String type = settings.getOrDefault("type", "").toLowerCase(Locale.ROOT);
        // The files of a part of a GPU (MIG): that of the GPU is the first.
        Stream<String> files = settings.containsKey("multiplefiles")
                ? expand(settings.get("multiplefiles")).stream().limit(1)
                : expand(settings.getOrDefault("file", settings.getOrDefault("files", ""))).stream();
        return files.filter(file -> !file.isEmpty())
                .map(file -> new Device(type, file))
                .toList();
    }

    /** The names in a list of Slurm: {@code "ws[1-3,7],gpu01"} are five. */
    static List<String> expand(String list) {
        List<String> all = new ArrayList<>();
        List<String> names = List.of("");
        for (MatchResult part : LIST_PART.matcher(list).results().toList()) {
            if (part.group(1) != null) {
                all.addAll(names);
                names = List.of("");
                continue;
            }
            List<String> ends = part.group(2) == null
                    ? List.of(part.group())
                    : Arrays.stream(part.group(2).split(",", -1))
                            .flatMap(GresConf::numbers)
                            .limit(MOST_NAMES)
                            .toList();
            if (names.size() * ends.size() > MOST_NAMES
                    || names.stream().limit(1).anyMatch(name -> name.length() > LONGEST_NAME)) {
                return List.of(list);
            }
            names = names.stream()
                    .flatMap(name -> ends.stream().map(name::concat))
                    .toList();
        }
        all.addAll(names);
        return all;
    }

    private static Stream<String> numbers(String range) {
        Matcher ends = RANGE.matcher(range);
        if (!ends.matches()) {
            return Stream.of(range);
        }
        String form = "%0" + ends.group(1).length() + "d";
        return Stream.iterate(Integer.parseInt(ends.group(1)), n -> n <= Integer.parseInt(ends.group(2)), n -> n + 1)
                .map(number -> String.format(Locale.ROOT, form, number));
    }

    /**
     * The indexes of GPUs, given by their numbers in Slurm; empty if one of them is unknown.
     *
     * @param gpus the GPUs of this node by their device files
     */
    Optional<Set<Integer>> indexes(Set<Integer> numbers, SortedMap<String, Gpu> gpus) {
        List<String> order = order(gpus);
        List<Gpu> found = numbers.stream()
                .filter(number -> number < order.size())
                .map(number -> gpus.get(order.get(number)))
                .filter(Objects::nonNull)
                .toList();
        return found.size() == numbers.size()
                ? Optional.of(found.stream().map(Gpu::index).collect(Collectors.toSet()))
                : Optional.empty();
    }

    /** Device files in the order in which Slurm counts; empty if it is not certain. Each part of a divided GPU (MIG) counts. */
    private List<String> order(SortedMap<String, Gpu> gpus) {
        Detection detection = DETECTIONS.get(autoDetect);
        if (detection == null) {
            return List.of();
        }
        if (autoDetect.equals(OFF) && !devices.isEmpty()) {
            return byType(devices, Device::type).stream().map(Device::file).toList();
        }
        Set<String> listed = devices.stream().map(Device::file).collect(Collectors.toSet());
        // They are sorted by the numbers of their files.
        List<Map.Entry<String, Gpu>> found = gpus.entrySet().stream()
                .filter(detection::finds)
                .filter(gpu -> listed.isEmpty() || listed.contains(gpu.getKey()))
                .sorted(Comparator.comparingInt(
                        gpu -> detection.isByIndex ? gpu.getValue().index() : 0))
                .toList();
        return (autoDetect.equals(OFF) ? byType(found, gpu -> typeOf(gpu.getValue())) : found)
                .stream()
                        .flatMap(gpu ->
                                Collections.nCopies(detection.isByIndex ? parts(gpu.getValue()) : 1, gpu).stream())
                        .map(Map.Entry::getKey)
                        .toList();
    }

    /** GPUs in the order of the types; none if there are several types in an unknown order. */
    private <T> List<T> byType(List<T> gpus, Function<T, String> type) {
        if (types.size() < 2 && gpus.stream().map(type).distinct().count() < 2) {
            return gpus;
        }
        return types.containsAll(gpus.stream().map(type).toList())
                ? gpus.stream()
                        .sorted(Comparator.comparingInt(gpu -> types.indexOf(type.apply(gpu))))
                        .toList()
                : List.of();
    }

    /** The type with the longest name that is a part of the model; empty if there is none. */
    private String typeOf(Gpu gpu) {
        String model = gpu.model().toLowerCase(Locale.ROOT).replace(' ', '_');
        return types.stream()
                .filter(model::contains)
                .max(Comparator.comparingInt(String::length))
                .orElse("");
    }

    private static int parts(Gpu gpu) {
        MigPartition mig = gpu.inventory().mig();
        return mig.isEnabled() ? Math.max(1, mig.instances().size()) : 1;
    }
}
