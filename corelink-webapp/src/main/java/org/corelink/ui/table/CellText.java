package org.corelink.ui.table;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.cluster.Column;
import org.corelink.cluster.GpuStatus;
import org.corelink.cluster.Meaning.Amount;
import org.corelink.node.NodeStatus;
import org.corelink.node.gpu.Unit;
import org.corelink.ui.table.Listing.ListedRow;
import org.jspecify.annotations.Nullable;

/** The short texts of table cells. */
public final class CellText {
    /** For an unknown value. */
    public static final String UNKNOWN = "n/a";

    /** For a value that does not exist. */
    static final String NONE = "–";

    /** Marks a reservation, as in the web UI. */
    static final String FLAG = "⚑";

    /** Servers leave out these columns where there is nothing to report. */
    private static final Set<Column> MISSING_IF_NONE = Set.of(Column.TROUBLE, Column.LABEL, Column.RESERVED);

    private static final Pattern JOB_ID = Pattern.compile(" \\(([\\w.-]++/[0-9_+]++)\\)");

    private static final long MINUTE = 60;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;

    /** From this size on, tenths of a GiB are not displayed. */
    private static final double LARGE_GIB = 100;

    private CellText() {}

    static String of(Column column, ListedRow row, TableFormat format) {
        if (column == Column.MEMORY) {
            return share(column, row, Column.MEMORY_TOTAL);
        }
        if (column == Column.POWER) {
            return share(column, row, Column.POWER_LIMIT);
        }
        if (format == TableFormat.CLASSIC) {
            return column == Column.STATE ? classicState(row) : value(column, row);
        }
        return current(column, row, format);
    }

    private static String current(Column column, ListedRow row, TableFormat format) {
        if (column == Column.STATE) {
            return status(row, format);
        }
        String tiles = row.text(ListedRow.TILES);
        if (column == Column.GPU && tiles != null) {
            return tiles;
        }
        if (column == Column.MODEL) {
            // The reason for a missing GPU is an alert.
            return row.hasGpu() ? value(column, row).replace("GeForce ", "") : "no GPU";
        }
        if (column == Column.USER) {
            return user(row, format);
        }
        String times = row.text(ListedRow.SHOWN_TIMES);
        if (column == Column.SINCE && times != null) {
            return times;
        }
        if (column == Column.SINCE && row.number(column) == null && !mayBeInUse(row)) {
            return NONE;
        }
        return column == Column.RUN ? job(row) : value(column, row);
    }

    /** The status of the GPU or the number of free GPUs; if the node isn't online, its status and the time since it was seen. */
    private static String status(ListedRow row, TableFormat format) {
        if (row.status() != NodeStatus.ONLINE) {
            return withAge(row.status().label(), row);
        }
        String tiles = row.text(ListedRow.TILES);
        if (format == TableFormat.NODES && tiles != null) {
            long free =
                    tiles.chars().filter(tile -> tile == GpuStatus.FREE.tile()).count();
            return tiles.chars().allMatch(tile -> tile == GpuStatus.UNKNOWN.tile())
                    ? NodeStatus.ONLINE.label()
                    : free + "/" + tiles.length() + " free";
        }
        return row.gpuStatus()
                .map(status ->
                        status.word() + (isInUse(row) && row.text(ListedRow.RESERVATION) != null ? " " + FLAG : ""))
                .orElseGet(() -> row.hasGpu() ? classicState(row) : NodeStatus.ONLINE.label());
    }

    private static boolean isInUse(ListedRow row) {
        return row.gpuStatus()
                .filter(status -> status == GpuStatus.BUSY || status == GpuStatus.HELD)
                .isPresent();
    }

    private static boolean hasStatus(ListedRow row) {
        return row.gpuStatus().isPresent() || row.text(ListedRow.TILES) != null;
    }

    /** Whether an empty list of users or jobs means "unknown" instead of "none". */
    private static boolean mayBeInUse(ListedRow row) {
        String tiles = row.text(ListedRow.TILES);
        if (tiles != null) {
            return Stream.of(GpuStatus.BUSY, GpuStatus.HELD, GpuStatus.UNKNOWN)
                    .anyMatch(status -> tiles.indexOf(status.tile()) >= 0);
        }
        return row.gpuStatus()
                .map(status -> status == GpuStatus.UNKNOWN || isInUse(row))
                .orElse(row.hasGpu() && row.text(Column.USER) == null);
    }

    private static String classicState(ListedRow row) {
        if (row.status() == NodeStatus.ONLINE) {
            return row.trouble().isEmpty() ? row.state() : row.trouble();
        }
        return withAge(row.status() == NodeStatus.SLEEPING ? row.status().label() : row.state(), row);
    }

    private static String withAge(String state, ListedRow row) {
        Double seen = row.number(Column.SEEN);
        return seen == null ? state : state + " " + duration(seen.longValue());
    }

    /** The users, or else whoever has reserved the GPU. A node's row has both. */
    private static String user(ListedRow row, TableFormat format) {
        String users = Objects.requireNonNullElse(row.text(Column.USER), "");
        String holders = row.text(Column.RESERVED);
        if (holders != null && (users.isEmpty() || format == TableFormat.NODES)) {
            return NodeRows.distinct(Stream.of(users, holders));
        }
        if (users.isEmpty() && hasStatus(row)) {
            return mayBeInUse(row) && row.text(ListedRow.REASON) == null ? UNKNOWN : NONE;
        }
        return value(Column.USER, row);
    }

    /** Shortens a job's name, so that cutting the cell at its end leaves the ID whole. */
    static String keepId(String job, int columns) {
        Matcher id = JOB_ID.matcher(job);
        if (StyledLine.width(job) <= columns || !id.find()) {
            return job;
        }
        int room = Math.max(0, columns - StyledLine.width(id.group()) - (id.end() < job.length() ? 1 : 0));
        return room < 2 ? id.group(1) : StyledLine.cut(job.substring(0, id.start()), room) + job.substring(id.start());
    }

    private static String job(ListedRow row) {
        String own = row.text(ListedRow.JOB);
        String job = own != null ? own : row.text(Column.RUN);
        String reservation = row.text(ListedRow.RESERVATION);
        if (reservation != null) {
            return (job == null || job.isEmpty() ? "" : job + " ") + FLAG + " " + reservation;
        }
        if (job != null && !job.isEmpty()) {
            return job;
        }
        return Objects.requireNonNullElse(row.text(ListedRow.REASON), mayBeInUse(row) ? UNKNOWN : NONE);
    }

    private static String share(Column column, ListedRow row, Column whole) {
        Double part = row.number(column);
        Double all = row.number(whole);
        if (part == null || all == null) {
            return value(column, row);
        }
        return number(column, part, all) + "/" + number(column, all, all) + symbol(column);
    }

    private static String value(Column column, ListedRow row) {
        if (column.meaning() instanceof Amount amount) {
            Double number = row.number(column);
            if (number == null) {
                return unknown(column, row);
            }
            return amount.unit() == Unit.DURATION
                    ? duration(number.longValue())
                    : number(column, number, number) + symbol(column);
        }
        String text = row.text(column);
        if (text == null) {
            return unknown(column, row);
        }
        return text.isEmpty() ? NONE : text;
    }

    private static String unknown(Column column, ListedRow row) {
        boolean nothing = (!column.perNode() && !row.hasGpu()) || MISSING_IF_NONE.contains(column);
        return nothing ? NONE : UNKNOWN;
    }

    private static String number(Column column, double value, double scale) {
        return switch (unit(column)) {
            case MEMORY -> rounded(value, scale < LARGE_GIB ? 1 : 0);
            case RATE -> rounded(value, 1);
            case OFFSET -> (value < 0 ? "-" : "+") + rounded(Math.abs(value), 0);
            case SPEED -> rounded(value, value == Math.rint(value) ? 0 : 1);
            default -> rounded(value, 0);
        };
    }

    /** Several times faster than {@code String.format}, which matters for thousands of cells. */
    private static String rounded(double value, int decimals) {
        return decimals == 0
                ? Long.toString(Math.round(value))
                : BigDecimal.valueOf(value)
                        .setScale(decimals, RoundingMode.HALF_UP)
                        .toPlainString();
    }

    private static String symbol(Column column) {
        return switch (unit(column)) {
            case MEMORY -> "G";
            case SPEED, RATE -> " " + unit(column).usual().text();
            default -> unit(column).usual().text();
        };
    }

    private static Unit unit(Column column) {
        return column.meaning() instanceof Amount amount ? amount.unit() : Unit.NUMBER;
    }

    /** {@code "12s"}, {@code "3m"}, {@code "4h12m"}, {@code "3d4h"}. */
    public static String duration(long seconds) {
        if (seconds < MINUTE) {
            return seconds + "s";
        }
        if (seconds < HOUR) {
            return seconds / MINUTE + "m";
        }
        return seconds < DAY
                ? seconds / HOUR + "h" + seconds % HOUR / MINUTE + "m"
                : seconds / DAY + "d" + seconds % DAY / HOUR + "h";
    }

    /** The filled part of a bar, from 0 to 1; null if it is unknown, or the column has no bar. */
    static @Nullable Double fraction(Column column, ListedRow row) {
        Double part = row.number(column);
        Double whole = column == Column.MEMORY ? row.number(Column.MEMORY_TOTAL) : (Double) 100.0;
        if (part == null || whole == null || whole <= 0 || (column != Column.MEMORY && unit(column) != Unit.PERCENT)) {
            return null;
        }
        return Math.clamp(part / whole, 0, 1);
    }

    static boolean isRightAligned(Column column, TableFormat format) {
        return column.meaning() instanceof Amount && !(column == Column.GPU && format == TableFormat.NODES);
    }
}
