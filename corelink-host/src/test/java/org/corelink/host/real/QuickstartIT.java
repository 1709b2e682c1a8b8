package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.corelink.host.release.DocumentedCommands;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows "Set up one workstation" in the manual on a fresh host, as a user without sudo. The package stands in for the clone's build, which
 * {@code FreshHostBuildIT} covers. {@code DemoIT} has the demo.
 */
@RealPrograms("systemd")
class QuickstartIT {
    private static final String USER = "anna";
    private static final String READY = "Press Ctrl-C to stop CoreLink.";
    private static final Pattern LINK = Pattern.compile(":8443/login#[0-9a-f]+");

    @Test
    void startSignInAndRunAJob(@TempDir Path directory) throws IOException {
        try (RealLan lan = new RealLan(directory);
                Browser browser = new Browser()) {
            RealHost ws1 = lan.boot("ws1");
            ws1.write("/root/corelink.deb", Files.readAllBytes(DebianPackage.file()));
            StartupCaches.offer(ws1);
            ws1.run("dpkg --install corelink.deb");
            ws1.runAs(USER, "ln -s /usr/bin/corelink corelink");
            ws1.gpus().addProcess(0, ws1.spawn("ben", "sleep 3600"));

            try (SshSession terminal = ws1.sshWithTerminal(USER)) {
                terminal.type(command("## Start CoreLink"));
                await(() -> assertThat(terminal.output()).contains("CA SHA-256", "Open this link to sign in:", READY));
                String link = LINK.matcher(terminal.output())
                        .results()
                        .map(MatchResult::group)
                        .findFirst()
                        .orElseThrow();
                browser.open(ws1, link);
                browser.click("#use-link button");
                browser.awaitText("main", "H100", "ben");
                browser.screenshot("quickstart-dashboard");
                assertThat(ws1.runAs(USER, command("## Run a job") + " 2>/dev/null"))
                        .isIn("1", "2", "3");
                stop(ws1, terminal);
            }
        }
    }

    private static String command(String heading) throws IOException {
        List<String> commands = DocumentedCommands.under("quickstart.md", heading).stream()
                .filter(line -> line.startsWith("./corelink "))
                .toList();
        assertThat(commands).hasSize(1);
        return commands.getFirst();
    }

    private static void stop(RealHost host, SshSession terminal) throws IOException {
        String ctrlC = Character.toString(3);
        terminal.type(ctrlC);
        await(() ->
                assertThat(host.tryAs(USER, "pgrep --uid $UID java").output()).isEmpty());
    }
}
