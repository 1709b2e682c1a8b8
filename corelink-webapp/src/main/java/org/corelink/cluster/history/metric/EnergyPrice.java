package org.corelink.cluster.history.metric;

import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a kilowatt-hour costs.
 *
 * @param perKilowattHour in the currency
 * @param currency code of three letters, such as {@code EUR}
 */
public record EnergyPrice(double perKilowattHour, String currency) {
    private static final String NUMBER = "([0-9]{1,6}(?:[.,][0-9]{1,4})?|[.,][0-9]{1,4})";

    /** A plain $ is the US dollar; results name the code. Signs such as ¥ and kr have no obvious default, and need a code. */
    private static final Map<String, String> SIGNS = Map.ofEntries(
            Map.entry("€", "EUR"),
            Map.entry("EURO", "EUR"),
            Map.entry("EUROS", "EUR"),
            Map.entry("£", "GBP"),
            Map.entry("$", "USD"),
            Map.entry("US$", "USD"),
            Map.entry("C$", "CAD"),
            Map.entry("CA$", "CAD"),
            Map.entry("A$", "AUD"),
            Map.entry("AU$", "AUD"),
            Map.entry("NZ$", "NZD"),
            Map.entry("HK$", "HKD"),
            Map.entry("S$", "SGD"),
            Map.entry("R$", "BRL"),
            Map.entry("₹", "INR"),
            Map.entry("₩", "KRW"),
            Map.entry("₪", "ILS"),
            Map.entry("₺", "TRY"),
            Map.entry("ZŁ", "PLN"));

    private static final String CURRENCY = "([A-Za-z]{3}|(?i:euros?)|[A-Za-z]{0,2}[$]|[€£₹₩₪₺]|zł)";

    /** Cents of a currency that is not named. */
    private static final Pattern CENTS = Pattern.compile(NUMBER + "\\h*(?:(?i)ct|cts|cents?|[cp])|" + NUMBER + "\\h*¢");

    /** A stored price. Former versions accepted all currencies of three letters. */
    private static final Pattern STORED = Pattern.compile("[0-9]+\\.[0-9]{2,4}[A-Z]{3}");

    private static final Pattern PER_UNIT = Pattern.compile("(?i)(?<!\\h)\\h*+(?:/|per)\\h*+kwh$");
    private static final Pattern CURRENCY_LAST = Pattern.compile(NUMBER + "\\h*" + CURRENCY);
    private static final Pattern CURRENCY_FIRST = Pattern.compile(CURRENCY + "\\h*" + NUMBER);

    /**
     * Reads a price such as {@code 0.30EUR}, {@code 0,30 €}, {@code $0.15} or {@code EUR 0.30}.
     *
     * @throws IllegalArgumentException if it is none
     */
    public static EnergyPrice parse(String text) {
        String price = PER_UNIT.matcher(text).replaceFirst("");
        Matcher cents = CENTS.matcher(price);
        if (cents.matches() && !STORED.matcher(price).matches()) {
            String number = cents.group(1) == null ? cents.group(2) : cents.group(1);
            String whole = new EnergyPrice(Double.parseDouble(number.replace(',', '.')) / 100, "")
                    .text()
                    .strip();
            throw new IllegalArgumentException(
                    "'" + text + "' has no currency. Use " + whole + "EUR or " + whole + "USD");
        }
        Matcher last = CURRENCY_LAST.matcher(price);
        if (last.matches() && (STORED.matcher(price).matches() || isCurrency(last.group(2)))) {
            return of(last.group(1), last.group(2));
        }
        Matcher first = CURRENCY_FIRST.matcher(price);
        if (first.matches() && isCurrency(first.group(1))) {
            return of(first.group(2), first.group(1));
        }
        throw new IllegalArgumentException(
                "'" + text + "' must be a number and a currency, such as 0.30EUR or 0.30USD");
    }

    private static EnergyPrice of(String number, String currency) {
        return new EnergyPrice(Double.parseDouble(number.replace(',', '.')), code(currency));
    }

    private static String code(String currency) {
        String code = currency.toUpperCase(Locale.ROOT);
        return SIGNS.getOrDefault(code, code);
    }

    private static boolean isCurrency(String text) {
        return Currency.getAvailableCurrencies().stream()
                .anyMatch(currency -> currency.getCurrencyCode().equals(code(text)));
    }

    /** For people: {@code 0.30 EUR}, {@code 0.2875 EUR}. */
    public String text() {
        return String.format(Locale.ROOT, "%.4f", perKilowattHour).replaceFirst("0{1,2}$", "") + " " + currency;
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%.4f%s", perKilowattHour, currency);
    }
}
