package org.corelink.shared;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The words that stand for constants in interfaces: {@code "exclusive-process"}. */
public final class EnumWords {
    private EnumWords() {}

    public static String of(Enum<?> constant) {
        return underscored(constant).replace('_', '-');
    }

    /** For formats that have been released with underscores: {@code "exclusive_process"}. */
    public static String underscored(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /** For sentences: {@code "exclusive process"}. */
    public static String spaced(Enum<?> constant) {
        return underscored(constant).replace('_', ' ');
    }

    /** The word for a constant; null for none. */
    public static @Nullable String ofKnown(@Nullable Enum<?> constant) {
        return constant == null ? null : of(constant);
    }
}
