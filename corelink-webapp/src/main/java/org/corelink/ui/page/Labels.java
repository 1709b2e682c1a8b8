package org.corelink.ui.page;

import java.text.MessageFormat;
import java.util.Arrays;
import java.util.Locale;
import java.util.ResourceBundle;
import org.corelink.cluster.Column;
import org.corelink.node.gpu.GpuMetric;

/** Texts of the pages that do not follow from a key alone. */
public final class Labels {
    private static final ResourceBundle MESSAGES =
            ResourceBundle.getBundle("org.corelink.ui.page.messages", Locale.ROOT);

    private Labels() {}

    /** The message of this key with its values. */
    public static String text(String key, Object... values) {
        return new MessageFormat(MESSAGES.getString(key), Locale.ROOT).format(values);
    }

    /** The description of a column; that of a metric is in {@link GpuMetric}. */
    public static String hint(Column column) {
        String key = "hint." + column.key();
        return MESSAGES.containsKey(key)
                ? MESSAGES.getString(key)
                : Arrays.stream(GpuMetric.values())
                        .filter(metric -> metric.key().equals(column.key()))
                        .findFirst()
                        .orElseThrow()
                        .description();
    }
}
