package org.corelink.host.cli;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.shared.text.KnownWords;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Explains what is wrong with a command line, and suggests what the user may have meant. */
final class UsageErrors {
    private static final int MAX_LISTED = 6;

    private UsageErrors() {}

    /** For a command line in which no command was found. */
    static String noCommand(Invocation invocation, String program) {
        List<String> arguments = invocation.arguments();
        Optional<String> option = arguments.stream()
                .filter(word -> word.startsWith("-")
                        && Subcommand.with(word.split("=", 2)[0]).isEmpty())
                .findFirst();
        Optional<String> word = invocation.firstWord();
        if (word.isPresent() && (option.isEmpty() || arguments.indexOf(word.get()) < arguments.indexOf(option.get()))) {
            List<String> operands = arguments.subList(arguments.indexOf(word.get()) + 1, arguments.size());
            return "Unknown command '" + word.get() + "'."
                    + Habits.ofCommand(word.get().toLowerCase(Locale.ROOT), operands)
                            .map(" "::concat)
                            .orElseGet(() -> suggestCommand(word.get(), program));
        }
        return option.map(unknown -> "Unknown option '" + unknown + "'." + suggestCommand(name(unknown), program))
                .orElseGet(() -> "Missing command, such as status, nodes or serve."
                        + (arguments.size() == 1
                                        && Habits.ofCommand(name(arguments.getFirst()))
                                                .isPresent()
                                ? suggestCommand(name(arguments.getFirst()), program)
                                : ""));
    }

    private static String suggestCommand(String word, String program) {
        String typed = word.toLowerCase(Locale.ROOT);
        return Habits.ofCommand(typed)
                .map(" "::concat)
                .or(() -> nearest(typed, verbs())
                        .filter(verb -> Subcommand.ofVerb(verb)
                                .filter(Subcommand::isDestructive)
                                .isEmpty())
                        .map(verb -> " Did you mean '" + program + " " + verb + "'?"))
                .orElse("");
    }

    private static List<String> verbs() {
        return Stream.concat(
                        Arrays.stream(Subcommand.values()).map(Subcommand::verb),
                        Stream.of(Invocation.HELP, Invocation.VERSION))
                .toList();
    }

    /** The word with two letters swapped, the only one that starts with it, or the most similar one. */
    private static Optional<String> nearest(String word, Collection<String> known) {
        List<String> longer = known.stream()
                .filter(each -> word.length() > 1 && each.startsWith(word))
                .toList();
        return known.stream()
                .filter(each -> Arrays.equals(
                        each.chars().sorted().toArray(), word.chars().sorted().toArray()))
                .findFirst()
                .or(() -> longer.size() == 1 ? Optional.of(longer.getFirst()) : KnownWords.nearest(word, known));
    }

    static String severalCommands(List<Subcommand> commands) {
        return "Use one command at a time, not " + listed(commands) + ".";
    }

    /** For arguments that the command's parser rejected. */
    static String describe(Subcommand command, ParameterException error) {
        return switch (error) {
            case UnmatchedArgumentException unmatched ->
                unmatched(
                        command,
                        error.getCommandLine().getCommandSpec(),
                        unmatched.getUnmatched().getFirst());
            case MissingParameterException missing -> missing(missing);
            case OverwrittenOptionException repeated
            when repeated.getOverwritten() instanceof OptionSpec option ->
                option.longestName() + " can only be given once.";
            default -> invalid(error);
        };
    }

    private static String missing(MissingParameterException error) {
        ArgSpec argument = error.getMissing().getFirst();
        return "Missing " + (argument.isOption() && !argument.required() ? "value for " : "") + HelpText.label(argument)
                + ". " + HelpText.description(argument);
    }

    /** The parser's own text names positions by index, and Java's classes if a converter fails unexpectedly. */
    private static String invalid(ParameterException error) {
        ArgSpec argument = error.getArgSpec();
        Throwable cause = error.getCause();
        if (argument == null || cause == null) {
            return String.valueOf(error.getMessage());
        }
        String name = argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
        return "Invalid value for " + name + ": "
                + (cause instanceof TypeConversionException ? cause.getMessage() : "'" + error.getValue() + "'");
    }

    private static String unmatched(Subcommand command, CommandSpec spec, String word) {
        String option = "--" + name(word);
        Optional<String> habit = Habits.ofArgument(command, word);
        if (habit.isPresent()) {
            return (word.startsWith("-") ? "Unknown option '" : "Unexpected argument '") + word + "'. " + habit.get();
        }
        if (!word.startsWith("--") && spec.optionsMap().containsKey(option)) {
            return "'" + word + "' needs two dashes: " + option;
        }
        if (!word.startsWith("-")) {
            return "Unexpected argument '" + word + "'.";
        }
        List<Subcommand> others = Subcommand.with(word.split("=", 2)[0]);
        if (!others.isEmpty()) {
            return "The " + command.verb() + " command has no " + word.split("=", 2)[0] + " option."
                    + (others.size() > MAX_LISTED ? "" : " It belongs to " + listed(others) + ".");
        }
        List<String> names = spec.options().stream()
                .filter(each -> !each.hidden())
                .map(each -> name(each.longestName()))
                .toList();
        return "Unknown option '" + word + "'."
                + nearest(name(word), names)
                        .filter(near -> !List.of("force", "merge").contains(near))
                        .map(near -> " Did you mean --" + near + "?")
                        .orElse(command == Subcommand.RERUN ? " To pass it to the job, put --args in front." : "");
    }

    /** {@code port} for {@code --port=8443}. */
    private static String name(String word) {
        return word.split("=", 2)[0].replaceFirst("^-+", "");
    }

    private static String listed(List<Subcommand> commands) {
        String last = commands.getLast().verb();
        return commands.size() == 1
                ? last
                : commands.subList(0, commands.size() - 1).stream()
                        .map(Subcommand::verb)
                        .collect(Collectors.joining(", ", "", " and " + last));
    }
}
