package org.corelink.feature.terminal;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.shared.Impure;
import org.corelink.ui.context.EncryptionStatus;

/**
 * What {@code corelink status} says about the server itself.
 *
 * @param path of the web UI; empty for the root
 * @param urls gives the web UI's URL for the HTTPS port
 * @param user whom the server runs as
 */
@Impure
public record ServerFacts(
        String version,
        String node,
        Supplier<EncryptionStatus> encryption,
        String path,
        IntFunction<String> urls,
        Launch launch,
        String user,
        long pid,
        Instant start) {
    /** How the server was started. */
    public enum Launch {
        SERVE,
        SERVICE,
        CONTAINER;

        /** The script of the clone that has started this process, with its absolute path. */
        public static Optional<Path> cloneCommand() {
            return Optional.ofNullable(System.getProperty("corelink.command"))
                    .filter(typed -> typed.contains("/"))
                    .map(typed -> Path.of(typed).toAbsolutePath().normalize());
        }

        /** Inspects the installation directory, where only the container image has an entry point. */
        public static Launch detect(Path application) {
            if (Files.exists(application.resolve("entrypoint"))) {
                return CONTAINER;
            }
            // systemd 248 and later name the process that they started. Every terminal of a desktop is in some service,
            // too.
            boolean isMainProcess =
                    Long.toString(ProcessHandle.current().pid()).equals(System.getenv("SYSTEMD_EXEC_PID"));
            return isMainProcess || LinuxProcess.self().cgroups().isInUnit("corelink.service") ? SERVICE : SERVE;
        }
    }

    String url(int httpsPort) {
        return urls.apply(httpsPort);
    }

    String describeLaunch() {
        return switch (launch) {
            case SERVE -> "corelink serve, started by " + user + " (PID " + pid + ")";
            case SERVICE -> "systemd service (PID " + pid + ")";
            case CONTAINER -> "container";
        };
    }
}
