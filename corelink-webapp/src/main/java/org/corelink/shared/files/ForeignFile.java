package org.corelink.shared.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.corelink.shared.Impure;
import org.corelink.shared.RegularFile;
import org.corelink.shared.text.TypedText;

/**
 * Reads text files of other programs, such as {@code slurm.conf} and {@code /etc/passwd}, as people, editors and Windows save them: with a
 * byte-order mark, in UTF-8, UTF-16 or Latin-1, and with the line ends of any system.
 */
@Impure
public final class ForeignFile {
    private static final System.Logger LOG = System.getLogger(ForeignFile.class.getName());

    /** More than any of them has. */
    private static final int MAX_BYTES = 16 << 20;

    /** A single backslash; two are a letter. */
    private static final Pattern CONTINUATION = Pattern.compile("(?<!\\\\)((?:\\\\\\\\)*+)\\\\[ \\t]*\\n");

    private ForeignFile() {}

    /**
     * The text of a file, whose lines end with a line feed; empty if there is no such file.
     *
     * @throws IOException if its content is unknown: it is unreadable, too large, not a regular file, or on a hung mount
     */
    public static Optional<String> read(Path file) throws IOException {
        try {
            return Optional.of(text(TimedReads.call(file, () -> RegularFile.read(file, MAX_BYTES))));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /** The same for callers to whom an unknown content means no more than a missing file: the empty text. */
    public static String readOrEmpty(Path file) {
        try {
            return read(file).orElse("");
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "Can't read another program's file", e);
            return "";
        }
    }

    /**
     * The entries of a directory whose names match a glob, sorted. A missing directory has none.
     *
     * @throws IOException if the directory exists and its entries are unknown
     */
    public static List<Path> list(Path directory, String glob) throws IOException {
        return TimedReads.call(directory, () -> {
            // Java opens the path before it checks the type, and that blocks on a pipe.
            if (Files.exists(directory) && !Files.isDirectory(directory)) {
                throw new NotDirectoryException(directory.toString());
            }
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, glob)) {
                return StreamSupport.stream(entries.spliterator(), false)
                        .sorted()
                        .toList();
            } catch (NoSuchFileException e) {
                return List.of();
            } catch (DirectoryIteratorException e) {
                throw e.getCause();
            }
        });
    }

    /** Like {@link #list}, but only regular files. logind, for example, keeps a named pipe next to each session file. */
    public static List<Path> regularFiles(Path directory, String glob) throws IOException {
        List<Path> entries = list(directory, glob);
        // An entry of unknown type stays in the list, so that reading it reports the error.
        return TimedReads.call(
                directory,
                () -> entries.stream()
                        .filter(entry -> Files.isRegularFile(entry) || !Files.exists(entry))
                        .toList());
    }

    static String text(byte[] content) {
        boolean isWide = !TypedText.charset(content).equals(StandardCharsets.UTF_8);
        String text = isWide ? TypedText.decode(content) : new String(content, StandardCharsets.ISO_8859_1);
        return text.lines()
                .map(line -> (isWide ? line : decoded(line)) + "\n")
                .collect(Collectors.joining())
                .replaceFirst("^\uFEFF", "");
    }

    /** Each line for itself, because several programs and people write to such a file. */
    private static String decoded(String latin) {
        String text = new String(latin.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        return text.indexOf('\uFFFD') < 0 ? text : latin;
    }

    /**
     * The entries in the text of a file. A backslash at the end of a line continues it. Empty lines are left out, and those that begin with
     * {@code #}.
     */
    public static List<String> entries(String text) {
        return CONTINUATION
                .matcher(text)
                .replaceAll("$1")
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
    }
}
