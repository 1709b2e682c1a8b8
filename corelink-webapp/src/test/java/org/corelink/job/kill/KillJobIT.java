package org.corelink.job.kill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.node.gpu.FakeNode;
import org.corelink.node.linux.RunningProcess;
import org.corelink.server.ConsoleClient;
import org.corelink.server.TestAccount;
import org.corelink.server.TestBrowser;
import org.corelink.server.TestKeys;
import org.corelink.server.TestingConsole;
import org.corelink.shared.JsonObject;
import org.corelink.testing.NeedsBrowser;
import org.corelink.testing.NeedsRoot;
import org.corelink.ui.page.Axe;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user kills a job from the Jobs tab, with a server that runs as root, and real accounts and processes. */
@NeedsRoot
@NeedsBrowser
class KillJobIT {
    /** It outlives its workers, as a launcher that restarts them would. The second worker ignores SIGTERM. */
    private static final String LAUNCHER = """
        sleep 600 & echo $!
        (trap '' TERM; exec sleep 600) & echo $!
        while :; do sleep 1; done
        """;

    @TempDir
    Path folder;

    @Test
    void killAsksFirstAndStopsTheWholeJobForItsOwnerOnly() throws Exception {
        try (TestAccount anna = TestAccount.create("corelink-ka");
                TestAccount ben = TestAccount.create("corelink-kb");
                TestingConsole server = TestingConsole.builder(folder)
                        .realPam()
                        .simulatedNodes(8)
                        .set("CORELINK_GOSSIP_MODE", "sealed")
                        .set("CORELINK_GOSSIP_KEYS", TestKeys.in(folder, 1).toString())
                        .start();
                TestBrowser browser = new TestBrowser(server.port())) {
            Files.writeString(server.data().resolve("roles"), "viewer: " + anna.name() + ", " + ben.name() + "\n");
            Process launcher = anna.start("bash", "-c", "exec -a torchrun sh -c \"$0\"", LAUNCHER);
            long worker = Long.parseLong(launcher.inputReader().readLine());
            long stubborn = Long.parseLong(launcher.inputReader().readLine());
            try {
                FakeNode node = FakeNode.dataCentre(2);
                node.set(0, "process.0", worker + " C 2147483648");
                node.set(1, "process.0", stubborn + " C 2147483648");
                server.nvidiaSmi().set("machine", node.toTables());

                browser.signIn("jobs", anna);
                browser.await("her job first", () -> browser.is("tbody tr.mine:first-child .kill"));
                assertThat(browser.all(".kill")).hasSize(1);
                check(browser, "jobs");
                assertOthersAreRefused(server, ben, anna.name(), worker);

                browser.leave(() -> browser.find(".kill").click());
                assertThat(browser.find("#kill").getText()).contains(launcher.pid() + " " + worker + " " + stubborn);
                check(browser, "job-kill");
                assertThat(launcher.isAlive()).isTrue();
                assertThat(RunningProcess.find(worker)).isPresent();

                browser.leave(() -> browser.find("#kill button").click());
                assertThat(launcher.waitFor()).isEqualTo(128 + 15);
                eventually(() -> assertThat(RunningProcess.find(worker)).isEmpty());
                browser.leave(() -> browser.run("location.search += '&kill=ask'"));
                browser.leave(() -> browser.find("#kill button").click());
                assertThat(browser.find("#kill-result").getText())
                        .contains("Sent nothing", "kill --again")
                        .doesNotContain("Sent SIGTERM");
                check(browser, "job-kill-again");
                browser.await("Force kill", () -> browser.is("#kill-result summary"));
                assertThat(RunningProcess.find(stubborn)).isPresent();
                browser.find("#kill-result summary").click();
                browser.leave(() -> browser.find("#kill-result button").click());
                eventually(() -> assertThat(RunningProcess.find(stubborn)).isEmpty());
                browser.await(
                        "the result",
                        () -> browser.texts("#kill-result").toString().contains("Killed the job"));
                assertThat(Files.readString(server.data().resolve("audit.log")))
                        .containsPattern("kill-job .*" + ben.name() + ".* result=\"refused: forbidden\"")
                        .containsPattern("kill-job .* pid=\"" + launcher.pid() + "\".* signal=\"SIGTERM\"")
                        .containsPattern("kill-job .* pid=\"" + stubborn + "\".* signal=\"SIGKILL\"");
                assertThat(browser.complaints()).isEmpty();
            } finally {
                List.of(launcher.pid(), worker, stubborn)
                        .forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
            }
        }
    }

    private static void check(TestBrowser browser, String name) throws IOException {
        for (int width : new int[] {390, 1_400}) {
            browser.size(width, 900);
            browser.picture(Path.of("target/screenshots/" + name + "-" + width + ".png"));
            assertThat((Long) browser.run("return document.documentElement.scrollWidth"))
                    .isLessThanOrEqualTo(width);
            assertThat(Axe.fetched().findings(browser)).isEmpty();
        }
    }

    private static void assertOthersAreRefused(TestingConsole server, TestAccount other, String owner, long worker)
            throws IOException, InterruptedException {
        try (ConsoleClient client = new ConsoleClient(URI.create("https://localhost:" + server.port() + "/"))) {
            client.signIn(other.name(), other.password());
            JsonObject job = JsonObject.read(
                            client.get("api/v1/jobs?q=user:" + owner).body())
                    .list("jobs", JsonObject.class)
                    .getFirst();
            String node = job.list("nodes", JsonObject.class).getFirst().requiredText("node");
            assertThat(client.get("jobs?node=" + node + "&gpu=0&pid=" + worker).uri())
                    .as("the link from a process")
                    .isEqualTo(client.uri(job.requiredText("page")));
            assertThat(client.get(job.requiredText("page") + "&kill=ask").body())
                    .doesNotContain("kill-job\"");
            Matcher token = Pattern.compile("name=\"token\" value=\"(\\w+)\"")
                    .matcher(client.get("machine.xhtml?id=" + node).body());
            assertThat(token.find()).isTrue();
            for (String force : List.of("false", "true")) {
                Map<String, String> form =
                        Map.of("token", token.group(1), "job", job.requiredText("id"), "force", force);
                assertThat(client.post("kill-job", form).statusCode()).isEqualTo(403);
            }
        }
    }
}
