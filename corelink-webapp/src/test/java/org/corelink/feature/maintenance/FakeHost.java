package org.corelink.feature.maintenance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** The files of an idle host with logind. */
record FakeHost(Path root) {
    static FakeHost create(Path root) throws IOException {
        FakeHost host = new FakeHost(root);
        Files.createDirectories(root.resolve("run/systemd/sessions"));
        Files.createDirectories(root.resolve("dev/pts"));
        host.process(1, "systemd", 0, 0, "/sbin/init");
        host.counters(0, 0, 0, 0, 0);
        return host;
    }

    Path write(String file, String text) throws IOException {
        Path path = root.resolve(file);
        Files.createDirectories(Objects.requireNonNull(path.getParent()));
        return Files.writeString(path, text);
    }

    void process(int pid, String name, int parent, int terminal, String title) throws IOException {
        write(
                "proc/" + pid + "/stat",
                "%d (%s) S %d 1 1 %d -1%s\n".formatted(pid, name, parent, terminal, " 0".repeat(16)));
        write("proc/" + pid + "/cmdline", title + "\0\0\0");
    }

    /** I/O wait, steal time and loopback traffic grow much faster than the given counters, and must not count. */
    void counters(long ticks, long ownTicks, long sectors, long diskMillis, long bytes) throws IOException {
        write("proc/stat", "cpu  0 %d 0 9000 %d 0 0 %2$d 0 0\ncpu0 0\n".formatted(ticks, ticks * 100));
        write("proc/self/stat", "9 (my java) S 1 1 1 0 -1 0 0 0 0 0 %d 0 0 0 20 0 1 0 1 0 0\n".formatted(ownTicks));
        write("proc/diskstats", "   8       0 sda 1 0 0 0 1 0 %d 0 0 %d 0\n".formatted(sectors, diskMillis));
        write(
                "proc/net/dev",
                "Inter-|\n face |\n    lo: %d 0 0 0 0 0 0 0 0 0\n  eno1:%d 0 0 0 0 0 0 0 0 0\n"
                        .formatted(bytes * 100, bytes));
    }

    static String text(List<HostUse> uses) {
        return String.join(
                "; ", uses.stream().map(use -> use.kind() + " " + use.details()).toList());
    }
}
