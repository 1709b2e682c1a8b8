package org.corelink.ui.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfinementTest {
    private static final String HOST_ROOT = "25 1 259:2 / / rw,relatime shared:1 - ext4 /dev/nvme0n1p2 rw\n";
    private static final String IMAGE_ROOT = "812 700 0:61 / / rw,relatime - overlay overlay rw\n";
    private static final String DOCKER = "0::/system.slice/docker-%s.scope\n";

    @TempDir
    private Path proc;

    @BeforeEach
    void startEverythingOnTheHost() throws IOException {
        for (String process : new String[] {"1", "self", "42"}) {
            Files.createDirectory(proc.resolve(process));
            write(process, "status", "Name:\tbash\nNSpid:\t42\n");
            write(process, "uid_map", "         0          0 4294967295\n");
            write(process, "mountinfo", HOST_ROOT);
            write(process, "cgroup", "0::/user.slice/user-1000.slice/session-3.scope\n");
        }
    }

    private void write(String process, String file, String text) throws IOException {
        Files.writeString(proc.resolve(process).resolve(file), text);
    }

    private void moveToContainer(String process, String digit) throws IOException {
        write(process, "mountinfo", IMAGE_ROOT.replace("0:61", "0:6" + digit));
        write(process, "cgroup", DOCKER.formatted(digit.repeat(64)));
    }

    private boolean isAccepted() {
        return Confinement.sharesAccounts(proc, 42);
    }

    @Test
    void serviceWithPrivateMountsAcceptsTheHost() throws IOException {
        write("self", "mountinfo", "310 290 259:2 / / ro,relatime shared:9 master:1 - ext4 /dev/nvme0n1p2 rw\n");
        write("self", "cgroup", "0::/system.slice/corelink.service\n");
        assertThat(isAccepted()).isTrue();
    }

    @Test
    void serverInAContainerAcceptsTheHostAndItsOwnContainerButNoOther() throws IOException {
        moveToContainer("self", "1");
        assertThat(isAccepted()).isTrue();
        moveToContainer("42", "1");
        assertThat(isAccepted()).isTrue();
        moveToContainer("42", "2");
        assertThat(isAccepted()).isFalse();
    }

    @Test
    void pidNamespaceIsRefused() throws IOException {
        write("42", "status", "Name:\tbash\nNSpid:\t42\t7\n");
        assertThat(isAccepted()).isFalse();
    }

    @Test
    void userNamespaceIsRefused() throws IOException {
        write("42", "uid_map", "      1000       1000          1\n");
        assertThat(isAccepted()).isFalse();
    }

    @Test
    void otherRootAndChrootAreRefused() throws IOException {
        write("42", "mountinfo", HOST_ROOT.replace(" / / ", " /var/lib/machines/lab / "));
        assertThat(isAccepted()).isFalse();
        write("42", "mountinfo", "");
        assertThat(isAccepted()).isFalse();
    }

    @Test
    void containerThatHasChangedToTheHostsRootIsRefused() throws IOException {
        write("42", "cgroup", DOCKER.formatted("a".repeat(64)));
        assertThat(isAccepted()).isFalse();
    }

    @Test
    void processThatHasExitedIsRefused() {
        assertThat(Confinement.sharesAccounts(proc, 43)).isFalse();
    }
}
