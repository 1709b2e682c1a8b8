package org.corelink.feature.admin.nodes;

import java.util.Locale;
import org.corelink.shared.text.CommandStyle;

/** How CoreLink runs on a node, which decides how its command is typed there. */
public enum Installation {
    /** With {@code corelink serve} or {@code corelink start}. */
    COMMAND(CommandStyle.PLAIN),
    SERVICE(CommandStyle.SERVICE),
    CLONE(CommandStyle.CLONE),
    /** In a container of {@code docker run}. */
    DOCKER(CommandStyle.DOCKER);

    private final String program;

    Installation(CommandStyle style) {
        program = style.before("join");
    }

    /** The start of a command line that can read standard input and write the data directory. */
    public String program() {
        return program;
    }

    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
