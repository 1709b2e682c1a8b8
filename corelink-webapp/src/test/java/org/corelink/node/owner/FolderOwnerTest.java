package org.corelink.node.owner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.corelink.node.syscall.HungFolder;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** As root, because it mounts a file system. */
@Timeout(60)
class FolderOwnerTest {
    @TempDir
    Path folder;

    @Test
    void ownerOfAFolderIsFound() throws Exception {
        assertThat(FolderOwner.of(Path.of("/"))).isEqualTo(new FolderOwner(0, "root"));
        assertThatThrownBy(() -> FolderOwner.of(folder.resolve("missing"))).isInstanceOf(IOException.class);
    }

    @Test
    @NeedsRoot
    void folderThatDoesNotAnswerBlocksNoVirtualThread() throws Exception {
        assertThat(HungFolder.isPossible()).as("FUSE is available").isTrue();
        Path mounted = Files.createDirectory(folder.resolve("mounted"));
        try (HungFolder hung = HungFolder.on(mounted)) {
            int carriers = Runtime.getRuntime().availableProcessors();
            CountDownLatch asked = new CountDownLatch(carriers);
            CountDownLatch given = new CountDownLatch(carriers);
            for (int i = 0; i < carriers; i++) {
                Thread.startVirtualThread(() -> {
                    asked.countDown();
                    assertThatThrownBy(() -> FolderOwner.of(hung.home())).isInstanceOf(TimeoutException.class);
                    given.countDown();
                });
            }
            assertThat(asked.await(30, TimeUnit.SECONDS)).isTrue();
            CountDownLatch other = new CountDownLatch(1);
            Thread.startVirtualThread(other::countDown);
            assertThat(other.await(30, TimeUnit.SECONDS))
                    .as("another virtual thread runs")
                    .isTrue();
            assertThat(given.await(30, TimeUnit.SECONDS))
                    .as("nobody waits for ever")
                    .isTrue();
        }
    }
}
