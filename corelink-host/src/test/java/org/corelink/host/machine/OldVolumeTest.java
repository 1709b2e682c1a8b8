package org.corelink.host.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.function.Consumer;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramResult;
import org.corelink.node.exec.ProgramRunner;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OldVolumeTest {
    private static final FileTime EARLY = FileTime.fromMillis(1_000_000);
    private static final FileTime LATE = FileTime.fromMillis(2_000_000);

    @TempDir
    private Path volume;

    @TempDir
    private Path data;

    private final RecordingRunner others = new RecordingRunner()
            .answer("docker", "")
            .answer("docker volume ls", "corelink-data")
            .answer("docker container run", "yes");
    private final OldVolume old = new OldVolume(new Docker(new Copying()));

    /** A Docker that copies from {@link #volume}. */
    private final class Copying implements ProgramRunner {
        @Override
        public ProgramResult run(Command command, Consumer<String> lines) throws InterruptedException {
            if (command.argv().contains("cp")) {
                try (var files = Files.list(volume)) {
                    for (Path file : files.toList()) {
                        Path copy = Path.of(command.argv().getLast()).resolve(file.getFileName());
                        Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
                    }
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            }
            return others.run(command, lines);
        }
    }

    @BeforeEach
    void store() throws Exception {
        write(volume, "gossip-identity.inc", "container", LATE);
        write(volume, "sessions", "container", LATE);
        write(volume, "roles", "viewer: all", LATE);
    }

    private static void write(Path folder, String name, String text, FileTime time) throws Exception {
        Files.setLastModifiedTime(Files.writeString(folder.resolve(name), text), time);
    }

    @Test
    void everythingIsCopiedOnce() throws Exception {
        assertThat(old.isDue("image", data)).isTrue();
        assertThat(old.adopt("image", data)).hasSize(1);
        assertThat(data.resolve("roles")).hasContent("viewer: all");
        assertThat(data.resolve("sessions")).hasContent("container");
        assertThat(data).isDirectoryNotContaining(file -> file.toString().contains(".volume-"));
        assertThat(old.isDue("image", data)).isFalse();
    }

    @Test
    void volumeWithoutANodeIsLeftAlone() throws Exception {
        others.answer("docker container run", "");
        assertThat(old.isDue("image", data)).isFalse();
    }

    @Test
    void failedCopyLeavesNothingAndIsTriedAgain() throws Exception {
        others.fail("docker container cp", "no space left on device");
        assertThatThrownBy(() -> old.adopt("image", data)).hasMessageContaining("no space left");
        assertThat(data).isEmptyDirectory();
        assertThat(old.isDue("image", data)).isTrue();
    }

    @Test
    void settingsOfTheDataFolderApplyAndTheConsoleThatRanLastGoesOn() throws Exception {
        write(data, "gossip-identity.inc", "served", EARLY);
        write(data, "sessions", "served", EARLY);
        write(data, "roles", "viewer: few", EARLY);
        assertThat(old.adopt("image", data)).hasSize(2).last().asString().contains("roles.container");
        assertThat(data.resolve("roles")).hasContent("viewer: few");
        assertThat(data.resolve("roles.container")).hasContent("viewer: all");
        assertThat(data.resolve("sessions")).hasContent("container");
        assertThat(data.resolve("sessions.old")).hasContent("served");
    }

    @Test
    void olderContainerDoesNotReplaceWhatWasServedSince() throws Exception {
        write(data, "gossip-identity.inc", "served", FileTime.fromMillis(3_000_000));
        old.adopt("image", data);
        assertThat(data.resolve("gossip-identity.inc")).hasContent("served");
        assertThat(data.resolve("gossip-identity.inc.container")).hasContent("container");
    }
}
