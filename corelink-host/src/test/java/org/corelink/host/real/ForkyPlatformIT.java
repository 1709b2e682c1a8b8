package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.corelink.host.release.DocumentedCommands;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.Test;

/** Debian forky's uutils and sudo-rs are newer than those of Ubuntu 26.04. */
@RealPrograms("bash-4.4")
@Prerequisites({"bullseye", "forky"})
class ForkyPlatformIT extends PlatformChecks {
    ForkyPlatformIT() {
        super("forky");
    }

    @Test
    void packageIsUpgradedThroughSudoRs() throws IOException {
        assertThat(ws1.run("sudo --version")).startsWith("sudo-rs");
        ws1.write("/home/admin/corelink.deb", Files.readAllBytes(DebianPackage.file()));
        ws1.write("/etc/sudoers.d/test", "admin ALL=(ALL) NOPASSWD: ALL\n");
        String commands = DocumentedCommands.from("install.md", "sudo tee")
                .replace("target/", "")
                .replace("install ", "install --yes --reinstall ");
        assertThat(ws1.runAs("admin", commands)).contains("Backed up the data").doesNotContain("Couldn't");
        ws1.run("rm /etc/sudoers.d/test; test ! -e /run/corelink-upgrade");
        assertThat(ws1.runAs("anna", "corelink run --node ws2 -- hostname")).endsWith("ws2");
    }
}
