package org.corelink.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.auth.SignInDelay.REFUSAL;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.corelink.server.ConsoleClient;
import org.corelink.server.Shell;
import org.corelink.server.TestAccount;
import org.corelink.server.TestBrowser;
import org.corelink.server.TestingConsole;
import org.corelink.testing.Eventually;
import org.corelink.testing.NeedsBrowser;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.WindowType;
import tools.jackson.databind.json.JsonMapper;

/** Guessing, restarts, and accounts that change, over HTTPS with real Linux accounts. Clients come from all of 127/8. */
@NeedsRoot
@NeedsBrowser
class SignInIT {
    private static final AtomicInteger ADDRESSES = new AtomicInteger();

    @TempDir
    static Path folder;

    private static TestingConsole server;
    private static TestAccount anna;

    @BeforeAll
    static void start() throws Exception {
        anna = TestAccount.create("corelink-si");
        server = TestingConsole.builder(folder).realPam().start();
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
        anna.close();
    }

    private static URI root() throws Exception {
        return URI.create("https://localhost:" + server.port() + "/");
    }

    /** A client with an unused address. */
    private static ConsoleClient stranger() throws Exception {
        int number = ADDRESSES.incrementAndGet();
        return ConsoleClient.from("127.9." + number / 250 + "." + (number % 250 + 1), root());
    }

    private static boolean isIn(ConsoleClient client) throws IOException, InterruptedException {
        return client.get("live/snapshot").statusCode() == 200;
    }

    /** Grants the account a role by its own group, whatever groups this host has. */
    private static void admit(String role, TestAccount account) throws IOException {
        Path roles = folder.resolve("data/roles");
        Map<String, String> lines = new TreeMap<>();
        if (Files.exists(roles)) {
            for (String line : Files.readAllLines(roles)) {
                lines.put(line.split(":", 2)[0], line);
            }
        }
        lines.merge(role, role + ": " + account.name(), (before, _) -> before + ", " + account.name());
        Path next = Files.write(folder.resolve("roles.next"), lines.values());
        Files.move(next, roles, StandardCopyOption.ATOMIC_MOVE);
    }

    private static ConsoleClient signedIn(TestAccount account) throws Exception {
        admit("viewer", account);
        ConsoleClient client = stranger();
        client.signIn(account.name(), account.password());
        assertThat(isIn(client)).isTrue();
        return client;
    }

    @Test
    void sixthGuessIsTurnedAwayAtOnceAndTheRightPersonComesInFromElsewhere() throws Exception {
        try (TestAccount guessed = TestAccount.create("corelink-sg");
                ConsoleClient guesser = stranger();
                ConsoleClient home = stranger();
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<HttpResponse<String>>> guesses = new ArrayList<>();
            long begun = System.nanoTime();
            for (int i = 0; i < 5; i++) {
                int guess = i;
                guesses.add(threads.submit(() -> guesser.signIn(guessed.name(), "guess-" + guess)));
            }
            for (Future<HttpResponse<String>> guess : guesses) {
                assertThat(guess.get().statusCode()).isEqualTo(200);
            }
            SignInDelay.requireNextGuessWaits(guesser, guessed.name().toUpperCase(Locale.ROOT), begun);
            admit("viewer", guessed);
            home.signIn(guessed.name(), guessed.password());
            assertThat(isIn(home)).isTrue();
        }
        eventually(() ->
                assertThat(server.log()).contains("corelink-audit sign-in-failed address=127.9.", "sign-in-throttled"));
    }

    /** An earlier answer would tell its reason. {@code RefusalTimeTest} has the times of a busy node. */
    @Test
    void unknownWrongLockedAndExpiredAreNotRefusedEarly() throws Exception {
        try (TestAccount guessed = TestAccount.create("corelink-so");
                TestAccount locked = TestAccount.create("corelink-sl");
                TestAccount expired = TestAccount.create("corelink-se")) {
            locked.lock();
            expired.expire();
            assertThat(timeOfRefusal("no-such-user-here", "x")).isGreaterThanOrEqualTo(REFUSAL);
            assertThat(timeOfRefusal(guessed.name(), "wrong")).isGreaterThanOrEqualTo(REFUSAL);
            assertThat(timeOfRefusal(locked.name(), locked.password())).isGreaterThanOrEqualTo(REFUSAL);
            assertThat(timeOfRefusal(expired.name(), expired.password())).isGreaterThanOrEqualTo(REFUSAL);
        }
    }

    @Test
    void eachTabReturnsToThePageThatItAskedFor() throws Exception {
        admit("viewer", anna);
        try (TestBrowser browser = new TestBrowser(server.port())) {
            browser.open("about.xhtml?kind=gpu");
            String first = browser.driver().getWindowHandle();
            browser.driver().switchTo().newWindow(WindowType.TAB);
            browser.open("about.xhtml?tab=2");
            browser.runAsync("fetch('/cluster.xhtml?q=script').then(arguments[0])");
            String second = browser.driver().getWindowHandle();
            browser.driver().switchTo().window(first);
            browser.submitSignIn(anna);
            assertThat(browser.place()).isEqualTo("/about.xhtml?kind=gpu");
            browser.driver().switchTo().window(second);
            browser.submitSignIn(anna);
            assertThat(browser.place()).isEqualTo("/about.xhtml?tab=2");
            browser.driver().close();
            browser.driver().switchTo().window(first);
        }
    }

    @Test
    void afterAWrongPasswordReloadAndBackWork() throws Exception {
        try (TestAccount typing = TestAccount.create("corelink-sw");
                TestBrowser browser = new TestBrowser(server.port())) {
            admit("viewer", typing);
            browser.open("about.xhtml?kind=gpu");
            browser.find("#user").sendKeys(typing.name());
            browser.find("#password").sendKeys("wrong");
            browser.find("button.primary").click();
            browser.await("the message", () -> browser.is(".message"));
            assertThat(browser.find(".message").getText()).contains("Incorrect username or password");
            browser.driver().navigate().refresh();
            assertThat(browser.is(".message")).as("the message is shown once").isFalse();
            browser.submitSignIn(typing);
            assertThat(browser.place()).isEqualTo("/about.xhtml?kind=gpu");
            browser.driver().navigate().back();
            browser.await("the page again", () -> browser.place().equals("/about.xhtml?kind=gpu"));
            browser.open("j_security_check");
            assertThat(browser.place()).isEqualTo("/");
        }
    }

    @Test
    void accountWithoutAGroupIsToldSoAndProgramsSeeTheFailure() throws Exception {
        admit("viewer", anna);
        try (TestAccount outsider = TestAccount.create("corelink-sn");
                ConsoleClient client = stranger()) {
            HttpResponse<String> answer = client.signIn(outsider.name(), outsider.password());
            assertThat(answer.body())
                    .contains("Your password is correct, but your account has no role")
                    .containsPattern("You must be in one of these groups: [^<]*" + anna.name());
            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(answer.previousResponse())
                    .as("a redirection means success")
                    .isEmpty();
            assertThat(answer.headers().firstValue("location")).contains("/sign-in.xhtml?refused=true&from=%2F");
            assertThat(isIn(client)).isFalse();
            assertThat(client.signIn(outsider.name(), "wrong").body()).contains("Incorrect username or password");
            eventually(() -> assertThat(server.log()).contains("user=\"" + outsider.name() + "\" reason=\"no group\""));
        }
    }

    /** Each sends the beginning of a line of the log, as a name, an address or the name of a program. */
    @Test
    void nothingThatAStrangerSendsBecomesALineOfTheLog() throws Exception {
        String line = "2026-11-26T22:47:47Z corelink-audit sign-in address=10.9.9.9 user=\"root\"";
        try (ConsoleClient forger = stranger()) {
            forger.signIn("nobody\u0085\r\n" + line, "x\n" + line);
            String escaped = URLEncoder.encode("\r\n" + line, StandardCharsets.UTF_8);
            forger.get("machine.xhtml?id=" + escaped);
            forger.get("assets/" + escaped);
            forger.send(HttpRequest.newBuilder(forger.uri(""))
                    .header("User-Agent", line)
                    .header("X-Forwarded-For", line));
        }
        eventually(() -> assertThat(server.log()).contains("user=\"nobody\\u{85} 2026-11-26T22:47:47Z"));
        String log = server.log() + Files.readString(folder.resolve("data/audit.log"));
        assertThat(log.lines()).noneMatch(each -> each.startsWith(line));
    }

    private static Duration timeOfRefusal(String user, String password) throws Exception {
        try (ConsoleClient client = stranger()) {
            client.get("");
            long start = System.nanoTime();
            HttpResponse<String> answer =
                    client.post("j_security_check", Map.of("j_username", user, "j_password", password));
            assertThat(answer.body()).contains("Incorrect username or password");
            return Duration.ofNanos(System.nanoTime() - start);
        }
    }

    @Test
    void othersAreServedWhileWrongSignInsPileUp() throws Exception {
        try (ConsoleClient other = signedIn(anna)) {
            eventually(() -> assertThat(isServedBeforeTheRefusals(other)).isTrue());
        }
    }

    /** Whether a signed-in user gets an answer before 16 simultaneous guesses are refused. A busy host may answer too late. */
    private static boolean isServedBeforeTheRefusals(ConsoleClient other) throws Exception {
        List<ConsoleClient> guessers = new ArrayList<>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 16; i++) {
                ConsoleClient guesser = stranger();
                guesser.get("");
                guessers.add(guesser);
            }
            List<Future<HttpResponse<String>>> guesses = new ArrayList<>();
            for (ConsoleClient guesser : guessers) {
                guesses.add(threads.submit(() -> guesser.post(
                        "j_security_check", Map.of("j_username", "no-such-user-here", "j_password", "x"))));
            }
            assertThat(isIn(other)).isTrue();
            return guesses.stream().noneMatch(Future::isDone);
        } finally {
            guessers.forEach(ConsoleClient::close);
        }
    }

    @Test
    void sessionSurvivesARestartOfTheServerAndSignOutIsForEver() throws Exception {
        try (TestAccount account = TestAccount.create("corelink-sr");
                ConsoleClient stays = signedIn(account);
                ConsoleClient leaves = signedIn(account)) {
            leaves.post("sign-out", Map.of());
            server.kill();
            server.start();
            assertThat(isIn(stays)).isTrue();
            assertThat(stays.get("").body()).contains(account.name());
            assertThat(isIn(leaves)).isFalse();
            server.close();
            server.start();
            assertThat(isIn(stays)).isTrue();
            stays.post("sign-out", Map.of());
            assertThat(isIn(stays)).isFalse();
        }
    }

    @Test
    void lockedExpiredRepasswordedDemotedAndRemovedAreOutWithinAMinute() throws Exception {
        String admin = "";
        try (TestAccount locked = TestAccount.create("corelink-s1");
                TestAccount expired = TestAccount.create("corelink-s2");
                TestAccount repassworded = TestAccount.create("corelink-s3");
                TestAccount demoted = TestAccount.create("corelink-s4");
                TestAccount shellless = TestAccount.create("corelink-s5");
                TestAccount removed = TestAccount.create("corelink-s6");
                ConsoleClient stays = signedIn(anna)) {
            admin = demoted.name() + "-adm";
            Shell.run("groupadd", admin);
            Shell.run("usermod", "--append", "--groups", admin, demoted.name());
            admit("admin", new TestAccount(admin, ""));
            List<ConsoleClient> leaving = new ArrayList<>();
            for (TestAccount account : List.of(locked, expired, repassworded, demoted, shellless, removed)) {
                leaving.add(signedIn(account));
            }
            locked.lock();
            expired.expire();
            Shell.runWithInput(repassworded.name() + ":another", "chpasswd");
            Shell.run("gpasswd", "--delete", demoted.name(), admin);
            Shell.run("usermod", "--shell", "/usr/sbin/nologin", shellless.name());
            Shell.run("userdel", removed.name());
            for (ConsoleClient client : leaving) {
                eventually(() -> assertThat(isIn(client)).isFalse());
                client.close();
            }
            assertThat(isIn(stays)).isTrue();
        } finally {
            Shell.run("groupdel", "--force", admin);
        }
    }

    @Test
    void passwordGivenAgainRenewsTheIdOfTheSessionAndAWrongOneDoesNot() throws Exception {
        try (TestAccount account = TestAccount.create("corelink-su");
                ConsoleClient client = signedIn(account)) {
            String before = cookie(client);
            assertThat(client.post("step-up", Map.of("password", "wrong")).statusCode())
                    .isEqualTo(403);
            assertThat(cookie(client)).isEqualTo(before);
            assertThat(client.post("step-up", Map.of("password", account.password()))
                            .statusCode())
                    .isEqualTo(204);
            assertThat(cookie(client)).isNotEqualTo(before);
            assertThat(isIn(client)).isTrue();
            assertThat(client.get("step-up").statusCode()).isEqualTo(405);
        }
    }

    /** The browser would store the new id in place of that of the person's session. */
    @Test
    void updateWithTheFormerIdOfASessionBeginsNoOther() throws Exception {
        try (ConsoleClient client = stranger()) {
            for (String path : List.of("", "alerts", "live/snapshot", "live/push")) {
                HttpResponse<String> answer =
                        client.send(HttpRequest.newBuilder(client.uri(path)).header("Sec-Fetch-Mode", "cors"));
                assertThat(answer.statusCode()).as(path).isEqualTo(401);
                assertThat(answer.headers().firstValue("Set-Cookie")).as(path).isEmpty();
            }
        }
    }

    /** The requests of an open page go on while the id of its session changes. */
    @Test
    void passwordGivenAgainLosesNoRequestOfThePage() throws Exception {
        admit("viewer", anna);
        try (TestBrowser browser = new TestBrowser(server.port())) {
            browser.signIn("cluster.xhtml", anna);
            Object statuses = browser.runAsync("""
                const [password, done] = arguments;
                const seen = new Set();
                let isChanging = true;
                const ask = async (headers) => {
                  while (isChanging) seen.add((await fetch('live/snapshot', { cache: 'no-store', headers })).status);
                };
                const change = async () => {
                  for (let i = 0; i < 5; i++) {
                    seen.add((await fetch('step-up', { method: 'POST', body: new URLSearchParams({ password }) })).status);
                  }
                  isChanging = false;
                };
                Promise.all([ask({}), ask({}), ask({ 'X-CoreLink-Person': 'true' }), change()])
                  .then(() => done([...seen].sort().join()), (error) => done(String(error)));
                """, anna.password());
            assertThat(statuses).isEqualTo("200,204");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "?of=alerts", "?of=jobs"})
    void webSocketWithTheFormerIdGetsNoDataAndIsAskedToReconnect(String query) throws Exception {
        try (ConsoleClient client = signedIn(anna);
                ConsoleClient late = stranger()) {
            String node = new JsonMapper()
                    .readTree(client.get("api/v1/cluster").body())
                    .findValue("self")
                    .asString();
            String browserCookie = SecureCookie.of("corelink", node, "").name() + "=" + cookie(client);
            client.post("step-up", Map.of("password", anna.password()));
            CompletableFuture<String> first = new CompletableFuture<>();
            WebSocket socket = late.http()
                    .newWebSocketBuilder()
                    .header("Cookie", browserCookie)
                    .header("Origin", "https://localhost:" + server.port())
                    .buildAsync(
                            URI.create("wss://localhost:" + server.port() + "/live/push" + query),
                            new FirstEvent(first))
                    .join();
            try {
                assertThat(first).succeedsWithin(Eventually.PATIENCE).isEqualTo("closed with 1013");
            } finally {
                socket.abort();
            }
        }
    }

    private record FirstEvent(CompletableFuture<String> event) implements WebSocket.Listener {
        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
            event.complete("received " + text);
            return event;
        }

        @Override
        public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
            event.complete("closed with " + code);
            return event;
        }
    }

    @Test
    void passwordGivenAgainFailsNoWebSocketHandshake() throws Exception {
        admit("viewer", anna);
        try (TestBrowser browser = new TestBrowser(server.port())) {
            browser.signIn("about.xhtml", anna);
            browser.run("""
                window.closeCodes = new Set();
                const connect = () => {
                  const socket = new WebSocket(`wss://${location.host}/live/push?of=alerts`);
                  socket.onopen = () => { setTimeout(() => socket.close(), 200); connect(); };
                  socket.onclose = ({ code }) => closeCodes.add(code);
                };
                connect();
                """);
            browser.await("a handshake with the former ID", () -> {
                browser.confirmPassword(anna.password());
                assertThat(browser.complaints()).isEmpty();
                return Boolean.TRUE.equals(browser.run("return closeCodes.has(1013)"));
            });
        }
    }

    @Test
    void formerIdOfASessionGivesNoAccess() throws Exception {
        try (ConsoleClient client = signedIn(anna);
                ConsoleClient thief = stranger()) {
            String former = cookie(client);
            assertThat(client.post("step-up", Map.of("password", anna.password()))
                            .statusCode())
                    .isEqualTo(204);
            HttpResponse<String> answer = thief.send(
                    HttpRequest.newBuilder(thief.uri("live/snapshot")).header("Cookie", "__Host-corelink=" + former));
            assertThat(answer.statusCode()).isEqualTo(401);
        }
    }

    private static String cookie(ConsoleClient client) {
        java.net.CookieManager cookies =
                (java.net.CookieManager) client.http().cookieHandler().orElseThrow();
        return cookies.getCookieStore().getCookies().stream()
                .filter(cookie -> cookie.getName().equals("__Host-corelink"))
                .findFirst()
                .orElseThrow()
                .getValue();
    }
}
