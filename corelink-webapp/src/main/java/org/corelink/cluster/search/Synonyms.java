package org.corelink.cluster.search;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.cluster.search.Criterion.OfKeyword;

/** Everyday words for conditions, such as "held" and "shut down". Each also finds names that contain it. */
final class Synonyms {
    /** Those that are offered as completions and corrections. */
    static final List<String> COMPLETED = List.of(
            "alert",
            "allocated",
            "encrypted",
            "healthy",
            "held",
            "online",
            "queued",
            "sleeping",
            "throttled",
            "unencrypted");

    private static final String END = "(?=[,;]?(?!\\S))(?!\\s*(?:[:=<>≠≥≤]|!=))";

    private static final List<Entry> ENTRIES = Stream.concat(
                    Stream.of(
                            of(Keyword.IDLE, "allocated but idle|held|holding|hogging|wasted"),
                            of(Keyword.PROBLEM, "needs? attention|alerts?|alerting|firing|unhealthy|errors?|issues?"),
                            of(Keyword.STALLED, "hung|hanging|frozen|stalls?|deadlock(?:ed)?"),
                            of(Keyword.WAITING, "queued?|pending"),
                            of(Keyword.BUSY, "in[ -]use|used|running|active|occupied|jobs?"),
                            of(Keyword.RESERVED, "reservations?|booked"),
                            of(Keyword.LOST, "(?:fell|fallen) off the bus"),
                            of(Keyword.ALLOCATED, "alloc(?:ated)?|taken"),
                            of(Keyword.HEALTHY, "healthy|ok"),
                            of(Keyword.CRITICAL, "critical"),
                            of(Keyword.WARNING, "warnings?"),
                            of(Keyword.THROTTLED, "throttl(?:ed|ing)"),
                            of(Keyword.OOM, "oom(?:[ -]?kill(?:ed|s)?)?|out[ -]of[ -]memory"),
                            of(Keyword.FAILED, "fail(?:ed|ing|ures?)|crashed"),
                            of(Keyword.ENCRYPTED, "encrypted|sealed"),
                            of(Keyword.UNENCRYPTED, "unencrypted|unsealed")),
                    """
                    state=online       online|up
                    state=unreachable  unresponsive|not responding
                    state=shutdown     shut[ -]?down|powered off|stopped
                    state=sleeping     sleeping|asleep|suspended
                    state=stale        stale
                    state=suspect      suspect
                    label:maintenance  drain(?:ed|ing)?|maint|cordoned
                    problem=xid        xid(?: errors?)?
                    problem=memory     ecc(?: errors?)?
                    problem=disk       disk full|full disks?|low disk(?: space)?
                    util>=80           high (?:gpu )?(?:util|utili[sz]ation|usage|load)
                    util<20            low (?:gpu )?(?:util|utili[sz]ation|usage|load)|under-?utili[sz]ed|underused
                    temp>=80           high temp(?:erature)?
                    mem>=90%           high (?:vram|memory)(?: usage)?|(?:vram|memory) full
                    """.lines().map(Synonyms::ofLine))
            .toList();

    private Synonyms() {}

    /** Reads a condition in the usual syntax. */
    @FunctionalInterface
    private interface Meaning {
        Criterion read() throws QueryException;
    }

    private record Entry(Pattern words, Meaning meaning) {
        Entry(String words, Meaning meaning) {
            this(Pattern.compile("(?:" + words + ")" + END, Pattern.CASE_INSENSITIVE), meaning);
        }
    }

    private static Entry of(Keyword keyword, String words) {
        return new Entry(words, () -> new OfKeyword(keyword));
    }

    private static Entry ofLine(String line) {
        String condition = line.substring(0, line.indexOf(' '));
        return new Entry(line.substring(condition.length()).strip(), () -> QueryReader.single(condition));
    }

    /** The synonym that starts at this character. Its text has the same length as in the query. */
    static Optional<Criterion.Synonym> at(String text, int place) throws QueryException {
        for (Entry entry : ENTRIES) {
            Matcher words = entry.words.matcher(text).region(place, text.length());
            if (words.lookingAt()) {
                return Optional.of(new Criterion.Synonym(words.group().toLowerCase(Locale.ROOT), entry.meaning.read()));
            }
        }
        return Optional.empty();
    }

    static boolean contains(String word) {
        return ENTRIES.stream().anyMatch(entry -> entry.words.matcher(word).matches());
    }
}
