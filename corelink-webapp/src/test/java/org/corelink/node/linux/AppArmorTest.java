package org.corelink.node.linux;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AppArmorTest {
    @TempDir
    private Path proc;

    @ParameterizedTest
    @CsvSource({
        "apparmor/current, docker-default (enforce), unconfined, true",
        "current, docker-default (enforce), unconfined, true",
        "current, docker-default (enforce), '', true",
        "current, containers-default-0.57.4 (enforce), docker-default (enforce), true",
        "current, docker-default (enforce), docker-default (enforce), false",
        "current, docker-default (complain), unconfined, false",
        "current, unconfined, docker-default (enforce), false",
        "current, system_u:system_r:spc_t:s0, unconfined_u:unconfined_r:unconfined_t:s0, false",
        "current, '', '', false"
    })
    void defaultProfilesOnlyAllowSignalsWithinTheProfile(String file, String own, String target, boolean isBlocked)
            throws IOException {
        write("self/attr/" + file, own);
        write("7/attr/" + file, target);
        assertThat(new AppArmor(proc).blocksSignalsTo(7)).isEqualTo(isBlocked);
    }

    private void write(String name, String profile) throws IOException {
        Path file = proc.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, profile + "\n");
    }
}
