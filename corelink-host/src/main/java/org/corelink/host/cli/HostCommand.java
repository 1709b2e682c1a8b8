package org.corelink.host.cli;

import java.io.IOException;
import java.util.List;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.enrolment.JoinException;
import org.corelink.host.machine.Docker.DockerException;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.server.Version;
import org.corelink.shared.StartException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command of {@code corelink}, with the options that all commands have. */
@Command
abstract class HostCommand {
    static final String VERSION = "CoreLink " + Version.CURRENT;

    /** The {@code order} that marks an option as global, so that the help lists it only once. */
    static final int GLOBAL = 100;

    @Spec
    CommandSpec spec = CommandSpec.create();

    @Mixin
    final GlobalOptions global = new GlobalOptions();

    @Option(
            names = "--verbose",
            order = GLOBAL,
            description = "Log more detail, and print external commands as they run.")
    boolean verbose;

    @Option(
            names = {"-V", "--version"},
            order = GLOBAL,
            versionHelp = true,
            description = "Print the version.")
    boolean version;

    @Option(
            names = {"-h", "--help"},
            order = GLOBAL,
            usageHelp = true,
            description = "Show help.")
    boolean help;

    /** Whether the user typed {@code --verb}. Scripts from before there were verbs do, and they depend on the released output. */
    boolean isFlagForm;

    /**
     * Checks combinations of options, and options that depend on this host.
     *
     * @throws ParameterException if the options are invalid; see {@link #invalid}
     */
    void check(Host host) throws IOException {
        // The parser has checked each option.
    }

    /** Adds options that have no annotated field. */
    void declare(CommandSpec command) {
        // Most commands have none.
    }

    /** The arguments that picocli reads. */
    List<String> forParser(List<String> arguments) {
        return arguments;
    }

    /** Whether a script runs this command, which has no use for the options of all other commands. */
    boolean isScript() {
        return false;
    }

    /** Runs the command. Blocks until its end. */
    abstract ExitCode run(CommandContext context)
            throws IOException, StoreException, StartException, DockerException, JoinException, ConsoleException,
                    InterruptedException;

    /** An exception for invalid options; the message contains the valid values. */
    ParameterException invalid(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    /** The same for one value of an option, which can be from a settings file. */
    ParameterException invalid(String message, String option, String value) {
        return new ParameterException(spec.commandLine(), message, spec.findOption(option), value);
    }
}
