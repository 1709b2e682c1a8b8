package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.corelink.host.release.DocumentedCommands;
import org.corelink.host.release.Shell;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The line of the manual that upgrades all nodes, on three nodes. The namespaces of the test have neither sshd nor systemd. A script
 * {@code ssh} enters the namespace of the node, and a script {@code apt-get} waits until the test has restarted the console, as the
 * package does. {@code DebianPackageIT} installs the package itself.
 */
@NeedsRoot
class UpgradeIT {
    private static final Set<String> ALL = Set.of("alpha", "beta", "gamma");
    private static final String APT_GET = """
        [ "$*" = 'install -qy ./corelink.deb' ] && [ "$(cat corelink.deb)" = package ] || exit 1
        touch upgrade
        while [ -e upgrade ]; do sleep 0.1; done
        """;

    @TempDir
    private Path folder;

    @Test
    void allNodesAreUpgradedAndTheClusterStaysVisible() throws Exception {
        try (AdministratorAccount _ = AdministratorAccount.create();
                LanOfNodes lan = new LanOfNodes();
                ServedNode alpha = new ServedNode("alpha", lan.add("alpha", 0), folder);
                ServedNode beta = new ServedNode("beta", lan.add("beta", 1), folder);
                ServedNode gamma = new ServedNode("gamma", lan.add("gamma", 2), folder)) {
            List<ServedNode> nodes = List.of(alpha, beta, gamma);
            for (ServedNode node : nodes) {
                node.serve();
                program(node.folder(), "apt-get", APT_GET);
            }
            for (ServedNode node : nodes) {
                node.await("all nodes", ALL::equals);
            }
            Process line = startDocumentedLine(alpha);
            try (Sight sight = new Sight(nodes)) {
                for (ServedNode node : nodes) {
                    sight.during(node, () -> restart(node));
                }
                assertThat(line.waitFor()).as(output()).isZero();
                assertThat(output()).isEqualTo("ready\nready\nready\n");
                for (ServedNode node : nodes) {
                    node.await("all nodes", ALL::equals);
                    assertNoAlert(node);
                }
                sight.wasNeverLost();
            } finally {
                line.destroy();
            }
        }
    }

    private Process startDocumentedLine(ServedNode on) throws IOException {
        String documented = DocumentedCommands.from("upgrade.md", "nodes=");
        String file = ServedNode.find("<(?<file>\\S+\\.deb)", documented).group("file");
        Files.writeString(folder.resolve(file), "package");
        program(
                folder,
                "corelink",
                "exec " + AssembledImage.FOLDER.resolve("bin/corelink") + " \"$@\" --port 8443 --hostname " + on.name()
                        + " --data " + on.folder());
        program(folder, "ssh", """
            node=${1#root@}
            cd "FOLDER/$node" && exec ENTER env PATH="$PWD:$PATH" sh -c "$2"
            """.replace("FOLDER", folder.toString())
                .replace("ENTER", String.join(" ", LanOfNodes.on("$node"))));
        List<String> command = new ArrayList<>(LanOfNodes.on(on.name()));
        command.addAll(List.of("bash", "-c", documented.replace("https://localhost/", "https://localhost:8443/")));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile());
        builder.environment().put("PATH", folder + ":" + System.getenv("PATH"));
        return builder.start();
    }

    private String output() throws IOException {
        return Files.readString(folder.resolve("output"));
    }

    private static void program(Path directory, String name, String text) throws IOException {
        Path file = Files.writeString(directory.resolve(name), "#!/bin/sh\n" + text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Does what systemd does after the package was installed on the node. */
    private void restart(ServedNode node) throws Exception {
        Path request = node.folder().resolve("upgrade");
        eventually(() -> assertThat(request).as(output()).exists());
        // A console forgets its alerts when it ends.
        assertNoAlert(node);
        node.stop();
        Files.delete(request);
        node.serve();
    }

    private void assertNoAlert(ServedNode node) throws Exception {
        String curl = "curl --silent --show-error --insecure --cookie-jar cookies --cookie cookies ";
        String console = "https://" + node.address() + ":8443/";
        String page = Shell.run(new ProcessBuilder(
                        "bash",
                        "-c",
                        curl + console + "alerts.xhtml >first.html && " + curl + "--data j_username="
                                + AdministratorAccount.NAME + " --data j_password=" + AdministratorAccount.PASSWORD
                                + " "
                                + console + "j_security_check >second.html && " + curl + console + "alerts.xhtml")
                .directory(node.folder().toFile()));
        assertThat(page).as(node.name()).contains("No active alerts.");
    }
}
