package org.corelink.host.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.corelink.node.exec.ChildProcess;
import org.corelink.node.exec.Command;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code docker/time-zone}, which only sees the host's {@code /etc}. */
class TimeZoneScriptTest {
    @TempDir
    private Path etc;

    private String zone() throws InterruptedException {
        String script = Path.of(System.getProperty("corelink.root", ".."), "docker/time-zone")
                .toAbsolutePath()
                .toString();
        return ChildProcess.run(Command.of(script, etc.toString()), _ -> {}).text();
    }

    @ParameterizedTest
    @CsvSource({
        "/usr/share/zoneinfo/Europe/Berlin, Europe/Berlin",
        "../usr/share/zoneinfo/America/Argentina/Salta, America/Argentina/Salta",
        "/usr/share/zoneinfo/posix/Asia/Tokyo, Asia/Tokyo",
        "/usr/share/zoneinfo-leaps/Asia/Tokyo, Asia/Tokyo",
        "/etc/writable/localtime, Asia/Kolkata",
        "writable/localtime, Asia/Kolkata",
        "/opt/unknown, Africa/Cairo",
        "localtime, Africa/Cairo"
    })
    void nameComesFromTheLinkOrElseFromTheFileOfDebian(String link, String name) throws Exception {
        Files.writeString(etc.resolve("timezone"), "Africa/Cairo\n");
        Files.createSymbolicLink(
                Files.createDirectory(etc.resolve("writable")).resolve("localtime"),
                Path.of("/usr/share/zoneinfo/Asia/Kolkata"));
        Files.createSymbolicLink(etc.resolve("localtime"), Path.of(link));
        assertThat(zone()).isEqualTo(name);
    }

    @Test
    void copyIsUsedAsItIs() throws Exception {
        assertThat(zone()).isEqualTo("UTC");
        Files.writeString(etc.resolve("localtime"), "TZif");
        assertThat(zone()).isEqualTo(":" + etc.resolve("localtime"));
    }
}
