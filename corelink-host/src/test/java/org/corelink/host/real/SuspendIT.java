package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** logind suspends a workstation while a second node watches. The sleep itself only freezes CoreLink, until the test ends it. */
@RealPrograms("systemd")
class SuspendIT {
    private static final String SLEEP = """
        [Service]
        ExecStart=
        ExecStart=/bin/sh -c 'systemctl kill -s STOP corelink; until rm /run/wake 2>/dev/null; do sleep 0.2; done; \\
            systemctl kill -s CONT corelink'
        """;

    private static final String LOCKS = "systemd-inhibit --list --no-pager";

    private static RealLan lan;
    private static RealHost workstation;
    private static RealHost watcher;

    @BeforeAll
    static void boot(@TempDir Path directory) throws IOException {
        lan = new RealLan(directory);
        workstation = lan.boot("ws1");
        watcher = lan.boot("gpu1");
        workstation.write("/etc/systemd/system/systemd-suspend.service.d/test.conf", SLEEP);
        workstation.run("systemctl daemon-reload");
        workstation.startCoreLink();
        watcher.startCoreLink();
    }

    @AfterAll
    static void stop() throws IOException {
        lan.close();
    }

    @Test
    void suspendedNodeIsSleepingAndComesBackWithoutProblems() throws IOException {
        awaitAwake();
        suspend();
        wake();

        // Gossip forgets a silent member after a minute, and a loss would be reported after half of that.
        suspend();
        await(
                Duration.ofMinutes(3),
                () -> assertThat(watcher.journal("corelink")).containsPattern("ws1 .* Removed"));
        assertThat(state(watcher, "ws1")).contains("sleeping");
        wake();

        for (RealHost host : new RealHost[] {watcher, workstation}) {
            assertThat(host.get("/api/v1/events"))
                    .doesNotContain("last-minute", "without shutting down", "gpu-lost", "\"down\"", "\"stale\"");
        }
        assertThat(workstation.journal("corelink")).doesNotContain("logind");
    }

    @Test
    void serverOfAnOrdinaryUserTakesTheLockAndReleasesItOnExit() throws IOException {
        long pid = watcher.spawn("anna", "corelink --serve --data /home/anna/data --port 8443 --gossip-port 47200");
        await(Duration.ofMinutes(5), () -> assertThat(watcher.run(LOCKS)).containsPattern("CoreLink .* anna "));
        watcher.run("kill " + pid);
        await(() -> assertThat(watcher.run(LOCKS)).doesNotContain("anna"));
    }

    private static void suspend() throws IOException {
        workstation.run("systemctl suspend");
        await(() -> assertThat(state(watcher, "ws1")).contains("sleeping"));
        await(() -> assertThat(workstation.run("ps -o stat= -p $(systemctl show -P MainPID corelink)"))
                .startsWith("T"));
    }

    private static void wake() throws IOException {
        workstation.run("touch /run/wake");
        awaitAwake();
    }

    private static void awaitAwake() {
        await(() -> assertThat(workstation.run(LOCKS)).contains("CoreLink"));
        await(() -> assertThat(state(watcher, "ws1")).isEqualTo("online"));
        await(() -> assertThat(state(workstation, "gpu1")).isEqualTo("online"));
    }

    private static String state(RealHost viewer, String node) throws IOException {
        // A sleeping node has several words in this cell, with commas.
        return viewer.api("rows.json?cols=state&q=node:" + node)
                .at("/rows/0/state")
                .asText();
    }
}
