package org.corelink.host.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.cli.PortOptions.ConsolePortOption;
import org.corelink.host.machine.Docker.DockerException;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.ui.terminal.CommandArguments;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.CommandSyntax;
import org.corelink.ui.terminal.CommandSyntax.Operands;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * A command that a feature declares. Picocli reads only the global options; the server's parser reads the others, and the server runs the
 * command. {@code bin/corelink} normally sends it there without starting Java. Subclasses can also reach a server over HTTPS.
 */
class ClusterCommand extends HostCommand {

    @Mixin
    final ConsolePortOption port = new ConsolePortOption();

    private final CommandSyntax syntax;
    private final List<String> typed = new ArrayList<>();

    /** Valid from {@link #check} on. */
    CommandArguments arguments = new CommandArguments(Map.of(), List.of());

    ClusterCommand(CommandSyntax syntax) {
        this.syntax = syntax;
    }

    /** Adds the declaration, for the help, the man page, completion and settings files. */
    @Override
    void declare(CommandSpec command) {
        command.usageMessage()
                .description(syntax.details())
                .footer(syntax.examples().toArray(String[]::new));
        Operands operands = syntax.operands();
        command.addPositional(PositionalParamSpec.builder()
                .paramLabel(operands.label())
                .arity(operands.isRepeated() ? "0..*" : "0..1")
                .description(operands.description())
                .hidden(operands.description().isEmpty())
                .build());
        for (CommandSyntax.Option option : syntax.options()) {

            command.addOption(OptionSpec.builder(option.names().toArray(String[]::new))
                    .type(
                            switch (option.arity()) {
                                case NONE -> boolean.class;
                                case ONE -> String.class;
                                case WORDS, REPEATED, REST -> List.class;
                            })
                    .paramLabel(option.label())
                    .description(option.description())
                    .hidden(option.description().isEmpty())
                    .build());
        }
    }

    @Override
    List<String> forParser(List<String> all) {
        List<String> global = new ArrayList<>();
        for (Iterator<String> words = all.iterator(); words.hasNext(); ) {
            String word = words.next();
            OptionSpec option = spec.optionsMap().get(word.split("=", 2)[0]);
            if (option == null
                    || typed.contains("--")
                    || (option.order() != GLOBAL && !option.longestName().equals("--port"))) {
                typed.add(word);
            } else {
                global.add(word);
                if (option.arity().max() > 0 && !word.contains("=") && words.hasNext()) {
                    global.add(words.next());
                }
            }
        }
        return global;
    }

    @Override
    final void check(Host host) {
        try {
            arguments = CommandArguments.parse(syntax, typed);
            // These come from a settings file.
            for (CommandSyntax.Option option : syntax.options()) {
                if (spec.findOption(option.name()).getValue() instanceof String value) {
                    arguments.options().putIfAbsent(option.name(), value);
                }
            }
            read();
        } catch (CommandArguments.UnknownOptionException e) {
            throw new UnmatchedArgumentException(spec.commandLine(), List.of(e.word()));
        } catch (CommandException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
    }

    /** Checks the {@link #arguments} before a server is asked. */
    void read() throws CommandException {
        // The server checks them.
    }

    @Override
    ExitCode run(CommandContext context)
            throws ConsoleException, DockerException, IOException, StoreException, InterruptedException {
        return new ClusterAccess(context).runLocally(port.number, syntax.verb(), typed);
    }
}
