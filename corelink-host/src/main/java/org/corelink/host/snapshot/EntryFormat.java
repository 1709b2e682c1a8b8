package org.corelink.host.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The list of a snapshot's entries, as it's stored and sent. Each is the header {@code KIND MODE MTIME SIZE LENGTH PATH}, a zero byte, and
 * LENGTH bytes of data. Numbers are decimal, and empty where a kind has none. An empty header ends the list.
 */
final class EntryFormat {
    /** The target of a link that was removed. */
    static final String NO_LINK = "/";

    private static final int HEADER_FIELDS = 6;
    private static final int MAX_HEADER_BYTES = 65_536;
    private static final String ALL_PERMISSIONS = "511";

    /** The only entry that can be outside the copy. */
    private static final Pattern NEIGHBOR = Pattern.compile("\\.\\./\\w[\\w.-]*+");

    private EntryFormat() {}

    static void write(OutputStream output, String path, Entry entry) throws IOException {
        switch (entry) {
            case Entry.Directory(int mode) -> write(output, "directory " + mode + "  ", path, "");
            case Entry.CopiedFile(int mode, long modified, long size, String data) ->
                write(output, "file " + mode + " " + modified + " " + size, path, data);
            case Entry.Symlink(String target) -> write(output, "symlink   ", path, target);
            case Entry.Original(String fallback, boolean isDirectory, long size) -> {
                String mode = isDirectory ? ALL_PERMISSIONS : "";
                write(output, "original " + mode + "  " + (size == 0 ? "" : size), path, fallback);
            }
            case Entry.GitFile(String data) -> write(output, "pack   ", path, data);
        }
    }

    private static void write(OutputStream output, String fields, String path, String data) throws IOException {
        output.write((fields + " " + data.length() + " " + path + "\0").getBytes(ISO_8859_1));
        output.write(data.getBytes(ISO_8859_1));
    }

    static void writeEnd(OutputStream output) throws IOException {
        output.write(0);
    }

    static SortedMap<String, Entry> parse(String text) throws IOException, SnapshotException {
        return read(new ByteArrayInputStream(text.getBytes(ISO_8859_1)));
    }

    /** For {@link Copy#LINKS}. */
    static String formatLinks(Map<String, String> targets) {
        StringBuilder text = new StringBuilder();
        targets.forEach((path, target) -> text.append(path + "/" + target + "\0"));
        return text.toString();
    }

    /** The last line for a path counts. One that a full disk has cut off doesn't. */
    static SortedMap<String, String> parseLinks(String text) {
        SortedMap<String, String> targets = new TreeMap<>();
        for (String link : Names.split(text)) {
            int end = link.indexOf("//");
            if (end > 0 && end == link.lastIndexOf("//")) {
                targets.put(link.substring(0, end), link.substring(end + 1));
            }
        }
        targets.values().removeIf(NO_LINK::equals);
        return targets;
    }

    /** Reads up to the end of the list, which needn't be the end of the input. */
    static SortedMap<String, Entry> read(InputStream input) throws IOException, SnapshotException {
        SortedMap<String, Entry> entries = new TreeMap<>();
        for (String header = readField(input); !header.isEmpty(); header = readField(input)) {
            String[] fields = header.split(" ", HEADER_FIELDS);
            if (fields.length < HEADER_FIELDS) {
                throw damaged();
            }
            Entry entry = readEntry(fields, input);
            String path = fields[5];
            boolean isNeighbor =
                    entry instanceof Entry.Original && NEIGHBOR.matcher(path).matches();
            if (("/" + path + "/").contains("/../") && !isNeighbor) {
                throw damaged();
            }
            entries.put(path, entry);
        }
        return entries;
    }

    private static Entry readEntry(String[] fields, InputStream input) throws IOException, SnapshotException {
        int mode = (int) number(fields[1]);
        long length = number(fields[4]);
        String data = new String(input.readNBytes(Math.clamp(length, 0, Integer.MAX_VALUE)), ISO_8859_1);
        if (data.length() != length) {
            throw damaged();
        }
        return switch (fields[0]) {
            case "directory" -> new Entry.Directory(mode);
            case "file" -> new Entry.CopiedFile(mode, number(fields[2]), number(fields[3]), data);
            case "symlink" -> new Entry.Symlink(data);
            case "original" -> new Entry.Original(data, mode != 0, number(fields[3]));
            case "pack" -> new Entry.GitFile(data);
            default -> throw damaged();
        };
    }

    /** The text up to the next zero byte. */
    static String readField(InputStream input) throws IOException, SnapshotException {
        StringBuilder text = new StringBuilder();
        for (int next = input.read(); next != 0; next = input.read()) {
            if (next < 0 || text.length() == MAX_HEADER_BYTES) {
                throw damaged();
            }
            text.append((char) next);
        }
        return text.toString();
    }

    private static long number(String field) throws SnapshotException {
        try {
            return field.isEmpty() ? 0 : Long.parseLong(field);
        } catch (NumberFormatException e) {
            throw damaged();
        }
    }

    private static SnapshotException damaged() {
        return new SnapshotException("The snapshot is incomplete or damaged. Submit the job again.");
    }
}
