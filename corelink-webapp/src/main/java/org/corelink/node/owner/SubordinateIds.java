package org.corelink.node.owner;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.shared.files.ForeignFile;

/**
 * User ids that an account may use in its containers, as in {@code /etc/subuid}: {@code lisa:100000:65536}. The account can also be given by
 * its number.
 *
 * @param file read at each question, because tools for accounts change it
 * @param accounts the names of accounts, as in {@code /etc/passwd}
 */
public record SubordinateIds(Path file, Path accounts) {
    private static final Pattern LINE = Pattern.compile("([^:\\s]+)\\s*:\\s*([0-9]{1,10})\\s*:\\s*([0-9]{1,10})");
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,10}");

    /** Those of this host. */
    public static final SubordinateIds OF_HOST = new SubordinateIds(Path.of("/etc/subuid"), PasswdFile.PATH);

    /**
     * The person who may use a user id; empty for none or several, or if only a number is known. Accounts of the system have such ids for the
     * containers of all users, as {@code dockremap} has.
     */
    public Optional<String> owner(long uid) {
        String passwd = ForeignFile.readOrEmpty(accounts);
        Set<String> owners = ForeignFile.entries(ForeignFile.readOrEmpty(file)).stream()
                .map(LINE::matcher)
                .filter(Matcher::matches)
                .filter(line -> {
                    long first = Long.parseLong(line.group(2));
                    return uid >= first && uid - first < Long.parseLong(line.group(3));
                })
                .map(line -> name(line.group(1), passwd))
                .collect(Collectors.toSet());
        return owners.stream()
                .filter(name ->
                        owners.size() == 1 && !NUMBER.matcher(name).matches() && !PasswdFile.isSystem(name, passwd))
                .findFirst();
    }

    private static String name(String owner, String passwd) {
        return NUMBER.matcher(owner).matches()
                ? PasswdFile.nameOf(Long.parseLong(owner), passwd).orElse(owner)
                : owner;
    }
}
