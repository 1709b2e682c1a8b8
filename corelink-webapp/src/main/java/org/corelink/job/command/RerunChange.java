package org.corelink.job.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.Query.QueryResult;
import org.corelink.job.JobOptions;
import org.corelink.job.reservation.ReservationSyntax;
import org.corelink.shared.text.ShellWord;
import org.corelink.ui.terminal.CommandArguments;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.CommandSyntax;
import org.corelink.ui.terminal.CommandSyntax.Option;

/**
 * What a rerun gets instead of what its original had.
 *
 * @param options each as {@code --OPTION=VALUE}, which both {@code rerun} and {@code lib/run} take
 */
record RerunChange(List<String> options) {
    static final Option GPUS = Option.value("--gpus", "N", "Use this many GPUs. After IDs, -n N does the same.");
    static final Option ENV = new Option(
            List.of("--env"), CommandSyntax.Arity.REPEATED, "NAME=VALUE", "Set a variable. It can be repeated.");
    static final Option ARGS = new Option(
            List.of("--args"), CommandSyntax.Arity.REST, "ARGUMENT...", "Add all that follows to the job's command.");

    /** One of those, where other options follow. */
    static final Option ARG = new Option(List.of("--arg"), CommandSyntax.Arity.REPEATED, "ARGUMENT", "");

    static final Option APPLIES = Option.flag("--applies-changes", "");

    private static final String FIRST = ReservationSyntax.FIRST.name() + "=true";

    private static final Pattern SEVERAL_VARIABLES = Pattern.compile(",[A-Z][A-Z0-9_]*+=");

    static final String HELP = "To change a job, use options such as --gpus 2, --env NAME=value or --args --batch 16.";

    /** Refuses invalid values before any job is touched. */
    static RerunChange of(CommandArguments given) throws CommandException {
        List<String> values = Stream.of(
                        GPUS, ReservationSyntax.TIME, ReservationSyntax.SHARE, ReservationSyntax.SEARCH, ENV, ARG, ARGS)
                .flatMap(option -> given.values(option).stream()
                        .map(value -> (option.equals(ARGS) ? ARG : option).name() + "=" + value))
                .toList();
        List<String> options = new ArrayList<>(given.has(ReservationSyntax.FIRST) ? List.of(FIRST) : List.of());
        options.addAll(values);
        require(
                options.stream()
                        .flatMapToInt(String::chars)
                        .noneMatch(letter -> Character.isISOControl(letter) || letter == '\uFFFD'),
                "A change must be UTF-8 text without control characters. Submit the job with corelink run -d.");
        require(
                given.get(GPUS).orElse("1").matches("[1-9][0-9]{0,2}"),
                "--gpus takes a number of GPUs, such as --gpus 2.");
        require(
                given.values(ENV).stream().allMatch(text -> text.matches("(?s)[A-Za-z_]\\w*+=.*+")),
                "--env takes NAME=value, such as --env BATCH=16.");
        require(
                options.isEmpty() || given.has(APPLIES),
                "This corelink command is too old to change a job. Use the one that the server was installed with.");
        if (Query.parse(given.get(ReservationSyntax.SEARCH).orElse(""))
                instanceof QueryResult.Misunderstood(String message, int _)) {
            throw CommandException.usage(message);
        }
        try {
            var _ = JobOptions.parse(
                    given.get(ReservationSyntax.TIME).orElse(""),
                    given.get(ReservationSyntax.SHARE).orElse(""));
        } catch (IllegalArgumentException e) {
            throw CommandException.usage(String.valueOf(e.getMessage()));
        }
        return new RerunChange(options);
    }

    /** Each of these can be intended, so none is refused. */
    static Optional<String> warning(CommandArguments given) {
        List<String> words = given.values(ARGS);
        if (words.size() == 1 && words.getFirst().matches("--?[A-Za-z][^ =]*+ .++")) {
            return Optional.of("Warning: The job gets " + ShellWord.of(words.getFirst())
                    + " as one argument. For several, leave out the quotes.");
        }
        if (given.values(ENV).stream()
                .anyMatch(text -> SEVERAL_VARIABLES.matcher(text).find())) {
            return Optional.of(
                    "Warning: --env sets one variable, whose value includes the comma. For several, repeat --env.");
        }
        if (mayTakeValueForJob(given)) {
            return Optional.of(
                    "Warning: --arg only takes one word, so " + given.words().getLast()
                            + " is a job too. If it's a value, kill that job's rerun, and write --args.");
        }
        return given.values(ARGS).stream()
                .filter(word -> word.startsWith("--")
                        && JobSyntax.RERUN.option(word.split("=", 2)[0]).isPresent())
                .findFirst()
                .map(word -> "Warning: " + word
                        + " follows --args, so it goes to the job. If it's meant for corelink, put it before --args.");
    }

    /** As in {@code rerun 3 --arg --batch 16}. */
    private static boolean mayTakeValueForJob(CommandArguments given) {
        List<String> arguments = given.values(ARG);
        if (arguments.isEmpty() || given.words().size() < 2) {
            return false;
        }
        return arguments.getLast().startsWith("-") && given.words().getLast().matches("[0-9]++");
    }

    private static void require(boolean isValid, String message) throws CommandException {
        if (!isValid) {
            throw CommandException.usage(message);
        }
    }

    /** {@code " with --gpus 2 --args --batch 16"}; empty without a change. */
    String describe() {
        StringBuilder text = new StringBuilder(options.isEmpty() ? "" : " with");
        String last = "";
        for (String option : options) {
            String[] parts = option.split("=", 2);
            if (option.equals(FIRST)) {
                text.append(' ').append(parts[0]);
                continue;
            }
            boolean isArgument = parts[0].equals(ARG.name());
            text.append(!isArgument ? " " + parts[0] : parts[0].equals(last) ? "" : " " + ARGS.name())
                    .append(' ')
                    .append(ShellWord.of(parts[1]));
            last = parts[0];
        }
        return text.toString();
    }
}
