package org.corelink.auth.pam;

import java.nio.file.Path;
import java.util.regex.Pattern;
import org.corelink.auth.pam.AccountCheck.UnixAccount;
import org.corelink.shared.Impure;
import org.corelink.shared.files.ForeignFile;

/** Reads {@code /etc/login.defs} (login.defs(5)). */
@Impure
public final class LoginDefinitions {
    private static final Path FILE = Path.of("/etc/login.defs");
    private static final Pattern UID_MIN = Pattern.compile("^\\h*+UID_MIN\\h++(\\d{1,9})\\b", Pattern.MULTILINE);

    private LoginDefinitions() {}

    /** The lowest user id of a person on this host. */
    public static long firstPerson() {
        return firstPerson(ForeignFile.readOrEmpty(FILE));
    }

    /** The same in the content of such a file. The last line counts. */
    static long firstPerson(String content) {
        return UID_MIN.matcher(content)
                .results()
                .mapToLong(line -> Long.parseLong(line.group(1)))
                // Id 0 always belongs to root.
                .filter(uid -> uid > 0)
                .reduce((_, last) -> last)
                .orElse(UnixAccount.FIRST_PERSON_UID);
    }
}
