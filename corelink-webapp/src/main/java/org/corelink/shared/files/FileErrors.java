package org.corelink.shared.files;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Objects;

/** Describes a failed read or write in the words of the operating system. For the most common errors, Java only has them in its class names. */
public final class FileErrors {
    private FileErrors() {}

    /** Such as {@code "/srv/backup: Permission denied"}. */
    public static String describe(IOException error) {
        return error instanceof FileSystemException failed && failed.getFile() != null
                ? failed.getFile() + ": " + reason(error)
                : reason(error);
    }

    /** The same without the file. */
    public static String reason(IOException error) {
        String reason = switch (error) {
            case FileSystemException failed when failed.getReason() != null -> failed.getReason();
            case AccessDeniedException _ -> "Permission denied";
            case NoSuchFileException _ -> "No such file or directory";
            case NotDirectoryException _ -> "Not a directory";
            case FileAlreadyExistsException _ -> "File exists";
            case DirectoryNotEmptyException _ -> "Directory not empty";
            case FileSystemException _ -> null;
            // An exception that only wraps another one has that one's class name in its message.
            default ->
                error.getCause() instanceof IOException cause
                                && cause.toString().equals(error.getMessage())
                        ? describe(cause)
                        : error.getMessage();
        };
        return Objects.requireNonNullElse(reason, "Input/output error");
    }
}
