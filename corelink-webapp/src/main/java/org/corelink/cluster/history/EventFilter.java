package org.corelink.cluster.history;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.cluster.health.ProblemText;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.cluster.history.EventLog.EventDetails;

/**
 * Which events somebody wants to see. Text is compared without regard to case.
 *
 * @param kinds of one of these kinds; empty for all
 * @param node of the node with this id, or with this in its name; empty for all
 * @param text with each of its words in the reason, the name, the number of a GPU or the word for the kind; empty for all
 * @param from not earlier
 * @param to not later
 */
public record EventFilter(
        Set<EventKind> kinds, String node, String text, Optional<Instant> from, Optional<Instant> to) {
    public static final EventFilter ALL = new EventFilter(Set.of(), "", "", Optional.empty(), Optional.empty());

    public EventFilter {
        kinds = Set.copyOf(kinds);
    }

    /** The events that pass, the newest first. */
    public List<ClusterEvent> of(EventLog log) {
        return log.events().reversed().stream().filter(this::admits).toList();
    }

    public boolean admits(ClusterEvent event) {
        EventDetails news = event.news();
        return (kinds.isEmpty() || kinds.contains(news.kind()))
                && (node.isEmpty() || news.node().value().equals(node) || contains(news.host(), node))
                && isFound(news)
                && from.map(earliest -> !event.time().isBefore(earliest)).orElse(true)
                && to.map(latest -> !event.time().isAfter(latest)).orElse(true);
    }

    private boolean isFound(EventDetails news) {
        String gpus = news.gpus().stream().map(gpu -> " GPU " + gpu).collect(Collectors.joining());
        String whole = String.join(
                " ",
                news.host() + gpus,
                news.kind().word(),
                news.reason(),
                news.describe().map(ProblemText::cause).orElse(""),
                news.storedText());
        return text.isEmpty() || Arrays.stream(text.split("\\s+")).allMatch(word -> contains(whole, word));
    }

    private static boolean contains(String whole, String part) {
        return whole.toLowerCase(Locale.ROOT).contains(part.toLowerCase(Locale.ROOT));
    }

    /**
     * As many of a list of events as one page shows. It starts below a number and not at a place in the list, so that it
     * stays the same while newer events come.
     *
     * @param events the newest first
     * @param total how many there are in the list
     * @param newer how many of these are newer than the first one shown
     * @param size most that one page shows
     * @param before the numbers of all that could be shown are below this one; empty for the newest
     */
    public record EventSlice(List<ClusterEvent> events, int total, int newer, int size, OptionalLong before) {
        public EventSlice {
            events = List.copyOf(events);
        }

        /** The first {@code size} events of {@code wanted}, newest first, with a number below {@code before}. */
        public static EventSlice of(List<ClusterEvent> wanted, OptionalLong before, int size) {
            List<ClusterEvent> shown = wanted.stream()
                    .filter(event -> before.isEmpty() || event.number() < before.getAsLong())
                    .toList();
            int newer = wanted.size() - shown.size();
            return new EventSlice(shown.subList(0, Math.min(size, shown.size())), wanted.size(), newer, size, before);
        }

        /** Where the slice after this one starts, with older events; empty if there are none. */
        public OptionalLong older() {
            return newer + events.size() < total
                    ? OptionalLong.of(events.getLast().number())
                    : OptionalLong.empty();
        }

        /** Whether newer events than these are in the list. */
        public boolean hasNewer() {
            return newer > 0;
        }
    }
}
