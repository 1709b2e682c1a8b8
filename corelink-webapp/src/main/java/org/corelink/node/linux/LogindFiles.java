package org.corelink.node.linux;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.corelink.shared.files.ForeignFile;

/**
 * The sessions and inhibitor locks of systemd-logind, each as the fields of its file.
 *
 * @param run the directory {@code /run}
 */
public record LogindFiles(Path run) {
    public Path sessionDirectory() {
        return run.resolve("systemd/sessions");
    }

    /** By ID. There are none without logind. */
    public Map<String, Map<String, String>> sessions() throws IOException {
        return read(sessionDirectory());
    }

    public Collection<Map<String, String>> locks() throws IOException {
        return read(run.resolve("systemd/inhibit")).values();
    }

    public static boolean isGraphical(Map<String, String> session) {
        return Set.of("x11", "wayland", "mir").contains(session.getOrDefault("TYPE", ""));
    }

    /** A session is "closing" after the logout while its processes run on, such as tmux. */
    public static boolean isClosing(Map<String, String> session) {
        return session.getOrDefault("STATE", "").equals("closing");
    }

    /** Whether a file name is the ID of a session or lock. The pipes ({@code 7.ref}) and temporary files ({@code .#7x}) have a dot. */
    public static boolean isId(String name) {
        return !name.contains(".");
    }

    private static Map<String, Map<String, String>> read(Path directory) throws IOException {
        Map<String, Map<String, String>> files = new TreeMap<>();
        for (Path file : ForeignFile.list(directory, "*")) {
            String id = String.valueOf(file.getFileName());
            if (isId(id)) {
                ForeignFile.read(file).ifPresent(text -> files.put(id, fields(text)));
            }
        }
        return files;
    }

    private static Map<String, String> fields(String text) {
        return text.lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (first, _) -> first));
    }
}
