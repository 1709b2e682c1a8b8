package org.corelink.node.owner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.corelink.shared.files.LongWords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SubordinateIdsTest {
    @TempDir
    private Path folder;

    @Test
    void anIdBelongsToTheAccountWithItsRange() throws IOException {
        Path file = folder.resolve("subuid");
        SubordinateIds ids = new SubordinateIds(file, folder.resolve("passwd"));
        assertThat(ids.owner(100_999)).as("no file").isEmpty();
        Files.writeString(file, "# remark\nlisa:100000:65536\nben:165536:65536 \nodd\n");
        assertThat(ids.owner(100_999)).contains("lisa");
        assertThat(ids.owner(165_535)).contains("lisa");
        assertThat(ids.owner(165_536)).contains("ben");
        assertThat(ids.owner(99_999)).isEmpty();
        assertThat(ids.owner(231_072)).isEmpty();
    }

    /** The parents of the process decide then. */
    @Test
    void aRangeOfSeveralAccountsOrOfANumberNamesNobody() throws IOException {
        Path file = folder.resolve("subuid");
        Files.writeString(
                file, "lisa:100000:65536\nben:100000:65536\n1001:165536:65536\nlisa:300000:10\nlisa:300000:20");
        SubordinateIds ids = new SubordinateIds(file, folder.resolve("passwd"));
        assertThat(ids.owner(100_999)).isEmpty();
        assertThat(ids.owner(165_536)).isEmpty();
        assertThat(ids.owner(300_001)).contains("lisa");
    }

    /** Tools for accounts of a directory write numbers, and people save the file on Windows. */
    @Test
    void aNumberStandsForItsAccount() throws IOException {
        Path file = folder.resolve("subuid");
        SubordinateIds ids = new SubordinateIds(file, folder.resolve("passwd"));
        Files.writeString(folder.resolve("passwd"), "lisa:x:1000:1000:Lisa M\u00fcller:/home/lisa:/bin/bash\r\n");
        Files.writeString(file, "\uFEFFlisa:100000:65536\r\n1000:100000:65536\r\n1000:165536:65536\r\n");
        assertThat(ids.owner(100_999)).contains("lisa");
        assertThat(ids.owner(165_536)).contains("lisa");
    }

    /** Docker, LXD and Podman use the ids of these accounts for the containers of all users. */
    @Test
    void idsOfSystemAccountsBelongToNobody() throws IOException {
        SubordinateIds ids = new SubordinateIds(folder.resolve("subuid"), folder.resolve("passwd"));
        Files.writeString(folder.resolve("passwd"), """
            root:x:0:0::/root:/bin/bash
            dockremap:x:102:105::/nonexistent:/bin/false
            lisa:x:1000:1000::/home/lisa:/bin/sh
            """);
        Files.writeString(folder.resolve("subuid"), """
            dockremap:100000:65536
            root:1000000:1000000000
            lisa:165536:65536
            """);
        assertThat(ids.owner(101_000)).isEmpty();
        assertThat(ids.owner(1_001_000)).isEmpty();
        assertThat(ids.owner(165_536)).contains("lisa");
    }

    @Test
    void longWordsTakeLinearTime() {
        Path file = folder.resolve("long");
        SubordinateIds ids = new SubordinateIds(file, file);
        LongWords.requireLinearTime(
                text -> {
                    Files.writeString(file, text);
                    var _ = ids.owner(100_001);
                },
                "%s",
                "anna:%s:65536",
                "1000:100000:65536\n%s");
    }
}
