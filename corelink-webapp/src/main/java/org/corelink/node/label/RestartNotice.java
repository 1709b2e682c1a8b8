package org.corelink.node.label;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.node.linux.HostCounters;
import org.corelink.node.linux.Uptime;
import org.corelink.shared.Impure;
import org.corelink.shared.PrivateFile;

/**
 * Announces that this node restarts soon, so that no other node does so at the same time. {@code corelink --may-restart} writes it into
 * the data folder, and the console publishes it as a label. It is over when the node has booted again, or at its end.
 */
@Impure
public final class RestartNotice {
    /** Name of the label. Its value is the end, {@code 2026-12-20T18:00:07Z}. */
    public static final String LABEL = "restart";

    /** Time for the node to shut down and to boot. */
    public static final Duration LENGTH = Duration.ofMinutes(15);

    private static final String FILE = "restart";

    /** Since when the node waits for a restart and how long that counts, both in ms after the start of the host, and the boot id. */
    private static final String PLACE = "restart-place";

    private static final int MAX_BYTES = 100;
    private static final String NUMBER = "[0-9]{1,15}";

    private RestartNotice() {}

    /** Announces a restart; returns the published value. */
    public static String write(Path data, Instant now) throws IOException {
        String end = now.plus(LENGTH).truncatedTo(ChronoUnit.SECONDS).toString();
        PrivateFile.replace(data.resolve(FILE), (end + " " + boot() + "\n").getBytes(StandardCharsets.US_ASCII));
        return end;
    }

    public static void delete(Path data) throws IOException {
        Files.deleteIfExists(data.resolve(FILE));
    }

    /**
     * Gives the restart a place in the line for GPUs: commands that have come later wait until the node has restarted.
     *
     * @param since when the wait for the restart began, after the start of the host
     * @param length how long the place is kept unless it is written again
     */
    public static void queue(Path data, Duration since, Duration length) throws IOException {
        long end = Uptime.now().plus(length).toMillis();
        PrivateFile.replace(
                data.resolve(PLACE),
                (since.toMillis() + " " + end + " " + boot() + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    /** Gives the place up. */
    public static void leaveQueue(Path data) throws IOException {
        if (Files.exists(data.resolve(PLACE))) {
            Files.delete(data.resolve(PLACE));
        }
    }

    /** Since when the node waits for a restart, after the start of the host; empty if it does not. */
    public static Optional<Duration> since(Path data) {
        String[] words = words(data.resolve(PLACE));
        return words.length == 3
                        && words[0].matches(NUMBER)
                        && words[1].matches(NUMBER)
                        && words[2].equals(bootOrEmpty())
                        && Long.parseLong(words[1]) > Uptime.now().toMillis()
                ? Optional.of(Duration.ofMillis(Long.parseLong(words[0])))
                : Optional.empty();
    }

    private static String[] words(Path file) {
        try {
            byte[] content = PrivateFile.read(file, MAX_BYTES).orElse(new byte[0]);
            return new String(content, StandardCharsets.US_ASCII).strip().split(" ", -1);
        } catch (IOException e) {
            return new String[0];
        }
    }

    /** The labels, with that of a restart if one is announced. */
    static List<Label> addTo(List<Label> labels, Path data, Instant now) {
        return Stream.concat(
                        label(data, now).stream(),
                        labels.stream().filter(label -> !label.name().equals(LABEL)))
                .limit(Label.MAX_LABELS)
                .sorted((one, other) -> one.name().compareTo(other.name()))
                .toList();
    }

    private static Optional<Label> label(Path data, Instant now) {
        String[] words = words(data.resolve(FILE));
        return words.length == 2 && words[1].equals(bootOrEmpty()) && isCurrent(words[0], now)
                ? Optional.of(new Label(LABEL, words[0]))
                : Optional.empty();
    }

    /** Whether the end of an announcement is not over. */
    public static boolean isCurrent(String end, Instant now) {
        try {
            return Instant.parse(end).isAfter(now);
        } catch (DateTimeException e) {
            return false;
        }
    }

    private static String boot() throws IOException {
        return Optional.of(HostCounters.OF_HOST.bootId())
                .filter(id -> !id.isEmpty())
                .orElseThrow(() -> new IOException("the boot ID can't be read"));
    }

    private static String bootOrEmpty() {
        try {
            return boot();
        } catch (IOException e) {
            return "";
        }
    }
}
