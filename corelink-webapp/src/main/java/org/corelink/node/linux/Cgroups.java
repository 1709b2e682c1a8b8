package org.corelink.node.linux;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * The cgroups of a process, from {@code /proc/PID/cgroup}. Version 1 has a line per hierarchy, and version 2 a single one without
 * controllers. There are no entries if they're unknown.
 */
public record Cgroups(List<Entry> entries) {
    /** Where they're mounted. */
    public static final Path ROOT = Path.of("/sys/fs/cgroup");

    public record Entry(List<String> controllers, String path) {}

    /** A cgroup's directory, below the one where its hierarchy is mounted. */
    public record Cgroup(Path mount, Path directory, boolean isV1) {
        public Optional<Cgroup> parent() {
            return Optional.ofNullable(directory.getParent())
                    .filter(parent -> parent.startsWith(mount))
                    .map(parent -> new Cgroup(mount, parent, isV1));
        }

        /** Whether its processes are paused, as by {@code docker pause}. Only known in version 2. */
        public boolean isFrozen() {
            return KernelText.value(KernelText.readShort(directory.resolve("cgroup.events")), "frozen ") == 1;
        }

        /** How many of its processes the kernel has killed for lack of memory. */
        public OptionalLong oomKills() {
            double kills = KernelText.value(
                    KernelText.readShort(directory.resolve(isV1 ? "memory.oom_control" : "memory.events")),
                    "oom_kill ");
            return Double.isNaN(kills) ? OptionalLong.empty() : OptionalLong.of((long) kills);
        }
    }

    public static Cgroups parse(String text) {
        return new Cgroups(text.lines()
                .map(line -> line.split(":", 3))
                .filter(parts -> parts.length == 3)
                .map(parts -> new Entry(KernelText.words(parts[1].replace(',', ' ')), parts[2]))
                .toList());
    }

    /** All paths, one per line. */
    public String paths() {
        return entries.stream().map(Entry::path).collect(Collectors.joining("\n"));
    }

    /** Whether the process is in this systemd unit or below it. */
    public boolean isInUnit(String unit) {
        return entries.stream().anyMatch(entry -> (entry.path + "/").contains("/" + unit + "/"));
    }

    /** The cgroup for a controller, in the hierarchies at {@code root}. Empty if it is outside this process's cgroup namespace. */
    public Optional<Cgroup> of(String controller, Path root) {
        Optional<Entry> v1 = entries.stream()
                .filter(entry -> entry.controllers.contains(controller))
                .findFirst();
        Path mount = v1.isPresent() ? root.resolve(controller) : root;
        return v1.or(() -> entries.stream()
                        .filter(entry -> entry.controllers.isEmpty())
                        .findFirst())
                .map(Entry::path)
                .filter(path -> !path.contains("/..") && path.chars().allMatch(c -> c >= ' ' && c <= '~'))
                .map(path -> new Cgroup(mount, Path.of(mount + path), v1.isPresent()));
    }
}
