package org.corelink.host.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.corelink.shared.Impure;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.files.ErrorText;

/** Saves the stack trace of a bug to a file, so that it stays out of the terminal. */
@Impure
final class CrashReport {
    static final String FILE = "crash.log";

    private CrashReport() {}

    /**
     * Saves the report and returns a message for the user.
     *
     * @param dataDirectory used if it's writable, because a service loses its temporary files when it exits
     */
    static String save(Throwable error, Optional<Path> dataDirectory) {
        StringWriter report = new StringWriter().append(HostCommand.VERSION + "\n");
        error.printStackTrace(new PrintWriter(report, true));
        String summary = "Internal error: " + ErrorText.of(error) + ". This is a bug in CoreLink.";
        try {
            Optional<Path> directory = dataDirectory.filter(Files::isDirectory).filter(Files::isWritable);
            Path file = directory.isPresent()
                    ? directory.get().resolve(FILE)
                    : Files.createTempFile("corelink-crash-", ".log");
            PrivateFile.replace(file, report.toString().getBytes(StandardCharsets.UTF_8));
            return summary + " Please report it and attach " + file + ".";
        } catch (IOException e) {
            return summary + " Please report it. The details couldn't be saved (" + ErrorText.of(e) + ").";
        }
    }
}
