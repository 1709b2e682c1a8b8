package org.corelink.host.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.corelink.host.real.BootedHost;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The service in a booted systemd, set up by the lines of the manual. Needs root. */
@Timeout(600)
@NeedsRoot
class ServiceIT {
    private static final Path SOURCES = Path.of(System.getProperty("corelink.sources"));

    /** An archive is installed, and anna has run the console before. */
    private static final String SET_UP = """
        ln -s /mnt /opt/corelink
        ln -s /opt/corelink/bin/corelink /usr/bin
        useradd --create-home anna
        echo anna:secret | chpasswd
        printf '#!/bin/sh\\nexec env SUDO_USER=anna SUDO_UID=%s SUDO_GID=%s "$@"\\n' "$(id -u anna)" "$(id -g anna)" >/usr/bin/sudo
        printf '#!/bin/sh\\nsleep infinity\\n' >/usr/bin/nvidia-smi
        chmod 755 /usr/bin/sudo /usr/bin/nvidia-smi
        runuser -u anna corelink -- --regen-cert
        runuser -u anna corelink -- --seal --gossip sealed
        """;

    private static final String AWAIT_READY = """
        for _ in $(seq 600); do
            [ "$(curl -sk https://localhost/readyz)" != ready ] || break
            sleep 0.5
        done
        curl -sk https://localhost/readyz
        """;

    @TempDir
    private Path folder;

    private BootedHost host;

    @BeforeEach
    void boot() throws IOException {
        host = new BootedHost(folder.resolve("ws1"), Path.of(System.getProperty("corelink.image")));
    }

    @AfterEach
    void end() throws IOException {
        host.close();
    }

    /** Root's files of a user who has run sudo would be refused by the console. */
    @Test
    void nodeOfAUserContinuesAsServiceWhileTheDriverHangs() throws Exception {
        String service = "cat >/etc/systemd/system/corelink.service <<'END'\n"
                + Files.readString(SOURCES.resolve("corelink-host/src/main/release/corelink.service"))
                + "END\nsystemctl daemon-reload\n";
        assertThat(run(SET_UP + service)).endsWith("\n0");
        String documented = String.join("\n", DocumentedCommands.under("install.md", "## Move data to the service"))
                + "\n" + String.join("\n", DocumentedCommands.under("install.md", "## Service"));
        assertThat(documented).contains("restore ~/.corelink", "enable --now");
        assertThat(run(documented)).endsWith("\n0");
        assertThat(run(AWAIT_READY)).isEqualTo("ready\n0");
        assertThat(run("systemctl is-active corelink corelink-driver")).isEqualTo("active\nactive\n0");
        assertThat(run("find /var/lib/corelink -user anna")).isEqualTo("\n0");
        assertThat(run("cmp ~/.corelink.old/ca/ca.key /var/lib/corelink/ca/ca.key"))
                .isEqualTo("\n0");
        assertThat(run("curl -sk -u anna:secret -o /dev/null -w '%{http_code}' https://localhost/api/v1/cluster"))
                .isEqualTo("200\n0");
        assertThat(run("systemctl restart corelink && " + AWAIT_READY)).isEqualTo("ready\n0");
    }

    /** Runs a script as root, in the home of anna: its output, then its exit code. */
    private String run(String script) throws Exception {
        return Shell.run(host.command("env", "HOME=/home/anna", "bash", "-ec", script));
    }
}
