package org.corelink.node.owner;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.shared.files.ForeignFile;

/** The text of {@code /etc/passwd} (passwd(5)), as {@link ForeignFile} reads it. */
public final class PasswdFile {
    public static final Path PATH = Path.of("/etc/passwd");

    private static final int FIELDS = 7;
    private static final int USER_ID = 2;
    private static final int HOME = 5;

    private PasswdFile() {}

    /** The home directories. */
    public static List<Path> homes(String text) {
        return accounts(text)
                .filter(fields -> fields[HOME].startsWith("/"))
                .map(fields -> Path.of(fields[HOME]))
                .distinct()
                .toList();
    }

    /** The home directory of an account; empty if there is none. */
    public static Optional<Path> homeOf(String account, String text) {
        return accounts(text)
                .filter(fields -> fields[0].equals(account) && fields[HOME].startsWith("/"))
                .map(fields -> Path.of(fields[HOME]))
                .findFirst();
    }

    /** The people whose home directory is or contains this directory, which ends with a slash. */
    static List<String> peopleWithHomeAt(String directory, String text) {
        return accounts(text)
                .filter(fields -> fields[HOME].length() > 1 && directory.startsWith(Path.of(fields[HOME]) + "/"))
                .map(fields -> fields[0])
                .filter(name -> !isSystem(name, text))
                .toList();
    }

    /** The name of an account by its number; empty if there is none. */
    public static Optional<String> nameOf(long userId, String text) {
        return accounts(text)
                .filter(fields -> fields[USER_ID].equals(Long.toString(userId)))
                .map(fields -> fields[0])
                .findFirst();
    }

    /** Whether an account belongs to the system, and not to a person; false if there is none. */
    public static boolean isSystem(String account, String text) {
        return accounts(text)
                .filter(fields -> fields[0].equals(account) && fields[USER_ID].matches("[0-9]{1,10}"))
                .anyMatch(fields -> !ContainerUsers.isPerson(Long.parseLong(fields[USER_ID])));
    }

    /** The fields of each account, without invalid lines. */
    private static Stream<String[]> accounts(String text) {
        return ForeignFile.entries(text).stream()
                .map(line -> line.split(":", -1))
                .filter(fields -> fields.length == FIELDS);
    }
}
