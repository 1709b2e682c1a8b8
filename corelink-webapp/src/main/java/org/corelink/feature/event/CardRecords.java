package org.corelink.feature.event;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterState.FoundProblem;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.health.NextStep;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.cluster.history.EventLog;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.corelink.gossip.MemberState;
import org.corelink.node.gpu.Gpu;
import org.jspecify.annotations.Nullable;

/**
 * Where each card was and what failed there, by its UUID. Immutable.
 *
 * @param events of each card, the oldest first
 * @param last number of the newest event of the cluster that was looked at
 */
public record CardRecords(Map<String, List<CardEvent>> events, long last) {
    public static final CardRecords NONE = new CardRecords(Map.of(), 0);

    /** Most events of a card that are kept. */
    static final int MOST = 50;

    /** Twice as many as the largest cluster has. */
    private static final int MOST_CARDS = 8_192;

    /** Heat and power come from outside of a card. */
    private static final Set<String> FAULTS = Set.of("gpu-lost", "memory", "xid");

    private static final String LOST = ProblemKind.GPU_LOST.key();

    /** A program can cause it. */
    private static final String UNCLEAR = "xid";

    public CardRecords {
        events = Map.copyOf(events);
    }

    static CardRecords of(Collection<CardEvent> stored, long last) {
        return new CardRecords(Map.of(), last).with(stored, last);
    }

    CardRecords with(Collection<CardEvent> news, long newest) {
        if (news.isEmpty()) {
            return new CardRecords(events, newest);
        }
        Map<String, List<CardEvent>> next = new HashMap<>(events);
        for (CardEvent event : news) {
            List<CardEvent> all = new ArrayList<>(next.getOrDefault(event.card(), List.of()));
            all.add(event);
            next.put(event.card(), List.copyOf(all.subList(Math.max(0, all.size() - MOST), all.size())));
        }
        return new CardRecords(next, newest);
    }

    /** The records after a look at these nodes and the new events of the log; what is new for a card is added to {@code news}. */
    CardRecords after(Collection<NodeView> nodes, EventLog log, Instant now, List<CardEvent> news) {
        List<ClusterEvent> latest = log.after(last);
        for (NodeView node : nodes) {
            for (Gpu gpu : node.state().gpus()) {
                String card = gpu.inventory().identity().uuid();
                if (card != null && node.membership() == MemberState.ONLINE) {
                    look(new CardEvent(now, card, node.id(), node.name(), gpu.index(), "", ""), news);
                    for (ClusterEvent event : latest) {
                        if (isFault(event.news(), node, gpu)) {
                            news.add(fault(card, event, gpu));
                        }
                    }
                }
            }
        }
        return news.isEmpty() && log.last() == last ? this : with(news, log.last());
    }

    private void look(CardEvent here, List<CardEvent> news) {
        List<CardEvent> before = events.getOrDefault(here.card(), List.of());
        boolean isNew = before.isEmpty() && events.size() < MOST_CARDS;
        if (isNew || (!before.isEmpty() && !before.getLast().isAtSamePlaceAs(here))) {
            news.add(here);
        }
    }

    private static boolean isFault(EventDetails event, NodeView node, Gpu gpu) {
        return event.node().equals(node.id())
                && event.gpus().contains(gpu.index())
                && FAULTS.contains(event.problem())
                && !event.kind().isEnd();
    }

    private static CardEvent fault(String card, ClusterEvent event, Gpu gpu) {
        EventDetails news = event.news();
        return new CardEvent(
                event.time(), card, news.node(), news.host(), gpu.index(), news.problem(), news.storedText());
    }

    /** The events of a card, the oldest first. */
    public List<CardEvent> of(String card) {
        return events.getOrDefault(card, List.of());
    }

    /**
     * Finds what is probably broken: the card after faults in two hosts, or the slot after faults of two cards.
     */
    public Suspect suspect(String card) {
        List<CardEvent> faults =
                of(card).stream().filter(CardRecords::isSuspicious).toList();
        if (hasFailedInSeveralHosts(card)) {
            return Suspect.CARD;
        }
        boolean isSlot = !faults.isEmpty()
                && events.values().stream()
                                .filter(all -> all.stream()
                                        .anyMatch(event ->
                                                isSuspicious(event) && event.isAtSamePlaceAs(faults.getLast())))
                                .count()
                        > 1;
        return isSlot ? Suspect.SLOT : Suspect.NONE;
    }

    /** The place of a card. */
    record Slot(String host, @Nullable Integer gpu) {}

    /** The slots whose present or last card has failed in several hosts. */
    Set<Slot> brokenSlots() {
        Map<Slot, CardEvent> newest = new HashMap<>();
        for (List<CardEvent> all : events.values()) {
            CardEvent event = all.getLast();
            newest.merge(
                    new Slot(event.host(), event.gpu()),
                    event,
                    BinaryOperator.maxBy(Comparator.comparing(CardEvent::time)));
        }
        newest.values().removeIf(event -> !hasFailedInSeveralHosts(event.card()));
        return Set.copyOf(newest.keySet());
    }

    private boolean hasFailedInSeveralHosts(String card) {
        return of(card).stream()
                        .filter(CardRecords::isSuspicious)
                        .map(CardEvent::host)
                        .distinct()
                        .count()
                > 1;
    }

    /** The problems of these nodes in {@link #brokenSlots}, with the advice to return the card. */
    static Stream<FoundProblem> advice(List<NodeView> nodes, Set<Slot> broken) {
        return broken.isEmpty()
                ? Stream.empty()
                : nodes.stream()
                        .flatMap(node -> node.problems().stream()
                                .filter(problem -> problem.key().equals(LOST)
                                        && broken.contains(new Slot(node.name(), problem.gpu())))
                                .map(problem -> new FoundProblem(node.id(), returned(problem))));
    }

    /** What to do after this fault is over; empty unless its card has failed in several hosts. */
    public Optional<String> stepAfter(ClusterEvent fault) {
        EventDetails news = fault.news();
        return events.entrySet().stream()
                .filter(card -> card.getValue().stream()
                        .anyMatch(event -> isSuspicious(event)
                                && event.time().equals(fault.time())
                                && event.problem().equals(news.problem())
                                && event.host().equals(news.host())
                                && news.gpus().contains(event.gpu())))
                .filter(card -> suspect(card.getKey()) == Suspect.CARD)
                .findFirst()
                .flatMap(_ -> news.describe())
                .map(text -> returned(text.problem()).describe().action());
    }

    private static Problem returned(Problem problem) {
        return problem.with(NextStep.RMA_REPEATED).since(null);
    }

    private static boolean isSuspicious(CardEvent event) {
        return !event.isMove() && !event.problem().equals(UNCLEAR);
    }

    /** What several faults have in common. */
    public enum Suspect {
        /** The card failed in several hosts. */
        CARD,
        /** Several cards failed in this slot. */
        SLOT,
        /** Not enough is known. */
        NONE
    }
}
