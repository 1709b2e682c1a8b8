package org.corelink.host.real;

import java.nio.file.Files;
import java.nio.file.Path;

/** The downloads of {@code fetch-programs}. */
public final class ProgramCache {
    /** Every test host has it read-only at {@code /mnt}. */
    public static final Path DIRECTORY =
            BootedHost.SOURCES.resolve(System.getProperty("corelink.programs", "target/programs"));

    private ProgramCache() {}

    static boolean has(String program) {
        return Files.exists(DIRECTORY.resolve(program).resolve("complete"));
    }
}
