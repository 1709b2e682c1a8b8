package org.corelink.shared.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.corelink.shared.Impure;
import org.corelink.shared.PrintableText;
import org.corelink.shared.RegularFile;
import org.corelink.shared.text.KnownWords;
import org.corelink.shared.text.TypedText;

/**
 * Reads a text file in which an administrator writes one entry per line. A remark begins with {@code #}, at the start of a line
 * or after a space. The file may have a byte-order mark, line ends of any system, and UTF-8 or UTF-16.
 */
@Impure
public final class SettingsFile {
    /** Far more than anybody writes by hand. */
    public static final int MAX_BYTES = 1024 * 1024;

    /** A longer one has pasted or damaged text, and would take seconds to search for mistakes. */
    static final int LONGEST_LINE = 16 * 1024;

    private static final int LONGEST_MESSAGE = 1_000;

    private static final int MOST_PROBLEMS = 5;

    private SettingsFile() {}

    /**
     * The entries of a file.
     *
     * @throws java.nio.file.NoSuchFileException if there is no such file
     * @throws SettingsException if the file has a line that cannot be read
     * @throws IOException if the file cannot be read
     */
    public static List<SettingsEntry> read(Path file) throws IOException {
        requireTarget(file);
        if (Files.isDirectory(file)) {
            throw new SettingsException("it is a directory. Replace it with a file of the same name");
        }
        if (Files.size(file) > MAX_BYTES) {
            throw new SettingsException("it is larger than the limit of " + MAX_BYTES + " bytes");
        }
        return parse(RegularFile.read(file, MAX_BYTES));
    }

    /** A link to a missing file is not the same as no file, whose defaults may admit more people. */
    private static void requireTarget(Path file) throws IOException {
        if (Files.isSymbolicLink(file) && !Files.exists(file)) {
            throw new SettingsException("it is a symlink to " + Files.readSymbolicLink(file)
                    + ", which doesn't exist. Mount that disk, or remove the link");
        }
    }

    /**
     * The entries in the content of a file.
     *
     * @throws SettingsException if a line cannot be read
     */
    public static List<SettingsEntry> parse(byte[] content) throws SettingsException {
        List<SettingsEntry> entries = new ArrayList<>();
        int number = 0;
        String text = TypedText.decode(content);
        if (text.indexOf('\0') >= 0) {
            throw new SettingsException("it isn't a text file, or was corrupted by a crash. Recreate it");
        }
        for (String line : text.lines().toList()) {
            number++;
            if (line.length() > LONGEST_LINE) {
                throw new SettingsException(
                        number,
                        "it is " + line.length() + " characters long, but the limit is " + LONGEST_LINE
                                + ". Split it into several lines");
            }
            String entry = SettingsLine.clean(line);
            if (!entry.isEmpty()) {
                entries.add(new SettingsEntry(number, entry));
            }
        }
        return entries;
    }

    /** The problems of a file as one message, in which a long list is cut. */
    public static String summary(List<String> problems) {
        int more = problems.size() - MOST_PROBLEMS;
        return problems.stream().limit(MOST_PROBLEMS).collect(Collectors.joining("; "))
                + (more > 0 ? "; and " + more + " more" : "");
    }

    /** A settings file has an invalid entry. The message names the line and the reason. */
    public static final class SettingsException extends IOException {
        private static final long serialVersionUID = 1L;

        private final String reason;

        public SettingsException(String message) {
            super(message);
            reason = message;
        }

        SettingsException(int line, String reason) {
            super("line " + line + ": " + reason);
            this.reason = reason;
        }

        /** The message without the line number. */
        public String reason() {
            return reason;
        }
    }

    /**
     * One entry of a settings file.
     *
     * @param line number of its line, from 1
     * @param text the line without remark and surrounding spaces
     */
    public record SettingsEntry(int line, String text) {
        private static final String MISSING_QUOTE = "a quotation mark is missing";

        /** Text in quotes may have spaces and commas. An apostrophe inside a word is none. */
        private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"|(?<![^\\s,=:])'([^']*)'(?![^\\s,])");

        /** Some people write {@code name = value}. Without a space before the sign, it may end a token. */
        private static final String SIGN = " = ?";

        private static final Pattern WORD = Pattern.compile("(?:" + QUOTED + "|[^\\s,\"])++");

        private static final Pattern OPTION = Pattern.compile("(?:" + QUOTED + "|" + SIGN + "|[^\\s,\"])++");

        private static final Pattern QUOTED_OR_SIGN = Pattern.compile(QUOTED + "|" + SIGN);

        private static final Pattern SEMICOLON = Pattern.compile("[^\\s,;];(?=[\\s,]|$)");

        private static final Pattern ARGUMENT = Pattern.compile("(?:" + QUOTED + "|[^\\s\"])++");

        /** Signs before a remark in other files. */
        private static final Pattern OTHER_REMARK =
                Pattern.compile("(?:^|(?<=\\s))(?:(?://|--|;|/\\*|')(?=\\s|$)|<!--)|^(?://|;|/\\*|REM\\s)");

        /** Signs of lists and of other languages, which people copy with a value. */
        private static final Pattern LEFTOVER = Pattern.compile("^[=>:\"]|[,;]$");

        /** The text before the first equals sign or colon, in small letters; empty if there is none. */
        public String key() {
            int sign = sign();
            return sign < 0
                    ? ""
                    : TypedText.syntax(text.substring(0, sign))
                            .toLowerCase(Locale.ROOT)
                            .replaceFirst("^--", "");
        }

        private int sign() {
            return IntStream.range(0, text.length())
                    .filter(at -> "=:".indexOf(text.charAt(at)) >= 0)
                    .findFirst()
                    .orElse(-1);
        }

        /**
         * A part of the entry as one value, without its quotes.
         *
         * @throws SettingsException if a quotation mark is missing, or the value has a letter that is not in the file's encoding
         */
        public String value(String part) throws SettingsException {
            String value = part.strip();
            requireReadable(value);
            Matcher quoted = QUOTED.matcher(value);
            if (quoted.matches()) {
                return unquoted(value);
            }
            if (value.startsWith("\"") && value.indexOf('"', 1) < 0) {
                throw fault(MISSING_QUOTE);
            }
            return value;
        }

        /**
         * The words of a part of the entry, which spaces or commas separate.
         *
         * @throws SettingsException if a quotation mark is missing, a remark follows without a space, or a word has a letter that is
         *     not in the file's encoding
         */
        public List<String> words(String part) throws SettingsException {
            return lists(part, OPTION).stream().flatMap(List::stream).toList();
        }

        /**
         * The words of a part of the entry, where those side by side without comma and quotes are one list. They may be a name with
         * spaces, or a remark.
         *
         * @throws SettingsException as {@link #words}
         */
        public List<List<String>> lists(String part) throws SettingsException {
            return lists(part, WORD);
        }

        /**
         * The arguments of a command, which only spaces separate.
         *
         * @throws SettingsException as {@link #words}
         */
        public List<String> arguments(String part) throws SettingsException {
            return lists(part, ARGUMENT).stream().flatMap(List::stream).toList();
        }

        private List<List<String>> lists(String part, Pattern form) throws SettingsException {
            requireReadable(part);
            String bare = QUOTED.matcher(part).replaceAll("");
            if (bare.indexOf('"') >= 0) {
                throw fault(MISSING_QUOTE);
            }
            if (bare.indexOf('#') >= 0) {
                throw fault("a comment needs a space before #, and a name that contains # needs quotes");
            }
            if (SEMICOLON.matcher(bare).find()) {
                throw fault("a value ends with a semicolon. Separate values with commas or spaces");
            }
            List<List<String>> lists = new ArrayList<>();
            int end = -1;
            for (MatchResult word : form.matcher(part).results().toList()) {
                String text = unquoted(word.group());
                boolean isBare = text.equals(word.group());
                if (end < 0 || !isBare || !part.substring(end, word.start()).isBlank()) {
                    lists.add(new ArrayList<>());
                }
                lists.getLast().add(text);
                end = isBare ? word.end() : -1;
            }
            return lists;
        }

        private void requireReadable(String part) throws SettingsException {
            if (part.indexOf('\uFFFD') >= 0) {
                throw fault("it contains a character that isn't valid UTF-8. Save the file as UTF-8");
            }
        }

        private static String unquoted(String text) {
            return QUOTED_OR_SIGN
                    .matcher(text)
                    .replaceAll(part -> part.group().startsWith(" ")
                            ? "="
                            : Matcher.quoteReplacement(
                                    part.group().substring(1, part.group().length() - 1)));
        }

        /** An exception that names this line, a word that it does not know, and the nearest known one. */
        public SettingsException unknown(String word, Collection<String> known) {
            return fault(KnownWords.unknown(word, known));
        }

        /**
         * A message about a text without quotes that may be more than its value, such as a remark behind {@code //}; empty if it is
         * clear.
         */
        public Optional<String> doubt(String part) {
            String value = part.strip();
            boolean isUnclear = !QUOTED.matcher(value).matches()
                    && (OTHER_REMARK.matcher(value).find()
                            || LEFTOVER.matcher(value).find()
                            || TypedText.hasVariable(value));
            return Optional.of("\"" + value + "\" is taken literally. If that's what you want, put it in quotes")
                    .filter(_ -> isUnclear)
                    .map(reason -> fault(reason).getMessage());
        }

        /** An exception that names this line, and how to write a remark if it seems to have one. */
        public SettingsException fault(String reason) {
            boolean hasRemark =
                    reason.indexOf('#') < 0 && OTHER_REMARK.matcher(text).find();
            return new SettingsException(
                    line, PrintableText.cut(reason, LONGEST_MESSAGE) + (hasRemark ? ". Comments start with #" : ""));
        }
    }
}
