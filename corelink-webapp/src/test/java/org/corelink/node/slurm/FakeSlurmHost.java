package org.corelink.node.slurm;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;

/** The folders of a host on which Slurm runs jobs. */
final class FakeSlurmHost {
    /** Cgroups of version 1, as Debian's Slurm 22.05 makes them on a host named vm. */
    static final String VERSION_1 = "sys/fs/cgroup/freezer/slurm_vm/uid_1002/";

    /** Cgroups of version 2. */
    static final String VERSION_2 = "sys/fs/cgroup/system.slice/slurmstepd.scope/";

    private final Path root;

    FakeSlurmHost(Path root) {
        this.root = root;
    }

    /** Adds a process to a cgroup, with this environment. */
    FakeSlurmHost process(String cgroup, int pid, int parent, String... environment) throws IOException {
        Path list = Files.createDirectories(root.resolve(cgroup)).resolve("cgroup.procs");
        Files.writeString(list, pid + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        write("proc/" + pid + "/stat", pid + " (a) b) S " + parent + " 1 1 0 -1 4194304 100" + " 0".repeat(14) + "\n");
        write("proc/" + pid + "/environ", String.join("\0", environment) + "\0");
        return this;
    }

    /** Adds a process of root, as a process list shows it. */
    FakeSlurmHost daemon(int pid, String name, String... arguments) throws IOException {
        return write("proc/" + pid + "/comm", name + "\n")
                .write("proc/" + pid + "/status", "Uid:\t0\t0\t0\t0\n")
                .write("proc/" + pid + "/cmdline", String.join("\0", arguments) + "\0");
    }

    /** Removes a cgroup and everything in it. */
    void remove(String cgroup) throws IOException {
        try (var all = Files.walk(root.resolve(cgroup))) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }

    /** Writes a file. */
    FakeSlurmHost write(String file, String content) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), content);
        return this;
    }
}
