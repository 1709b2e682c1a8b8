package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A throwaway host that runs systemd and nothing else, started by the script {@code boot}. Needs root. */
public final class BootedHost implements HostShell, AutoCloseable {
    static final Path SOURCES = Path.of(System.getProperty("corelink.sources"));
    static final Path SCRIPTS = SOURCES.resolve("corelink-host/src/test/sh");

    private static final String BOOT = SCRIPTS.resolve("boot").toString();
    private static final String READY = "ready ";

    private final Path directory;
    private final Process boot;
    private final long pid;

    /**
     * Returns once systemd has started.
     *
     * @param directory is created, and its name is the host name
     * @param shared appears read-only at {@code /mnt}
     */
    public BootedHost(Path directory, Path shared) throws IOException {
        this(directory, shared, "");
    }

    /** The same with the files of a Debian release, which the test names as a prerequisite. An empty one means this machine's files. */
    BootedHost(Path directory, Path shared, String release) throws IOException {
        String files = release.isEmpty() ? "" : SOURCES + "/target/" + release + ".tar";
        this.directory = Files.createDirectories(directory);
        boot = new ProcessBuilder(BOOT, directory.toString(), shared.toString(), files)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String line = boot.inputReader().readLine();
        assertThat(line).as("boot of %s", directory.getFileName()).startsWith(READY);
        pid = Long.parseLong(line.substring(READY.length()));
    }

    /** The process id of the host's systemd on this machine. */
    public long pid() {
        return pid;
    }

    @Override
    public List<String> command(String... command) {
        List<String> all = new ArrayList<>(List.of(BOOT, "--run", directory.toString()));
        all.addAll(List.of(command));
        return all;
    }

    /** Kills all its processes, and returns when its cgroups are removed. */
    @Override
    public void close() throws IOException {
        boot.getOutputStream().close();
        boot.onExit().join();
    }
}
