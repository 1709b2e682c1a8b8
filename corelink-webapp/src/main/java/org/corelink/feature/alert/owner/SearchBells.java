package org.corelink.feature.alert.owner;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.Row;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.Query.QueryResult;
import org.corelink.cluster.search.SearchContext;
import org.corelink.feature.alert.owner.PersonalMessages.Personal;
import org.corelink.feature.alert.rule.AlertSubject;
import org.corelink.shared.PrintableText;
import org.corelink.shared.files.StateFile;

/** The searches of which users want to know the first result. An open page reports it itself. For one thread. */
public final class SearchBells {
    /** Time in which an open page reports the result. Browsers run the timers of hidden pages once a minute. */
    private static final Duration PAGE = Duration.ofSeconds(75);

    private static final Duration LONGEST = Duration.ofDays(30);
    private static final int MOST = 1_000;

    /** Nobody can use up the watches of all others. */
    static final int MAX_PER_USER = 20;

    private static final int MAX_BYTES = 1 << 20;
    private static final int NAMED = 3;

    private final StateFile file;
    private volatile List<Bell> bells;

    /** Since when a search has a result. */
    private final Map<Bell, Instant> found = new HashMap<>();

    /** What a user waits for. */
    private record Bell(Instant since, String user, String query) {
        String line() {
            return since.getEpochSecond() + "\t" + user + "\t" + query + "\n";
        }

        int key() {
            return AlertSubject.hash("bell\n" + line());
        }

        boolean isOf(String otherUser, String otherQuery) {
            return user.equals(otherUser) && query.equals(otherQuery);
        }
    }

    public SearchBells(Path data) {
        file = new StateFile(data.resolve("bells"), MAX_BYTES, "watched searches will be lost after a restart");
        List<String> lines = file.read().lines().toList();
        bells = lines.stream().flatMap(SearchBells::read).toList();
        file.reportDamage(lines.size() - bells.size());
    }

    private static Stream<Bell> read(String line) {
        String[] parts = line.split("\t", -1);
        return parts.length == 3 && parts[0].matches("[0-9]{1,12}")
                ? Stream.of(new Bell(Instant.ofEpochSecond(Long.parseLong(parts[0])), parts[1], parts[2]))
                : Stream.empty();
    }

    /** Whether a user waits for the first result of a search. Any thread. */
    public boolean rings(String user, String query) {
        return bells.stream().anyMatch(bell -> bell.isOf(user, PrintableText.clean(query, Query.MAX_LENGTH)));
    }

    /** The searches that a user watches, the newest first. Any thread. */
    public List<String> watchedBy(String user) {
        return bells.reversed().stream()
                .filter(bell -> bell.user().equals(user))
                .map(Bell::query)
                .toList();
    }

    /** Whether there is room for this watch. Any thread. */
    public boolean hasRoom(String user, String query) {
        return rings(user, query) || (bells.size() < MOST && watchedBy(user).size() < MAX_PER_USER);
    }

    /** Begins or ends to wait for the first result of a search. */
    public void ring(String user, String query, boolean isOn, Moment now) {
        String text = PrintableText.clean(query, Query.MAX_LENGTH);
        remove(bell -> bell.isOf(user, text));
        if (isOn && hasRoom(user, text)) {
            Bell bell = new Bell(Instant.ofEpochSecond(now.time().getEpochSecond()), user, text);
            bells = Stream.concat(bells.stream(), Stream.of(bell)).toList();
        }
        store();
    }

    /** The user knows the result. */
    void onSent(Personal message) {
        if (remove(bell -> bell.key() == message.key())) {
            store();
        }
    }

    private boolean remove(Predicate<Bell> unwanted) {
        List<Bell> rest = bells.stream().filter(unwanted.negate()).toList();
        boolean isChanged = rest.size() < bells.size();
        bells = rest;
        return isChanged;
    }

    private void store() {
        found.keySet().retainAll(bells);
        file.write(bells.stream().map(Bell::line).collect(Collectors.joining()));
    }

    /** Messages about searches that have had a result for {@link #PAGE}. */
    List<Personal> look(ClusterView view, Moment now) {
        if (remove(bell -> bell.since().plus(LONGEST).isBefore(now.time()))) {
            store();
        }
        List<Row> rows = bells.isEmpty() ? List.of() : Row.of(view);
        return bells.stream().flatMap(bell -> look(bell, rows, now)).toList();
    }

    private Stream<Personal> look(Bell bell, List<Row> all, Moment now) {
        List<Row> rows = Query.parse(bell.query()) instanceof QueryResult.Understood(Query query)
                ? all.stream()
                        .filter(query.at(new SearchContext(now.nanos(), bell.user())))
                        .toList()
                : List.of();
        if (rows.isEmpty()) {
            found.remove(bell);
            return Stream.empty();
        }
        Instant since = found.computeIfAbsent(bell, _ -> now.time());
        return since.plus(PAGE).isAfter(now.time()) ? Stream.empty() : Stream.of(message(bell, rows));
    }

    private static Personal message(Bell bell, List<Row> rows) {
        String places = rows.stream()
                .limit(NAMED)
                .map(row -> row.gpu() == null
                        ? row.node().name()
                        : "GPU " + row.gpu().index() + " on " + row.node().name())
                .collect(Collectors.joining(", "));
        String more = rows.size() > NAMED ? " and " + (rows.size() - NAMED) + " more" : "";
        return new Personal(
                bell.user(),
                List.of(bell.key()),
                List.of(),
                "Your search has a match",
                "\"" + bell.query() + "\" now matches " + places + more + ".",
                rows.getFirst().node().id(),
                "?view=gpus&q=" + URLEncoder.encode(bell.query(), StandardCharsets.UTF_8));
    }
}
