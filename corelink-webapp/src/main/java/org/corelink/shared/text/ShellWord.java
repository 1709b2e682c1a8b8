package org.corelink.shared.text;

/** Texts as words of a shell command, so that a printed command works when it is pasted. */
public final class ShellWord {
    private ShellWord() {}

    /** The text itself, or in quotes if a shell would read it in another way. */
    public static String of(Object text) {
        String word = text.toString();
        return word.matches("[A-Za-z0-9_@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
