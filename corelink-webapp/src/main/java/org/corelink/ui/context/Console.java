package org.corelink.ui.context;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.corelink.cluster.ClusterState;
import org.corelink.cluster.ClusterView;
import org.corelink.shared.Impure;

/** The running console: its parts, each found by its class. Any thread may ask, one thread starts and ends them. */
@Impure
public final class Console implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Console.class.getName());

    private final Map<Class<?>, Object> parts = new ConcurrentHashMap<>();
    private final Deque<AutoCloseable> running = new ArrayDeque<>();
    private final List<Runnable> stopListeners = new CopyOnWriteArrayList<>();

    /** Adds a part for others to find by this class. */
    public <T> T add(Class<? super T> type, T part) {
        parts.put(type, part);
        return part;
    }

    /** Lets a part end with the console. */
    public <T extends AutoCloseable> T run(T part) {
        running.push(part);
        return part;
    }

    /**
     * A part that each console has.
     *
     * @throws IllegalStateException if this one does not
     */
    public <T> T get(Class<T> type) {
        return find(type).orElseThrow(() -> new IllegalStateException("the console has no " + type.getName()));
    }

    /** A part that only some consoles have. */
    public <T> Optional<T> find(Class<T> type) {
        return Optional.ofNullable(parts.get(type)).map(type::cast);
    }

    /** The newest state of the cluster. */
    public ClusterView view() {
        return get(ClusterState.class).view();
    }

    /** For work that can't wait for {@link #close}, which a busy host may not reach before the process is killed. */
    public void addStopListener(Runnable listener) {
        stopListeners.add(listener);
    }

    /** The server was told to stop. */
    public void onStopping() {
        stopListeners.forEach(listener -> stop(listener::run));
    }

    /** Ends all parts, the newest first. */
    @Override
    public void close() {
        while (!running.isEmpty()) {
            stop(running.pop());
        }
    }

    private static void stop(AutoCloseable part) {
        try {
            part.close();
        } catch (Exception e) {
            // The others must end all the same.
            LOG.log(System.Logger.Level.WARNING, "A component didn't shut down cleanly", e);
        }
    }
}
