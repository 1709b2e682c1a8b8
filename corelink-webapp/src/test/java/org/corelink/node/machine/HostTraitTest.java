package org.corelink.node.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.corelink.testing.SpecialFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class HostTraitTest {
    @TempDir
    private Path root;

    private void write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private Set<HostTrait> traits(String user, String command) {
        return HostTrait.of(root, user, command);
    }

    @Test
    void serviceOnAServer() throws IOException {
        write("usr/bin/dnf", "");
        write("lib/systemd/system/chronyd.service", "");
        write("var/log/messages", "");
        write("proc/self/cgroup", "0::/system.slice/corelink.service\n");
        write("run/systemd/sessions/4", "UID=1000\nTYPE=tty\nCLASS=user\n");
        assertThat(traits("root", "corelink"))
                .containsExactlyInAnyOrder(HostTrait.DNF, HostTrait.CHRONYD, HostTrait.MESSAGES, HostTrait.SERVICE);
    }

    @Test
    void cloneOnADesktop() throws IOException {
        write("usr/bin/apt-get", "");
        write("proc/self/cgroup", "0::/user.slice/user-1000.slice/session-2.scope\n");
        write("run/systemd/sessions/c1", "UID=120\nTYPE=wayland\nCLASS=greeter\n");
        assertThat(traits("anna", "./corelink"))
                .containsExactlyInAnyOrder(HostTrait.APT, HostTrait.DESKTOP, HostTrait.USER, HostTrait.CLONE);
    }

    /** logind keeps a named pipe next to each session file, and opening it blocks until the user logs out. */
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void pipesOfLoginSessionsAreNotOpened() throws IOException {
        SpecialFiles.PIPE.create(root.resolve("run/systemd/sessions/2.ref"));
        write("run/systemd/sessions/2", "UID=1000\nTYPE=tty\nCLASS=user\n");
        assertThat(traits("root", "corelink")).isEmpty();
        write("run/systemd/sessions/3", "UID=1000\nTYPE=x11\nCLASS=user\n");
        assertThat(traits("root", "corelink")).containsExactly(HostTrait.DESKTOP);
    }

    /** The files there are those of the image. */
    @Test
    void containerDoesNotSeeItsHost() throws IOException {
        write(".dockerenv", "");
        write("usr/bin/apt-get", "");
        assertThat(traits("root", "corelink")).isEmpty();
        write("opt/corelink/entrypoint", "");
        assertThat(traits("root", "corelink")).containsExactly(HostTrait.CONTAINER);
        write("run/corelink.pid", "7\n");
        assertThat(traits("root", "corelink")).containsExactly(HostTrait.CONTAINER, HostTrait.IMAGE);
    }

    @Test
    void podmanContainerDoesNotSeeItsHostEither() throws IOException {
        write("usr/bin/apt-get", "");
        assertThat(traits("root", "corelink")).containsExactly(HostTrait.APT);
        write("run/.containerenv", "");
        assertThat(traits("root", "corelink")).isEmpty();
    }

    @Test
    void namesOfALaterReleaseAreLeftOut() {
        assertThat(HostTrait.ofWords("apt hologram journal")).containsExactly(HostTrait.APT, HostTrait.JOURNAL);
        assertThat(HostTrait.ofWords(HostTrait.inWords(Set.of(HostTrait.values()))))
                .containsExactly(HostTrait.values());
    }
}
