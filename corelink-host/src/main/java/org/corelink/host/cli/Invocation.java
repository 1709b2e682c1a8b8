package org.corelink.host.cli;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A command line, split into its commands and the remaining arguments. The command is the first word that is neither an option nor an
 * option's value, or a flag such as {@code --serve} anywhere before {@code --}.
 *
 * @param commands exactly one in a valid command line; none for {@code help} and {@code version}
 * @param arguments all other words, in order
 * @param isFlagForm whether the command was typed as {@code --verb}
 */
record Invocation(List<Subcommand> commands, List<String> arguments, boolean isFlagForm) {
    static final String HELP = "help";
    static final String VERSION = "version";
    static final String CONTAINER = "container";

    /** Web pages and Word replace {@code --} with these. */
    private static final Pattern LONG_DASHES = Pattern.compile("^[\\u2010-\\u2015\\u2212]+");

    Invocation {
        commands = List.copyOf(commands);
        arguments = List.copyOf(arguments);
    }

    static Invocation of(List<String> typed) {
        // The flags of logs and check have always meant the container.
        if (typed.size() > 1
                && typed.getFirst().equals(CONTAINER)
                && Subcommand.ofVerb(typed.get(1))
                        .filter(Invocation::isForContainer)
                        .isPresent()) {
            return of(
                    Stream.concat(Stream.of("--" + typed.get(1)), typed.stream().skip(2))
                            .toList());
        }
        List<Subcommand> commands = new ArrayList<>();
        List<String> arguments = new ArrayList<>();
        for (String each : typed) {
            String word = LONG_DASHES.matcher(each).replaceFirst("--");
            // --evict=ws3 is --evict ws3.
            List<String> parts = List.of(word.split("=", 2));
            Optional<Subcommand> flag = Subcommand.ofFlag(parts.getFirst());
            if (flag.isPresent() && !arguments.contains("--")) {
                commands.add(flag.get());
                arguments.addAll(parts.subList(1, parts.size()));
            } else {
                arguments.add(word);
            }
        }
        Invocation flags = new Invocation(commands, arguments, !commands.isEmpty());
        return (commands.isEmpty() || startsWithVerb(typed, commands.getFirst()) ? flags.withVerb() : flags)
                .withRegenCertAsOption();
    }

    /** Beside {@code start} or {@code restart}, {@code --regen-cert} is their option. */
    private Invocation withRegenCertAsOption() {
        List<Subcommand> others = new ArrayList<>(commands);
        return others.remove(Subcommand.REGEN_CERT)
                        && (others.contains(Subcommand.START) || others.contains(Subcommand.RESTART))
                ? new Invocation(
                        others,
                        Stream.concat(Stream.of("--regen-cert"), arguments.stream())
                                .toList(),
                        isFlagForm)
                : this;
    }

    private static boolean isForContainer(Subcommand command) {
        return command.group() == Subcommand.Group.CONTAINER
                || List.of(Subcommand.LOGS, Subcommand.CHECK, Subcommand.STATUS).contains(command);
    }

    /** In {@code models --fits}, the first word is the argument of the flag, as it was before there were verbs. */
    private static boolean startsWithVerb(List<String> typed, Subcommand flag) {
        String first = typed.getFirst();
        return first.equals(HELP)
                || (Subcommand.ofVerb(first).isPresent()
                        && flag.spec().positionalParameters().isEmpty());
    }

    /** Takes the verb out of the arguments. {@code help COMMAND} becomes {@code COMMAND --help}. */
    private Invocation withVerb() {
        int index = verbIndex();
        if (index < 0) {
            return this;
        }
        List<String> rest = new ArrayList<>(arguments);
        String word = rest.remove(index);
        if (word.equals(HELP) || word.equals(VERSION)) {
            rest.addFirst("--" + word);
            return new Invocation(commands, rest, isFlagForm).withVerb();
        }
        return Subcommand.ofVerb(word)
                .map(command -> {
                    List<Subcommand> all = new ArrayList<>(commands);
                    all.addFirst(command);
                    return new Invocation(all, rest, false);
                })
                .orElse(this);
    }

    /** The first argument that is neither an option nor an option's value. */
    Optional<String> firstWord() {
        int index = verbIndex();
        return index < 0 ? Optional.empty() : Optional.of(arguments.get(index));
    }

    private int verbIndex() {
        return IntStream.range(0, arguments.size())
                .filter(i -> !arguments.get(i).startsWith("-") && (i == 0 || !takesValue(arguments.get(i - 1))))
                .findFirst()
                .orElse(-1);
    }

    private static boolean takesValue(String option) {
        return !List.of("--help", "-h", "--version").contains(option)
                && Arrays.stream(Subcommand.values())
                        .map(command -> command.spec().optionsMap().get(option))
                        .anyMatch(found -> found != null && found.arity().max() > 0);
    }

    boolean wantsHelp() {
        List<String> options =
                arguments.stream().takeWhile(word -> !word.equals("--")).toList();
        return options.contains("--help") || options.contains("-h");
    }

    boolean wantsVersion() {
        return arguments.contains("--version") || arguments.contains("-V");
    }
}
