package org.corelink.node.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.LogindFiles;
import org.corelink.shared.EnumWords;

/**
 * What a host has that the next step after a problem depends on. Nodes publish the names, so they never change. A later release can add
 * others.
 */
public enum HostTrait {
    APT("apt-get"),
    DNF("dnf"),
    ZYPPER("zypper"),
    /** Of psmisc. */
    FUSER("fuser"),
    AMD_SMI("amd-smi"),
    /** It reads the GPUs of NVIDIA all the time. */
    DCGM("nvidia-dcgm.service"),

    CHRONY("chrony.service"),
    CHRONYD("chronyd.service"),
    NTPSEC("ntpsec.service"),
    NTPD("ntpd.service"),
    NTP("ntp.service"),
    TIMESYNCD("systemd-timesyncd.service"),

    /** The journal is kept on the disk. Without this folder, it is in memory. */
    JOURNAL("journal"),
    MESSAGES("messages"),
    SYSLOG("syslog"),

    /** Somebody is signed in to a desktop, or can sign in there, so that the GPUs are always in use. */
    DESKTOP(""),

    /** The console is a service of systemd. */
    SERVICE(""),
    /** The console runs in its container, and does not see what the host has. */
    CONTAINER(""),
    /** An ordinary user has started the console. */
    USER(""),
    /** The console runs from a clone, whose program is in no folder of the PATH. */
    CLONE(""),
    /** The container is from {@code docker run} or Compose, so the host may have no {@code corelink} command. */
    IMAGE(""),
    /** Its release takes commands as verbs, such as {@code corelink models}. Earlier ones only take {@code corelink --models}. */
    VERBS("");

    /** Programs, units of systemd, and logs. */
    private static final List<String> FOLDERS =
            List.of("usr/bin", "usr/sbin", "bin", "sbin", "usr/lib/systemd/system", "lib/systemd/system", "var/log");

    private static final String ROOT_USER = "root";

    private final String file;

    /** A trait of hosts that have this file; empty if it is found in another way. */
    HostTrait(String file) {
        this.file = file;
    }

    /** Name of the program, unit or log. */
    public String file() {
        return file;
    }

    /**
     * The traits of a host.
     *
     * @param root folder of the system
     * @param user account of the console
     * @param command with which the console was started
     */
    public static Set<HostTrait> of(Path root, String user, String command) {
        if (Files.exists(root.resolve(".dockerenv")) || Files.exists(root.resolve("run/.containerenv"))) {
            // Other containers hide their host, too, and the command that stops them is unknown.
            if (!Files.exists(root.resolve("opt/corelink/entrypoint"))) {
                return Set.of();
            }
            // The container of --start doesn't write this file.
            return Files.exists(root.resolve("run/corelink.pid"))
                    ? EnumSet.of(CONTAINER, IMAGE)
                    : EnumSet.of(CONTAINER);
        }
        Set<HostTrait> traits = EnumSet.noneOf(HostTrait.class);
        Arrays.stream(values()).filter(trait -> trait.isFileIn(root)).forEach(traits::add);
        if (hasDesktop(root)) {
            traits.add(DESKTOP);
        }
        if (LinuxProcess.self(root.resolve("proc")).cgroups().isInUnit("corelink.service")) {
            traits.add(SERVICE);
        } else if (!user.equals(ROOT_USER)) {
            traits.add(USER);
        }
        if (command.contains("/")) {
            traits.add(CLONE);
        }
        return traits;
    }

    /** The names as one text. */
    public static String inWords(Set<HostTrait> traits) {
        return traits.stream().map(EnumWords::underscored).collect(Collectors.joining(" "));
    }

    /** Reads {@link #inWords} without the names that only later releases know. */
    public static Set<HostTrait> ofWords(String words) {
        List<String> names = List.of(words.toUpperCase(Locale.ROOT).split(" ", -1));
        return Arrays.stream(values())
                .filter(trait -> names.contains(trait.name()))
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(HostTrait.class)));
    }

    private boolean isFileIn(Path root) {
        return !file.isEmpty()
                && FOLDERS.stream()
                        .anyMatch(folder -> Files.exists(root.resolve(folder).resolve(file)));
    }

    private static boolean hasDesktop(Path root) {
        try {
            return new LogindFiles(root.resolve("run"))
                    .sessions().values().stream().anyMatch(LogindFiles::isGraphical);
        } catch (IOException e) {
            // The advice for a desktop, to reboot instead of resetting the GPU, works on any node.
            return true;
        }
    }
}
