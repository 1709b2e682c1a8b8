package org.corelink.feature.maintenance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.corelink.feature.maintenance.HostUse.Kind;
import org.corelink.node.exec.ProgramRunner;
import org.corelink.node.linux.LoginRecord;
import org.corelink.shared.Impure;
import org.corelink.shared.files.ForeignFile;

/** What a command can see of the use of its host by itself, without the delay of the server's {@link UseHistory}. One thread. */
@Impure
public final class CurrentUse {
    /** {@code --may-restart} checks twice, at least this far apart. */
    private static final Duration LOAD_WINDOW = Duration.ofSeconds(8);

    private static final short LOGIN = 7;
    private static final short LOGOUT = 8;
    private static final int MAX_LOGINS = 4_096;

    private final Path root;
    private final SlurmQueue slurm;
    private final LoadMeter load;

    /** Reads under {@code root}, which is {@code /} outside tests. */
    public CurrentUse(Path root, ProgramRunner programs) {
        this.root = root;
        slurm = new SlurmQueue(root, programs);
        load = new LoadMeter(root, LOAD_WINDOW);
    }

    /** Sessions, jobs and inhibitor locks, and the load since the previous call. */
    public List<HostUse> now() throws InterruptedException {
        Logind logind = new Logind(root);
        return Stream.of(
                        logind.sessions(_ -> {}),
                        new UserProcesses(root).scan(),
                        slurm.jobs(),
                        logind.locks(),
                        load.measure(Duration.ofNanos(System.nanoTime())))
                .flatMap(List::stream)
                .toList();
    }

    /** The jobs that Slurm has on this node. */
    public List<HostUse> slurmJobs() throws InterruptedException {
        return slurm.jobs();
    }

    /** The traces that users have left since {@code start}. */
    public List<HostUse> since(Instant start) {
        return Stream.of(
                        HostUse.read("terminals", () -> keystrokes(start)),
                        HostUse.read("login records", () -> logins(start)))
                .flatMap(List::stream)
                .toList();
    }

    /** The kernel updates the access time of a terminal when someone types there. */
    private List<HostUse> keystrokes(Instant start) throws IOException {
        Path dev = root.resolve("dev");
        List<Path> terminals = new ArrayList<>(ForeignFile.list(dev.resolve("pts"), "[0-9]*"));
        terminals.addAll(ForeignFile.list(dev, "tty[0-9S]*"));
        List<HostUse> uses = new ArrayList<>();
        for (Path terminal : terminals) {
            if (wasRead(terminal, start)) {
                uses.add(new HostUse(Kind.SESSION, "input on terminal " + dev.relativize(terminal)));
            }
        }
        return uses;
    }

    private static boolean wasRead(Path terminal, Instant start) throws IOException {
        try {
            return Files.readAttributes(terminal, BasicFileAttributes.class)
                    .lastAccessTime()
                    .toInstant()
                    .isAfter(start);
        } catch (NoSuchFileException e) {
            // It was closed a moment ago.
            return true;
        }
    }

    private List<HostUse> logins(Instant start) throws IOException {
        Path log = root.resolve("var/log/wtmp");
        if (Files.notExists(log)) {
            // Newer distributions have no such file. The server has seen their sessions.
            return List.of();
        }
        return LoginRecord.newest(log, MAX_LOGINS).stream()
                .filter(entry -> entry.type() == LOGIN || entry.type() == LOGOUT)
                .filter(entry -> entry.time().isAfter(start))
                .map(_ -> new HostUse(Kind.SESSION, "a login or logout"))
                .limit(1)
                .toList();
    }
}
