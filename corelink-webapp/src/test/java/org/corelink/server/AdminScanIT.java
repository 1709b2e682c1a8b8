package org.corelink.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.corelink.testing.NeedsRoot;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.Test;

/** The findings of wapiti on the pages of an admin. */
@NeedsRoot
@Prerequisites("scanners")
class AdminScanIT extends ScannedConsole {
    /** Changes are made as long as the password is new; after 5 minutes each leads to the question for it. */
    @Test
    void wapitiFindsNothingInASessionOfAnAdministrator() throws Exception {
        assertThat(wapiti(
                        "Cookie: " + admin.cookie(),
                        "POST " + root() + "manager/html/loglevel",
                        "POST " + root() + "manager/html/sslReload"))
                .isEmpty();
        assertThat(statusOf(admin, "manager/html")).as("at the end").isEqualTo(200);
        requireThatButtonsDidSomething();
    }

    /** Without a password of the last minutes, the scanner would have seen the question for it, and nothing behind that. */
    private static void requireThatButtonsDidSomething() throws IOException {
        String audit = Files.readString(files.resolve("data/audit.log"));
        for (String command : List.of("loglevel", "sslReload", "expire", "evict")) {
            assertThat(audit).contains("user=\"admin\" command=\"" + command + "\"");
        }
        assertThat(audit).containsPattern("command=\"sslReload\".* result=\"OK");
    }
}
