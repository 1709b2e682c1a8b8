package org.corelink.cluster.fit;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;

/**
 * The weights of a model.
 *
 * @param bits the average for a parameter, including scales and the parts that aren't quantized
 */
public record Weights(
        double bytes, Source bytesSource, double parameters, Source parametersSource, double bits, Source bitsSource) {
    private static final MathContext THREE_DIGITS = new MathContext(3);

    /** {@code "70.6 billion"}. */
    public String describeParameters() {
        if (parameters < 1e6) {
            return String.format(Locale.ROOT, "%,.0f", parameters);
        }
        boolean isLarge = parameters >= 1e9;
        BigDecimal count = BigDecimal.valueOf(parameters / (isLarge ? 1e9 : 1e6));
        return count.round(THREE_DIGITS).stripTrailingZeros().toPlainString() + (isLarge ? " billion" : " million");
    }

    /** {@code "16"} or {@code "4.9"}. */
    public String describeBits() {
        return String.format(Locale.ROOT, "%.1f", bits).replace(".0", "");
    }
}
