package org.corelink.feature.usage.report;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.corelink.cluster.history.metric.StoredReadings.ByDay;
import org.corelink.feature.usage.hours.MarkedDays;
import org.corelink.feature.usage.hours.RecentHours;
import org.corelink.feature.usage.hours.UserHours;
import org.corelink.gossip.NodeId;
import org.corelink.node.label.Label;
import org.corelink.node.usage.EnergyDays;
import org.corelink.shared.files.LimitException;
import org.jspecify.annotations.Nullable;

/** The GPU-hours of at most a month in arrays, at 28 bytes per line. Not thread-safe. */
final class HoursTable {
    /** Combinations of a node, its name and its labels. */
    static final int MAX_SOURCES = 10_000;

    /** Days of all nodes together. */
    static final int MAX_BLOCKS = 100_000;

    /** The number of {@link EnergyDays#NOBODY} among the users. */
    static final int NOBODY = 0;

    private final List<Block> blocks = new ArrayList<>();
    private final List<Block> unused = new ArrayList<>();
    private final Map<NodeId, MarkedDays> marks = new HashMap<>();
    private final List<Source> sources = new ArrayList<>();
    private final Map<Source, Integer> sourceNumbers = new HashMap<>();
    private final List<String> users = new ArrayList<>(List.of(EnergyDays.NOBODY));
    private final Map<String, Integer> userNumbers = new HashMap<>(Map.of(EnergyDays.NOBODY, NOBODY));
    private @Nullable LocalDate first;
    private int lineCount;
    private boolean hasAllUsers = true;

    /** A node with its name and labels on some day. */
    record Source(NodeId node, String host, List<Label> labels) {}

    /**
     * Consecutive lines of one source and day.
     *
     * @param source its number in {@link #sources}
     * @param users the number of each line's user
     * @param energy in kilowatt-hours; NaN if it is unknown
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Block(LocalDate day, NodeId node, int source, int[] users, double[] hours, double[] idle, double[] energy) {
        Block withEnergy(double[] kilowattHours) {
            return new Block(day, node, source, users, hours, idle, kilowattHours);
        }

        /** A line of the same node and day for GPUs without a user. */
        Block ofNobody(double kilowattHours) {
            double[] none = {0};
            return new Block(day, node, source, new int[] {NOBODY}, none, none, new double[] {kilowattHours});
        }
    }

    static HoursTable of(RecentHours recent) {
        HoursTable table = new HoursTable();
        table.addHours(recent.hours());
        recent.unused().forEach(line -> table.unused.add(table.block(List.of(line))));
        return table;
    }

    /**
     * Adds the lines and marks of the next day.
     *
     * @throws LimitException if the table gets too large
     */
    void addDay(List<UserHours> lines) {
        List<UserHours> hours = new ArrayList<>(lines.size());
        for (UserHours line : lines) {
            if (!line.isMark()) {
                hours.add(line);
                continue;
            }
            first = first == null ? line.day() : first;
            marks.merge(line.node(), MarkedDays.of(line), MarkedDays::then);
            check(marks.size(), MAX_SOURCES, "nodes", line);
            if (line.kilowattHours() != null) {
                unused.add(block(List.of(line)));
            }
        }
        addHours(hours);
    }

    private void addHours(List<UserHours> lines) {
        int start = 0;
        for (int end = 1; end <= lines.size(); end++) {
            if (end == lines.size() || !isSameSource(lines.get(start), lines.get(end))) {
                first = first == null ? lines.get(start).day() : first;
                blocks.add(block(lines.subList(start, end)));
                start = end;
            }
        }
    }

    private static boolean isSameSource(UserHours one, UserHours other) {
        return one.node().equals(other.node())
                && one.host().equals(other.host())
                && one.labels().equals(other.labels());
    }

    private Block block(List<UserHours> lines) {
        UserHours head = lines.getFirst();
        int source = sourceNumbers.computeIfAbsent(new Source(head.node(), head.host(), head.labels()), added -> {
            sources.add(added);
            return sources.size() - 1;
        });
        check(sources.size(), MAX_SOURCES, "node and label combinations", head);
        check(Math.max(blocks.size(), unused.size()), MAX_BLOCKS, "node-days", head);
        int size = lines.size();
        Block block = new Block(
                head.day(),
                sources.get(source).node,
                source,
                new int[size],
                new double[size],
                new double[size],
                new double[size]);
        for (int i = 0; i < size; i++) {
            UserHours line = lines.get(i);
            block.users[i] = number(line.user());
            block.hours[i] = line.hours();
            block.idle[i] = line.idle();
            block.energy[i] = line.kilowattHours() == null ? Double.NaN : line.energy();
        }
        lineCount += size;
        return block;
    }

    private static void check(int count, int limit, String what, UserHours line) {
        if (count > limit) {
            throw LimitException.tooLarge(
                    "The GPU-hours for %tY-%<tm exceed the limit of %,d %s per report. Choose a shorter period, or"
                            + " download api/v1/people.csv",
                    line.day(), limit, what);
        }
    }

    private int number(String user) {
        Integer number = userNumbers.get(user);
        if (number != null) {
            return number;
        }
        if (users.size() > PeriodSums.MAX_ROWS) {
            hasAllUsers = false;
            return NOBODY;
        }
        userNumbers.put(user, users.size());
        users.add(user);
        return users.size() - 1;
    }

    /** The hours of users, by day. */
    List<Block> blocks() {
        return blocks;
    }

    /** The energy of GPUs without a user, by day: one line for each node that has published it. */
    List<Block> unused() {
        return unused;
    }

    Map<NodeId, MarkedDays> marks() {
        return marks;
    }

    List<Source> sources() {
        return sources;
    }

    /** The name for each number. */
    List<String> users() {
        return users;
    }

    /** False if there are too many users to group by user. Other groupings still work. */
    boolean hasAllUsers() {
        return hasAllUsers;
    }

    /** The first day with hours or a mark; null if there is none. */
    @Nullable
    LocalDate first() {
        return first;
    }

    int lineCount() {
        return lineCount;
    }

    /** One line of a block, as far as its energy and cost need it. */
    UserHours line(Block block, int index) {
        Source source = sources.get(block.source);
        return new UserHours(
                block.day,
                source.node,
                source.host,
                users.get(block.users[index]),
                block.hours[index],
                block.idle[index],
                source.labels,
                true,
                block.energy[index]);
    }

    /** Wants the stored readings by day only where a node hasn't published the energy of all days. */
    ByDay lackingEnergy() {
        Map<NodeId, BitSet> published = new HashMap<>();
        long start = first == null ? 0 : first.toEpochDay();
        unused.forEach(block ->
                published.computeIfAbsent(block.node, _ -> new BitSet()).set((int) (block.day.toEpochDay() - start)));
        return (node, from, to) -> !published.containsKey(node)
                || from.toEpochDay() < start
                || published.get(node).nextClearBit((int) (from.toEpochDay() - start)) <= to.toEpochDay() - start;
    }
}
