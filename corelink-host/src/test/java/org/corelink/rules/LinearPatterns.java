package org.corelink.rules;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The time of a regular expression grows no faster than the text. Otherwise, a file or a request of 1 MB keeps a thread busy for hours.
 * Each pattern reads texts that it nearly matches, with a part that is repeated, and the letters that it reads are counted.
 */
final class LinearPatterns {
    private static final int TEXTS = 300;
    private static final int LENGTH = 200;
    private static final int LONGEST_PART = 12;

    /** Letters that each letter of a short text costs at most. */
    private static final int USUAL = 10;

    /** What four times the length costs: 4 times as much in linear time, and 16 times in quadratic time. */
    private static final int MOST_GROWTH = 9;

    private static final List<String> ENDS = List.of("", "\0", "\n\0", "\"", ">", "x");

    /** Many classes use the same pattern. */
    private static final Map<Key, Optional<String>> SLOW_TEXTS = new ConcurrentHashMap<>();

    private record Key(String pattern, int flags, boolean isSearched) {
        static Key of(PatternUse use) {
            return new Key(use.pattern().pattern(), use.pattern().flags(), use.isSearched());
        }
    }

    private LinearPatterns() {}

    static ArchCondition<JavaClass> only() {
        return new ArchCondition<>("use patterns whose time grows no faster than the text") {
            @Override
            public void check(JavaClass subject, ConditionEvents events) {
                for (PatternUse use : PatternUse.in(PossessiveGroups.content(subject))) {
                    SLOW_TEXTS
                            .computeIfAbsent(Key.of(use), _ -> slowText(use))
                            .ifPresent(text -> events.add(SimpleConditionEvent.violated(
                                    subject,
                                    subject.getFullName() + " reads texts such as \"" + text
                                            + "\" again and again, by the pattern " + use.pattern())));
                }
            }
        };
    }

    private static Optional<String> slowText(PatternUse use) {
        Random random = new Random(52);
        return Stream.generate(() -> SampleText.of(use.pattern(), random))
                .limit(TEXTS)
                .filter(sample -> !sample.isEmpty())
                .map(sample -> RepeatedPart.of(sample, random))
                .filter(text -> text.isSlow(use))
                .map(text -> text.ofLength(1))
                .findFirst();
    }

    private record RepeatedPart(String begin, String part, String end) {
        static RepeatedPart of(String sample, Random random) {
            int from = random.nextInt(sample.length());
            int to = from + 1 + random.nextInt(Math.min(sample.length() - from, LONGEST_PART));
            String end = random.nextBoolean() ? sample.substring(to) : ENDS.get(random.nextInt(ENDS.size()));
            return new RepeatedPart(sample.substring(0, from), sample.substring(from, to), end);
        }

        String ofLength(int length) {
            return begin + part.repeat(length / part.length() + 1) + end;
        }

        boolean isSlow(PatternUse use) {
            long usual = lettersRead(use, ofLength(LENGTH));
            return usual > USUAL * LENGTH && lettersRead(use, ofLength(4 * LENGTH)) > MOST_GROWTH * usual;
        }
    }

    private static long lettersRead(PatternUse use, String text) {
        long[] count = {0};
        use.apply(new CharSequence() {
            @Override
            public char charAt(int place) {
                count[0]++;
                return text.charAt(place);
            }

            @Override
            public int length() {
                return text.length();
            }

            @Override
            public CharSequence subSequence(int from, int to) {
                return text.subSequence(from, to);
            }

            @Override
            public String toString() {
                return text;
            }
        });
        return count[0];
    }
}
