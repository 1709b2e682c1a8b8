package org.corelink.cluster.history.metric;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How much disk space the stored readings may take.
 *
 * @param megabytes 0 stores nothing
 */
public record HistorySize(int megabytes) {
    /** A month of 254 nodes with 8 GPUs each needs about half of it. */
    public static final HistorySize DEFAULT = new HistorySize(1_000);

    public static final HistorySize NONE = new HistorySize(0);

    /** Possible texts, for messages. */
    public static final String POSSIBLE = "0, or 10MB to 1000GB, such as 500MB";

    /** After a comma or point, three digits could be decimals or thousands. */
    private static final Pattern TEXT =
            Pattern.compile("([0-9]{1,7}(?:[.,][0-9]{1,2})?)\\h*([MGT])B?", Pattern.CASE_INSENSITIVE);

    private static final int LEAST = 10;
    private static final int MOST = 1_000_000;
    private static final Map<String, Integer> MEGABYTES = Map.of("M", 1, "G", 1_000, "T", 1_000_000);
    private static final long BYTES_PER_MEGABYTE = 1_000_000;

    /**
     * Reads a size such as {@code 500MB}, {@code 1.5 GB} or {@code 1,5 gb}.
     *
     * @throws IllegalArgumentException if it is none
     */
    public static HistorySize parse(String text) {
        if (text.equals("0")) {
            return NONE;
        }
        Matcher parts = TEXT.matcher(text);
        if (parts.matches()) {
            double size = Double.parseDouble(parts.group(1).replace(',', '.'));
            long number = Math.round(size * MEGABYTES.get(parts.group(2).toUpperCase(Locale.ROOT)));
            if (number >= LEAST && number <= MOST) {
                return new HistorySize((int) number);
            }
        }
        throw new IllegalArgumentException("'" + text + "' must be " + POSSIBLE);
    }

    boolean isNone() {
        return megabytes == 0;
    }

    long bytes() {
        return megabytes * BYTES_PER_MEGABYTE;
    }

    @Override
    public String toString() {
        return isNone() ? "0" : megabytes + "MB";
    }
}
