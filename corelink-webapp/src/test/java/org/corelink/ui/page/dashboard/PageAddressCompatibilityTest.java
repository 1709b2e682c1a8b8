package org.corelink.ui.page.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.AbstractMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterState;
import org.corelink.cluster.history.EventRecorder;
import org.corelink.cluster.history.ReadingRecorder;
import org.corelink.cluster.history.metric.HistorySize;
import org.corelink.cluster.history.metric.ReadingStore;
import org.corelink.cluster.search.SearchContext;
import org.corelink.compatibility.ReleasedInterface;
import org.corelink.feature.event.EventSearch;
import org.corelink.gossip.GossipCounters;
import org.corelink.gossip.Mode;
import org.corelink.gossip.NodeId;
import org.corelink.node.RecentViewers;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.ConsoleGossip;
import org.corelink.ui.page.node.LastValues;
import org.corelink.ui.page.node.NodePage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Bookmarks and shared addresses of each release lead to the same page today. */
class PageAddressCompatibilityTest {
    private static final String FILE = "pages.txt";

    /** Only the container shows it. */
    private static final String ERROR_PAGE = "error.xhtml";

    @Test
    void pagesAndTheirParametersAreKept() throws Exception {
        ReleasedInterface.assertKept(FILE, facts(pages()));
    }

    @Test
    void removedPageIsReportedAndAnAddedOnePasses() throws Exception {
        Set<String> pages = pages();
        pages.remove("/about.xhtml");
        pages.add("/added.xhtml");
        assertThat(ReleasedInterface.missing(FILE, facts(pages))).containsExactly("/about.xhtml");
    }

    private static Set<String> pages() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/main/webapp"))) {
            Set<String> pages = new TreeSet<>();
            files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".xhtml") && !name.equals(ERROR_PAGE))
                    .forEach(name -> pages.add("/" + name));
            return pages;
        }
    }

    private static Set<String> facts(Set<String> pages) {
        Set<String> facts = new TreeSet<>(pages);
        ClusterSearch.of(name -> read(facts, "/cluster.xhtml", name), new SearchContext(0, null));
        EventSearch.of(new RecordingParameters(facts), ZoneOffset.UTC, Instant.EPOCH);
        readNodePage(facts);
        return facts;
    }

    private static Optional<String> read(Set<String> facts, String page, Object parameter) {
        facts.add(page + "?" + parameter);
        return Optional.empty();
    }

    private static void readNodePage(Set<String> facts) {
        HttpServletRequest request = (HttpServletRequest) Proxy.newProxyInstance(
                HttpServletRequest.class.getClassLoader(),
                new Class<?>[] {HttpServletRequest.class},
                (_, _, arguments) -> read(facts, "/machine.xhtml", arguments[0]).orElse(null));
        Console console = new Console();
        console.add(
                ClusterState.class,
                new ClusterState(new NodeId("a"), "a", Mode.OPEN, Clock.systemUTC(), _ -> Optional.empty(), _ -> {}));
        console.add(
                EventRecorder.class,
                new EventRecorder(List.of(), Clock.systemUTC(), console::view, () -> GossipCounters.ZERO));
        console.add(ReadingRecorder.class, new ReadingRecorder(Clock.systemUTC(), console::view, _ -> List.of()));
        console.add(
                ReadingStore.class, new ReadingStore(Path.of(""), HistorySize.NONE, Clock.systemUTC(), console::view));
        console.add(ConsoleGossip.class, new ConsoleGossip(Mode.OPEN, 1, List.of(), false));
        console.add(RecentViewers.class, new RecentViewers(0));
        var _ = new NodePage(console, request, new LastValues(console));
    }

    /** Parameters of the page of events, none of which is given. */
    private static final class RecordingParameters extends AbstractMap<String, String[]> {
        private final Set<String> facts;

        RecordingParameters(Set<String> facts) {
            this.facts = facts;
        }

        @Override
        public String @Nullable [] get(Object name) {
            read(facts, "/events.xhtml", name);
            return null;
        }

        @Override
        public Set<Map.Entry<String, String[]>> entrySet() {
            return Set.of();
        }
    }
}
