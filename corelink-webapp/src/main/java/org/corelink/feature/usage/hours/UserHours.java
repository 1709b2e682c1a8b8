package org.corelink.feature.usage.hours;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.corelink.gossip.NodeId;
import org.corelink.node.label.Label;
import org.corelink.shared.text.CsvField;
import org.jspecify.annotations.Nullable;

/**
 * GPU-hours of a user on a node, and the energy of these GPUs.
 *
 * @param day in which they end (UTC)
 * @param host name of the node
 * @param user name of the account; empty in the line that marks a day which the node has published
 * @param idle part of {@code hours} in which the GPU was hardly used
 * @param labels of the node on that day
 * @param isComplete whether the node has published the whole day
 * @param kilowattHours energy; in the line that marks a day, that of GPUs without a user; null if the node has not published it
 */
public record UserHours(
        LocalDate day,
        NodeId node,
        String host,
        String user,
        double hours,
        double idle,
        List<Label> labels,
        boolean isComplete,
        @Nullable Double kilowattHours) {
    /** The columns of its line. */
    public static final List<String> COLUMNS =
            List.of("date", "node", "host", "user", "gpuHours", "idleGpuHours", "labels", "complete", "kilowattHours");

    private static final double MINUTES_PER_HOUR = 60;
    private static final double HUNDREDTHS = 100;

    /** CoreLink 0.02.0 has no labels and complete days only. */
    private static final int LEAST_FIELDS = 6;

    /** Leaves room for releases that allow more labels. */
    private static final int MAX_LABELS = 2 * Label.MAX_LABELS;

    private static final int LABELS = 6;
    private static final int COMPLETE = 7;
    private static final int ENERGY = 8;

    public UserHours {
        labels = List.copyOf(labels);
    }

    /** Hours whose energy is unknown. */
    public UserHours(
            LocalDate day,
            NodeId node,
            String host,
            String user,
            double hours,
            double idle,
            List<Label> labels,
            boolean isComplete) {
        this(day, node, host, user, hours, idle, labels, isComplete, null);
    }

    /** Hours with as many digits as a file has. */
    static double hours(long minutes) {
        return Math.round(minutes * HUNDREDTHS / MINUTES_PER_HOUR) / HUNDREDTHS;
    }

    /** The minutes from which the hours were rounded. */
    long minutes() {
        return Math.round(hours * MINUTES_PER_HOUR);
    }

    /** The energy in kilowatt-hours, as far as it is known. */
    public double energy() {
        return kilowattHours == null ? 0 : kilowattHours;
    }

    /** Whether it marks a day that the node has published, and has no hours. */
    public boolean isMark() {
        return user.isEmpty();
    }

    UserHours withComplete(boolean complete) {
        return new UserHours(day, node, host, user, hours, idle, labels, complete, kilowattHours);
    }

    public UserHours withEnergy(@Nullable Double energy) {
        return new UserHours(day, node, host, user, hours, idle, labels, isComplete, energy);
    }

    /** Reads a line; empty if it is damaged. */
    static Optional<UserHours> parse(String line) {
        List<String> fields = CsvField.readLine(line);
        if (fields.size() < LEAST_FIELDS) {
            return Optional.empty();
        }
        try {
            return Optional.of(new UserHours(
                    LocalDate.parse(fields.get(0)),
                    new NodeId(fields.get(1)),
                    fields.get(2),
                    fields.get(3),
                    fields.get(3).isEmpty() ? 0 : Double.parseDouble(fields.get(4)),
                    fields.get(3).isEmpty() ? 0 : Double.parseDouble(fields.get(5)),
                    fields.size() > LABELS ? labels(fields.get(LABELS)) : List.of(),
                    fields.size() <= COMPLETE || !fields.get(COMPLETE).equals("no"),
                    fields.size() <= ENERGY || fields.get(ENERGY).isEmpty()
                            ? null
                            : (Double) Double.parseDouble(fields.get(ENERGY))));
        } catch (DateTimeException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** @throws IllegalArgumentException if the field is damaged */
    static List<Label> labels(String field) {
        List<String> labels = field.isEmpty() ? List.of() : CsvField.readLine(field);
        if (labels.size() > MAX_LABELS) {
            throw new IllegalArgumentException("too many labels");
        }
        return List.copyOf(labels.stream().map(Label::parse).toList());
    }
}
