package org.corelink.host.release;

import java.nio.file.Path;
import org.corelink.testing.Prerequisites;

/** Where {@code ./verify} puts the {@link Prerequisites} that it builds. */
public final class Artifacts {
    private static final Path TARGET = Path.of(System.getProperty("corelink.sources"), "target");

    /** The prerequisite {@code release}. */
    public static final Path RELEASE = TARGET.resolve("release");

    /** The prerequisite {@code debian}: the files of a minimal Debian. */
    public static final Path DEBIAN_BASE = TARGET.resolve("debian-base.tar");

    /** The prerequisite {@code guest}: the files of Debian 12, including its kernel. */
    public static final Path GUEST = TARGET.resolve("guest.tar");

    private Artifacts() {}

    /** The sources of an earlier release. */
    public static Path sourcesOf(String commit) {
        return TARGET.resolve("releases").resolve(commit);
    }

    /** The built application of an earlier release. */
    public static Path applicationOf(String commit) {
        return sourcesOf(commit).resolve("corelink-host/target/corelink");
    }
}
