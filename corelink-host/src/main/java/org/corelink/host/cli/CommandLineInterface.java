package org.corelink.host.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.exec.ProgramRunner;
import org.corelink.files.FileErrors;
import org.corelink.files.KnownWords;
import org.corelink.files.SettingsFile.SettingsException;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.cli.HostCommand.VersionLine;
import org.corelink.host.enrolment.JoinException;
import org.corelink.host.machine.Docker.DockerException;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.host.terminal.Terminal;
import org.corelink.shared.StartException;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Finds the command in the arguments, parses its options, runs it, and reports errors. */
public final class CommandLineInterface {
    /** Web pages and Word replace {@code --} by them. */
    private static final Pattern LONG_DASHES = Pattern.compile("^[\\u2010-\\u2015\\u2212]+");

    private static final int MOST_LISTED = 10;

    private final Terminal terminal;
    private final Host host;
    private final ConsoleServer.Starter starter;
    private final ProgramRunner runner;

    /**
     * Runs nothing yet.
     *
     * @param starter starts the console for {@code --serve}
     * @param runner runs external programs
     */
    public CommandLineInterface(Terminal terminal, Host host, ConsoleServer.Starter starter, ProgramRunner runner) {
        this.terminal = terminal;
        this.host = host;
        this.starter = starter;
        this.runner = runner;
    }

    /** Runs the command in {@code arguments}; blocks until its end. */
    public ExitCode run(String... arguments) {
        if (List.of(arguments).equals(List.of("--version"))) {
            // Fast for scripts, because no settings are read.
            terminal.print(VersionLine.TEXT);
            return ExitCode.DONE;
        }
        List<String> words = splitCommand(arguments);
        List<Subcommand> commands =
                words.stream().flatMap(word -> Subcommand.named(word).stream()).toList();
        if (commands.size() > 1) {
            return usageError("Choose one of " + listed(commands), "");
        }
        return commands.isEmpty() ? withoutCommand(words) : run(commands.getFirst(), words);
    }

    /** {@code --evict=ws3} is {@code --evict ws3}. */
    private static List<String> splitCommand(String... arguments) {
        List<String> words = new ArrayList<>();
        for (String typed : arguments) {
            String argument = LONG_DASHES.matcher(typed).replaceFirst("--");
            String[] parts = argument.split("=", 2);
            if (parts.length == 2 && Subcommand.named(parts[0]).isPresent()) {
                words.addAll(List.of(parts));
            } else {
                words.add(argument);
            }
        }
        return words;
    }

    private ExitCode withoutCommand(List<String> words) {
        if (words.contains("--help") || words.contains("-h")) {
            Subcommand.overview(host.command()).forEach(terminal::print);
            return ExitCode.DONE;
        }
        if (words.contains("--version")) {
            terminal.print(VersionLine.TEXT);
            return ExitCode.DONE;
        }
        String fault = "A command is missing, for example --check, --start, --serve or --get-ca.";
        Optional<String> unknown = words.stream()
                // A word without dashes after an option is its value.
                .filter(word -> word.startsWith("-")
                        ? Subcommand.with(word.split("=", 2)[0]).isEmpty()
                        : word.equals(words.getFirst()))
                .findFirst();
        return usageError(unknown.map(CommandLineInterface::unknownCommand).orElse(fault), "");
    }

    private static String unknownCommand(String word) {
        return (word.startsWith("-") ? "Unknown option: '" : "Unknown command: '") + word + "'."
                + suggested(word, Arrays.stream(Subcommand.values()).map(Subcommand::option));
    }

    private static String suggested(String word, Stream<String> options) {
        return KnownWords.nearest(
                        name(word), options.map(CommandLineInterface::name).toList())
                .map(near -> " Did you mean --" + near + "?")
                .orElse("");
    }

    /** {@code port} of {@code --port=8443}. */
    private static String name(String word) {
        return word.split("=", 2)[0].replaceFirst("^-+", "");
    }

    private ExitCode run(Subcommand subcommand, List<String> words) {
        List<String> options = new ArrayList<>(words);
        options.remove(subcommand.option());
        CommandLine parser = subcommand.parser(host.command());
        HostCommand command = parser.getCommand();
        Settings settings;
        try {
            settings = Settings.read(host, options.toArray(String[]::new));
        } catch (IOException e) {
            terminal.printError(String.valueOf(e.getMessage()));
            return ExitCode.USAGE;
        }
        try {
            parser.registerConverter(Path.class, new PathReader(host));
            parser.setDefaultValueProvider(settings).parseArgs(options.toArray(String[]::new));
            if (command.help) {
                parser.getUsageMessage().stripTrailing().lines().forEach(terminal::print);
                return ExitCode.DONE;
            }
            if (command.version) {
                terminal.print(VersionLine.TEXT);
                return ExitCode.DONE;
            }
            command.check(host);
        } catch (UnmatchedArgumentException e) {
            return usageError(unmatched(subcommand, e), subcommand.option() + " ");
        } catch (ParameterException e) {
            return usageError(settings.sourceOf(e) + e.getMessage(), subcommand.option() + " ");
        } catch (IOException e) {
            terminal.printError("The network interfaces of this host cannot be read: " + FileErrors.describe(e));
            return ExitCode.FAILED;
        }
        ProgramRunner used = command.verbose ? runner.loggedTo(terminal::printError) : runner;
        CommandContext context = new CommandContext(terminal, host, starter, used, settings, command.global);
        ExitCode result = run(command, context);
        if (result != ExitCode.DONE
                && context.ownContainer().filter(OwnContainer::isFromStart).isPresent()) {
            terminal.printError("This container was created by corelink --start, and its node belongs to the host."
                    + " Run this command there: corelink " + subcommand.option());
        }
        return result;
    }

    private static String unmatched(Subcommand subcommand, UnmatchedArgumentException e) {
        String word = e.getUnmatched().getFirst();
        List<Subcommand> others = Subcommand.with("--" + name(word));
        if (!word.startsWith("--") && !others.isEmpty()) {
            return "'" + word + "' needs two dashes: --" + name(word);
        }
        return others.isEmpty()
                ? e.getMessage() + "."
                        + suggested(word, subcommand.parser("").getCommandSpec().optionsMap().keySet().stream())
                : word + " is an option of " + listed(others) + ", not of " + subcommand.option();
    }

    private static String listed(List<Subcommand> commands) {
        return commands.size() > MOST_LISTED
                ? "other commands"
                : commands.stream().map(Subcommand::option).collect(Collectors.joining(", "));
    }

    private ExitCode run(HostCommand command, CommandContext context) {
        try {
            return command.run(context);
        } catch (StoreException | StartException | DockerException e) {
            terminal.printError(e.getMessage());
            return ExitCode.FAILED;
        } catch (JoinException e) {
            terminal.printError(e.getMessage());
            return e.isUnreachable() ? ExitCode.NOT_RUNNING : ExitCode.FAILED;
        } catch (ConsoleException e) {
            terminal.printError(e.getMessage());
            return e.kind() == ConsoleException.Cause.NO_RESPONSE ? ExitCode.NOT_RUNNING : ExitCode.FAILED;
        } catch (SettingsException e) {
            terminal.printError(e.getMessage());
            return ExitCode.PREREQUISITE_MISSING;
        } catch (IOException e) {
            return fileError(e);
        } catch (UncheckedIOException e) {
            return fileError(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.FAILED;
        } catch (RuntimeException e) {
            StringWriter trace = new StringWriter();
            e.printStackTrace(new PrintWriter(trace, true));
            terminal.printError("This is a fault of CoreLink. Please report it with these lines: " + trace);
            return ExitCode.FAILED;
        }
    }

    private ExitCode fileError(IOException error) {
        terminal.printError("Reading or writing on this host failed: " + FileErrors.describe(error)
                + ". Check the path, its permissions and the free disk space.");
        return ExitCode.FAILED;
    }

    private ExitCode usageError(String fault, String command) {
        terminal.printError(fault.strip());
        terminal.printError("All " + (command.isEmpty() ? "commands" : "options") + ": " + host.command() + " "
                + command + "--help");
        return ExitCode.USAGE;
    }
}
