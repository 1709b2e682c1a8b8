package org.corelink.node.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.corelink.node.linux.ProcFiles;
import org.corelink.shared.files.ForeignFile;

/**
 * Packages that need a restart of the host.
 *
 * @param root folder of the system
 */
record DueRestart(Path root) {
    /** Files that exist on systems with RPM packages, such as RHEL, Rocky Linux and Fedora. */
    private static final String RPM = "etc/redhat-release";

    /** Packages that are in use until the next boot, as in needs-restarting, each with a file that its installation writes. */
    private static final Map<String, String> FILES = Map.of(
            "dbus-broker", "usr/bin/dbus-broker",
            "dbus-daemon", "usr/bin/dbus-daemon",
            "glibc", "usr/lib64/libc.so.6",
            "linux-firmware", "usr/share/licenses/linux-firmware",
            "systemd", "usr/lib/systemd/systemd");

    /** Empty if no restart is due. */
    List<String> packages() {
        return Files.exists(root.resolve(RPM)) ? changedFiles() : listed();
    }

    /**
     * Debian and Ubuntu create these files after updates of the kernel and of libraries that are always in use. SUSE creates a similar one,
     * without names.
     */
    private List<String> listed() {
        if (!Files.exists(root.resolve("run/reboot-required")) && !Files.exists(root.resolve("run/reboot-needed"))) {
            return List.of();
        }
        List<String> packages =
                ForeignFile.entries(ForeignFile.readOrEmpty(root.resolve("run/reboot-required.pkgs"))).stream()
                        .distinct()
                        .sorted()
                        .toList();
        return packages.isEmpty() ? List.of(MachineReading.UNNAMED) : packages;
    }

    private List<String> changedFiles() {
        Instant boot = BootRecords.start(root).orElse(Instant.MAX);
        Map<String, String> files = new TreeMap<>(FILES);
        ProcFiles.list(root.resolve("usr/lib/modules"), "*")
                .forEach(kernel -> files.put("kernel " + kernel.getFileName(), root.relativize(kernel) + "/vmlinuz"));
        return files.entrySet().stream()
                .filter(file -> isNewer(root.resolve(file.getValue()), boot))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The time of the last change is that of the installation; that of the last modification comes from the package. */
    private static boolean isNewer(Path file, Instant boot) {
        try {
            return ((FileTime) Files.getAttribute(file, "unix:ctime"))
                    .toInstant()
                    .isAfter(boot);
        } catch (IOException e) {
            return false;
        }
    }
}
