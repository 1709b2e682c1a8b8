package org.corelink.cluster.search;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Usual phrases for conditions, such as "two", "40 GB" and "GPU 3". */
enum Phrase {
    /** Says where the GPUs are that are counted; conditions always apply to the GPUs of a node. */
    ON_ONE_NODE("(?:on|per|in) (?:1|one|a|each|the same|a single) (?:node|host|machine|server)", ""),
    /** The search finds nothing but GPUs. */
    GPUS(
            "gpus|cards|(?:one|any)(?="
                    + " (?:free|available|gpu|card)\\b)|(?<=\\b(?:free|available|idle|busy|lost|broken|gi?b)"
                    + " )(?:gpu|card)|(?<=\\A[0-9]{1,2} )(?:gpu|card)(?! [#0-9])",
            ""),
    /** {@code gpu type h100}. */
    GPU_TYPE("gpu[ _-]type (?:is )?" + Phrase.NAME, "model:"),
    /** "GPU" as a noun in a sentence, not as part of a name: {@code a gpu with 40 gb}, {@code h100 gpu}. */
    NOUN(
            "(?:gpu|card)(?= (?:with|that|which|having|has|is|are|free|available|idle|on|in(?! use)|for(?! [0-9]))\\b|"
                + " [0-9]{1,4}\\+?"
                + " ?(?:gi?b?|gigs?)\\b)|(?<=\\b(?:an?|any|one|single|which|what|my|[a-z]{1,2}[0-9]{1,4}[a-z]?|[0-9]{1,3}g(?:i?b)?|[2-9]0[5-9]0)"
                + " )(?:gpu|card)(?! [#0-9]| no\\b| (?:type|temp|util|mem|power))"
                + "|nodes|hosts|machines|servers|(?:node|host|machine|server)(?="
                + " (?:with|that|which|having|has|is|can)\\b)|(?<=\\b(?:an?|any|which|what|free|available)"
                + " )(?:node|host|machine|server)(?!"
                + " [0-9])|(?<=\\b(?:stalled|stuck|hung|hanging|queued|pending|waiting|failed|crashed|oom)"
                + " )jobs?|(?:jobs?|training)(?= (?:is |are )?(?:stalled|stuck|hung|hanging|queued|pending|waiting|in"
                + " (?:the )?queue)\\b)",
            ""),
    /** {@code who is using gpu 3}, {@code show me}, {@code I need}. */
    QUESTION(
            "(?:(?:show|give|find|get|tell) me|i (?:need|want)|looking for|who(?:'s| is| are)?"
                + " (?:using|uses|on|has)|how many|(?:are|is)"
                + " there|what's|where's|show|list|find|need|which|what|where|why|who|all|the|any|that|has|have|having|does|do|on|in(?!"
                + " use\\b)|a single|an?(?="
                + " (?:(?:gpu|card|node|host|machine|server|free|available|idle)(?!\\S)|rtx|[a-z]{1,2}[0-9]|[0-9]{4}|[0-9.]{1,5}"
                + " ?(?:b|gi?b?)\\b)))(?= \\S)|(?<=\\S )right now|(?<=\\S )currently",
            ""),
    /** {@code anna's jobs}. */
    POSSESSIVE(Phrase.NAME + "'s (?:jobs?|gpus?|process(?:es)?)", "user="),
    /** {@code job 4711}. */
    JOB("job #?([0-9][0-9_]{0,15})", "job:"),
    /** {@code user anna}. */
    USER("user (?!or\\b|and\\b)" + Phrase.NAME, "user:"),
    /** {@code 0% utilization}. */
    UTILIZATION("([0-9]{1,3}) ?% (?:gpu )?(?:util|utili[sz]ation|usage|load)", "util="),
    /** {@code hotter than 80}, {@code over 80°C}. */
    TEMPERATURE(
            "hotter than ([0-9]{2,3})(?: ?(?:°c?|c|degrees))?|(?:over|above) ([0-9]{2,3}) ?(?:°c?|c|degrees)", "temp>"),
    /** {@code reserved by ben}, {@code used by ben}. Before "me", the word "by" has no meaning. */
    RESERVED_BY("reserved (?:by|for) " + Phrase.NAME, "reserved="),
    USED_BY("(?:used|in use) by " + Phrase.NAME, "user="),
    /** Words of a question, beside other words: {@code is ws5 free now}. The last word can be the beginning of a name. */
    FILLER(Phrase.FILLERS, ""),
    /** Stands before an amount. */
    WITH(
            "(?:with )?(?:at least|min)(?= [0-9])|(?:with )?(?:more than|over|>=?|≥)(?= [0-9.,]+ ?gi?b\\b)"
                    + "|with(?= \\S)",
            ""),
    /** {@code 20 GB free memory}, also on a busy GPU. */
    FREE_MEMORY(
            "[>≥]?=? ?" + Phrase.GB + " (?:of )?(?:(?:free|available) " + Phrase.MEMORY + "|" + Phrase.MEMORY + " free)"
                    + "|(?:free|available) " + Phrase.MEMORY + " " + Phrase.GB,
            "memfree>="),
    /** {@code 40 GB}. Many models end with such a word, so {@code 40GB} alone finds these. */
    SIZE(
            "[>≥]?=? ?(?:" + Phrase.GB + " (?:of )?" + Phrase.MEMORY
                    + "|([0-9]{1,4}(?:[.,][0-9])?)\\+? (?:gi?b|gigs?)\\+?"
                    + "|([0-9]{1,4}(?:[.,][0-9])?)\\+?(?:gi?b|gigs?|g)\\+?(?:(?=.* (?:free|available|gpus?|cards?)\\b)"
                    + "|(?<=\\b(?:free|available|gpus?|cards?)\\b.{0,99})"
                    + "|(?<=(?:least|min|than|over|with|[>≥]=?) ?[0-9.,]{1,6}gi?b)))",
            "memall>="),
    /** {@code 2xH200}. */
    COUNT_AND_MODEL("([0-9]{1,2})[x×](?=[a-z]{1,3}[0-9]{2,4}[a-z]{0,2}(?!\\S))", "free>=", ""),
    /** {@code 2x}, {@code two}, {@code 2 or more}, {@code 2 H200}. Any other number counts GPUs only as the first word. */
    COUNT(
            "(?:([0-9]{1,2}) ?[x×+]|(?<=\\A|\\b(?:or|least|min|need|want|with|has|have|me|find|there|for)"
                    + " )([0-9]{1,2})(?= or more\\b|"
                    + Phrase.OTHER_WORD
                    + "(?:[^|]* )?(?:free|available|gpus?|cards?)\\b"
                    + "| (?:[a-z]{1,2}[0-9]{1,4}[a-z]{0,2}|[2-9]0[5-9]0|[rg]tx|tesla|nvidia|amd)\\b)"
                    + "|(two|three|four|five|six|seven|eight))(?: or more)?|(?<=\\S )[x×] ?([2-8])",
            "free>="),
    /** The address of a console, which finds its host: {@code https://ws1:8443/}, {@code ws1:8443}. */
    CONSOLE(
            "(?:https?://)((?:[0-9]+\\.){3}[0-9]+|[\\w-]+)[\\w.-]*(?::[0-9]+)?(?:/\\S*)?"
                    + "|((?:[0-9]+\\.){3}[0-9]+|[A-Za-z][A-Za-z-]*[0-9-][\\w-]*)(?:\\.[\\w.-]+)?:[0-9]{4,5}/?",
            ""),
    /** {@code GPU 3}. */
    GPU("gpu (?:#|no\\.? )?([0-9]{1,2})", "gpu=");

    private static final String GB = "([0-9]{1,4}(?:[.,][0-9])?)\\+? ?(?:gi?b|gigs?|g)\\+?";
    private static final String NAME = "(?!me(?!\\S))([\\p{L}\\p{N}_][\\p{L}\\p{N}_.@/-]{0,63})";
    private static final String FILLERS =
            "(?:of|by|is|are|now)(?= \\S)|(?<=reserved )for(?= me(?!\\S))|(?<=\\S )now|used(?= by me(?!\\S))";
    private static final String MEMORY = "(?:gpu )?(?:vram|memory|ram|mem)";

    /** After a number: a word that is no unit. */
    private static final String OTHER_WORD = " (?!(?:[kmgt]i?b|gigs?|g|%|°c?|k?w|watts?|[hdsm]|min|hours?|days?)\\b)";

    /** Neither within a word, nor before an operator. */
    private static final String END = "(?!\\S)(?!\\s*(?:[:=<>≠≥≤]|!=))";

    private static final String GIGABYTES = "GB";
    private static final String[] NUMBERS = {"two", "three", "four", "five", "six", "seven", "eight"};

    private final Pattern pattern;
    private final String condition;

    Phrase(String pattern, String condition) {
        this(pattern, condition, END);
    }

    Phrase(String pattern, String condition, String end) {
        this.pattern = Pattern.compile("(?:" + pattern + ")" + end, Pattern.CASE_INSENSITIVE);
        this.condition = condition;
    }

    /**
     * A phrase in a query.
     *
     * @param condition in the usual form; empty for words without a meaning
     * @param end index of the character behind it
     */
    record Found(String condition, int end) {}

    /** Whether a word has no meaning beside other words. */
    static boolean isFiller(String word) {
        return Stream.of(FILLER, QUESTION, WITH)
                .anyMatch(phrase -> phrase.find(word + " x", 0).isPresent());
    }

    /** The phrase that begins at this character. */
    static Optional<Found> at(String text, int place) {
        return Arrays.stream(values())
                .flatMap(phrase -> phrase.find(text, place).stream())
                .findFirst();
    }

    private Optional<Found> find(String text, int place) {
        Matcher matcher = pattern.matcher(text)
                .region(place, text.length())
                .useTransparentBounds(true)
                .useAnchoringBounds(false);
        return matcher.lookingAt()
                ? Optional.of(new Found(condition + value(matcher), matcher.end()))
                : Optional.empty();
    }

    private String value(MatchResult found) {
        String written = Stream.iterate(1, group -> group <= found.groupCount(), group -> group + 1)
                .map(found::group)
                .filter(group -> group != null)
                .findFirst()
                .orElse("");
        if (!EnumSet.of(SIZE, FREE_MEMORY, COUNT).contains(this)) {
            return written;
        }
        int word = Arrays.asList(NUMBERS).indexOf(written.toLowerCase(Locale.ROOT));
        return (word < 0 ? written.replace(',', '.') : Integer.toString(word + 2))
                + (this == SIZE || this == FREE_MEMORY ? GIGABYTES : "");
    }
}
