package org.corelink.server.process;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.node.exec.ChildProcess;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramResult;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.Mount;
import org.corelink.shared.Impure;

/**
 * Restarts a service that was started on a read-only disk, once that disk is writable. systemd gives the service copies of the host's mounts, and
 * these stay read-only after a remount on the host.
 */
@Impure
public final class RemountWatch {
    private static final System.Logger LOG = System.getLogger(RemountWatch.class.getName());
    private static final Duration POLL = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private RemountWatch() {}

    /** Does nothing if the data directory is writable. */
    public static void start(Path data) {
        Set<String> devices = readOnlyDevices(LinuxProcess.self().mounts(), data);
        if (!devices.isEmpty()) {
            Thread.ofPlatform().daemon().name("remount-watch").start(() -> restartOnceWritable(devices));
        }
    }

    /** A read-only mount of a writable file system doesn't count, because a restart may bring the same one. */
    static Set<String> readOnlyDevices(List<Mount> mounts, Path data) {
        String own = mounts.stream()
                .map(Mount::point)
                .filter(point -> (data + "/").startsWith(point + "/"))
                .max(Comparator.comparingInt(String::length))
                .orElse("/");
        return mounts.stream()
                .filter(mount -> mount.point().equals(own) || mount.point().startsWith(data + "/"))
                .filter(mount -> !mount.isWritable() && mount.options().contains("ro"))
                .map(Mount::device)
                .collect(Collectors.toSet());
    }

    private static void restartOnceWritable(Set<String> devices) {
        try {
            while (LinuxProcess.self().mounts().stream()
                    .noneMatch(mount ->
                            devices.contains(mount.device()) && mount.options().contains("rw"))) {
                Thread.sleep(POLL);
            }
            LOG.log(System.Logger.Level.INFO, "The data directory is writable again. Restarting to use it.");
            ProgramResult result = ChildProcess.run(
                    Command.of("systemctl", "--no-ask-password", "--no-block", "try-restart", "corelink.service")
                            .within(TIMEOUT),
                    _ -> {});
            if (!result.isSuccess()) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "{0} If CoreLink doesn''t restart, run: sudo systemctl restart corelink",
                        result.failure());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
