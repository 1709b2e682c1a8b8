package org.corelink.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Writes a text that a regular expression matches, or nearly. It prefers one letter where several are possible, because a pattern takes
 * long where two of its parts match the same.
 */
final class SampleText {
    private static final String LETTERS = "\t\nä"
            + IntStream.rangeClosed(' ', '~').mapToObj(Character::toString).collect(Collectors.joining());

    /** Places in a text, and former groups. */
    private static final Pattern EMPTY = Pattern.compile("[$^]|\\\\(?:[bBAzZG0-9]|k<[^>]*+>)");

    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:[pP]\\{[^}]*+}|x..|u....|.)");
    private static final Pattern GROUP_KIND = Pattern.compile("\\((?:\\?(?:<?[!=]|>|<[A-Za-z]++>|[a-zA-Z]*+:?))?");
    private static final Pattern TIMES = Pattern.compile("(?:([*+?])|\\{([0-9]++)(,)?[0-9]*+})[+?]?");
    private static final int MORE_TIMES = 2;

    private static final Map<String, String> POSSIBLE = new ConcurrentHashMap<>();

    private final String pattern;
    private final Random random;
    private final String preferred;
    private int at;

    private SampleText(String pattern, Random random) {
        this.pattern = pattern;
        this.random = random;
        preferred = any(LETTERS);
    }

    static String of(Pattern pattern, Random random) {
        return new SampleText(pattern.pattern(), random).alternatives();
    }

    private String any(String letters) {
        return String.valueOf(letters.charAt(random.nextInt(letters.length())));
    }

    private boolean isNext(String text) {
        return pattern.startsWith(text, at);
    }

    /** What follows in this form; empty if nothing does. */
    private String next(Pattern form) {
        var next = form.matcher(pattern).region(at, pattern.length());
        if (!next.lookingAt()) {
            return "";
        }
        at = next.end();
        return next.group();
    }

    private String alternatives() {
        List<String> all = new ArrayList<>(List.of(sequence()));
        while (isNext("|")) {
            at++;
            all.add(sequence());
        }
        return all.get(random.nextInt(all.size()));
    }

    private String sequence() {
        StringBuilder text = new StringBuilder();
        while (at < pattern.length() && !isNext("|") && !isNext(")")) {
            int begin = at;
            String part = part();
            int times = times();
            int end = at;
            for (int i = 0; i < times; i++) {
                text.append(part);
                at = begin;
                part = part();
            }
            at = end;
        }
        return text.toString();
    }

    private boolean isNextOneOf(String signs) {
        return at < pattern.length() && signs.indexOf(pattern.charAt(at)) >= 0;
    }

    private int times() {
        if (!isNextOneOf("*+?{")) {
            return 1;
        }
        var times = TIMES.matcher(next(TIMES));
        if (!times.matches()) {
            return 1;
        }
        if (times.group(2) != null) {
            return Integer.parseInt(times.group(2)) + (times.group(3) == null ? 0 : random.nextInt(MORE_TIMES + 1));
        }
        return times.group(1).equals("?")
                ? random.nextInt(2)
                : random.nextInt(MORE_TIMES + 1) + (times.group(1).equals("+") ? 1 : 0);
    }

    private String part() {
        if (isNext("(")) {
            return group();
        }
        if (isNextOneOf("$^\\") && !next(EMPTY).isEmpty()) {
            return "";
        }
        int begin = at;
        if (isNext("[")) {
            skipClass();
        } else if (!isNext("\\") || next(ESCAPE).isEmpty()) {
            at++;
        }
        String possible = POSSIBLE.computeIfAbsent(pattern.substring(begin, at), SampleText::matching);
        return possible.isEmpty() || (possible.contains(preferred) && random.nextInt(5) > 0)
                ? preferred
                : any(possible);
    }

    private static String matching(String letter) {
        return LETTERS.chars()
                .mapToObj(Character::toString)
                .filter(Pattern.compile(letter).asMatchPredicate())
                .collect(Collectors.joining());
    }

    private void skipClass() {
        int depth = 0;
        do {
            char sign = pattern.charAt(at);
            at += sign == '\\' ? 2 : 1;
            if (sign == '[') {
                depth++;
                at += isNext("^") ? 1 : 0;
                // Here, a bracket is a letter.
                at += isNext("]") ? 1 : 0;
            } else if (sign == ']') {
                depth--;
            }
        } while (depth > 0);
    }

    private String group() {
        String kind = next(GROUP_KIND);
        if (isNext(")") && kind.length() > 1) {
            // Only flags.
            at++;
            return "";
        }
        String text = alternatives();
        at++;
        return kind.endsWith("!") ? "" : text;
    }
}
