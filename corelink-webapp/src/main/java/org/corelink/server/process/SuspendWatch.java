package org.corelink.server.process;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.corelink.node.linux.ProcFiles;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/**
 * Makes this node leave the cluster before its host sleeps, and join again when it wakes up. A delay lock makes logind wait for the
 * former. The thread blocks on the bus, so an idle host isn't polled.
 */
@Impure
public final class SuspendWatch implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(SuspendWatch.class.getName());
    private static final Path SYSTEM_BUS = Path.of("/run/dbus/system_bus_socket");
    private static final Path SLEEP_STATES = Path.of("/sys/power/state");

    /** How soon a failed connection is retried, and a closed watch gives up its lock. */
    private static final Duration AWAKE_WAIT = Duration.ofMinutes(1);

    /** How soon the node joins again if the signal after the sleep is lost, or joining has failed. */
    private static final Duration SUSPENDED_WAIT = Duration.ofSeconds(3);

    private final Connector connector;
    private final Runnable suspend;
    private final Resume resume;
    private volatile boolean isClosed;

    private @Nullable Logind logind;
    private boolean isSuspended;
    private boolean needsLock;
    private String lastWarning = "";

    /** The part of logind's API that is needed here. */
    interface Logind extends AutoCloseable {
        /** True from the announcement of a sleep until it is over. */
        boolean isPreparingForSleep() throws IOException;

        /** Takes the delay lock. */
        void delaySleep() throws IOException;

        /** Releases the delay lock, if it is held. */
        void allowSleep();

        /** Returns whether a signal arrived in time. */
        boolean awaitSignal(Duration timeout) throws IOException;

        @Override
        void close();
    }

    interface Connector {
        Logind connect() throws IOException;
    }

    public interface Resume {
        void run() throws IOException;
    }

    SuspendWatch(Connector connector, Runnable suspend, Resume resume) {
        this.connector = connector;
        this.suspend = suspend;
        this.resume = resume;
    }

    /** Starts watching if this host has a system bus. */
    public static SuspendWatch start(Runnable suspend, Resume resume) {
        SuspendWatch watch = new SuspendWatch(LogindBus::open, suspend, resume);
        if (Files.exists(SYSTEM_BUS)) {
            Thread.ofPlatform().daemon().name("suspend-watch").start(watch::run);
        } else if (!ProcFiles.beginning(SLEEP_STATES).isBlank()) {
            LOG.log(
                    Level.INFO,
                    "Can''t detect a suspend, because there is no system bus at {0}. If this node sleeps, the other"
                            + " nodes report it as offline. To avoid that, run CoreLink on the host, with systemd.",
                    SYSTEM_BUS);
        }
        return watch;
    }

    private void run() {
        while (!isClosed) {
            if (!step()) {
                LockSupport.parkNanos(timeout().toNanos());
            }
        }
        disconnect();
    }

    /** Acts on logind's current state, then waits for its next signal. Returns false if the connection has failed. */
    boolean step() {
        try {
            Logind bus = connected();
            if (bus.isPreparingForSleep()) {
                leave(bus);
            } else {
                rejoin();
                lock(bus);
            }
            while (!bus.awaitSignal(timeout()) && !isSuspended && !isClosed) {
                LOG.log(Level.TRACE, "no signal from logind");
            }
            return true;
        } catch (IOException e) {
            disconnect();
            warn("Can't detect a suspend, because logind is not responding (" + e.getMessage()
                    + "). If this node sleeps,"
                    + " the other nodes report it as offline. Check it with: systemctl status systemd-logind");
            // Without logind, nothing would announce the end of the sleep.
            rejoin();
            return false;
        }
    }

    private Duration timeout() {
        return isSuspended ? SUSPENDED_WAIT : AWAKE_WAIT;
    }

    private Logind connected() throws IOException {
        if (logind == null) {
            logind = connector.connect();
            needsLock = true;
        }
        return logind;
    }

    private void leave(Logind bus) {
        if (!isSuspended) {
            isSuspended = true;
            suspend.run();
            LOG.log(Level.INFO, "Left the cluster because this node is going to sleep.");
        }
        bus.allowSleep();
        needsLock = true;
    }

    private void rejoin() {
        if (!isSuspended) {
            return;
        }
        try {
            resume.run();
            isSuspended = false;
            LOG.log(Level.INFO, "Rejoined the cluster after sleep.");
        } catch (IOException e) {
            warn("Can't rejoin the cluster after sleep: " + e.getMessage() + ". Trying again.");
        }
    }

    private void lock(Logind bus) {
        if (!needsLock) {
            return;
        }
        needsLock = false;
        try {
            bus.delaySleep();
        } catch (IOException e) {
            warn("logind refused to delay sleep for CoreLink (" + e.getMessage()
                    + "). If this node sleeps, the other nodes"
                    + " may report it as offline. Run CoreLink as a service, or install polkit.");
        }
    }

    private void disconnect() {
        if (logind != null) {
            logind.close();
            logind = null;
        }
    }

    private void warn(String message) {
        if (!message.equals(lastWarning)) {
            lastWarning = message;
            LOG.log(Level.WARNING, message);
        }
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
