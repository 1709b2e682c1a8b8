package org.corelink.ui.terminal;

import java.util.List;
import java.util.Optional;

/**
 * The one declaration of a command. Its parser, help, man page and completion all derive from it.
 *
 * @param summary one line for lists of commands, without a period
 * @param details follow the summary in the help; may be empty
 */
public record CommandSyntax(
        String verb, String summary, String details, Operands operands, List<Option> options, List<String> examples) {

    public static final Option JSON = Option.flag("--json", "Print JSON.");

    /** Marks a command that another node has sent over SSH. It must not go any further. */
    public static final Option FORWARDED = Option.flag("--forwarded", "");

    /** What follows an option. */
    public enum Arity {
        NONE,
        ONE,
        /** All words up to the next option, as in {@code --until tomorrow 9:00}. */
        WORDS,
        /** One value each time that it is given. */
        REPEATED,
        /** All remaining arguments, as they are. */
        REST
    }

    /**
     * An option.
     *
     * @param names the long name comes last
     * @param description empty for an option that the help doesn't list
     */
    public record Option(List<String> names, Arity arity, String label, String description) {

        public static Option flag(String name, String description) {
            return new Option(List.of(name), Arity.NONE, "", description);
        }

        public static Option value(String name, String label, String description) {
            return new Option(List.of(name), Arity.ONE, label, description);
        }

        public static Option words(String name, String label, String description) {
            return new Option(List.of(name), Arity.WORDS, label, description);
        }

        public String name() {
            return names.getLast();
        }
    }

    /**
     * The arguments that belong to no option. The command checks how many it gets.
     *
     * @param description empty if the help doesn't list them
     */
    public record Operands(String label, boolean isRepeated, String description) {

        public static final Operands NONE = new Operands("", false, "");

        /** Terms of a search, which can start with a minus. */
        public static Operands search(String description) {
            return new Operands("SEARCH", true, description);
        }

        boolean isSearch() {
            return label.endsWith("SEARCH");
        }
    }

    public Optional<Option> option(String name) {
        return options.stream().filter(option -> option.names().contains(name)).findFirst();
    }
}
