package org.corelink.node.label;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;
import org.corelink.shared.PrintableText;

/**
 * A label of a node, such as {@code rack=r3}.
 *
 * @param name a small letter, then small letters, digits and hyphens; at most 16 characters
 * @param value 1 to {@value #MAX_VALUE_LENGTH} printable characters
 */
public record Label(String name, String value) {
    /** Name of the label that announces planned work. Its value changes each time. */
    public static final String MAINTENANCE = "maintenance";

    /** Name of the label that says why a node is in maintenance. */
    public static final String MAINTENANCE_NOTE = "maintenance-note";

    /** Name of the label with the price of energy, by which consoles share it. */
    public static final String ENERGY_PRICE = "energy-price";

    /** Most labels of a node. */
    public static final int MAX_LABELS = 8;

    /** Longest value, in characters. */
    public static final int MAX_VALUE_LENGTH = 32;

    /** Longest text of a label, in characters. */
    public static final int MAX_LENGTH = 16 + 1 + MAX_VALUE_LENGTH;

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,15}");

    /** Stands for a letter that was not in the encoding of a file. */
    private static final char UNREADABLE = '\uFFFD';

    /**
     * Checks both.
     *
     * @throws IllegalArgumentException with the valid form
     */
    public Label {
        // A Mac writes letters and their accents apart.
        value = Normalizer.normalize(value, Normalizer.Form.NFC);
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("\"" + name
                    + "\" isn't a valid label name. Use 1 to 16 lowercase letters, digits or hyphens, starting with a"
                    + " letter"
                    + suggestion(name));
        }
        if (value.isBlank()
                || !value.equals(value.strip())
                || value.indexOf(UNREADABLE) >= 0
                || !PrintableText.isPrintable(value, MAX_VALUE_LENGTH)) {
            throw new IllegalArgumentException(
                    "the value of \"" + name + "\" must be 1 to " + MAX_VALUE_LENGTH + " printable characters");
        }
    }

    private static String suggestion(String name) {
        String near = name.strip().toLowerCase(Locale.ROOT).replaceAll("[ _.]", "-");
        return NAME.matcher(near).matches() ? ". Try " + near : "";
    }

    /**
     * Reads the form of {@link #toString}.
     *
     * @throws IllegalArgumentException with the valid form
     */
    public static Label parse(String text) {
        int sign = text.indexOf('=');
        if (sign < 0) {
            throw new IllegalArgumentException("\"" + text + "\" must be a name and a value, such as rack=r3");
        }
        return new Label(text.substring(0, sign), text.substring(sign + 1));
    }

    /** Whether a label with this name is about maintenance, and not about the node itself. */
    public static boolean isOfMaintenance(String name) {
        return name.equals(MAINTENANCE) || name.equals(MAINTENANCE_NOTE);
    }

    /** {@code "rack=r3"}. */
    @Override
    public String toString() {
        return name + "=" + value;
    }
}
