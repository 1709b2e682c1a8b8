package org.corelink.shared.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Turns exceptions into text for people, who can't do anything with the names of Java classes. */
public final class ErrorText {
    private static final String UNKNOWN = "unexpected error";

    /** Only Java's packages, so that {@code torch.cuda.OutOfMemoryError} in a job's log stays as it is. */
    private static final Pattern CLASS_NAME =
            Pattern.compile("(?<![\\w./-])(?:javax?|jakarta|jdk|sun|com|org|tools|picocli)"
                    + "(?:\\.[a-z][a-z0-9]*+)*+\\.([A-Z][\\w$]*+)(?<=Exception|Error)(: )?");

    /** Classes whose message is empty, or only a file or host name. */
    private static final Map<String, String> MEANINGS = Map.of(
            "AccessDeniedException", "Permission denied",
            "NoSuchFileException", "No such file or directory",
            "NotDirectoryException", "Not a directory",
            "FileAlreadyExistsException", "File exists",
            "DirectoryNotEmptyException", "Directory not empty",
            "UnknownHostException", "Unknown host",
            "EOFException", "Unexpected end of data",
            "MalformedInputException", "Not valid UTF-8",
            "TimeoutException", "Timed out",
            "ClosedChannelException", "Connection closed");

    private ErrorText() {}

    /** The reason for an error, such as {@code "/srv/backup: Permission denied"}. Never empty. */
    public static String of(Throwable error) {
        Throwable cause = error.getCause();
        String message = error.getMessage();
        if (cause != null && (message == null || error instanceof UncheckedIOException)) {
            return of(cause);
        }
        if (message == null || message.isBlank()) {
            return MEANINGS.getOrDefault(error.getClass().getSimpleName(), UNKNOWN);
        }
        if (error instanceof UnknownHostException && !message.contains(" ")) {
            return "Unknown host: " + message;
        }
        return withoutClassNames(error instanceof IOException io ? FileErrors.describe(io) : message);
    }

    /** Removes the class names that libraries put into their messages. */
    public static String withoutClassNames(String text) {
        return CLASS_NAME.matcher(text).replaceAll(ErrorText::replacement);
    }

    private static String replacement(MatchResult name) {
        String meaning = MEANINGS.get(name.group(1));
        if (name.group(2) == null) {
            return meaning == null ? UNKNOWN : meaning;
        }
        return meaning == null ? "" : meaning + ": ";
    }
}
