package org.corelink.feature.usage.hours;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.corelink.gossip.NodeId;
import org.corelink.node.label.Label;
import org.corelink.shared.text.CsvField;
import org.jspecify.annotations.Nullable;

/**
 * Parses stored lines of GPU-hours with the same result as {@link UserHours#parse}, but fast enough for millions of them. Nodes and labels
 * are checked once and then shared between lines. Unusual lines are left to {@link UserHours#parse}. Not thread-safe.
 */
public final class HoursParser {
    /** The length of {@code 2026-12-01,}. */
    static final int DATE_BYTES = 11;

    private static final int MAX_CACHED = 2_048;

    /** Digits of a number that a double holds exactly, and its point. */
    private static final int MAX_NUMBER_BYTES = 15;

    private final Field<NodeId> nodes = new Field<>(NodeId::new);
    private final Field<String> hosts = new Field<>(Function.identity());
    private final Field<List<Label>> labels = new Field<>(UserHours::labels);

    private byte[] bytes = new byte[0];
    private int lineEnd;

    // The current field.
    private int start;
    private int end;

    /** A column whose values repeat, mostly from one line to the next. */
    private final class Field<T> {
        private final Function<String, T> parser;
        private final Map<String, T> cache = new HashMap<>();
        private byte[] lastBytes = new byte[0];
        private @Nullable T last;

        Field(Function<String, T> parser) {
            this.parser = parser;
        }

        T read() {
            if (last == null || !Arrays.equals(bytes, start, end, lastBytes, 0, lastBytes.length)) {
                if (cache.size() >= MAX_CACHED) {
                    cache.clear();
                }
                last = cache.computeIfAbsent(text(), field -> parser.apply(CsvField.read(field)));
                lastBytes = Arrays.copyOfRange(bytes, start, end);
            }
            return last;
        }

        /** Moves to the next field and reads it; null if there is none. */
        @Nullable
        T readNext() {
            int lastEnd = end + 1 + lastBytes.length;
            if (last != null
                    && lastEnd < lineEnd
                    && bytes[lastEnd] == ','
                    && Arrays.equals(bytes, end + 1, lastEnd, lastBytes, 0, lastBytes.length)) {
                end = lastEnd;
                return last;
            }
            return next() ? read() : null;
        }
    }

    /** Parses a line that starts with this day; null if it is damaged. */
    @Nullable
    UserHours parse(LocalDate day, byte[] source, int from, int to) {
        bytes = source;
        lineEnd = to;
        end = from + DATE_BYTES - 1;
        try {
            UserHours line = end < to && bytes[end] == ',' ? parseUsual(day) : null;
            return line != null
                    ? line
                    : UserHours.parse(new String(source, from, to - from, StandardCharsets.UTF_8))
                            .orElse(null);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Null if the line isn't in the form that CoreLink writes. */
    private @Nullable UserHours parseUsual(LocalDate day) {
        NodeId node = nodes.readNext();
        String host = node == null ? null : hosts.readNext();
        if (node == null || host == null || !next()) {
            return null;
        }
        String user = start < end && (bytes[start] == '"' || bytes[start] == '\'') ? CsvField.read(text()) : text();
        double hours = !next() ? Double.NaN : user.isEmpty() ? 0 : number();
        double idle = !next() ? Double.NaN : user.isEmpty() ? 0 : number();
        if (Double.isNaN(hours + idle)) {
            return null;
        }
        if (end == lineEnd) {
            return new UserHours(day, node, host, user, hours, idle, List.of(), true);
        }
        List<Label> ofNode = labels.readNext();
        if (ofNode == null || !next() || (start < end && bytes[start] == '"')) {
            return null;
        }
        boolean isComplete = end - start != 2 || bytes[start] != 'n' || bytes[start + 1] != 'o';
        if (end >= lineEnd - 1) {
            return new UserHours(day, node, host, user, hours, idle, ofNode, isComplete);
        }
        double energy = next() ? number() : Double.NaN;
        return Double.isNaN(energy)
                ? null
                : new UserHours(day, node, host, user, hours, idle, ofNode, isComplete, energy);
    }

    /** Moves to the next field. Returns false if there is none, or its quotes are wrong. */
    private boolean next() {
        byte[] line = bytes;
        int limit = lineEnd;
        if (end >= limit) {
            return false;
        }
        int at = end + 1;
        start = at;
        if (at < limit && line[at] == '"') {
            return nextQuoted();
        }
        while (at < limit && line[at] != ',') {
            at++;
        }
        end = at;
        return true;
    }

    private boolean nextQuoted() {
        int at = start + 1;
        while (at < lineEnd) {
            if (bytes[at] != '"') {
                at++;
            } else if (at + 1 < lineEnd && bytes[at + 1] == '"') {
                at += 2;
            } else if (at + 1 == lineEnd || bytes[at + 1] == ',') {
                end = at + 1;
                return true;
            } else {
                break;
            }
        }
        end = lineEnd;
        return false;
    }

    private String text() {
        return new String(bytes, start, end - start, StandardCharsets.UTF_8);
    }

    /** The current field if it is a number with two decimals; otherwise NaN. */
    private double number() {
        int point = end - 3;
        if (point <= start || end - start > MAX_NUMBER_BYTES || bytes[point] != '.') {
            return Double.NaN;
        }
        long hundredths = 0;
        for (int at = start; at < end; at++) {
            int digit = bytes[at] - '0';
            if (digit >= 0 && digit <= 9) {
                hundredths = 10 * hundredths + digit;
            } else if (at != point) {
                return Double.NaN;
            }
        }
        return hundredths / 100.0;
    }
}
