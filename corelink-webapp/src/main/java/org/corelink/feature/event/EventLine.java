package org.corelink.feature.event;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.cluster.history.EventKind;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.corelink.node.Detail;
import org.corelink.shared.EnumWords;
import org.corelink.shared.Impure;
import org.corelink.ui.page.ReaderZone;
import org.corelink.ui.page.node.NodePage;

/**
 * A line of the events page as the page reads it.
 *
 * @param event what it shows
 * @param known whether the cluster still knows the node, so that there is a page about it
 * @param zone of its time
 */
@Impure
public record EventLine(ClusterEvent event, boolean known, ZoneId zone) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);
    private static final DateTimeFormatter EXACT =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS xxx", Locale.ROOT);

    /** Whether events of this kind are protocol details that pages leave out. The dashboard shows limits while they matter. */
    static boolean isInternal(EventKind kind) {
        return kind == EventKind.VERIFIED || kind == EventKind.LIMITED || kind == EventKind.UNLIMITED;
    }

    public long number() {
        return event.number();
    }

    /** Its time to the second, in the zone that the page names. */
    public String time() {
        return TIME.format(event.time().atZone(zone));
    }

    /** Its time to the millisecond, with the offset of the zone. */
    public String exactTime() {
        return EXACT.format(event.time().atZone(zone));
    }

    /** Its time for programs, in UTC. */
    public String isoTime() {
        return event.time().truncatedTo(ChronoUnit.MILLIS).toString();
    }

    /** The word for its kind: name of its icon, and the end of the key of its label. */
    public String kind() {
        return event.news().kind().word();
    }

    /** Key of its label in the message bundle. */
    public String label() {
        return "event." + kind();
    }

    /** Class for the style sheet. */
    public String tone() {
        return EventTone.of(event.news().kind()).styleClass();
    }

    public String node() {
        return event.news().host();
    }

    public String nodeAddress() {
        return NodePage.address(event.news().node());
    }

    /** Why, with the GPUs that it is about, and how often. */
    public String reason() {
        EventDetails news = event.news();
        boolean namesGpus = news.problemKind().isPresent() && !(news.detail() instanceof Detail.Text);
        String before = namesGpus ? "" : gpus(news.gpus());
        String reason = times(news.count()) + news.reason();
        String separator = before.isEmpty() || reason.isEmpty() ? "" : ": ";
        return ReaderZone.localise(before + separator + reason, zone, Instant.now());
    }

    private static String gpus(List<Integer> gpus) {
        return gpus.isEmpty() ? "" : gpus.stream().map(String::valueOf).collect(Collectors.joining(", ", "GPU ", ""));
    }

    private static String times(long count) {
        return count == 1 ? "" : count + " × ";
    }

    /** How an event looks: not only its colour; each kind has its word and its icon too. */
    public enum EventTone {
        /** Something is as it should be again. */
        GOOD,
        /** It needs a look. */
        WARN,
        /** Something does not work. */
        BAD,
        /** It is worth knowing. */
        QUIET;

        public static EventTone of(EventKind kind) {
            return switch (kind) {
                case JOINED, RETURNED, UNLIMITED, GPU_BACK, GPU_COOL, CLOCK_RIGHT, PROBLEM_OVER, VERIFIED -> GOOD;
                case SUSPECT,
                        STALE,
                        NAME_CONFLICT,
                        LIMITED,
                        GPU_ERROR,
                        GPU_HOT,
                        CLOCK_OFF,
                        PROBLEM,
                        RUN_FAILED,
                        DATAGRAMS_REJECTED -> WARN;
                case DOWN, GPU_LOST -> BAD;
                case LEFT, REMOVED, RENAMED, RESTARTED, REFUTED, KEY_ROTATED -> QUIET;
            };
        }

        /** The kinds that need somebody. */
        static Set<EventKind> trouble() {
            return Arrays.stream(EventKind.values())
                    .filter(kind -> of(kind) == WARN || of(kind) == BAD)
                    .collect(Collectors.toUnmodifiableSet());
        }

        /** Its name in the style sheet. */
        public String styleClass() {
            return EnumWords.of(this);
        }
    }
}
