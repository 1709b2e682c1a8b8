package org.corelink.ui.table;

/** A line for a terminal. All text goes through {@link #append}, which replaces control characters, so nobody can inject escape sequences. */
public final class StyledLine {
    private static final String RESET = "\033[0m";
    private static final String ELLIPSIS = "…";

    /** First and last code points of the East Asian blocks that take two columns. */
    private static final int[] WIDE = {
        0x1100, 0x115F, 0x2E80, 0xA4CF, 0xA960, 0xA97F, 0xAC00, 0xD7A3, 0xF900, 0xFAFF, 0xFE10, 0xFE6F, 0xFF00, 0xFF60,
        0xFFE0, 0xFFE6, 0x1F200, 0x1F2FF, 0x20000, 0x3FFFD
    };

    private final boolean color;
    private final StringBuilder plain = new StringBuilder();
    private final StringBuilder styled = new StringBuilder();

    /** The text means the same without its style. */
    public enum Style {
        PLAIN("", ""),
        STRONG("1", "1"),
        SORTED("1;4", "1;4"),
        FAINT("2", "2"),
        BAR("36", ""),
        GOOD("32", ""),
        WARNING("33", ""),
        BAD("1;31", "1"),
        INVERSE("7", "7");

        private final String withColor;
        private final String withoutColor;

        Style(String withColor, String withoutColor) {
            this.withColor = withColor;
            this.withoutColor = withoutColor;
        }
    }

    /** @param color whether styles have colors; bold, faint and inverse text don't count as colors */
    public StyledLine(boolean color) {
        this.color = color;
    }

    public StyledLine append(String text, Style style) {
        String safe = printable(text);
        String code = color ? style.withColor : style.withoutColor;
        plain.append(safe);
        styled.append(code.isEmpty() || safe.isBlank() ? safe : "\033[" + code + "m" + safe + RESET);
        return this;
    }

    public StyledLine pad(int columns) {
        plain.repeat(' ', Math.max(0, columns));
        styled.repeat(' ', Math.max(0, columns));
        return this;
    }

    public String toAnsi() {
        return styled.toString().stripTrailing();
    }

    /** The text without styles. */
    @Override
    public String toString() {
        return plain.toString().stripTrailing();
    }

    /** Replaces control and format characters with {@code ?}. */
    public static String printable(String text) {
        if (isAscii(text)) {
            return text;
        }
        StringBuilder safe = new StringBuilder();
        text.codePoints().forEach(point -> safe.appendCodePoint(isPrintable(point) ? point : '?'));
        return safe.toString();
    }

    private static boolean isAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
                return false;
            }
        }
        return true;
    }

    private static boolean isPrintable(int point) {
        return switch (Character.getType(point)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            default -> true;
        };
    }

    /** The number of terminal columns that the text takes. */
    public static int width(String text) {
        return isAscii(text)
                ? text.length()
                : text.codePoints().map(StyledLine::width).sum();
    }

    private static int width(int point) {
        int type = Character.getType(point);
        if (type == Character.NON_SPACING_MARK || type == Character.ENCLOSING_MARK) {
            return 0;
        }
        for (int i = 0; i < WIDE.length && point >= WIDE[i]; i += 2) {
            if (point <= WIDE[i + 1]) {
                return 2;
            }
        }
        return Character.isEmojiPresentation(point) ? 2 : 1;
    }

    /** Shortens the text to so many columns, with an ellipsis. */
    public static String cut(String text, int columns) {
        if (width(text) <= columns) {
            return text;
        }
        int end = 0;
        for (int used = 0; used + width(text.codePointAt(end)) < columns; end = text.offsetByCodePoints(end, 1)) {
            used += width(text.codePointAt(end));
        }
        return columns <= 0 ? "" : text.substring(0, end) + ELLIPSIS;
    }
}
