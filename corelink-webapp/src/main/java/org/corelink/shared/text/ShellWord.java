package org.corelink.shared.text;

import java.util.regex.Pattern;

/** Texts as words of a shell command, so that a printed command works when it is pasted. */
public final class ShellWord {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_@%+=:,./-]++");

    private ShellWord() {}

    /** The text itself, or in quotes if a shell would read it in another way. */
    public static String of(Object text) {
        String word = text.toString();
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
