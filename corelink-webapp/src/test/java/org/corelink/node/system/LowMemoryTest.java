package org.corelink.node.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.corelink.node.NodeMetric;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LowMemoryTest {
    @TempDir
    Path proc;

    private @Nullable Double sample(ProcSystem system, int seconds, long totalMiB, long availableMiB)
            throws IOException {
        Files.writeString(proc.resolve("uptime"), seconds + ".00 1.00\n");
        Files.writeString(
                proc.resolve("meminfo"),
                "MemTotal: %d kB\nMemFree: 1024 kB\nMemAvailable: %d kB\n"
                        .formatted(totalMiB << 10, availableMiB << 10));
        return system.get().value(NodeMetric.MEMORY_LOW);
    }

    /** Free memory is always 1 MiB, as it is with a full page cache. */
    @ParameterizedTest
    @CsvSource({
        "124928, 300, , , 120",
        "124928, 60000, , , ",
        "16384, 800, , , 120",
        "16384, 900, , , ",
        "2097152, 50000, , , ",
        "2097152, 8000, , , 120",
        "124928, 300, 62000, 3900, ",
        "124928, 300, 3950, 3900, 120",
        "124928, 300, 100, 3900, 120"
    })
    void onlyMemoryThatNoCacheHoldsCounts(
            long totalMiB, long availableMiB, @Nullable Long zfsMiB, @Nullable Long zfsMinMiB, @Nullable Double seconds)
            throws IOException {
        if (zfsMiB != null && zfsMinMiB != null) {
            Files.writeString(
                    Files.createDirectories(proc.resolve("spl/kstat/zfs")).resolve("arcstats"),
                    """
                    13 1 0x01 123 33456 4321 98765
                    name                            type data
                    c_min                           4    %d
                    c_max                           4    67108864000
                    size                            4    %d
                    compressed_size                 4    99999999999
                    l2_size                         4    99999999999
                    """.formatted(zfsMinMiB << 20, zfsMiB << 20));
        }
        ProcSystem system = new ProcSystem(proc, proc.resolve("run"));

        assertThat(sample(system, 1_000, totalMiB, availableMiB)).isNull();
        assertThat(sample(system, 1_130, totalMiB, availableMiB)).isEqualTo(seconds);
    }

    @Test
    void peaksDoNotAddUp() throws IOException {
        ProcSystem system = new ProcSystem(proc, proc.resolve("run"));
        for (int seconds = 0; seconds < 600; seconds += 10) {
            assertThat(sample(system, seconds, 65_536, seconds % 60 == 50 ? 30_000 : 100))
                    .isNull();
        }
    }
}
