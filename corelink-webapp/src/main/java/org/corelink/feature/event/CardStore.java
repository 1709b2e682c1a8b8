package org.corelink.feature.event;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterState.FoundProblem;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.ViewChange;
import org.corelink.cluster.ViewChange.NodeChange;
import org.corelink.cluster.history.EventLog;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.cluster.history.JsonLines;
import org.corelink.feature.event.CardRecords.Slot;
import org.corelink.gossip.NodeId;
import org.corelink.shared.Impure;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.TaskThread;
import org.corelink.shared.files.WriteLog;

/** Keeps the {@link CardRecords} in a file of the data folder. A thread of its own writes. */
@Impure
public final class CardStore implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(CardStore.class.getName());
    private static final int MAX_BYTES = 4 * 1024 * 1024;
    private static final int MAX_EVENTS = 20_000;

    private final Path file;
    private final WriteLog writes;
    private final Supplier<ClusterView> views;
    private final Supplier<EventLog> log;
    private final TaskThread thread = new TaskThread("cards");

    private volatile CardRecords records;

    /** Derived from the records, and computed only when cards have news. */
    private volatile Set<Slot> broken;

    /** The view of the last look. */
    private ClusterView looked = ClusterView.EMPTY;

    /**
     * The store of a console that starts.
     *
     * @param data the console's data folder
     */
    public CardStore(Path data, Supplier<ClusterView> views, Supplier<EventLog> log) {
        file = file(data);
        writes = new WriteLog(file, "new GPU faults will be lost after a restart");
        this.views = views;
        this.log = log;
        records = CardRecords.of(read(file), log.get().last());
        broken = records.brokenSlots();
    }

    public static CardRecords in(Path data) {
        return CardRecords.of(read(file(data)), 0);
    }

    private static Path file(Path data) {
        return data.resolve("history").resolve("cards.jsonl");
    }

    private static List<CardEvent> read(Path file) {
        try {
            return Files.exists(file) ? new JsonLines(file).newest(MAX_EVENTS, MAX_BYTES, CardEvent::read) : List.of();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "Can''t read the GPU fault history in {0}: {1}", file, e.getMessage());
            return List.of();
        }
    }

    public CardRecords records() {
        return records;
    }

    /** What the records add to the problems that exist now. */
    public Stream<FoundProblem> advice() {
        return CardRecords.advice(views.get().nodes(), broken);
    }

    /** Adds events of the past, such as those of simulated cards, before the first look. They are not stored. */
    public void include(List<CardEvent> earlier) {
        records = records.with(
                earlier.stream()
                        .filter(event -> records.of(event.card()).isEmpty())
                        .toList(),
                log.get().last());
        broken = records.brokenSlots();
    }

    /** Looks for cards in new places and for their faults. Called about once a second, always by the same thread. */
    public void look(Instant now) {
        List<CardEvent> news = new ArrayList<>();
        ClusterView view = views.get();
        EventLog newest = log.get();
        records = records.after(withNews(view, newest.after(records.last())), newest, now, news);
        looked = view;
        if (!news.isEmpty()) {
            broken = records.brokenSlots();
            thread.run("saving the GPU fault history", () -> writes.attempt(() -> write(news)));
        }
    }

    /** The nodes that have changed since the last look, or that these events are about. */
    private Collection<NodeView> withNews(ClusterView view, List<ClusterEvent> events) {
        Map<NodeId, NodeView> nodes = new LinkedHashMap<>();
        for (NodeChange change : ViewChange.between(looked, view).nodes()) {
            nodes.put(change.after().id(), change.after());
        }
        events.forEach(event -> view.node(event.news().node()).ifPresent(node -> nodes.put(node.id(), node)));
        return nodes.values();
    }

    private void write(List<CardEvent> news) throws IOException {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        news.forEach(event -> lines.writeBytes(event.toLine()));
        PrivateFile.createFolder(file.resolveSibling(""));
        JsonLines stored = new JsonLines(file);
        stored.append(lines.toByteArray());
        if (Files.size(file) > MAX_BYTES) {
            stored.keepEnd(MAX_BYTES / 2);
        }
    }

    /** Writes what is new, and ends the thread. */
    @Override
    public void close() {
        if (!thread.finish(TaskThread.LAST_WRITE)) {
            LOG.log(System.Logger.Level.WARNING, "Timed out writing {0}. The latest GPU faults weren''t saved.", file);
        }
    }
}
