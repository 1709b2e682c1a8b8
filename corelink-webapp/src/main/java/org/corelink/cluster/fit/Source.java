package org.corelink.cluster.fit;

/**
 * Where a value of an estimate comes from.
 *
 * @param detail what it was read from, or what the guess is based on
 */
public record Source(boolean isRead, String detail) {
    public static Source read(String from) {
        return new Source(true, from);
    }

    public static Source guessed(String basis) {
        return new Source(false, basis);
    }

    /** {@code "read from config.json"} or {@code "guessed: the default"}. */
    public String describe() {
        return (isRead ? "read from " : "guessed: ") + detail;
    }
}
