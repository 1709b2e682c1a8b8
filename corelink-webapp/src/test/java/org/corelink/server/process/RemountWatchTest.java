package org.corelink.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.corelink.node.linux.Mount;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code QueueFaultsIT} covers the restart. */
class RemountWatchTest {
    @ParameterizedTest
    @CsvSource({
        "/var/lib/corelink, ro, ro, true",
        "/var/lib/corelink/data/ws1, ro, ro, true",
        "/var/lib/corelink/data/ws1/job-records, ro, ro, true",
        "/var/lib/corelink, rw, rw, false",
        "/var/lib/corelink, ro, rw, false",
        "/var/lib/corelink, rw, ro, false",
        "/var/lib/corelink/data/ws10, ro, ro, false",
        "/snap/core, ro, ro, false",
        "/, ro, ro, false"
    })
    void watchesOnlyTheReadOnlyDiskOfItsData(String point, String mount, String fileSystem, boolean isWatched) {
        List<Mount> mounts = Mount.parse("""
            30 1 8:1 / /var rw - ext4 /dev/sda1 rw,errors=remount-ro
            31 1 8:2 / %s %s,nosuid - ext4 /dev/sda2 %s,errors=remount-ro
            """.formatted(point, mount, fileSystem));
        assertThat(RemountWatch.readOnlyDevices(mounts, Path.of("/var/lib/corelink/data/ws1")))
                .isEqualTo(isWatched ? Set.of("8:2") : Set.of());
    }
}
