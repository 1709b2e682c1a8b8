package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.corelink.host.real.BootedHost;
import org.corelink.host.release.Artifacts;
import org.corelink.host.release.DocumentedCommands;
import org.corelink.host.release.Shell;
import org.corelink.testing.NeedsRoot;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The play of the manual, with the package of {@code ./verify --release} and hosts that run systemd. Needs root. */
@Timeout(1_800)
@NeedsRoot
@Prerequisites({"ansible", "release"})
class AnsibleIT {
    private static final String RELEASE = Artifacts.RELEASE.toString();

    /** In place of ssh: the last two arguments are the name of the host, and the command. */
    private static final String SSH = """
        #!/bin/bash
        exec %s/corelink-host/src/test/sh/boot --run "${0%%/*}/${*: -2:1}" sh -c "cd; ${*: -1}"
        """.formatted(System.getProperty("corelink.sources"));

    private final Map<String, BootedHost> hosts = new LinkedHashMap<>();

    @TempDir
    private Path folder;

    @AfterEach
    void end() throws IOException {
        for (BootedHost host : hosts.values()) {
            host.close();
        }
    }

    @Test
    void playSealsAllHostsChangesNothingTheSecondTimeAndAddsAHost() throws Exception {
        prepare();
        try (LanOfNodes lan = new LanOfNodes()) {
            for (String name : List.of("ws1", "ws2", "ws3")) {
                boot(lan, name);
            }
            play();
            awaitSealedCluster();
            assertThat(play().lines().filter(line -> line.contains(" changed=0 ")))
                    .hasSize(3);

            boot(lan, "ws4");
            assertThat(play().lines().filter(line -> line.contains(" changed=0 ")))
                    .as("the first host only invites")
                    .map(line -> line.substring(0, 3))
                    .containsExactly("ws2", "ws3");
            awaitSealedCluster();
        }
    }

    private void prepare() throws Exception {
        String play = DocumentedCommands.from("install.md", "- hosts:");
        // The manual has the version of a release.
        Files.writeString(folder.resolve("corelink.yml"), play.replaceFirst("_\\d\\.\\d\\d\\.\\d_", "_"));
        assertThat(Shell.run("sh", "-c", "cp \"$0\"/*_amd64.deb \"$1\"/corelink_amd64.deb", RELEASE, folder + ""))
                .isEqualTo("\n0");
        Files.setPosixFilePermissions(
                Files.writeString(folder.resolve("ssh"), SSH), PosixFilePermissions.fromString("rwx------"));
        Files.writeString(folder.resolve("inventory"), """
            [corelink:vars]
            ansible_user=root
            ansible_python_interpreter=/usr/bin/python3
            ansible_ssh_executable=%s/ssh
            ansible_ssh_transfer_method=piped
            ansible_pipelining=true
            [corelink]
            """.formatted(folder));
    }

    private void boot(LanOfNodes lan, String name) throws Exception {
        BootedHost host = new BootedHost(folder.resolve(name), Files.createDirectories(folder.resolve("shared")));
        hosts.put(name, host);
        lan.attach(name, hosts.size(), host.pid());
        Files.writeString(folder.resolve("inventory"), name + "\n", StandardOpenOption.APPEND);
    }

    private String play() throws Exception {
        String output = Shell.run(
                Map.of("HOME", folder.toString(), "PATH", "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL", "C.UTF-8"),
                List.of("sh", "-c", "cd && ansible-playbook -i inventory corelink.yml"));
        assertThat(output).endsWith("\n0");
        return output;
    }

    /** Each host sees all, and its certificate is from the CA of the first one. */
    private void awaitSealedCluster() throws Exception {
        String ca = on("ws1", "cat /var/lib/corelink/ca/ca.crt");
        for (String name : hosts.keySet()) {
            eventually(() -> assertThat(on(name, "corelink --nodes"))
                    .contains(hosts.size() + " nodes: " + hosts.size() + " online"));
            assertThat(on(name, "cat /var/lib/corelink/nodes/*/gossip-mode; systemctl is-enabled corelink"))
                    .isEqualTo("sealed\nenabled\n0");
            // A join changes the CA certificate, which the other nodes fetch with their keys.
            eventually(() -> assertThat(on(name, "cat /var/lib/corelink/nodes/*/current/ca.crt"))
                    .isEqualTo(ca));
        }
        assertThat(on(
                        "ws3",
                        "curl -sS --cacert /var/lib/corelink/nodes/ws3/current/ca.crt --resolve ws3:443:127.0.0.1"
                                + " https://ws3/readyz"))
                .isEqualTo("ready\n0");
    }

    private String on(String name, String script) throws Exception {
        return Shell.run(folder.resolve("ssh").toString(), name, script);
    }
}
