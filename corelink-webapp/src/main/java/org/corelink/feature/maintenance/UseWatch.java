package org.corelink.feature.maintenance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.corelink.feature.maintenance.HostUse.Kind;
import org.corelink.node.linux.LogindFiles;
import org.corelink.shared.Impure;
import org.corelink.shared.TaskThread;
import org.corelink.shared.files.FileErrors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link UseHistory} of this host. It checks every ten seconds. In between, it waits for changes to logind's sessions, because
 * {@code ssh host command} is over in an instant and leaves no record.
 */
@Impure
final class UseWatch implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(UseWatch.class.getName());

    /** Long enough that the few seconds of CPU time of {@code corelink --may-restart} are not load. */
    private static final Duration LOAD_WINDOW = Duration.ofSeconds(30);

    private final Logind logind;
    private final UserProcesses processes;
    private final LoadMeter load;
    private final UnreadableGpus gpus;
    private final TaskThread thread = new TaskThread("use-watch");

    /** The sessions that were read while they existed. */
    private final Set<String> knownSessions = new HashSet<>();

    private @Nullable WatchService changes;
    private @Nullable WatchKey registration;
    private volatile UseHistory history = UseHistory.startingAt(Instant.now());

    private UseWatch(Path root, UnreadableGpus gpus) {
        this.gpus = gpus;
        logind = new Logind(root);
        processes = new UserProcesses(root);
        load = new LoadMeter(root, LOAD_WINDOW);
    }

    /** Starts to watch the host under {@code root}, which is {@code /} outside tests. */
    static UseWatch start(Path root, UnreadableGpus gpus) {
        UseWatch watch = new UseWatch(root, gpus);
        watch.thread.repeatAtRate(
                "Checking whether this node is in use", Duration.ZERO, UseHistory.INTERVAL, watch::poll);
        return watch;
    }

    /** Any thread. */
    UseHistory history() {
        return history;
    }

    private void poll() {
        long end = System.nanoTime() + UseHistory.INTERVAL.toNanos();
        WatchService service = watchSessions();
        List<HostUse> uses = new ArrayList<>(logind.sessions(knownSessions::add));
        // A host that is known to be in use is spared the most expensive part.
        if (uses.isEmpty()) {
            uses.addAll(processes.scan());
            uses.addAll(gpus.poll());
        } else {
            processes.forget();
        }
        uses.addAll(load.measure(Duration.ofNanos(System.nanoTime())));
        history = history.with(uses, Instant.now());
        try {
            WatchKey key;
            while (service != null
                    && end - System.nanoTime() > 0
                    && (key = service.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS)) != null) {
                history = history.with(sessionsAfter(key), Instant.now());
            }
        } catch (InterruptedException e) {
            closeChanges();
            Thread.currentThread().interrupt();
        }
    }

    private List<HostUse> sessionsAfter(WatchKey key) {
        List<WatchEvent<?>> events = key.pollEvents();
        key.reset();
        List<HostUse> uses = new ArrayList<>();
        for (WatchEvent<?> event : events) {
            String name = String.valueOf(event.context());
            boolean isMissed = event.kind().equals(StandardWatchEventKinds.ENTRY_DELETE)
                    && LogindFiles.isId(name)
                    && !knownSessions.remove(name);
            if (isMissed || event.kind().equals(StandardWatchEventKinds.OVERFLOW)) {
                uses.add(new HostUse(Kind.SESSION, "a brief login session"));
            }
        }
        uses.addAll(0, logind.sessions(knownSessions::add));
        return uses;
    }

    /** Null while there is no logind, or the kernel has no inotify instance left. */
    private @Nullable WatchService watchSessions() {
        if (registration != null && registration.isValid()) {
            return changes;
        }
        Path sessions = logind.sessionDirectory();
        try {
            if (Files.isDirectory(sessions)) {
                if (changes == null) {
                    changes = sessions.getFileSystem().newWatchService();
                }
                registration = sessions.register(
                        changes, StandardWatchEventKinds.ENTRY_CREATE, StandardWatchEventKinds.ENTRY_DELETE);
                return changes;
            }
        } catch (IOException e) {
            history = history.with(
                    List.of(HostUse.unknown("login sessions can't be watched (" + FileErrors.describe(e) + ")")),
                    Instant.now());
        }
        knownSessions.clear();
        return null;
    }

    private void closeChanges() {
        try {
            if (changes != null) {
                changes.close();
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "Can't stop watching login sessions", e);
        }
    }

    @Override
    public void close() {
        thread.close();
    }
}
