package org.corelink.shared.text;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the word that somebody may have meant. */
public final class KnownWords {
    private static final int MOST_WORDS = 80;

    private KnownWords() {}

    /** A message for a word that is not among the known ones. It names the nearest one, or all of them where none is near. */
    public static String unknown(String word, Collection<String> known) {
        return "\"" + word + "\" isn't recognized. " + hint(word, known);
    }

    /** The nearest known word, or all of them where none is near, as a sentence. */
    public static String hint(String word, Collection<String> known) {
        return nearest(word, known)
                .map(near -> "Did you mean \"" + near + "\"?")
                .orElseGet(() -> "Valid values: " + list(known));
    }

    private static String list(Collection<String> known) {
        int more = known.size() - MOST_WORDS;
        return known.stream().limit(MOST_WORDS).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
    }

    /** The known word that differs least, in at most half of its letters. Capital letters count as small ones. */
    public static Optional<String> nearest(String word, Collection<String> known) {
        String wanted = TypedText.syntax(word).toLowerCase(Locale.ROOT);
        return known.stream()
                .min(Comparator.comparingInt((String each) -> distance(wanted, each.toLowerCase(Locale.ROOT)))
                        .thenComparingInt(each -> Math.abs(each.length() - wanted.length())))
                .filter(near -> distance(wanted, near.toLowerCase(Locale.ROOT)) <= Math.max(1, near.length() / 2));
    }

    /** Letters to change, add or leave out (Levenshtein); at most one for a name and a longer word that begins with it. */
    public static int distance(String word, String name) {
        if (word.startsWith(name) && name.length() > 1) {
            return word.equals(name) ? 0 : 1;
        }
        int[] row = new int[name.length() + 1];
        Arrays.setAll(row, column -> column);
        for (int i = 1; i <= word.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= name.length(); j++) {
                int changed = diagonal + (word.charAt(i - 1) == name.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(changed, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[name.length()];
    }
}
