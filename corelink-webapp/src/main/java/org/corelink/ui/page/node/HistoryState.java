package org.corelink.ui.page.node;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.corelink.cluster.history.metric.ReadingStore;
import org.corelink.cluster.history.metric.ReadingStore.State;
import org.corelink.shared.EnumWords;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.ConsoleGossip;
import org.corelink.ui.context.OtherConsole;
import org.jspecify.annotations.Nullable;

/** The state of the stored readings, and another console that may have the missing ones. */
@Named
@RequestScoped
public class HistoryState {
    private static final System.Logger LOG = System.getLogger(HistoryState.class.getName());

    /** Pages with a shorter record show the last hour, which has a value for each ten seconds. */
    private static final Duration SHORT = Duration.ofMinutes(10);

    /** What the memory has of a console that runs long enough. */
    private static final Duration REMEMBERED = Duration.ofHours(1);

    private final State state;
    private final Optional<Instant> start;
    private final @Nullable OtherConsole other;

    @Inject
    public HistoryState(Console console) {
        this(console.get(ReadingStore.class), console.get(ConsoleGossip.class).longestRunning(console.view()));
    }

    HistoryState(ReadingStore store, Optional<OtherConsole> other) {
        state = store.state();
        start = startOf(store);
        this.other = other.orElse(null);
    }

    /** Pages also open while the stored readings cannot be read. The store logs that. */
    private static Optional<Instant> startOf(ReadingStore store) {
        try {
            return store.stored().start();
        } catch (UncheckedIOException e) {
            LOG.log(System.Logger.Level.DEBUG, "Can't read stored metrics", e);
            return Optional.empty();
        }
    }

    public boolean isStored() {
        return state == State.STORED;
    }

    /** When the oldest stored reading begins; empty if there is none. */
    public Optional<Instant> start() {
        return start;
    }

    /** The same in UTC seconds; 0 if there is none. */
    public long getStartSeconds() {
        return start.map(Instant::getEpochSecond).orElse(0L);
    }

    private boolean isShort() {
        return start.map(time -> time.isAfter(Instant.now().minus(SHORT))).orElse(true);
    }

    /** The period that the page of a node shows if its address has none. */
    public String getUsualPeriod() {
        return isShort() ? "1h" : "1d";
    }

    /** Whether the memory of this console lacks a part of the last hour that is stored. */
    public boolean isRestarted() {
        Instant console =
                Instant.ofEpochMilli(ManagementFactory.getRuntimeMXBean().getStartTime());
        return start.isPresent() && isRestarted(start.get(), console, Instant.now());
    }

    static boolean isRestarted(Instant stored, Instant console, Instant now) {
        return stored.isBefore(console) && console.isAfter(now.minus(REMEMBERED));
    }

    /** The periods that a page can show. */
    public List<PeriodLink> periods(String address) {
        return PeriodLink.of(address, getUsualPeriod());
    }

    /** The reason if it does not, as a key in the message bundle. */
    public String getLabel() {
        return "history.state." + EnumWords.of(state);
    }

    /** The console that has run for the longest time besides this one; null if there is none. */
    public @Nullable OtherConsole getOther() {
        return other;
    }
}
