package org.corelink.node.label;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.shared.files.SettingsFile.SettingsEntry;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.corelink.shared.text.KnownWords;

/**
 * The content of a file with a label per line.
 *
 * @param labels of the node, by name
 * @param problems a message for each line that is ignored, with its number
 */
record LabelFile(List<Label> labels, List<String> problems) {
    private static final Pattern SECOND_LABEL = Pattern.compile("(?is)[^\"=:]*+[=:][^\"]*[ ,;][a-z][a-z0-9-]* ?=.*");

    private static final Pattern NAME = Pattern.compile("^([^=:]*?) ?[=:]");

    LabelFile {
        labels = List.copyOf(labels);
        problems = List.copyOf(problems);
    }

    /**
     * Reads the entries of a file.
     *
     * @param zone of times without one
     * @param options labels from the options of this node; the file has priority, since it can change while the node runs
     */
    static LabelFile of(List<SettingsEntry> entries, ZoneId zone, List<Label> options) {
        Map<String, Label> labels = new TreeMap<>();
        List<String> problems = new ArrayList<>();
        for (Label option : options) {
            try {
                labels.put(option.name(), published(option, zone));
            } catch (IllegalArgumentException e) {
                problems.add("option --label " + option + ": " + e.getMessage());
            }
        }
        Map<String, Integer> lines = new TreeMap<>();
        for (SettingsEntry entry : entries) {
            try {
                Label label = published(parse(entry), zone);
                requireRoom(label, labels, lines);
                labels.put(label.name(), label);
                lines.put(label.name(), entry.line());
                doubt(entry, label).ifPresent(problems::add);
            } catch (IllegalArgumentException e) {
                problems.add(entry.fault(e.getMessage()).getMessage());
            } catch (SettingsException e) {
                problems.add(e.getMessage());
            }
        }
        return new LabelFile(new ArrayList<>(labels.values()), problems);
    }

    /** A message about a label that applies, but was probably meant in another way. */
    private static Optional<String> doubt(SettingsEntry entry, Label label) {
        boolean isMaintenance =
                !Label.isOfMaintenance(label.name()) && KnownWords.distance(label.name(), MaintenanceTime.LABEL) <= 2;
        return isMaintenance
                ? Optional.of(entry.fault("\"" + label.name() + "\" doesn't put the node in maintenance. Use "
                                + MaintenanceTime.LABEL)
                        .getMessage())
                : entry.doubt(NAME.matcher(entry.text()).replaceFirst(""));
    }

    private static Label parse(SettingsEntry entry) throws SettingsException {
        if (SECOND_LABEL.matcher(entry.text()).matches()) {
            throw entry.fault("each label needs its own line");
        }
        Matcher parts = NAME.matcher(entry.text());
        if (!parts.lookingAt()) {
            throw entry.fault("\"" + entry.text() + "\" must be a name and a value, such as rack=r3");
        }
        return new Label(parts.group(1), entry.value(entry.text().substring(parts.end())));
    }

    /** The label as other nodes read it. */
    private static Label published(Label label, ZoneId zone) {
        return label.name().equals(MaintenanceTime.LABEL)
                ? new Label(label.name(), MaintenanceTime.absolute(label.value(), zone))
                : label;
    }

    private static void requireRoom(Label label, Map<String, Label> labels, Map<String, Integer> lines) {
        Integer before = lines.get(label.name());
        if (before != null) {
            throw new IllegalArgumentException(label.name() + " is already set on line " + before);
        }
        if (labels.size() == Label.MAX_LABELS && !labels.containsKey(label.name())) {
            throw new IllegalArgumentException("a node can have at most " + Label.MAX_LABELS + " labels");
        }
    }
}
