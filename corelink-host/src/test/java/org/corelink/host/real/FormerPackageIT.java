package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.corelink.host.release.Artifacts;
import org.corelink.host.release.DocumentedCommands;
import org.corelink.host.release.Shell;
import org.corelink.server.Version;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades the running service from the Debian package of bfe7d449, and downgrades it as the manual says. */
@RealPrograms("systemd")
@Prerequisites("bfe7d449")
class FormerPackageIT {
    private static final Path FORMER = Artifacts.sourcesOf("bfe7d449");

    private static final String IDENTITY = "cd /var/lib/corelink; sha256sum ca/ca.key nodes/ws1/gossip-keys";

    @Test
    void nodeKeepsItsIdentityAndDataInBothDirections(@TempDir Path directory) throws Exception {
        Path image = FORMER.resolve("corelink-host/target/corelink");
        try (RealLan lan = new RealLan(directory)) {
            RealHost host = lan.boot("ws1");
            host.write("/root/former.deb", formerPackage(image, directory));
            host.write("/root/current.deb", Files.readAllBytes(DebianPackage.file()));
            host.run("""
                apt-get install -qy ./former.deb
                echo 'data = /var/lib/corelink' >>/etc/corelink.conf
                corelink --seal --gossip sealed --data /var/lib/corelink
                systemctl enable --now corelink
                """);
            awaitVersion(host, "bfe7d44");
            host.run("echo rack=r3 >/var/lib/corelink/data/ws1/labels");
            reserve(host, 0, "before-upgrade");
            String identity = host.run(IDENTITY);
            String id = host.api("cluster").at("/nodes/0/id").asText();

            assertThat(host.run("apt-get install -qy ./current.deb")).contains("Backed up the data from version");
            awaitVersion(host, Version.CURRENT);
            await(() -> assertThat(host.get("/api/v1/reservations")).contains("before-upgrade"));
            assertThat(host.run("corelink status --json")).contains("\"encryption\":\"on\"");
            reserve(host, 1, "after-upgrade");
            host.runAs("anna", "corelink run -- true");

            List<String> downgrade = DocumentedCommands.under("upgrade.md", "## Downgrade");
            host.run(String.join("\n", downgrade.subList(0, 5))
                    .replaceFirst("\\./corelink_\\S+", "former.deb")
                    .replace("install ", "install -qy "));
            awaitVersion(host, "bfe7d44");
            await(() -> assertThat(host.get("/api/v1/reservations")).contains("before-upgrade", "after-upgrade"));
            await(() -> assertThat(host.rows("label:rack=r3", "node")).contains("ws1"));
            assertThat(host.run(IDENTITY)).isEqualTo(identity);
            assertThat(host.api("cluster").at("/nodes/0/id").asText())
                    .isNotEmpty()
                    .isEqualTo(id);
            assertThat(host.run("find /var/lib/corelink -name '*.bad'")).isEmpty();
        }
    }

    /** Packed with the release scripts of its own commit. */
    private static byte[] formerPackage(Path image, Path directory) throws Exception {
        Path script = Files.copy(
                BootedHost.SCRIPTS.resolve("former-package-build"),
                FORMER.resolve("corelink-host/src/test/sh/package-build"),
                StandardCopyOption.REPLACE_EXISTING,
                StandardCopyOption.COPY_ATTRIBUTES);
        assertThat(Shell.run(script.toString(), image.toString(), directory.toString(), "0.02.1~1"))
                .endsWith("\n0");
        return Files.readAllBytes(directory.resolve("corelink.deb"));
    }

    private static void awaitVersion(RealHost host, String version) {
        await(() -> assertThat(host.api("cluster").at("/nodes/0").toString()).contains(version));
    }

    private static void reserve(RealHost host, int gpu, String purpose) {
        await(() -> host.run(
                "curl -sSk --fail-with-body --user anna:%s -d node=ws1 -d gpus=%d -d minutes=240 -d purpose=%s https://localhost/api/v1/reservations"
                        .formatted(RealHost.PASSWORD, gpu, purpose)));
    }
}
