package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.corelink.host.release.Shell;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;

/** Replaces the sandbox's coreutils or Bash while a class and its nested classes run. The script {@code use-tools} has the names. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class OtherTools {
    private final String names;

    OtherTools(String names) {
        this.names = names;
    }

    @BeforeAll
    void replace() throws Exception {
        String before = versions();
        assertThat(Shell.run("sh", "-c", "src/test/sh/use-tools " + names)).isEqualTo("\n0");
        assertThat(versions()).isNotEqualTo(before).endsWith("\n0");
    }

    private static String versions() throws Exception {
        return Shell.run("/bin/bash", "-c", "echo $BASH_VERSION; env --version");
    }

    @AfterAll
    void restore() throws Exception {
        assertThat(Shell.run("umount", "--lazy", "/usr/bin")).isEqualTo("\n0");
    }
}
