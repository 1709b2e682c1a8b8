package org.corelink.shared.text;

/** A number with its noun, such as "1 GPU" or "2 GPUs". */
public final class Plural {
    private Plural() {}

    public static String counted(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
