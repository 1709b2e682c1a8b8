package org.corelink.auth.pam;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.shared.Impure;
import org.corelink.shared.RegularFile;

/**
 * Which rules PAM follows: the host's file of that name, or CoreLink's own where the host has none for the service
 * {@value #DEFAULT}.
 *
 * @param name name of the service, a file in {@code /etc/pam.d} or in {@code shipped}
 * @param shipped folder with CoreLink's own file
 */
@Impure
record PamServiceFile(String name, Path shipped) {
    static final String DEFAULT = "corelink";

    /** What every Linux has, for a Linux-PAM that is too old to take a file from elsewhere. */
    static final String OLD = "login";

    private static final Path HOST = Path.of("/etc/pam.d");

    /**
     * Writes CoreLink's own file.
     *
     * @param folder where; of this process alone
     */
    static PamServiceFile in(Path folder, String name) throws IOException {
        try (InputStream own = Objects.requireNonNull(PamServiceFile.class.getResourceAsStream("corelink.pam"))) {
            Files.write(RegularFile.requireOrMissing(folder.resolve(DEFAULT)), own.readAllBytes());
        }
        // Without this file, PAM logs an error for every check.
        Files.writeString(RegularFile.requireOrMissing(folder.resolve("other")), "# No rules, so PAM denies.\n");
        return new PamServiceFile(name, folder);
    }

    /** The folder of the file if it is CoreLink's own; empty if it is the host's. Asked each time: a new file counts. */
    Optional<Path> ownFolder() {
        boolean own = name.equals(DEFAULT) && !Files.exists(HOST.resolve(DEFAULT));
        return own ? Optional.of(shipped) : Optional.empty();
    }

    /** PAM then applies its rules for {@code other}, which may lack the second factor that the admin meant to require. */
    static boolean isMissing(String name) {
        return !name.equals(DEFAULT)
                && Stream.of(HOST, Path.of("/usr/lib/pam.d"))
                        .allMatch(directory -> Files.notExists(directory.resolve(name.toLowerCase(Locale.ROOT))));
    }

    /** Also true if this process can't tell whether the file exists. */
    static boolean isCustom(String name) {
        return !name.equals(DEFAULT) || !Files.notExists(HOST.resolve(DEFAULT));
    }
}
