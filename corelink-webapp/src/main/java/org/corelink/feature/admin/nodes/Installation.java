package org.corelink.feature.admin.nodes;

import java.util.Locale;

/** How CoreLink runs on a node, which decides how its command is typed there. */
public enum Installation {
    /** With {@code corelink serve} or {@code corelink start}. */
    COMMAND("corelink"),
    SERVICE("sudo corelink"),
    CLONE("./corelink"),
    /** In a container of {@code docker run}. */
    DOCKER("docker exec -i corelink corelink");

    private final String program;

    Installation(String program) {
        this.program = program;
    }

    /** The start of a command line that can read standard input and write the data directory. */
    public String program() {
        return program;
    }

    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
