package org.corelink.host.cli;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.host.cli.Subcommand.Group;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The help screens. */
final class HelpText {
    static final int WIDTH = 80;
    static final String TAGLINE = "CoreLink shows the GPUs in your cluster, who's using them, and what's wrong.";
    static final String FLAG_FORMS =
            "Every command but wait, kill, rerun, role, remove and setup also works as a flag, such as --serve or"
                    + " --nodes. The encrypt command is also called seal. Docker's commands also work without the word"
                    + " container.";

    private static final int VERB_WIDTH = 16;
    private static final int OPTION_WIDTH = 24;
    private static final int CONTAINER_WIDTH = 24;

    private static final List<String> EVERYDAY = List.of(
            "nodes", "top", "reserve", "run", "jobs", "logs", "wait", "kill", "rerun", "status", "demo", "serve",
            "setup");

    private static final List<String> EXAMPLES = List.of(
            "corelink nodes --search '2 free gpus with 40gb'",
            "corelink run -d -n 2 -- python train.py",
            "corelink serve --port 8443");

    private final String program;
    private final List<String> lines = new ArrayList<>();

    private HelpText(String program) {
        this.program = program;
    }

    /** The first screen: everyday commands and examples. {@code program} is what the user types to run CoreLink. */
    static List<String> overview(String program) {
        HelpText help = new HelpText(program);
        help.header();
        help.lines.add("");
        EVERYDAY.stream().map(Subcommand::ofVerb).map(Optional::orElseThrow).forEach(help::listCommand);
        help.examples(EXAMPLES);
        help.lines.add("See '" + program + " help COMMAND' for options, or '" + program + " help all'.");
        return help.lines;
    }

    /** All commands, the global options and the exit codes. */
    static List<String> all(String program) {
        HelpText help = new HelpText(program);
        help.header();
        for (Group group : Group.values()) {
            help.paragraph(group.heading() + ":");
            if (group == Group.HELP) {
                help.row("help [COMMAND]", VERB_WIDTH, "Show the options and examples for a command");
                help.row("version", VERB_WIDTH, "Print the version");
            }
            if (group == Group.CONTAINER) {
                help.listContainerCommands();
            } else {
                Subcommand.of(group).forEach(help::listCommand);
            }
        }
        help.arguments("Global options:", Subcommand.globalOptions());
        help.paragraph("Exit codes:");
        Arrays.stream(ExitCode.values()).forEach(code -> help.row(Integer.toString(code.number()), 3, code.meaning()));
        help.paragraph(FLAG_FORMS + " Set defaults for options in /etc/corelink.conf.");
        return help.lines;
    }

    /** The help for {@code corelink container}. */
    static List<String> container(String program) {
        HelpText help = new HelpText(program);
        help.wrap("Usage: ", program + " container COMMAND [OPTIONS]");
        help.paragraph(Group.CONTAINER.heading() + ":");
        help.listContainerCommands();
        return help.lines;
    }

    private void listContainerCommands() {
        Subcommand.of(Group.CONTAINER)
                .forEach(command ->
                        row(Invocation.CONTAINER + " " + command.verb(), CONTAINER_WIDTH, command.summary()));
        row(Invocation.CONTAINER + " logs", CONTAINER_WIDTH, "Print the container's log");
        row(Invocation.CONTAINER + " check", CONTAINER_WIDTH, "Check this node's prerequisites for the container");
    }

    /** The help for one command. {@code spec} supplies the defaults, which can come from a settings file. */
    static List<String> of(Subcommand command, CommandSpec spec, String program) {
        HelpText help = new HelpText(program);
        help.wrap("Usage: ", program + " " + command.verb() + " [OPTIONS]" + parameters(spec));
        help.paragraph(command.summary() + ".");
        details(command, spec).ifPresent(help::paragraph);
        help.arguments("Arguments:", visibleParameters(spec));
        help.arguments("Options:", ownOptions(spec));
        help.examples(List.of(spec.usageMessage().footer()));
        help.paragraph("See '" + program + " help all' for global options and exit codes.");
        return help.lines;
    }

    /** The summary, followed by the longer text if the command has one. */
    static String description(Subcommand command, CommandSpec spec) {
        return command.summary() + "." + details(command, spec).map(" "::concat).orElse("");
    }

    private static Optional<String> details(Subcommand command, CommandSpec spec) {
        String container = command.group() == Group.CONTAINER && command != Subcommand.START
                ? "This only applies to the Docker container from 'corelink start'. "
                : "";
        return Optional.of((container + String.join(" ", spec.usageMessage().description()))
                        .replace("%%", "%")
                        .strip())
                .filter(text -> !text.isEmpty());
    }

    /** Such as {@code " NODE [SEARCH...]"}. */
    static String parameters(CommandSpec spec) {
        return visibleParameters(spec).stream()
                .map(each -> {
                    String label = each.paramLabel() + (each.isMultiValue() ? "..." : "");
                    return each.arity().min() == 0 ? " [" + label + "]" : " " + label;
                })
                .collect(Collectors.joining());
    }

    static List<PositionalParamSpec> visibleParameters(CommandSpec spec) {
        return spec.positionalParameters().stream()
                .filter(each -> !each.hidden())
                .toList();
    }

    /** The options of a command, without global and hidden ones. */
    static List<OptionSpec> ownOptions(CommandSpec spec) {
        return spec.options().stream()
                .filter(option -> !option.hidden() && option.order() != HostCommand.GLOBAL)
                .toList();
    }

    /** Such as {@code "-n, --gpus N"}. */
    static String label(ArgSpec argument) {
        return argument instanceof OptionSpec option
                ? String.join(", ", option.names()) + (option.arity().max() > 0 ? " " + option.paramLabel() : "")
                : argument.paramLabel();
    }

    static String description(ArgSpec argument) {
        return String.join(" ", argument.description()).replace("%%", "%");
    }

    private void header() {
        lines.add(TAGLINE);
        paragraph("Usage: " + program + " COMMAND [OPTIONS]");
    }

    private void listCommand(Subcommand command) {
        row(command.verb(), VERB_WIDTH, command.summary());
    }

    private void arguments(String heading, List<? extends ArgSpec> arguments) {
        if (!arguments.isEmpty()) {
            paragraph(heading);
            arguments.forEach(argument -> row(label(argument), OPTION_WIDTH, description(argument)));
        }
    }

    private void examples(List<String> examples) {
        if (!examples.isEmpty()) {
            paragraph("Examples:");
            examples.forEach(example -> lines.add("  " + example.replaceFirst("^corelink(?= )", program)));
        }
    }

    private void paragraph(String text) {
        lines.add("");
        wrap("", text);
    }

    /** A label that is too long for its column gets a line of its own. */
    private void row(String label, int width, String text) {
        boolean fits = label.length() + 2 <= width;
        if (!fits) {
            lines.add("  " + label);
        }
        wrap("  " + (fits ? label + " ".repeat(width - label.length()) : " ".repeat(width)), text);
    }

    /** Wraps {@code text} to the right of {@code prefix}. */
    private void wrap(String prefix, String text) {
        StringBuilder line = new StringBuilder(prefix);
        Stream.of(text.split(" ", -1)).forEach(word -> {
            if (line.length() > prefix.length() && line.length() + word.length() > WIDTH) {
                lines.add(line.toString().stripTrailing());
                line.replace(0, line.length(), " ".repeat(prefix.length()));
            }
            line.append(word).append(' ');
        });
        lines.add(line.toString().stripTrailing());
    }
}
