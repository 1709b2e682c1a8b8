package org.corelink.host.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.enrolment.JoinException;
import org.corelink.host.machine.Docker.DockerException;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.host.terminal.Terminal;
import org.corelink.node.exec.ProgramRunner;
import org.corelink.shared.StartException;
import org.corelink.shared.files.ErrorText;
import org.corelink.shared.files.FileErrors;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.corelink.shared.text.CommandStyle;
import picocli.CommandLine;
import picocli.CommandLine.InitializationException;
import picocli.CommandLine.ParameterException;

/** Finds the command in the arguments, parses its options, runs it, and reports errors. */
public final class CommandLineInterface {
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

    /** Runs the command in {@code arguments} and waits for it to finish. */
    public ExitCode run(String... arguments) {
        try {
            return run(Invocation.of(List.of(arguments)));
        } catch (RuntimeException | StackOverflowError | LinkageError e) {
            terminal.printError(CrashReport.save(e, Optional.empty()));
            return ExitCode.FAILED;
        }
    }

    private ExitCode run(Invocation invocation) {
        List<Subcommand> commands = invocation.commands();
        if (commands.size() > 1) {
            return usageError(UsageErrors.severalCommands(commands), "");
        }
        return commands.isEmpty() ? withoutCommand(invocation) : run(commands.getFirst(), invocation);
    }

    private ExitCode withoutCommand(Invocation invocation) {
        Optional<String> word = invocation.firstWord();
        if (invocation.arguments().isEmpty() && isRunningHere()) {
            return run(Subcommand.STATUS, invocation);
        }
        if (invocation.arguments().isEmpty() || (invocation.wantsHelp() && word.isEmpty())) {
            return print(HelpText.overview(host.command()));
        }
        if (invocation.wantsHelp() && word.equals(Optional.of("all"))) {
            return print(HelpText.all(host.command()));
        }
        if (word.equals(Optional.of(Invocation.CONTAINER))
                && (invocation.wantsHelp() || invocation.arguments().size() == 1)) {
            return print(HelpText.container(host.command()));
        }
        if (invocation.wantsVersion()) {
            return print(List.of(HostCommand.VERSION));
        }
        return usageError(UsageErrors.noCommand(invocation, host.command()), "");
    }

    private boolean isRunningHere() {
        try {
            return StatusCommand.isRunningHere(
                    new CommandContext(terminal, host, starter, runner, Settings.read(host), new GlobalOptions()));
        } catch (IOException e) {
            terminal.printError(ErrorText.of(e));
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private ExitCode print(List<String> lines) {
        lines.forEach(terminal::print);
        return ExitCode.DONE;
    }

    private ExitCode run(Subcommand subcommand, Invocation invocation) {
        String[] arguments = invocation.arguments().toArray(String[]::new);
        CommandLine parser = subcommand.parser();
        HostCommand command = parser.getCommand();
        command.isFlagForm = invocation.isFlagForm();
        Settings settings;
        try {
            boolean isForOtherServer = subcommand == Subcommand.SERVE
                    || subcommand == Subcommand.RESTORE
                    || subcommand.group() == Subcommand.Group.CONTAINER;
            settings = Settings.read(host, !isForOtherServer, arguments);
        } catch (IOException e) {
            terminal.printError(FileErrors.describe(e));
            return invocation.wantsHelp() ? help(subcommand, parser) : ExitCode.USAGE;
        }
        try {
            parser.registerConverter(Path.class, new PathReader(host));
            parser.setDefaultValueProvider(settings)
                    .parseArgs(command.forParser(invocation.arguments()).toArray(String[]::new));
            if (command.help) {
                return help(subcommand, parser);
            }
            if (command.version) {
                return print(List.of(HostCommand.VERSION));
            }
            command.check(host);
        } catch (ParameterException e) {
            return usageError(settings.sourceOf(e) + UsageErrors.describe(subcommand, e), " " + subcommand.verb());
        } catch (InitializationException e) {
            // An argument of the form @FILE that can't be read.
            return usageError(ErrorText.of(Objects.requireNonNullElse(e.getCause(), e)), " " + subcommand.verb());
        } catch (IOException e) {
            terminal.printError("Can't list this node's network interfaces: " + FileErrors.describe(e));
            return ExitCode.FAILED;
        }
        ProgramRunner used = command.verbose ? runner.loggedTo(terminal::printError) : runner;
        CommandContext context = new CommandContext(terminal, host, starter, used, settings, command.global)
                .advising(subcommand.printsAdvice() && !parser.getParseResult().hasMatchedOption("--json"));
        ExitCode result = run(subcommand, command, context);
        if (result != ExitCode.DONE
                && context.ownContainer().filter(OwnContainer::isFromStart).isPresent()) {
            context.terminal()
                    .printError("This container is managed by 'corelink start' on the host."
                            + " Run the command there: corelink " + subcommand.verb());
        }
        return result;
    }

    private ExitCode help(Subcommand subcommand, CommandLine parser) {
        return print(HelpText.of(subcommand, parser.getCommandSpec(), host.command()));
    }

    private ExitCode run(Subcommand subcommand, HostCommand command, CommandContext context) {
        try {
            Optional<ExitCode> redirected = ServiceAdvice.give(subcommand, context);
            return redirected.isPresent() ? redirected.get() : command.run(context);
        } catch (DockerException e) {
            context.terminal().printError(String.valueOf(e.getMessage()));
            if (subcommand.group() == Subcommand.Group.CONTAINER && !DataFolder.isServiceInUse(host)) {
                context.terminal()
                        .printError(
                                "This command only manages the Docker container. To run CoreLink without Docker, use"
                                        + " 'corelink serve' or the systemd service."
                                        + (subcommand == Subcommand.STOP
                                                ? " To stop serve, press Ctrl-C in its terminal."
                                                : ""));
            }
            return ExitCode.FAILED;
        } catch (StoreException | StartException e) {
            context.terminal().printError(String.valueOf(e.getMessage()));
            return ExitCode.FAILED;
        } catch (JoinException e) {
            context.terminal().printError(String.valueOf(e.getMessage()));
            return e.isUnreachable() ? ExitCode.NOT_RUNNING : ExitCode.FAILED;
        } catch (ConsoleException e) {
            context.terminal().printError(String.valueOf(e.getMessage()));
            return switch (e.kind()) {
                case NO_RESPONSE -> ExitCode.NOT_RUNNING;
                case INVALID_INPUT -> ExitCode.USAGE;
                default -> ExitCode.FAILED;
            };
        } catch (SettingsException e) {
            context.terminal().printError(String.valueOf(e.getMessage()));
            return ExitCode.PREREQUISITE_MISSING;
        } catch (IOException e) {
            return fileError(e);
        } catch (UncheckedIOException e) {
            return fileError(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.FAILED;
        } catch (RuntimeException e) {
            terminal.printError(CrashReport.save(e, Optional.of(context.folder())));
            return ExitCode.FAILED;
        }
    }

    private ExitCode fileError(IOException error) {
        String advice =
                error instanceof FileSystemException ? " Check the path, its permissions and the free disk space." : "";
        terminal.printError(ErrorText.of(error).replaceFirst("(?<![.?!])$", ".") + advice);
        return ExitCode.FAILED;
    }

    private ExitCode usageError(String message, String topic) {
        terminal.printError(CommandStyle.PLAIN.withProgram(host.command()).apply(message.strip()));
        terminal.printError("See '" + host.command() + " help" + topic + "' for "
                + (topic.isEmpty() ? "a list of commands." : "usage."));
        return ExitCode.USAGE;
    }
}
