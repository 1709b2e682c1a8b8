package org.corelink.cluster.history;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.shared.Impure;
import org.corelink.shared.JsonFields;
import org.corelink.shared.JsonObject;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.RegularFile;

/**
 * A file with one JSON object per line, the first with the version of the format. A damaged line costs that line only.
 * Not thread-safe.
 */
@Impure
public record JsonLines(Path file) {
    private static final System.Logger LOG = System.getLogger(JsonLines.class.getName());

    /** Version of the format. A release that adds fields keeps it. */
    private static final long VERSION = 1;

    private static final Pattern HEAD = Pattern.compile("\\{\"version\":(\\d+)}\n");
    private static final int HEAD_BYTES = 32;

    private static final int CHUNK = 64 * 1024;

    /** The first line of each file. */
    static byte[] head() {
        return line(json -> json.number("version", VERSION));
    }

    /** A line of these fields, with its end. */
    public static byte[] line(Consumer<JsonFields> fields) {
        return (JsonFields.toText(fields) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** Cuts off the last line if it has no end: the console was killed while it wrote. */
    public void cutTruncatedLine() throws IOException {
        try (RandomAccessFile open =
                new RandomAccessFile(RegularFile.requireOrMissing(file).toFile(), "rw")) {
            long end = open.length();
            long complete = end;
            // Usually, the last byte is the end of a line.
            int size = 1;
            while (complete > 0) {
                byte[] chunk = new byte[(int) Math.min(size, complete)];
                size = CHUNK;
                open.seek(complete - chunk.length);
                open.readFully(chunk);
                int last = lastLineFeed(chunk);
                complete -= chunk.length - (last + 1);
                if (last >= 0) {
                    break;
                }
            }
            if (complete < end) {
                open.setLength(complete);
            }
        }
    }

    private static int lastLineFeed(byte[] bytes) {
        int index = bytes.length - 1;
        while (index >= 0 && bytes[index] != '\n') {
            index--;
        }
        return index;
    }

    /** Adds lines to the end, or nothing if that fails. */
    public void append(byte[] lines) throws IOException {
        long before = Files.exists(file) ? Files.size(file) : 0;
        if (before > 0) {
            requireVersion();
        }
        try {
            if (before == 0) {
                PrivateFile.append(file, head());
            }
            PrivateFile.append(file, lines);
        } catch (IOException e) {
            undo(before, e);
            throw e;
        }
    }

    private void undo(long before, IOException cause) {
        if (Files.exists(file)) {
            try (RandomAccessFile open =
                    new RandomAccessFile(RegularFile.require(file).toFile(), "rw")) {
                open.setLength(before);
            } catch (IOException e) {
                cause.addSuppressed(e);
            }
        }
    }

    /**
     * The newest values of the file, the oldest first. Damaged lines are skipped, with one line in the log.
     *
     * @param most number of lines
     * @param maxBytes of the end of the file that are read
     * @param reader throws an {@link IllegalArgumentException} for a damaged line
     * @throws IOException if the file cannot be read, or a newer release has written it in another format
     */
    public <T> List<T> newest(int most, int maxBytes, Function<JsonObject, T> reader) throws IOException {
        requireVersion();
        List<String> all = lastLines(maxBytes);
        List<String> lines = all.subList(Math.max(0, all.size() - most), all.size());
        try {
            return JsonObject.readAll(String.join("\n", lines)).stream()
                    .filter(line -> !isHead(line))
                    .map(reader)
                    .toList();
        } catch (IllegalArgumentException e) {
            LOG.log(System.Logger.Level.WARNING, "Skipped damaged lines in {0} ({1})", file, e.getMessage());
            return readEach(lines, reader);
        }
    }

    /**
     * Passes on all lines without keeping them in memory, and returns how many were damaged.
     *
     * @param reader throws an {@link IllegalArgumentException} for a damaged line
     */
    public int forEach(Consumer<JsonObject> reader) throws IOException {
        requireVersion();
        int damaged = 0;
        try (BufferedReader in =
                new BufferedReader(new InputStreamReader(RegularFile.open(file), StandardCharsets.UTF_8))) {
            for (String text = in.readLine(); text != null; text = in.readLine()) {
                try {
                    JsonObject.readAll(text).stream()
                            .filter(line -> !isHead(line))
                            .forEach(reader);
                } catch (IllegalArgumentException e) {
                    damaged++;
                }
            }
        }
        return damaged;
    }

    private static boolean isHead(JsonObject line) {
        return line.fields().containsKey("version");
    }

    private static <T> List<T> readEach(List<String> lines, Function<JsonObject, T> reader) {
        List<T> values = new ArrayList<>();
        for (String text : lines) {
            try {
                JsonObject line = JsonObject.read(text);
                if (!isHead(line)) {
                    values.add(reader.apply(line));
                }
            } catch (IllegalArgumentException e) {
                LOG.log(System.Logger.Level.DEBUG, "a damaged line", e);
            }
        }
        return values;
    }

    /** Removes the oldest lines, so that at most {@code maxBytes} stay. */
    public void keepEnd(int maxBytes) throws IOException {
        ByteArrayOutputStream kept = new ByteArrayOutputStream();
        kept.writeBytes(head());
        for (String line : lastLines(maxBytes)) {
            kept.writeBytes((line + "\n").getBytes(StandardCharsets.UTF_8));
        }
        PrivateFile.replace(file, kept.toByteArray());
    }

    /** The value of the last line that is not damaged. */
    public <T> Optional<T> last(int maxBytes, Function<JsonObject, T> reader) throws IOException {
        requireVersion();
        for (String line : lastLines(maxBytes).reversed()) {
            try {
                return Optional.of(reader.apply(JsonObject.read(line)));
            } catch (IllegalArgumentException e) {
                LOG.log(System.Logger.Level.DEBUG, "a damaged line", e);
            }
        }
        return Optional.empty();
    }

    private void requireVersion() throws IOException {
        try (InputStream in = RegularFile.open(file)) {
            Matcher head = HEAD.matcher(new String(in.readNBytes(HEAD_BYTES), StandardCharsets.UTF_8));
            if (head.lookingAt() && !head.group(1).equals(Long.toString(VERSION))) {
                throw new IOException(file + " was written by a newer release (format version " + head.group(1)
                        + "). Install that release, or move the file aside.");
            }
        }
    }

    private List<String> lastLines(int maxBytes) throws IOException {
        try (RandomAccessFile open =
                new RandomAccessFile(RegularFile.require(file).toFile(), "r")) {
            byte[] end = new byte[(int) Math.min(open.length(), maxBytes)];
            boolean whole = end.length == open.length();
            open.seek(open.length() - end.length);
            open.readFully(end);
            List<String> lines = new String(end, StandardCharsets.UTF_8).lines().toList();
            // The first line of a part is cut.
            return whole || lines.isEmpty() ? lines : lines.subList(1, lines.size());
        }
    }
}
