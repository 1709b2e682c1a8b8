package org.corelink.node.linux;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
        assertThat(new RootProcesses(new ProcessTable(proc), "slurmd").scan(false))
                .extracting(LinuxProcess::pid)
                .containsExactly(10L);
    }

    @Test
    void aWrapperThatBecomesTheDaemonIsFound() throws IOException {
        RootProcesses daemons = new RootProcesses(new ProcessTable(proc), "kubelet");
        process(10, "bash", "0\t0\t0\t0", "10");
        List<LinuxProcess> found = daemons.scan(false);
        assertThat(found).isEmpty();
        process(10, "kubelet", "0\t0\t0\t0", "10");
        for (int scan = 0; scan < 12; scan++) {
            found = daemons.scan(false);
        }
        assertThat(found).hasSize(1);
    }

    @Test
    void optionsHaveSeveralForms() throws IOException {
        Files.writeString(proc.resolve("cmdline"), "daemon\0-f\0/a\0-Nws1\0--root-dir=/b\0--config\0/c\0");
        LinuxProcess daemon = new LinuxProcess(proc);
        assertThat(RootProcesses.option(daemon, "-f")).contains("/a");
        assertThat(RootProcesses.option(daemon, "-N")).contains("ws1");
        assertThat(RootProcesses.option(daemon, "--root-dir")).contains("/b");
        assertThat(RootProcesses.option(daemon, "--config")).contains("/c");
        assertThat(RootProcesses.option(daemon, "--root")).isEmpty();
    }
}
