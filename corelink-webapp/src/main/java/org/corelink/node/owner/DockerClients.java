package org.corelink.node.owner;

import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcessTable;
import org.corelink.node.linux.RunningProcess;

/**
 * Finds the {@code docker run} that may have started a container. It runs as long as the container, unless that is detached.
 *
 * @param proc the directory {@code /proc}
 * @param boot when the host started
 */
record DockerClients(Path proc, Instant boot) {
    /** Docker creates a container this soon after the start of {@code docker run}, unless it has to pull the image. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(10);

    /** The kernel gives the uptime and the start of a process in hundredths of a second. */
    private static final Duration ROUNDING = Duration.ofMillis(30);

    private static final System.Logger LOG = System.getLogger(DockerClients.class.getName());

    /** All that can be the one. */
    List<LinuxProcess> of(ContainerFacts container) {
        try {
            Instant created = Instant.parse(container.created());
            return new ProcessTable(proc)
                    .scan().stream()
                            .filter(process -> command(process)
                                    .filter(run -> run.matches(container) && startedInTime(process, run, created))
                                    .isPresent())
                            .toList();
        } catch (DateTimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Can't determine when a container was created", e);
            return List.of();
        }
    }

    /** Checks the name first, because reading the command line of a hung process blocks. */
    private static Optional<DockerRun> command(LinuxProcess process) {
        List<String> words = process.name().equals("docker") ? process.arguments() : List.of();
        return words.isEmpty() ? Optional.empty() : DockerRun.parse(words.subList(1, words.size()));
    }

    /** Names are unique, so a client with {@code --name} can have spent any time on pulling the image. */
    private boolean startedInTime(LinuxProcess process, DockerRun run, Instant created) {
        return RunningProcess.find(proc, process.pid())
                .map(client -> Duration.between(boot.plus(client.sinceBoot()), created))
                .filter(delay -> delay.plus(ROUNDING).isPositive())
                .filter(delay -> run.name().isPresent() || delay.compareTo(MAX_DELAY) < 0)
                .isPresent();
    }
}
