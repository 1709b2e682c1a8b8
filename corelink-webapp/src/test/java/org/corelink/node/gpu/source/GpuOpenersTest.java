package org.corelink.node.gpu.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.corelink.node.linux.ProcessTable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cases hold for any account that owns the fake processes, except a daemon's. */
class GpuOpenersTest {
    @TempDir
    Path proc;

    private GpuOpeners openers(String... rules) {
        return new GpuOpeners(
                new ProcessTable(proc),
                List.of(rules).stream().map(ProcessKindRule::parse).toList());
    }

    private void process(int pid, String command, String devices, String mappings) throws IOException {
        Path directory = proc.resolve(Integer.toString(pid));
        Path files = Files.createDirectories(directory.resolve("fd"));
        Files.writeString(directory.resolve("cmdline"), command.replace(' ', '\0'));
        Files.writeString(directory.resolve("comm"), command.split(" ", -1)[0] + "\n");
        Files.writeString(directory.resolve("maps"), mappings.replace(' ', '\n'));
        for (String device : devices.split("\\+", -1)) {
            Files.createSymbolicLink(files.resolve(device), Path.of("/dev", device));
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # command                    | open devices         | mapped files                          | work if unreadable | if readable
        python train.py              | nvidia0+nvidia-uvm   | /dev/nvidia-uvm                       | true  | true
        python with-wandb.py         | nvidia0+nvidia-uvm   | /lib/libnvidia-ml.so.1 /a/libtorch.so | true  | true
        ./a.out                      | nvidia-uvm (deleted) | -                                     | true  | true
        python rocm.py               | kfd                  | -                                     | true  | true
        ./renderer                   | nvidia12             | /lib/libnvidia-eglcore.so.580         | true  | false
        blender -b                   | nvidia0              | -                                     | true  | false
        java org.corelink.HostMain   | nvidia0+nvidia-uvm   | /lib/libnvidia-ml.so.580 (deleted)    | false | false
        python my-exporter.py        | nvidiactl+nvidia0    | /lib/libnvidia-ml.so.1                | false | false
        python3 /usr/bin/nvitop      | nvidia0+nvidia-uvm   | -                                     | false | false
        nvidia-smi -l 1              | nvidia0+nvidia-uvm   | -                                     | false | false
        /usr/bin/nvidia-persistenced | nvidia0              | -                                     | false | false
        nvidia-cuda-mps-server       | nvidia0+nvidia-uvm   | /dev/nvidia-uvm                       | false | false
        /usr/lib/xorg/Xorg :0        | nvidia0              | /lib/libnvidia-glcore.so.580          | false | false
        /usr/bin/gnome-shell         | nvidia0+nvidia-uvm   | /lib/libnvidia-eglcore.so.580         | false | false
        python on-the-cpu.py         | null+nvidiactl       | /a/libtorch.so                        | false | false
        """)
    void onlyWorkCounts(String command, String devices, String mappings, boolean ifUnreadable, boolean ifReadable)
            throws IOException {
        process(7, command, devices, mappings);
        assertThat(openers().findWork(Set.of(), false).isPresent()).isEqualTo(ifUnreadable);
        assertThat(openers().findWork(Set.of(), true).isPresent()).isEqualTo(ifReadable);
    }

    @Test
    void driverAndAdminHaveTheLastWord() throws IOException {
        process(7, "python watch.py", "nvidia-uvm", "");
        process(8, "nvtop", "nvidia0", "");
        assertThat(openers().findWork(Set.of(), false).orElseThrow()).endsWith("'s watch.py (PID 7)");
        assertThat(openers().findWork(Set.of(7L), false)).isEmpty();
        assertThat(openers("watch.py=service").findWork(Set.of(), false)).isEmpty();
        assertThat(openers("watch.py=service", "nvtop=job")
                        .findWork(Set.of(), false)
                        .orElseThrow())
                .contains("nvtop");
    }

    @Test
    void processThatHangsInTheDriverIsWork() throws IOException {
        process(7, "pt_main_thread", "nvidia-uvm", "");
        Files.delete(proc.resolve("7/cmdline"));
        Files.delete(proc.resolve("7/maps"));
        assertThat(openers().findWork(Set.of(), false).orElseThrow()).contains("pt_main_thread");
    }

    @Test
    void searchIsIncompleteWithoutRootOrInAnApplicationsContainer() throws IOException {
        assertThat(openers().isComplete()).isFalse();
        process(1, "tini", "null", "");
        assertThat(openers().isComplete()).isTrue();
        Files.createSymbolicLink(
                Files.createDirectories(proc.resolve("self/ns")).resolve("pid"), Path.of("pid:[1]"));
        assertThat(openers().isComplete()).isFalse();
        Files.writeString(proc.resolve("1/comm"), "systemd\n");
        assertThat(openers().isComplete()).isTrue();
    }
}
