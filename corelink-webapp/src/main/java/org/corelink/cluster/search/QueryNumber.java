package org.corelink.cluster.search;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.cluster.Meaning.Amount;
import org.corelink.cluster.Quantity;
import org.corelink.node.gpu.Unit;

/**
 * A number as somebody wrote it.
 *
 * @param number with the decimals that were written
 * @param symbol of its unit; empty if none was written
 * @param factor from that unit to the one in which the console counts
 */
record QueryNumber(BigDecimal number, String symbol, double factor) {
    /** The symbol of a share of a whole. */
    static final String SHARE = "%";

    /** In the usual unit. */
    static QueryNumber of(BigDecimal number, Unit unit) {
        return new QueryNumber(number, "", unit.usual().factor());
    }

    double value() {
        return number.doubleValue() * factor;
    }

    /** Half of the last digit that was written: 24 GiB is everything that rounds to 24. */
    private double halfDigit() {
        return Math.scalb(BigDecimal.ONE.movePointLeft(number.scale()).doubleValue(), -1) * factor;
    }

    /** The least value that rounds to it. */
    double least() {
        return value() - halfDigit();
    }

    /** Whether a value rounds to it. */
    boolean isAbout(double value) {
        return Math.abs(value - value()) <= halfDigit();
    }

    /** Whether it was written as a percentage where the column counts in another unit. */
    boolean isShareOf(Unit unit) {
        return symbol.equals(SHARE) && unit != Unit.PERCENT;
    }

    /** The same size as tables show it, in powers of 1,024; empty unless it was written in powers of ten. */
    Optional<String> asShown() {
        return symbol.matches("[MGT]B") ? Optional.of(Quantity.gib(Math.round(value())) + " GB") : Optional.empty();
    }

    /** Explains {@link #asShown}. */
    Optional<String> conversion() {
        return asShown()
                .map(shown -> "Note: In a search, " + symbol + " is a power of ten, so " + this + " is shown as "
                        + shown + ". To compare with the shown values, leave out the unit.");
    }

    @Override
    public String toString() {
        return number.toPlainString() + symbol;
    }

    /** Reads numbers with their units: {@code 80}, {@code 20GiB}, {@code -1.5 ms}. */
    static final class QueryNumberReader {
        private static final String NUMBER = "[+-]?[0-9]{1,12}(?:[.,][0-9]{1,6})?";
        private static final Pattern PLAIN = Pattern.compile(NUMBER);
        private static final Pattern FORM = Pattern.compile("\\s*(" + NUMBER + ")\\s*(.*)", Pattern.DOTALL);
        private static final Pattern THOUSANDS = Pattern.compile("[+-]?[1-9][0-9]{0,2}[.,][0-9]{3}");

        /** From this size, three decimals are a usual precision: 1.024 GiB. */
        private static final int LARGE_UNIT = 1_000;

        private static final Unit.Symbol SHARE = new Unit.Symbol(QueryNumber.SHARE, 1);

        /** Units as words, in the singular. */
        private static final Map<String, String> WORDS = Map.of(
                "watt", "W",
                "degree", "°C",
                "celsius", "°C",
                "percent", QueryNumber.SHARE,
                "second", "s",
                "minute", "min",
                "hour", "h",
                "day", "d",
                "week", "w");

        private QueryNumberReader() {}

        static boolean isNumber(String text) {
            return PLAIN.matcher(text).matches();
        }

        /** The unit of that name that the column can be compared in. */
        static Optional<Unit.Symbol> symbol(Amount amount, String written) {
            String singular = written.toLowerCase(Locale.ROOT).replaceFirst("(?<!u)s$", "");
            // Slurm writes 40G for 40 GiB.
            boolean isShort = amount.unit() == Unit.MEMORY && written.matches("[GgMTt]");
            String unit = isShort ? written + "iB" : WORDS.getOrDefault(singular, written);
            return amount.whole() != null && unit.equals(QueryNumber.SHARE)
                    ? Optional.of(SHARE)
                    : amount.unit().symbol(unit);
        }

        static QueryNumber of(String key, Amount amount, String text, int place) throws QueryException {
            Matcher form = FORM.matcher(text);
            if (!form.matches()) {
                throw new QueryException(
                        place,
                        "\"" + text + "\" isn't a number. Example: " + key + ">80"
                                + amount.unit().usual().text());
            }
            BigDecimal number = new BigDecimal(form.group(1).replace(',', '.'));
            String written = form.group(2).strip();
            if (written.startsWith(",")) {
                throw new QueryException(
                        place + form.start(2), noUnit(key, amount, written) + ". Numbers look like 1.5 or 20000");
            }
            if (written.isEmpty()) {
                requireClear(form.group(1), amount.unit().usual().factor(), place);
                return QueryNumber.of(number, amount.unit());
            }
            Optional<Unit.Symbol> symbol = symbol(amount, written);
            if (symbol.isEmpty()) {
                throw new QueryException(place + form.start(2), noUnit(key, amount, written));
            }
            requireClear(form.group(1), symbol.get().factor(), place);
            return new QueryNumber(number, symbol.get().text(), symbol.get().factor());
        }

        /** Points and commas separate decimals or thousands, depending on the country. Three decimals of a small unit are unclear. */
        private static void requireClear(String number, double factor, int place) throws QueryException {
            if (THOUSANDS.matcher(number).matches() && factor < LARGE_UNIT) {
                throw new QueryException(
                        place,
                        "\"" + number + "\" is ambiguous. Use " + number.replaceAll("[.,]", "") + ", or "
                                + number.substring(0, number.length() - 1) + " with fewer decimals");
            }
        }

        private static String noUnit(String key, Amount amount, String written) {
            String units =
                    amount.unit().symbols().stream().map(Unit.Symbol::text).collect(Collectors.joining(", "));
            String share = amount.whole() == null ? "" : (units.isEmpty() ? "" : ", ") + QueryNumber.SHARE;
            String what = "\"" + written + "\" isn't a unit for " + key;
            return (units + share).isEmpty() ? what + ". Use a plain number" : what + ". Use " + units + share;
        }
    }
}
