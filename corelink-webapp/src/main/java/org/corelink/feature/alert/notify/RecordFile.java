package org.corelink.feature.alert.notify;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.feature.alert.notify.WaitingMessage.Stored;
import org.corelink.feature.alert.rule.Alert;
import org.corelink.feature.alert.rule.Alert.Phase;
import org.corelink.feature.alert.rule.AlertSubject;
import org.corelink.gossip.NodeId;
import org.corelink.node.alert.AlertRecord;
import org.corelink.shared.Impure;
import org.corelink.shared.files.StateFile;
import org.jspecify.annotations.Nullable;

/**
 * The file with what a console continues after a restart. A record is a line such as {@code 1f0c33ab open 508320}. All other lines
 * have fields between tabs. {@code message} starts a message that waits for channels, and its alerts follow as {@code begun},
 * {@code ended} and {@code past}. {@code held} is an alert that quiet hours hold back, {@code active} one that holds.
 */
@Impure
public record RecordFile(Path path, StateFile file) {
    private static final System.Logger LOG = System.getLogger(RecordFile.class.getName());
    private static final int MAX_BYTES = 16 << 20;
    private static final String RECORD = "[0-9a-f]{8} (open|closed) [0-9]{1,7}";
    private static final int HEXADECIMAL = 16;
    private static final int ALERT_FIELDS = 8;
    private static final Map<Phase, String> WORDS =
            Map.of(Phase.ACTIVE, "begun", Phase.OVER, "ended", Phase.PAST, "past");
    private static final Duration CONTINUES = Duration.ofHours(1);

    public RecordFile(Path path) {
        this(path, new StateFile(path, MAX_BYTES, "notifications may be repeated after a restart"));
    }

    /**
     * The content of the file.
     *
     * @param messages that wait for channels
     * @param heldBack by quiet hours
     * @param active alerts that hold, so that their begin survives a restart
     */
    public record Content(List<AlertRecord> records, List<Stored> messages, List<Alert> heldBack, List<Alert> active) {
        public static final Content NONE = new Content(List.of(), List.of(), List.of(), List.of());

        public Content {
            records = List.copyOf(records);
            messages = List.copyOf(messages);
            heldBack = List.copyOf(heldBack);
            active = List.copyOf(active);
        }

        /** What still applies after this time. A state may have ended and begun again, unless its end was to be reported. */
        Content after(Duration time) {
            Set<Integer> open = records.stream()
                    .filter(AlertRecord::open)
                    .map(AlertRecord::alert)
                    .collect(Collectors.toSet());
            List<Alert> known = active.stream()
                    .filter(alert -> time.compareTo(CONTINUES) < 0
                            || open.contains(alert.subject().hash()))
                    .toList();
            return new Content(records, messages, heldBack, known);
        }
    }

    /** What the run before has stored; nothing if the file cannot be read. */
    public Content load() {
        Instant saved = savedAt();
        return parse(file.read()).after(Duration.between(saved, Instant.now()));
    }

    private Instant savedAt() {
        try {
            return Files.getLastModifiedTime(path).toInstant();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "No alert records found", e);
            return Instant.now();
        }
    }

    /** Reads the content. Damaged lines are ignored. */
    static Content parse(String text) {
        List<AlertRecord> records = new ArrayList<>();
        List<Stored> messages = new ArrayList<>();
        List<Alert> heldBack = new ArrayList<>();
        List<Alert> active = new ArrayList<>();
        for (String line : text.lines().toList()) {
            String[] fields = line.split("\t", -1);
            try {
                switch (fields[0]) {
                    case "message" -> messages.add(message(fields));
                    case "begun" -> messages.add(with(messages.removeLast(), alert(fields, Phase.ACTIVE)));
                    case "ended" -> messages.add(with(messages.removeLast(), alert(fields, Phase.OVER)));
                    case "past" -> messages.add(with(messages.removeLast(), alert(fields, Phase.PAST)));
                    case "held" -> heldBack.add(alert(fields, Phase.ACTIVE));
                    case "active" -> active.add(alert(fields, Phase.ACTIVE));
                    default -> record(line, records);
                }
            } catch (IllegalArgumentException
                    | DateTimeException
                    | IndexOutOfBoundsException
                    | NoSuchElementException e) {
                LOG.log(System.Logger.Level.DEBUG, "Skipped a damaged line in the alert records", e);
            }
        }
        messages.removeIf(message -> message.alerts().isEmpty());
        return new Content(records, messages, heldBack, active);
    }

    private static void record(String line, List<AlertRecord> records) {
        if (line.matches(RECORD)) {
            String[] words = line.split(" ", -1);
            records.add(new AlertRecord(
                    Integer.parseUnsignedInt(words[0], HEXADECIMAL),
                    words[1].equals("open"),
                    Integer.parseInt(words[2])));
        }
    }

    private static Stored message(String[] fields) {
        List<Integer> channels = Arrays.stream(fields[3].split(" ", -1))
                .map(channel -> Integer.parseUnsignedInt(channel, HEXADECIMAL))
                .toList();
        return new Stored(List.of(), Instant.parse(fields[1]), fields[2].equals("accepted"), channels);
    }

    private static Stored with(Stored message, Alert alert) {
        List<Alert> alerts =
                Stream.concat(message.alerts().stream(), Stream.of(alert)).toList();
        return new Stored(alerts, message.since(), message.accepted(), message.channels());
    }

    private static Alert alert(String[] fields, Phase phase) {
        if (fields.length != ALERT_FIELDS) {
            throw new IllegalArgumentException("wrong number of fields");
        }
        AlertSubject subject = new AlertSubject(
                fields[1],
                fields[2].isEmpty() ? null : new NodeId(fields[2]),
                fields[3].isEmpty() ? null : Integer.valueOf(fields[3]));
        return new Alert(
                subject,
                fields[6],
                fields[7],
                Instant.parse(fields[4]),
                phase,
                Duration.ZERO,
                fields[5].isEmpty() ? null : Duration.parse(fields[5]));
    }

    public void save(Content content) {
        file.write(format(content));
    }

    static String format(Content content) {
        StringBuilder text = new StringBuilder();
        content.records().stream()
                .sorted(Comparator.comparingInt(AlertRecord::alert))
                .forEach(record -> text.append(String.format(
                        Locale.ROOT,
                        "%08x %s %d%n",
                        record.alert(),
                        record.open() ? "open" : "closed",
                        record.minute())));
        for (Stored message : content.messages()) {
            String channels = message.channels().stream()
                    .map(channel -> String.format(Locale.ROOT, "%08x", channel))
                    .collect(Collectors.joining(" "));
            add(text, "message", message.since(), message.accepted() ? "accepted" : "", channels);
            message.alerts().forEach(alert -> add(text, WORDS.get(alert.phase()), alert));
        }
        content.heldBack().forEach(alert -> add(text, "held", alert));
        content.active().forEach(alert -> add(text, "active", alert));
        return text.toString();
    }

    private static void add(StringBuilder text, String part, Alert alert) {
        AlertSubject subject = alert.subject();
        add(
                text,
                part,
                subject.rule(),
                subject.node(),
                subject.gpu(),
                alert.since(),
                alert.pause(),
                alert.host(),
                alert.text());
    }

    /** Adds a line. Texts come from other nodes, so they cannot have tabs or further lines. */
    private static void add(StringBuilder text, @Nullable Object... fields) {
        text.append(Arrays.stream(fields)
                        .map(field -> field == null ? "" : field.toString().replaceAll("\\p{Cntrl}", " "))
                        .collect(Collectors.joining("\t")))
                .append('\n');
    }
}
