package org.corelink.host.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopyLinksTest {
    @Test
    void directoryThatAJobHasFilledMeanwhileIsNotReplaced(@TempDir Path root) throws Exception {
        Copy copy = new Copy(new Disk(), root.toString(), "second");
        Copy former = copy.sibling("first");
        Files.createDirectories(Path.of(copy.file(".git/info")));
        Files.createDirectory(Path.of(copy.file("empty")));
        Path result = Files.createDirectory(Path.of(copy.file("filled"))).resolve("result");
        Files.writeString(result, "1");

        new CopyLinks(copy).inherit(former, Map.of("empty", former.file("empty"), "filled", former.file("filled")));

        assertThat(result).hasContent("1");
        assertThat(copy.target("empty")).isEqualTo(former.file("empty"));
        assertThat(copy.links()).containsOnlyKeys("empty");
    }
}
