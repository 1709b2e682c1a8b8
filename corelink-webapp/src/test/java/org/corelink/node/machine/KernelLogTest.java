package org.corelink.node.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.corelink.shared.files.LongWords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KernelLogTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "NVRM: Xid (PCI:0000:41:00): 79, pid=1234, GPU has fallen off the bus.",
                "pcieport 0000:40:01.1: AER: Uncorrected (Fatal) error received: 0000:41:00.0",
                "mce: [Hardware Error]: Machine check events logged",
                "EDAC MC0: 1 UE memory read error on CPU_SrcID#0",
                "NVRM: GPU 0000:05:00.0: GPU has fallen off the bus.",
                "NVRM: GPU 0000:05:00.0: RmInitAdapter failed! (0x26:0x56:1474)",
                "amdgpu 0000:03:00.0: amdgpu: ring gfx_0.0.0 timeout, signaled seq=1, emitted seq=3",
                "nfs: server nas not responding, still trying",
                "watchdog: BUG: soft lockup - CPU#3 stuck for 22s! [python:123]",
                "Kernel panic - not syncing: Fatal exception"
            })
    void errorsAreFound(String text) {
        assertThat(KernelLog.error("3,1234,5000000,-;" + text + "\n SUBSYSTEM=pci\n", 4_000_000))
                .contains(text);
        assertThat(KernelLog.error("3,1234,5000000,-;" + text, 6_000_000))
                .as("from before the start of the console")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "6,1,5000000,-;eth0: link becomes ready",
                "6,1,5000000,-;nfs: server nas OK",
                "6,1,5000000,-;EDAC MC: Ver: 3.0.0",
                "3,1,5,-;EDAC MC0: Giving out device to module skx_edac controller Skylake Socket#0 IMC#0",
                "3,1,5,-;NVRM: GPU 0000:05:00.0: GPU serial number is 0325015054694.",
                "3,1,5,-;NVRM: A GPU crash dump has been created. If possible, please run",
                "3,1,5,-;NVRM: the NVIDIA kernel module is unloaded.",
                "3,1,5,-;NVRM: Persistence mode is deprecated and will be removed in a future release.",
                "NVRM: without a head",
                "",
                "3,x,y,-;NVRM: Xid"
            })
    void otherMessagesAreNoErrors(String message) {
        assertThat(KernelLog.error(message, 0)).isEmpty();
    }

    @Test
    void aKilledProcessIsNamedWithoutItsAccount() {
        String text = "Out of memory: Killed process 123 (python) total-vm:1kB, anon-rss:1kB, UID:1000 pgtables:1kB";
        assertThat(KernelLog.error("3,1,5,-;" + text, 0)).contains("Out of memory: Killed process 123 (python)");
    }

    @Test
    void anErrorIsReportedAtOnce(@TempDir Path folder) throws IOException {
        Path log = Files.writeString(folder.resolve("kmsg"), "3,1,5,-;NVRM: Xid (PCI:0000:41:00): 79, pid=12\n");
        List<String> errors = new ArrayList<>();
        try (KernelLog kernel = new KernelLog(FileChannel.open(log), 0, errors::add)) {
            kernel.run();
            assertThat(kernel.about(12)).isEqualTo("NVRM: Xid (PCI:0000:41:00): 79, pid=12");
            assertThat(kernel.about(1)).isEmpty();
        }
        assertThat(errors).containsExactly("NVRM: Xid (PCI:0000:41:00): 79, pid=12");
    }

    /** It concerns the process, not the node. */
    @Test
    void theMemoryLimitOfAContainerIsNoErrorOfTheNode(@TempDir Path folder) throws IOException {
        String text = "Memory cgroup out of memory: Killed process 123 (python3)";
        Path log = Files.writeString(folder.resolve("kmsg"), "3,1,5,-;" + text + " total-vm:32812kB\n");
        List<String> errors = new ArrayList<>();
        try (KernelLog kernel = new KernelLog(FileChannel.open(log), 0, errors::add)) {
            kernel.run();
            assertThat(kernel.about(123)).isEqualTo(text);
        }
        assertThat(errors).isEmpty();
    }

    @Test
    void longWordsTakeLinearTime() {
        LongWords.requireLinearTime(
                text -> KernelLog.error(text, 0), "%s", "3,1234,5000000,-;%s", "3,1234,5000000,-;NVRM: Xid (PCI:%s");
    }
}
