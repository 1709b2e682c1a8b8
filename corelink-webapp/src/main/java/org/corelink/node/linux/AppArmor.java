package org.corelink.node.linux;

import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * The default AppArmor profiles of Docker and Podman only allow signals to processes with the same profile, whatever the capabilities of the
 * sender. So CoreLink in a container can kill processes of other containers, but none of the host.
 *
 * @param proc the directory {@code /proc}
 */
public record AppArmor(Path proc) {
    public static final AppArmor OF_HOST = new AppArmor(LinuxProcess.PROC);

    private static final Pattern ENGINE_DEFAULT =
            Pattern.compile("(?:docker-default|containers-default-\\S++) \\(enforce\\)");

    /** Whether the profile of this process forbids signals to that one. */
    public boolean blocksSignalsTo(long pid) {
        String own = profile("self");
        return ENGINE_DEFAULT.matcher(own).matches() && !own.equals(profile(Long.toString(pid)));
    }

    /** Since Linux 5.8, AppArmor has a directory of its own, because the shared file can belong to another security module. */
    private String profile(String process) {
        Path attributes = proc.resolve(process).resolve("attr");
        String profile = ProcFiles.read(attributes.resolve("apparmor/current")).strip();
        return profile.isEmpty() ? ProcFiles.read(attributes.resolve("current")).strip() : profile;
    }
}
