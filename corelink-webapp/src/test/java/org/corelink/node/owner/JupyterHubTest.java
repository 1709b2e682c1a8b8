package org.corelink.node.owner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** As root, because the process gets another owner. */
@NeedsRoot
class JupyterHubTest {
    /** Systemdspawner names the service, and systemd gives it a user id if the person has no account. */
    @ParameterizedTest
    @CsvSource({
        "/system.slice/jupyter-no-account-singleuser.service, 61184, jupyterhub:no-account",
        "/jupyterhub.slice/jupyter-anna-lena-singleuser.service, 65519, jupyterhub:anna-lena",
        "/system.slice/jupyter-anna-singleuser.service, 54321, 54321",
        "/system.slice/ollama.service, 61185, 61185"
    })
    void serviceWithoutAnAccountBelongsToItsUser(String group, int uid, String user, @TempDir Path process)
            throws IOException {
        Files.writeString(process.resolve("cgroup"), "0::" + group + "\n");
        Files.setAttribute(process, "unix:uid", uid);
        assertThat(ProcessAccount.of(new LinuxProcess(process))).isEqualTo(user);
    }
}
