package org.corelink.host.cli;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.corelink.host.machine.ContainerState;
import org.corelink.host.machine.Docker;
import org.corelink.host.machine.Docker.DockerException;
import org.corelink.host.terminal.Terminal;

/** Waits until the console in a new or restarted container answers. */
final class ConsoleWait {
    private static final Duration PAUSE = Duration.ofMillis(500);

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Terminal terminal;
    private final Host host;
    private final Docker docker;

    ConsoleWait(Terminal terminal, Host host, Docker docker) {
        this.terminal = terminal;
        this.host = host;
        this.docker = docker;
    }

    /** Whether the console answers. If the container has ended, or isn't kept after a timeout, prints its log. */
    boolean isServed(int port, Path caCertificate, boolean isKept) throws DockerException, InterruptedException {
        terminal.printProgress("Waiting for CoreLink to start...");
        // Not a number of attempts, because each takes seconds if the server hangs.
        Instant deadline = host.clock().instant().plus(TIMEOUT);
        while (host.clock().instant().isBefore(deadline)) {
            Optional<ContainerState> state = docker.state();
            if (state.isEmpty() || state.get().hasFailed()) {
                terminal.printError(state.map(ended -> "The container exited with code " + ended.exitCode() + ".")
                                .orElse("The container no longer exists.")
                        + " Its log:");
                docker.logs(false, terminal::printProgress);
                // Otherwise Docker would restart it forever.
                docker.stop();
                return false;
            }
            if (host.isServed(port, caCertificate)) {
                return true;
            }
            Thread.sleep(PAUSE);
        }
        if (!isKept) {
            terminal.printError("The new container isn't responding on port " + port + " after two minutes. Its log:");
            docker.logs(false, terminal::printProgress);
            return false;
        }
        terminal.printError("CoreLink isn't responding on port " + port
                + " after two minutes, but its container is still running. A busy node can take longer. Check"
                + " again with 'corelink status', or look for errors with 'corelink logs'.");
        return false;
    }
}
