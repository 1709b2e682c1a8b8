package org.corelink.feature.usage.report;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;
import org.corelink.cluster.Cell;
import org.corelink.cluster.Quantity;
import org.corelink.cluster.search.Query;
import org.corelink.feature.usage.report.UsageReport.UsageLine;

/**
 * The lines of a report about usage in text.
 *
 * @param group how they are grouped
 * @param hasCost whether the price of energy is known
 */
public record UsageLines(String group, boolean hasCost) {
    public static final String HOURS = "hours";
    public static final String COST = "cost";

    /** Follows hours of which some days are missing. */
    private static final String INCOMPLETE = " *";

    private static final int WITHOUT_DECIMALS = 100;

    /** How each column is sorted: numbers from the highest on. */
    public static final SequencedMap<String, Comparator<UsageLine>> COLUMNS = columns();

    private static SequencedMap<String, Comparator<UsageLine>> columns() {
        SequencedMap<String, Comparator<UsageLine>> columns = new LinkedHashMap<>();
        columns.put("name", Comparator.comparing(UsageLine::name, String.CASE_INSENSITIVE_ORDER));
        columns.put("gpus", Comparator.comparingInt(UsageLine::gpus).reversed());
        columns.put("idle", Comparator.comparingInt(UsageLine::idleGpus).reversed());
        columns.put(HOURS, Comparator.comparingDouble(UsageLine::hours).reversed());
        columns.put("share", Comparator.comparingDouble(UsageLines::idleShare).reversed());
        columns.put(
                "energy", Comparator.comparingDouble(UsageLine::kilowattHours).reversed());
        columns.put(COST, Comparator.comparingDouble(UsageLines::amount).reversed());
        return Collections.unmodifiableSequencedMap(columns);
    }

    /**
     * A line in text.
     *
     * @param name empty for what belongs to no group
     * @param link lists its GPUs; empty for none
     * @param gpus in use now
     * @param idle GPUs that are idle now
     * @param bar its GPU-hours or energy, compared with the highest line, up to 1
     * @param share of the hours in which the GPUs were idle
     * @param cost empty without a price
     */
    public record Line(
            String name,
            String link,
            String gpus,
            String idle,
            double bar,
            String hours,
            String share,
            String energy,
            String cost) {}

    /** The first lines, sorted by a column. */
    public List<Line> of(List<UsageLine> lines, String sort, int limit) {
        double most = lines.stream().mapToDouble(UsageLine::hours).max().orElse(0);
        double mostEnergy =
                lines.stream().mapToDouble(UsageLine::kilowattHours).max().orElse(0);
        return lines.stream()
                .sorted(COLUMNS.get(sort))
                .limit(limit)
                .map(line -> text(
                        line, most > 0 ? line.hours() / most : mostEnergy > 0 ? line.kilowattHours() / mostEnergy : 0))
                .toList();
    }

    /** The sum of all lines. */
    public Line total(UsageLine sum) {
        return text(sum, 1);
    }

    private Line text(UsageLine line, double bar) {
        boolean hasHours = line.hours() > 0;
        return new Line(
                line.name(),
                line.name().isEmpty() ? "" : "./?view=gpus&q=" + encoded(search(line.name())),
                Quantity.count(line.gpus()),
                Quantity.count(line.idleGpus()),
                bar,
                hasHours ? hours(line.hours()) + (line.isIncomplete() ? INCOMPLETE : "") : Cell.NONE.text(),
                hasHours ? Math.round(100 * idleShare(line)) + "%" : Cell.NONE.text(),
                line.kilowattHours() > 0 ? Quantity.energy(line.kilowattHours()) : Cell.NONE.text(),
                !hasCost ? "" : line.kilowattHours() > 0 ? line.cost().text() : Cell.NONE.text());
    }

    /** Sorts lines also if the currency has changed. */
    private static double amount(UsageLine line) {
        return line.cost().amounts().values().stream()
                .mapToDouble(amount -> amount)
                .sum();
    }

    private static double idleShare(UsageLine line) {
        return line.hours() == 0 ? 0 : line.idleHours() / line.hours();
    }

    /** {@code "3.5"}, {@code "1,904"}. */
    static String hours(double hours) {
        return hours < WITHOUT_DECIMALS ? Quantity.tenths(hours) : String.format(Locale.ROOT, "%,d", Math.round(hours));
    }

    /** The search that finds the GPUs of a group. */
    private String search(String name) {
        return switch (group) {
            // The pods of a namespace, "training/", begin with it.
            case "user", "node", "model" -> group + (name.endsWith("/") ? ":" : "=") + Query.quoted(name);
            case "gpu" ->
                "node=" + Query.quoted(name.replaceFirst(" GPU [0-9]+$", "")) + " gpu="
                        + name.replaceFirst("^.* GPU ", "");
            default -> "label:" + Query.quoted(group + "=" + name);
        };
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
