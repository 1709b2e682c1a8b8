package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user tries CoreLink without root, and then installs the service. */
@RealPrograms("systemd")
class FirstServiceIT {
    private static final String INSTALL = "SUDO_USER=anna dpkg --install corelink.deb";
    private static final String RUN = "corelink run --no-wait %s -- true";

    @Test
    void serviceContinuesAsTheUsersNodeAndCommandsFindIt(@TempDir Path directory) throws IOException {
        try (RealLan lan = new RealLan(directory)) {
            RealHost host = lan.boot("ws1");
            StartupCaches.offer(host);
            host.write("/root/corelink.deb", Files.readAllBytes(DebianPackage.file()));
            host.run(INSTALL);
            long annas = serve(host, "anna");
            assertThat(host.runAs("anna", "corelink login")).contains("For anna (admin)");
            host.run("curl -skf --user anna:" + RealHost.PASSWORD + " https://localhost:8443/manager/text/list");
            assertThat(host.tryAs("ben", RUN.formatted("")).output()).contains("run by anna", "--port 8443");
            host.runAs("ben", RUN.formatted("--port 8443"));
            assertThat(host.tryAs("ben", "corelink reserve --for 1h").output()).contains("can't check other accounts");
            String ca = host.run("curl -sk https://localhost:8443/ca.pem");
            host.run("kill %1$d; tail --pid %1$d -f /dev/null; dpkg --purge corelink".formatted(annas));

            assertThat(host.run(INSTALL)).contains("continues with a copy of /home/anna/.corelink");
            serve(host, "ben");
            host.run("systemctl enable --now corelink");
            await(() ->
                    assertThat(host.run("curl -sk https://localhost/ca.pem")).isEqualTo(ca));

            assertRootsQueueDecides(host);
            assertOnlyJsonIsPrinted(host);
            host.run("systemctl stop corelink; test ! -e /etc/corelink.conf");
            assertThat(host.run("SUDO_USER=anna corelink get-ca")).contains("/var/lib/corelink/ca/ca.crt");
            assertThat(host.runAs("ben", "corelink get-ca")).contains("/home/ben/.corelink/ca/ca.crt");
        }
    }

    private static long serve(RealHost host, String user) throws IOException {
        long pid = host.spawn(user, "corelink serve --port 8443 --gossip-port 47200");
        await(() -> host.runAs(user, RUN.formatted("")));
        return pid;
    }

    /** Ben's server has taken the first address. */
    private static void assertRootsQueueDecides(RealHost host) throws IOException {
        await(() -> host.runAs("anna", RUN.formatted("")));
        host.run("corelink drain");
        for (String user : List.of("anna", "ben", "root")) {
            await(() -> assertThat(host.tryAs(user, RUN.formatted("")).output()).contains("in maintenance"));
        }
        host.run("corelink undrain");
        for (String command : List.of(
                "invite",
                "encrypt",
                "evict ws2",
                "rotate-keys",
                "regen-cert",
                "backup b.tar.gz",
                "may-restart",
                "join 127.0.0.1 --ca-hash sha256:" + "0".repeat(64))) {
            assertThat(host.tryAs("anna", "corelink " + command).output())
                    .as(command)
                    .contains("with sudo");
        }
    }

    private static void assertOnlyJsonIsPrinted(RealHost host) throws IOException {
        for (String command : List.of(
                "invite --ttl 1s",
                "check",
                "config",
                "fits 8b",
                "get-ca",
                "gpu-report",
                "jobs",
                "login",
                "models",
                "nodes",
                "status",
                "top",
                "reserve --for 1h",
                "may-restart",
                "release",
                "drain",
                "undrain")) {
            String output = host.tryAs("root", "SUDO_USER=anna corelink " + command + " --json 2>/dev/null")
                    .output();
            assertThat(output).as(command).matches("(?s)[\\[{].*");
            assertThat(RealHost.JSON
                            .readerFor(JsonNode.class)
                            .readValues("[" + output + "]")
                            .readAll())
                    .as(command)
                    .hasSize(1);
        }
    }
}
