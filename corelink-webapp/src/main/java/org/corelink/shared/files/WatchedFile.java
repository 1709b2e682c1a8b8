package org.corelink.shared.files;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.corelink.shared.files.SettingsFile.SettingsException;

/**
 * A file that administrators change while the console runs. It is read at each use, unless its file server does not answer.
 * Problems are logged once. Any thread.
 *
 * @param <T> its settings
 */
public final class WatchedFile<T> {
    private static final System.Logger LOG = System.getLogger(WatchedFile.class.getName());

    private final Path path;
    private final WhileInvalid rule;
    private final T nothing;
    private final Reader<T> reader;
    private final FileCalls calls;
    private volatile Optional<T> applied;
    private boolean isKnown;
    private volatile List<String> problems = List.of();

    /**
     * A file that need not exist.
     *
     * @param nothing applies where the rule leaves no settings
     */
    public WatchedFile(Path path, WhileInvalid rule, T nothing, Reader<T> reader) {
        this.path = path;
        this.rule = rule;
        this.nothing = nothing;
        this.reader = reader;
        calls = new FileCalls(path);
        applied = Optional.of(nothing);
    }

    /** Which settings apply while the file has a problem. */
    public enum WhileInvalid {
        /** The valid lines, or the previous settings if the file cannot be read. */
        VALID_LINES,
        /** The previous settings; after a start, the valid lines. */
        PREVIOUS,
        /** The valid lines, or nothing if the file cannot be read: for files that grant access. */
        NOTHING
    }

    /** The content of a file, with a message for each invalid line. */
    public record Content<T>(T settings, List<String> problems) {
        public Content {
            problems = List.copyOf(problems);
        }

        public static <T> Content<T> valid(T settings) {
            return new Content<>(settings, List.of());
        }
    }

    @FunctionalInterface
    public interface Reader<T> {
        /**
         * Reads the present content.
         *
         * @throws NoSuchFileException if there is no such file
         * @throws IOException if no part of the file can be used
         */
        Content<T> read(Path path) throws IOException;
    }

    /** The settings that apply now; empty without a file. */
    public Optional<T> read() {
        return calls.read(this::readBlocking).orElse(applied);
    }

    /** The settings of the last read. */
    public Optional<T> applied() {
        return applied;
    }

    /** The same as {@link #read} for a thread that may wait for the disk without a limit. */
    public synchronized Optional<T> readBlocking() {
        try {
            Content<T> content = reader.read(path);
            boolean keeps = rule == WhileInvalid.PREVIOUS && !content.problems().isEmpty();
            report(
                    ",",
                    content.problems(),
                    keeps
                            ? "Until this is fixed, the previous settings stay in effect (after a restart, only the"
                                    + " valid lines do)."
                            : "The other lines are still in effect.");
            applied = keeps && isKnown && applied.isPresent() ? applied : Optional.of(content.settings());
            isKnown = true;
        } catch (NoSuchFileException e) {
            LOG.log(System.Logger.Level.TRACE, "The file doesn't exist", e);
            problems = List.of();
            applied = Optional.empty();
            isKnown = true;
        } catch (SettingsException | IllegalArgumentException e) {
            refuse(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            refuse("it can't be read: " + FileErrors.reason(e));
        }
        return applied;
    }

    private void refuse(String problem) {
        boolean closes = rule == WhileInvalid.NOTHING;
        report(
                ":",
                List.of(problem),
                "Until this is fixed, "
                        + (closes ? "the whole file is ignored." : "the previous settings stay in effect."));
        applied = closes || !isKnown ? Optional.of(nothing) : applied;
    }

    private void report(String separator, List<String> found, String effect) {
        if (!found.equals(problems) && !found.isEmpty()) {
            String summary = SettingsFile.summary(found).replaceFirst("[^.?]$", "$0.");
            LOG.log(System.Logger.Level.WARNING, "{0}{1} {2} {3}", path, separator, summary, effect);
        }
        problems = found;
    }

    /** A message for each problem of the present content. */
    public List<String> problems() {
        return problems;
    }
}
