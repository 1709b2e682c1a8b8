package org.corelink.ui.terminal;

import java.nio.file.Path;
import java.util.Optional;
import org.corelink.node.linux.IdMap;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.owner.ProcessContainer;
import org.corelink.shared.Impure;

/**
 * What separates a process in a container from the host. It comes from files in {@code /proc} that everybody can read, because the server
 * may lack the right to read another user's namespace links.
 *
 * @param pidDepth the number of PID namespaces in which the process has an id
 * @param uidMap the ranges of its user namespace
 * @param root the device and directory of its root file system; empty in a chroot. A systemd service with private mounts has the host's
 * @param container the one that its control group names
 */
@Impure
record Confinement(int pidDepth, IdMap uidMap, String root, Optional<ProcessContainer> container) {

    /** Whether the process runs where the server runs, or directly on the host. For any other, a uid doesn't name an account here. */
    static boolean sharesAccounts(Path proc, long pid) {
        Confinement caller = of(LinuxProcess.of(proc, pid));
        return caller.equals(of(LinuxProcess.self(proc)))
                || (!caller.root.isEmpty() && caller.equals(of(LinuxProcess.of(proc, 1))));
    }

    /** Whether process 1 has another root file system. For a server in a container, this means that it sees the host's processes. */
    static boolean seesOtherRoot(Path proc) {
        return !of(LinuxProcess.of(proc, 1)).root.equals(of(LinuxProcess.self(proc)).root);
    }

    private static Confinement of(LinuxProcess process) {
        // The last mount on a directory hides the earlier ones.
        String root = process.mounts().stream()
                .filter(mount -> mount.point().equals("/"))
                .map(mount -> mount.device() + " " + mount.root())
                .reduce("", (_, later) -> later);
        return new Confinement(
                process.status().pidDepth(), IdMap.of(process), root, ProcessContainer.outermost(process));
    }
}
