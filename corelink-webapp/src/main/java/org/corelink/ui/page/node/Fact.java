package org.corelink.ui.page.node;

import java.util.List;
import org.corelink.cluster.Cell;
import org.corelink.cluster.Quantity;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;
import org.jspecify.annotations.Nullable;

/**
 * One labelled value.
 *
 * @param label key of its label: in the bundle of the node page, or in the common one for a {@link #metric}
 * @param subject which one of several, such as the name of an interface; empty if there is but one
 * @param cell the value
 */
public record Fact(String label, String subject, Cell cell) {
    private static final String FACT = "fact.";
    private static final String COLUMN = "column.";

    /** A value of which there is but one. */
    static Fact of(String key, Cell cell) {
        return new Fact(FACT + key, "", cell);
    }

    /** Text that may be unknown. */
    static Fact of(String key, @Nullable String text) {
        return of(key, text == null || text.isEmpty() ? Cell.UNKNOWN : Cell.of(text));
    }

    /** A number, with what stands behind it, that may be unknown. */
    static Fact of(String key, @Nullable Number number, String unit) {
        return of(key, number == null ? Cell.UNKNOWN : Cell.of(number + unit));
    }

    /** A metric; its label is that of the column. */
    static Fact of(GpuMetric metric, GpuReading reading) {
        return new Fact(COLUMN + metric.key(), "", Quantity.of(metric, reading));
    }

    /** A value of one of several, such as an interface, which {@code subject} names. */
    static Fact of(String key, String subject, Cell cell) {
        return new Fact(FACT + key, subject, cell);
    }

    /** What it is: the end of its label's key. */
    public String key() {
        return label.substring(label.indexOf('.') + 1);
    }

    /** Whether its label is that of a column. */
    public boolean metric() {
        return label.startsWith(COLUMN);
    }

    public boolean unknown() {
        return cell.text().equals(Cell.UNKNOWN.text());
    }

    public boolean barred() {
        return cell.bar() != Cell.NO_BAR;
    }

    /** Length of its bar, 0 to 100; 0 where there is none. */
    public int length() {
        return Math.max(0, cell.bar());
    }

    /**
     * Values that belong together.
     *
     * @param key its title is the message {@code group.KEY}
     * @param brief the most important of them, which are shown also while the group is closed
     * @param facts in the order in which they are shown
     */
    public record FactGroup(String key, List<Fact> brief, List<Fact> facts) {
        public FactGroup {
            brief = List.copyOf(brief);
            facts = List.copyOf(facts);
        }

        /** Key of its title in the message bundle. */
        public String label() {
            return "group." + key;
        }
    }
}
