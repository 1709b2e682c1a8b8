package org.corelink.host.machine;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Where the server of a {@code docker run} container is. Options and settings files decide that, so the server writes it to {@link #FILE}, a
 * line for each field. The scripts {@code healthcheck} and {@code api-token} read the file too.
 *
 * @param port HTTPS port
 * @param path of the web UI; empty for none
 * @param data directory of the node, in the container
 * @param ca certificate of the CA, in the container
 */
public record ImageServer(int port, String path, Path data, Path ca) {
    /** Relative to the root of the container. */
    public static final String FILE = "run/corelink.server";

    private static final int LINES = 4;

    /** Parses {@link #text}; empty for anything else. */
    public static Optional<ImageServer> parse(String text) {
        List<String> lines = text.lines().toList();
        return lines.size() == LINES && lines.getFirst().matches("[0-9]{1,5}")
                ? Optional.of(new ImageServer(
                        Integer.parseInt(lines.get(0)), lines.get(1), Path.of(lines.get(2)), Path.of(lines.get(3))))
                : Optional.empty();
    }

    public String text() {
        return port + "\n" + path + "\n" + data + "\n" + ca + "\n";
    }
}
