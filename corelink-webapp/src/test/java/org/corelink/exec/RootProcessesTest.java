package org.corelink.exec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.corelink.exec.RootProcesses.Daemon;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RootProcessesTest {
    @TempDir
    Path proc;

    private void process(int pid, String name, String uids, String namespacePids) throws IOException {
        Path directory = Files.createDirectories(proc.resolve(Integer.toString(pid)));
        Files.writeString(directory.resolve("comm"), name + "\n");
        Files.writeString(directory.resolve("status"), "Uid:\t" + uids + "\nNSpid:\t" + namespacePids + "\n");
    }

    @Test
    void onlyRootsProcessesOutsideContainersCount() throws IOException {
        process(10, "slurmd", "0\t0\t0\t0", "10");
        process(11, "slurmd", "1000\t1000\t1000\t1000", "11");
        process(12, "slurmd", "1000\t0\t0\t0", "12");
        process(13, "slurmd", "0\t0\t0\t0", "13\t1");
        process(14, "slurmdbd", "0\t0\t0\t0", "14");
        assertThat(new RootProcesses(proc, "slurmd").scan())
                .extracting(Daemon::pid)
                .containsExactly("10");
    }

    @Test
    void aWrapperThatBecomesTheDaemonIsFound() throws IOException {
        RootProcesses daemons = new RootProcesses(proc, "kubelet");
        process(10, "bash", "0\t0\t0\t0", "10");
        List<Daemon> found = daemons.scan();
        assertThat(found).isEmpty();
        process(10, "kubelet", "0\t0\t0\t0", "10");
        for (int scan = 0; scan < 12; scan++) {
            found = daemons.scan();
        }
        assertThat(found).hasSize(1);
    }

    @Test
    void optionsHaveSeveralForms() throws IOException {
        Files.writeString(proc.resolve("cmdline"), "daemon\0-f\0/a\0-Nws1\0--root-dir=/b\0--config\0/c\0");
        Daemon daemon = new Daemon("daemon", proc);
        assertThat(daemon.option("-f")).contains("/a");
        assertThat(daemon.option("-N")).contains("ws1");
        assertThat(daemon.option("--root-dir")).contains("/b");
        assertThat(daemon.option("--config")).contains("/c");
        assertThat(daemon.option("--root")).isEmpty();
    }
}
