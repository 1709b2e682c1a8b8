package org.corelink.ui.terminal;

import static org.corelink.ui.terminal.CommandException.usage;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.search.Query;
import org.corelink.shared.PrintableText;
import org.corelink.ui.terminal.CommandSyntax.Arity;
import org.corelink.ui.terminal.CommandSyntax.Operands;
import org.corelink.ui.terminal.CommandSyntax.Option;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of a command, as its {@link CommandSyntax} reads them.
 *
 * @param options by their long names; a flag has an empty value, and several values are separated by zero bytes
 * @param words those that belong to no option
 */
public record CommandArguments(Map<String, String> options, List<String> words) {

    private static final int MAX_LENGTH = 500;

    /** Web pages and Word replace {@code --} with other dashes. */
    private static final Pattern DASHED = Pattern.compile("(?s)[-\\u2010-\\u2015\\u2212].*+");

    /** The name, and the value if it is in the same word: {@code --gpus=2}, {@code -n2}. */
    private static final Pattern OPTION = Pattern.compile("(?s)(--[^=]++|-[a-zA-Z])(?:=(.*+)|(.++))?");

    /** In a search, it would mean all jobs but one. */
    private static final Pattern SIGNAL =
            Pattern.compile("-(?:[0-9]{1,2}|s|(?i:(?:sig)?(?:kill|term|int|hup|quit|stop|usr[12])))");

    /** The full command line has the help, and suggests the option that was meant. */
    public static final class UnknownOptionException extends Exception {

        private static final long serialVersionUID = 1L;

        private final String word;

        UnknownOptionException(String word) {
            super("Unknown option " + word);
            this.word = word;
        }

        public String word() {
            return word;
        }
    }

    /** Reads options and words in any order. Everything after {@code --} is a word. */
    public static CommandArguments parse(CommandSyntax syntax, List<String> arguments)
            throws CommandException, UnknownOptionException {
        // A search has its own limits.
        if (!syntax.operands().isSearch()
                && arguments.stream().anyMatch(argument -> !PrintableText.isPrintable(argument, MAX_LENGTH))) {
            throw usage("Arguments can have at most " + MAX_LENGTH + " characters, and no control characters.");
        }
        Map<String, String> options = new HashMap<>();
        List<String> words = new ArrayList<>();
        Deque<String> rest = new ArrayDeque<>(arguments);
        while (!rest.isEmpty()) {
            String word = rest.remove();
            Matcher parts = OPTION.matcher(word);
            // In a search, -anna and -a100 aren't the flag -a.
            Option option = parts.matches() && !word.matches("-a.++")
                    ? syntax.option(parts.group(1)).orElse(null)
                    : null;
            if (word.equals("--")) {
                words.addAll(rest);
                rest.clear();
            } else if (option != null) {
                String value = value(syntax, option, parts.group(2) == null ? parts.group(3) : parts.group(2), rest);
                if (option.arity() == Arity.REPEATED) {
                    options.merge(option.name(), value, (earlier, next) -> earlier + "\0" + next);
                } else if (options.put(option.name(), value) != null && option.arity() != Arity.NONE) {
                    throw usage(option.name() + " was given more than once.");
                }
            } else if (syntax.verb().equals("kill") && SIGNAL.matcher(word).matches()) {
                throw usage("corelink kill doesn't take a signal such as " + word
                        + ". It sends SIGTERM, or with --force SIGKILL.");
            } else if (!DASHED.matcher(word).matches() || isSearchTerm(syntax, word, rest)) {
                words.add(word);
            } else {
                throw new UnknownOptionException(word);
            }
        }
        if (syntax.operands().equals(Operands.NONE) && !words.isEmpty()) {
            throw usage("Unexpected argument \"" + words.getFirst() + "\".");
        }
        // Picocli, which earlier releases used, takes --json=false.
        options.entrySet()
                .removeIf(each -> each.getValue().equals("false")
                        && syntax.option(each.getKey()).orElseThrow().arity() == Arity.NONE);
        return new CommandArguments(options, words);
    }

    /** {@code -busy} and {@code -u anna} are terms, but {@code -json} is a misspelled option. */
    private static boolean isSearchTerm(CommandSyntax syntax, String word, Deque<String> rest) {
        return syntax.operands().isSearch()
                && syntax.option("-" + word.split("=", 2)[0]).isEmpty()
                && Query.isDashedTerm(word + " " + Objects.requireNonNullElse(rest.peek(), ""));
    }

    private static String value(CommandSyntax syntax, Option option, @Nullable String attached, Deque<String> rest)
            throws CommandException {
        if (option.arity() == Arity.NONE) {
            if (attached != null && !attached.matches("true|false")) {
                throw usage(option.name() + " doesn't take a value.");
            }
            return Objects.requireNonNullElse(attached, "");
        }
        if (option.arity() == Arity.REST && (attached != null || !rest.isEmpty())) {
            String all =
                    Stream.concat(Stream.ofNullable(attached), rest.stream()).collect(Collectors.joining("\0"));
            rest.clear();
            return all;
        }
        if (attached == null
                && (rest.isEmpty()
                        || syntax.option(rest.element().split("=", 2)[0]).isPresent())) {
            throw usage(option.name() + " needs a value. " + option.description());
        }
        StringBuilder value = new StringBuilder(attached == null ? rest.remove() : attached);
        while (option.arity() == Arity.WORDS
                && !rest.isEmpty()
                && !rest.element().startsWith("-")) {
            value.append(' ').append(rest.remove());
        }
        return value.toString();
    }

    public Optional<String> get(Option option) {
        return Optional.ofNullable(options.get(option.name()));
    }

    public List<String> values(Option option) {
        return get(option).map(all -> List.of(all.split("\0", -1))).orElse(List.of());
    }

    public boolean has(Option option) {
        return options.containsKey(option.name());
    }

    /** The option's value and the words, for an option that the words can replace. */
    public List<String> wordsWith(Option option) {
        return Stream.concat(get(option).stream(), words.stream()).toList();
    }
}
