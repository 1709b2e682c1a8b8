package org.corelink.node.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.corelink.node.NodeMetric;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnProcessTest {
    private static final String STATUS = "Name:\tjava\nVmRSS:\t  151552 kB\nThreads:\t42\nSigQ:\t0/63\n";

    @TempDir
    Path self;

    private long nanos;

    @Test
    void kernelsFilesTellTheCost() throws IOException {
        Files.writeString(self.resolve("status"), STATUS);
        Files.writeString(self.resolve("stat"), stat("java", 100, 20));
        Files.createDirectories(self.resolve("fd"));
        for (int i = 0; i < 5; i++) {
            Files.writeString(self.resolve("fd/" + i), "");
        }
        OwnProcess process = new OwnProcess(self, () -> nanos);
        SystemReading first = SystemReading.of(process.get());
        assertThat(first.value(NodeMetric.PROCESS_CPU)).isNull();
        assertThat(first.value(NodeMetric.PROCESS_MEMORY)).isEqualTo(148.0);
        assertThat(first.value(NodeMetric.PROCESS_HEAP)).isPositive();
        assertThat(first.value(NodeMetric.PROCESS_THREADS)).isEqualTo(42.0);
        assertThat(first.value(NodeMetric.PROCESS_FILES)).isEqualTo(4.0);
        nanos = 2_000_000_000;
        Files.writeString(self.resolve("stat"), stat("java", 103, 22));
        assertThat(process.get()).as("50 ms in 2 s").containsEntry(NodeMetric.PROCESS_CPU, 2.5);
    }

    @Test
    void missingValueIsUnknown() {
        assertThat(new OwnProcess(self.resolve("nowhere"), () -> nanos).get())
                .containsOnlyKeys(NodeMetric.PROCESS_HEAP);
    }

    @Test
    void thisProcessIsRead() {
        OwnProcess process = OwnProcess.ofThisProcess();
        assertThat(process.get())
                .containsOnlyKeys(
                        NodeMetric.PROCESS_MEMORY,
                        NodeMetric.PROCESS_HEAP,
                        NodeMetric.PROCESS_THREADS,
                        NodeMetric.PROCESS_FILES);
    }

    @Test
    void diskOfTheDataTellsItsSizeAndWhatIsOurs() throws IOException {
        Files.createDirectories(self.resolve("tomcat"));
        Files.writeString(self.resolve("tomcat/work"), "x".repeat(1_500));
        Files.writeString(self.resolve("gossip-identity"), "x");
        SystemReading disk = SystemReading.of(new DataDisk(self).get());
        assertThat(disk.value(NodeMetric.DISK_OWN)).as("2 KiB").isEqualTo(2 / 1_024.0);
        assertThat(disk.value(NodeMetric.DISK_TOTAL))
                .isPositive()
                .isGreaterThanOrEqualTo(disk.value(NodeMetric.DISK_FREE));
        assertThat(new DataDisk(self.resolve("nowhere")).get()).isEmpty();
    }

    @Test
    void aLinkOutOfTheFolderIsNotFollowed() throws IOException {
        Path data = Files.createDirectories(self.resolve("data"));
        Files.writeString(self.resolve("large"), "x".repeat(5_000));
        Files.createSymbolicLink(data.resolve("all"), self);
        assertThat(new DataDisk(data).get()).containsEntry(NodeMetric.DISK_OWN, 0.0);
    }

    private static String stat(String name, long user, long system) {
        return "4711 (" + name + ") S 1 4711 4711 0 -1 4194304 9000 0 12 0 " + user + " " + system
                + " 0 0 20 0 42 0 1 0 0\n";
    }
}
