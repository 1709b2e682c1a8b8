package org.corelink.job.kill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.node.gpu.FakeNode;
import org.corelink.node.linux.RunningProcess;
import org.corelink.server.ConsoleClient;
import org.corelink.server.ConsoleSnapshot;
import org.corelink.server.TestAccount;
import org.corelink.server.TestBrowser;
import org.corelink.server.TestingConsole;
import org.corelink.testing.NeedsBrowser;
import org.corelink.testing.NeedsRoot;
import org.corelink.ui.page.Axe;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users end processes on the page of a node: a console as root, real accounts and processes. */
@NeedsRoot
@NeedsBrowser
class EndProcessIT {
    private static final int TERMINATED = 128 + 15;

    @TempDir
    static Path folder;

    private static TestingConsole server;
    private static TestAccount anna;
    private static TestAccount ben;

    private Process ofAnna;
    private Process ofBen;
    private Process ofRoot;

    @BeforeAll
    static void start() throws Exception {
        anna = TestAccount.create("corelink-ea");
        ben = TestAccount.create("corelink-eb");
        server = TestingConsole.builder(folder).realPam().start();
        roles("viewer: " + anna.name() + ", " + ben.name());
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
        anna.close();
        ben.close();
    }

    private static void roles(String... lines) throws IOException {
        Path next = Files.write(folder.resolve("roles.next"), List.of(lines));
        Files.move(next, folder.resolve("data/roles"), StandardCopyOption.ATOMIC_MOVE);
    }

    @BeforeEach
    void startProcesses() throws IOException {
        ofAnna = anna.start("sleep", "600");
        ofBen = ben.start("sleep", "600");
        ofRoot = new ProcessBuilder("sleep", "600").start();
        onGpu(ofAnna, ofBen, ofRoot);
    }

    @AfterEach
    void endProcesses() throws InterruptedException {
        for (Process process : List.of(ofAnna, ofBen, ofRoot)) {
            process.destroyForcibly().waitFor();
        }
    }

    private static void onGpu(Process... processes) throws IOException {
        FakeNode node = FakeNode.dataCentre(1);
        for (int i = 0; i < processes.length; i++) {
            node.set(0, "process." + i, processes[i].pid() + " C 2147483648");
        }
        server.nvidiaSmi().set("machine", node.toTables());
    }

    /** A signed-in user with the page of the node. */
    private static final class User implements AutoCloseable {
        private final ConsoleClient client;
        private final String page;

        User(TestAccount account) throws IOException, InterruptedException {
            client = new ConsoleClient(URI.create("https://localhost:" + server.port() + "/"));
            client.signIn(account.name(), account.password());
            page = "machine.xhtml?id="
                    + ConsoleSnapshot.parse(client.get("live/snapshot").body()).id("console-under-test");
        }

        /** The page, once it lists the process. */
        String pageWith(Process process) {
            String[] body = new String[1];
            eventually(() -> {
                body[0] = client.get(page).body();
                assertThat(body[0]).contains("<td class=\"number\">" + process.pid() + "</td>");
            });
            return body[0];
        }

        /** The process ids that have a button. */
        List<String> buttons(Process process) {
            return Pattern.compile("name=\"pid\" value=\"(\\d+)\"")
                    .matcher(pageWith(process))
                    .results()
                    .map(found -> found.group(1))
                    .toList();
        }

        HttpResponse<String> end(Process process, Map<String, String> more) throws IOException, InterruptedException {
            Matcher token = Pattern.compile("name=\"token\" value=\"(\\w+)\"").matcher(pageWith(process));
            assertThat(token.find()).isTrue();
            Map<String, String> form = new HashMap<>(Map.of(
                    "token",
                    token.group(1),
                    "pid",
                    Long.toString(process.pid()),
                    "start",
                    Long.toString(startOf(process))));
            form.putAll(more);
            return client.post("end-process", form);
        }

        HttpResponse<String> end(Process process) throws IOException, InterruptedException {
            return end(process, Map.of());
        }

        @Override
        public void close() {
            client.close();
        }
    }

    private static long startOf(Process process) {
        return RunningProcess.find(process.pid()).map(RunningProcess::start).orElse(0L);
    }

    /** The line of the audit log about a process. */
    private static List<String> audit(Process process) throws IOException {
        try (Stream<String> lines = Files.lines(folder.resolve("data/audit.log"))) {
            return lines.filter(line -> line.contains(" corelink-audit end-process "))
                    .filter(line -> line.contains("pid=\"" + process.pid() + "\""))
                    .map(line -> line.replaceFirst(".* user=", "user="))
                    .toList();
        }
    }

    private static String line(TestAccount user, Process process, String owner, String result) {
        return "user=\"%s\" pid=\"%d\" owner=\"%s\" program=\"sleep\" signal=\"SIGTERM\" result=\"%s\""
                .formatted(user.name(), process.pid(), owner, result);
    }

    @Test
    void ownProcessEnds() throws Exception {
        try (User user = new User(anna)) {
            assertThat(user.buttons(ofAnna)).containsExactly(Long.toString(ofAnna.pid()));
            HttpResponse<String> answer = user.end(ofAnna);
            assertThat(ofAnna.waitFor()).isEqualTo(TERMINATED);
            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(answer.body()).containsPattern("(Sent SIGTERM to )?sleep \\(PID " + ofAnna.pid() + "\\)");
            assertThat(user.client.get(user.page).body()).contains("sleep (PID " + ofAnna.pid() + ") exited.");
            assertThat(audit(ofAnna)).containsExactly(line(anna, ofAnna, anna.name(), "sent"));
        }
    }

    @Test
    void processOfAnotherUserIsRefusedAndThatIsNoted() throws Exception {
        try (User user = new User(ben)) {
            assertThat(user.end(ofAnna).statusCode()).isEqualTo(403);
            assertThat(ofAnna.isAlive()).isTrue();
            assertThat(audit(ofAnna))
                    .containsExactly(line(ben, ofAnna, anna.name(), "refused: not allowed for this account"));
        }
    }

    @Test
    void processWithoutAGpuIsRefused() throws Exception {
        Process other = anna.start("sleep", "600");
        try (User user = new User(anna)) {
            Map<String, String> choice =
                    Map.of("pid", Long.toString(other.pid()), "start", Long.toString(startOf(other)));
            assertThat(user.end(ofAnna, choice).statusCode()).isEqualTo(403);
            assertThat(other.isAlive()).isTrue();
            assertThat(audit(other))
                    .containsExactly(line(anna, other, anna.name(), "refused: the process uses no GPU"));
        } finally {
            other.destroyForcibly().waitFor();
        }
    }

    @Test
    void administratorEndsProcessesOfPeopleAndNotOfTheSystem() throws Exception {
        roles("admin: " + anna.name());
        try (User user = new User(anna)) {
            // The readings of the GPUs may come in sequence.
            user.pageWith(ofAnna);
            user.pageWith(ofBen);
            assertThat(user.buttons(ofRoot))
                    .containsExactlyInAnyOrder(Long.toString(ofAnna.pid()), Long.toString(ofBen.pid()));
            assertThat(user.end(ofRoot).statusCode()).isEqualTo(403);
            assertThat(ofRoot.isAlive()).isTrue();
            assertThat(audit(ofRoot))
                    .containsExactly(line(anna, ofRoot, "root", "refused: not allowed for this account"));
            assertThat(user.end(ofBen).statusCode()).isEqualTo(200);
            assertThat(ofBen.waitFor()).isEqualTo(TERMINATED);
            assertThat(audit(ofBen)).containsExactly(line(anna, ofBen, ben.name(), "sent"));
        } finally {
            roles("viewer: " + anna.name() + ", " + ben.name());
        }
    }

    @Test
    void requestNeedsTheTokenOfTheSessionAndNumbers() throws Exception {
        try (User user = new User(anna);
                ConsoleClient stranger = new ConsoleClient(user.client.uri(""))) {
            Map<String, String> choice =
                    Map.of("pid", Long.toString(ofAnna.pid()), "start", Long.toString(startOf(ofAnna)));
            assertThat(stranger.post("end-process", choice).body()).contains("name=\"j_password\"");
            assertThat(user.end(ofAnna, Map.of("token", "0")).statusCode()).isEqualTo(403);
            assertThat(user.end(ofAnna, Map.of("pid", "-1")).statusCode()).isEqualTo(400);
            assertThat(user.end(ofAnna, Map.of("start", "1; reboot")).statusCode())
                    .isEqualTo(400);
            assertThat(user.end(ofAnna, Map.of("kill", "true")).statusCode())
                    .as("without SIGTERM before")
                    .isEqualTo(403);
            assertThat(ofAnna.isAlive()).isTrue();
        }
    }

    @Test
    void laterProcessWithTheSameIdGetsNoSignal() throws Exception {
        try (User user = new User(anna)) {
            String start = Long.toString(startOf(ofAnna));
            user.pageWith(ofAnna);
            Process shell = replace(ofAnna, anna);
            while (!shell.isAlive()) {
                // Another program of this host was faster.
                ofAnna = anna.start("sleep", "600");
                start = Long.toString(startOf(ofAnna));
                onGpu(ofAnna);
                user.pageWith(ofAnna);
                shell = replace(ofAnna, anna);
            }
            try {
                HttpResponse<String> answer = user.end(ofAnna, Map.of("start", start));
                assertThat(answer.body())
                        .contains("PID " + ofAnna.pid() + " had already exited, so no signal was sent.");
                assertThat(RunningProcess.find(ofAnna.pid())).isPresent();
                assertThat(audit(ofAnna)).singleElement().asString().endsWith("result=\"had already ended\"");
            } finally {
                ProcessHandle.of(ofAnna.pid()).ifPresent(ProcessHandle::destroyForcibly);
                shell.waitFor();
            }
        }
    }

    @Test
    void processThatIgnoresSigtermCanBeKilledAfterTenSeconds() throws Exception {
        Process stubborn = anna.start("sh", "-c", "trap '' TERM; echo ready; while :; do sleep 1; done");
        try (TestBrowser browser = new TestBrowser(server.port());
                User user = new User(anna)) {
            assertThat(stubborn.inputReader().readLine()).isEqualTo("ready");
            onGpu(stubborn);
            user.pageWith(stubborn);
            browser.signIn(user.page, anna);
            server.kill();
            server.agePasswords(Duration.ofMinutes(6));
            server.start();
            browser.open(user.page);
            // Requests that failed while no server ran.
            var _ = browser.complaints();
            browser.await("the process", () -> browser.is(".processes .end button"));
            browser.find(".gpu-row button").click();
            assertThat(browser.find(".processes .end button").isDisplayed())
                    .as("before the confirmation")
                    .isFalse();
            browser.find(".processes .end summary").click();
            browser.find(".processes .end button").click();
            browser.await("the question", () -> browser.is(".pending"));
            browser.find(".pending [name=password]").sendKeys("wrong");
            browser.find(".pending button").click();
            browser.await("the message", () -> browser.is(".pending .message"));
            browser.find(".pending [name=password]").sendKeys(anna.password());
            // The page updates itself in the meantime.
            browser.run("""
                window.updates = 0;
                new MutationObserver(() => { updates += 1; }).observe(document.getElementById('node'),
                    { subtree: true, childList: true, characterData: true });
                """);
            browser.await("some updates", () -> Boolean.TRUE.equals(browser.run("return updates > 1")));
            browser.find(".pending button").click();
            browser.await(
                    "the result", () -> browser.texts(".ended li").toString().contains("Sent SIGTERM to sh"));
            assertThat(browser.is(".ended button")).isFalse();
            browser.await("the next step", () -> browser.is(".ended button"));
            browser.find(".gpu-row button").click();
            browser.picture(Path.of("target/screenshots/node-end-process.png"));
            assertThat(Axe.fetched().findings(browser)).isEmpty();
            browser.find(".ended summary").click();
            browser.find(".ended button").click();
            browser.await("the end", () -> browser.texts(".ended li").toString().contains(") exited."));
            assertThat(stubborn.waitFor()).isEqualTo(128 + 9);
            assertThat(audit(stubborn)).hasSize(2).last().asString().contains("signal=\"SIGKILL\" result=\"sent\"");
            assertThat(browser.complaints()).isEmpty();
        } finally {
            stubborn.destroyForcibly().waitFor();
        }
    }

    /** Ends a process, and starts a new process with its id. The shell that starts it has ended if the id was taken. */
    private static Process replace(Process ended, TestAccount account) throws IOException, InterruptedException {
        ended.destroyForcibly().waitFor();
        Process shell =
                new ProcessBuilder("bash", "-c", """
                    while :; do
                        [[ ! -e /proc/$1 ]] || exit 1
                        echo $(($1 - 1)) >/proc/sys/kernel/ns_last_pid
                        setpriv --reuid "$2" --regid "$2" --clear-groups --pdeathsig KILL sleep 600 &
                        [[ $! != "$1" ]] || break
                        kill $!
                    done
                    while [[ $(</proc/$1/comm) != sleep ]]; do :; done
                    echo ready
                    wait
                    """, "bash", Long.toString(ended.pid()), account.name()).start();
        if (shell.inputReader().readLine() == null) {
            shell.waitFor();
        }
        return shell;
    }
}
