package org.corelink.shared.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.corelink.shared.Impure;
import org.corelink.shared.OthersMay;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.corelink.shared.text.ShellWord;

/** Checks the permissions of files with keys, tokens or passwords. */
@Impure
public final class SecretFile {
    private SecretFile() {}

    /** Whether every user can change a file or folder. */
    public static boolean isWritableForAll(Path file) throws IOException {
        return Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_WRITE);
    }

    /**
     * Checks that only its owner can use a file.
     *
     * @throws SettingsException if other users can; the message has the command that corrects it
     */
    public static void requirePrivate(Path file) throws IOException {
        Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
        if (OthersMay.DO_NOTHING.isExceededBy(permissions)) {
            throw new SettingsException(
                    "other users have access to this file (permissions " + PosixFilePermissions.toString(permissions)
                            + "). Replace the secrets in it, because they may have been read, and run: chmod 600 "
                            + ShellWord.of(file));
        }
    }
}
