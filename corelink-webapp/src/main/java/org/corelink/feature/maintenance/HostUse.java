package org.corelink.feature.maintenance;

import java.io.IOException;
import java.util.List;
import org.corelink.shared.PrintableText;
import org.corelink.shared.files.FileErrors;

/**
 * One reason why this host is not idle, apart from its GPUs.
 *
 * @param details a noun phrase, such as "Slurm job 12"; for {@link Kind#UNKNOWN}, a clause that says what can't be seen
 */
public record HostUse(Kind kind, String details) {
    private static final int MAX_LENGTH = 200;

    /** The API has these names. */
    public enum Kind {
        SESSION,
        JOB,
        LOCK,
        CPU,
        DISK,
        NETWORK,
        UNKNOWN
    }

    /** Users choose parts of the details, such as process names. */
    public HostUse {
        details = PrintableText.clean(details, MAX_LENGTH);
    }

    /** A part of the host that can show use. */
    @FunctionalInterface
    interface Source {
        List<HostUse> read() throws IOException;
    }

    /**
     * What a source shows. If it can't be read, the use is unknown.
     *
     * @param what the source lists, such as "login sessions"
     */
    static List<HostUse> read(String what, Source source) {
        try {
            return source.read();
        } catch (IOException e) {
            return List.of(unknown(what + " can't be read (" + FileErrors.describe(e) + ")"));
        }
    }

    static HostUse unknown(String details) {
        return new HostUse(Kind.UNKNOWN, details);
    }
}
