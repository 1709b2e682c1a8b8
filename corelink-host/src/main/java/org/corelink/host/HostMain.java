package org.corelink.host;

import java.io.BufferedReader;
import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.corelink.host.cli.CommandLineInterface;
import org.corelink.host.cli.ConsoleServer;
import org.corelink.host.cli.ExitCode;
import org.corelink.host.cli.LocalHost;
import org.corelink.host.terminal.StreamTerminal;
import org.corelink.node.exec.ChildProcess;
import org.corelink.shared.files.ErrorText;
import org.jspecify.annotations.Nullable;

/** The entry point of {@code corelink}. */
public final class HostMain {
    private HostMain() {}

    /** Runs a command, and ends the process with its exit code. */
    public static void main(String[] arguments) {
        TerminalLog.install();
        Thread.setDefaultUncaughtExceptionHandler(HostMain::logUncaught);
        StandardOutput output = new StandardOutput(new FileOutputStream(FileDescriptor.out));
        StreamTerminal terminal =
                new StreamTerminal(new PrintWriter(output, true, StandardCharsets.UTF_8), errors(), answers());
        CommandLineInterface cli =
                new CommandLineInterface(terminal, new LocalHost(), ConsoleServer::startTomcat, ChildProcess::run);
        ExitCode result = cli.run(arguments);
        Optional<IOException> lost = output.failure();
        lost.ifPresent(error -> terminal.printError("Can't write the output: " + ErrorText.of(error)));
        System.exit((lost.isPresent() && result == ExitCode.DONE ? ExitCode.FAILED : result).number());
    }

    private static void logUncaught(Thread thread, Throwable error) {
        System.getLogger(HostMain.class.getName())
                .log(System.Logger.Level.ERROR, "Internal error in thread " + thread.getName(), error);
    }

    /** Standard error. Messages can quote a library or an older server, whose text may name Java classes. */
    private static PrintWriter errors() {
        return new PrintWriter(System.err, true, StandardCharsets.UTF_8) {
            @Override
            public void write(String text) {
                super.write(ErrorText.withoutClassNames(text));
            }
        };
    }

    /** The input of the user; null without a terminal. */
    @SuppressWarnings("SystemConsoleNull") // JDK 25 returns null again where there is no terminal (JDK-8351435).
    private static @Nullable BufferedReader answers() {
        Console console = System.console();
        return console != null && console.isTerminal() ? new BufferedReader(console.reader()) : null;
    }
}
