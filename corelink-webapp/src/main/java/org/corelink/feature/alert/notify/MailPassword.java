package org.corelink.feature.alert.notify;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import org.corelink.shared.Impure;
import org.corelink.shared.PrivateFile;

/**
 * The password of a mail server that an administrator has entered on the page. It gets a new file, so that the page can neither read nor
 * replace the other files of the data folder.
 *
 * @param file name in the data folder
 * @param text of the password
 */
@Impure
public record MailPassword(String file, String text) {
    private static final String FILES = "mail-????????-password";
    private static final int RANDOM_BYTES = 4;

    public static MailPassword of(String text) {
        byte[] random = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(random);
        return new MailPassword("mail-" + HexFormat.of().formatHex(random) + "-password", text);
    }

    /** Whether a channel sends this password. */
    boolean isOf(Channel channel) {
        return file.equals(channel.options().get("password-file"));
    }

    public void write(Path data) throws IOException {
        PrivateFile.replace(data.resolve(file), text.getBytes(StandardCharsets.UTF_8));
    }

    /** Deletes the files of removed channels. */
    static void removeUnused(Path data, String settings) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(data, FILES)) {
            for (Path file : files) {
                if (!settings.contains(String.valueOf(file.getFileName()))) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Without the password, which no log shall have. */
    @Override
    public String toString() {
        return file;
    }
}
