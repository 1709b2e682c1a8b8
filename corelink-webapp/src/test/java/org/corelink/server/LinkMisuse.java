package org.corelink.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Stream;
import org.corelink.auth.LoginLinks;
import org.corelink.auth.TestLinks;
import org.corelink.ui.live.Json;

/** Misuses sign-in links, with a real account, real PAM, and the script that {@code corelink login} calls the server with. */
final class LinkMisuse implements AutoCloseable {
    private static final Path CLIENT = Path.of("../corelink-host/src/main/image/lib/local");
    private static final Path PAM_RULES = Path.of("/etc/pam.d/corelink");
    private static final List<String> AS_ROOT = List.of("env", "-u", "SUDO_USER");

    private final TestingConsole server;
    private final TestAccount account;
    private final List<String> asUser;
    private final List<String> tokens = new ArrayList<>();
    private final Logger logger = Logger.getLogger("org.corelink");
    private final Level level = logger.getLevel();
    private final LogText log = new LogText();

    private LinkMisuse(TestingConsole server, TestAccount account) {
        this.server = server;
        this.account = account;
        asUser = List.of("setpriv", "--reuid", account.name(), "--regid", account.name(), "--clear-groups");
        logger.setLevel(Level.ALL);
        logger.setUseParentHandlers(false);
        logger.addHandler(log);
    }

    static LinkMisuse start(Path directory) throws IOException, InterruptedException {
        TestingConsole server =
                TestingConsole.builder(directory).realPam().inProcess().start();
        LinkMisuse misuse = new LinkMisuse(server, TestAccount.create("corelink-link"));
        misuse.usermod("--password", "!");
        // By group. A role by name would apply to its links, which AccessMatrixIT tests.
        misuse.setRoles("admin: " + misuse.account.name());
        return misuse;
    }

    void accountWithoutAPasswordSignsInAsViewerWhateverItClaims() throws Exception {
        Map<String, Object> link = link(concat(asUser, List.of("env", "SUDO_USER=root", "USER=root")));
        assertThat(link).containsEntry("user", account.name()).containsEntry("role", "viewer");
        try (ConsoleClient client = new ConsoleClient(server.address())) {
            TestLinks.redeem(client, Json.text(link.get("url")), account.name());
            assertThat(client.get("api/v1/cluster").statusCode()).isEqualTo(200);
            assertThat(client.get("manager/html").statusCode()).isEqualTo(403);
        }
    }

    void secondUseIsRefused() throws Exception {
        String url = Json.text(link(AS_ROOT).get("url"));
        assertThat(signsIn(url, "root")).isTrue();
        assertThat(signsIn(url, "root")).as("second use").isFalse();
    }

    void lateUseIsRefused() throws Exception {
        for (int age : List.of(120, 301)) {
            String token = TestLinks.create(
                            server, TestLinks.ROOT, Instant.now().minusSeconds(age))
                    .token();
            tokens.add(token);
            assertThat(signsIn(token, "root")).as("after %d s", age).isEqualTo(age < 300);
        }
    }

    void lockedExpiredAndNologinAccountsAreRefused() throws Exception {
        var _ = account.withPassword(account.password());
        String earlier = Json.text(link(asUser).get("url"));
        account.lock();
        assertThat(refusal(asUser)).contains("is locked");
        assertThat(refusal(sudo())).contains("is locked", "To sign in as root instead");
        assertThat(signsIn(earlier, account.name()))
                .as("link from before the lock")
                .isFalse();

        usermod("--password", "!", "--expiredate", "1970-01-02");
        assertThat(refusal(asUser)).contains("may have expired");
        usermod("--expiredate", "", "--shell", "/usr/sbin/nologin");
        assertThat(refusal(asUser)).contains("no login shell");
        usermod("--shell", "/bin/sh");
    }

    void accountWithoutARoleIsRefused() throws Exception {
        setRoles("admin: root");
        assertThat(refusal(asUser)).contains("has no CoreLink role");
        setRoles("viewer: user:" + account.name());
    }

    /** Like a container with host networking, these share the network and the user ID with the host. */
    void containerWithTheSameUidIsRefused() throws Exception {
        List<String> container = List.of("unshare", "--pid", "--fork", "--mount-proc");
        assertThat(refusal(concat(container, asUser))).contains("container");
        assertThat(refusal(concat(container, AS_ROOT))).contains("container");
    }

    void secondFactorLeavesLinksToRoot() throws Exception {
        String earlier = Json.text(link(asUser).get("url"));
        Files.writeString(PAM_RULES, "auth required pam_unix.so nodelay\naccount required pam_unix.so\n");
        try {
            assertThat(refusal(asUser)).contains("second factor");
            assertThat(signsIn(earlier, account.name()))
                    .as("link from before the rules")
                    .isFalse();
            assertThat(link(sudo())).containsEntry("user", account.name()).containsEntry("role", "admin");
            assertThat(signsIn(Json.text(link(AS_ROOT).get("url")), "root")).isTrue();
        } finally {
            Files.delete(PAM_RULES);
        }
    }

    void noLogOrFileHasAToken() throws IOException {
        assertThat(log.text())
                .contains("login-link-created", "login-link-refused")
                .doesNotContain(tokens);
        try (Stream<Path> files = Files.walk(server.data())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                        .as("%s", file)
                        .doesNotContain(tokens);
            }
        }
    }

    private List<String> sudo() {
        return List.of("env", "SUDO_USER=" + account.name());
    }

    private Map<String, Object> link(List<String> caller) throws IOException {
        Shell.Ended login = login(caller);
        assertThat(login.code()).as(login.output()).isZero();
        Map<String, Object> link = Json.object(login.output());
        tokens.add(LoginLinks.tokenOf(Json.text(link.get("url"))));
        return link;
    }

    private String refusal(List<String> caller) throws IOException {
        Shell.Ended login = login(caller);
        assertThat(login.code()).as(login.output()).isNotZero();
        assertThat(login.output()).doesNotContain("/login#");
        return login.output();
    }

    /** Passes the script as text, because the account may be unable to read the sources. */
    private Shell.Ended login(List<String> caller) throws IOException {
        String port = Integer.toString(server.port());
        return Shell.end(concat(
                caller,
                List.of(
                        "bash",
                        "-c",
                        Files.readString(CLIENT),
                        "local",
                        "--raw",
                        port,
                        "",
                        "0",
                        "no",
                        "login",
                        "json")));
    }

    private boolean signsIn(String link, String user) throws IOException, InterruptedException {
        try (ConsoleClient client = new ConsoleClient(server.address())) {
            assertThat(TestLinks.redeem(client, link, user).statusCode()).isIn(200, 403);
            return client.get("api/v1/cluster").statusCode() == 200;
        }
    }

    private void usermod(String... options) throws IOException {
        Shell.run(concat(List.of("usermod", account.name()), List.of(options)).toArray(String[]::new));
    }

    private void setRoles(String line) throws IOException {
        Files.writeString(server.data().resolve("roles"), line + "\n");
    }

    private static List<String> concat(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    @Override
    public void close() throws IOException {
        logger.removeHandler(log);
        logger.setUseParentHandlers(true);
        logger.setLevel(level);
        server.close();
        account.close();
    }

    private static final class LogText extends Handler {
        private final StringBuilder text = new StringBuilder();

        @Override
        public synchronized void publish(LogRecord entry) {
            text.append(new SimpleFormatter().format(entry));
        }

        synchronized String text() {
            return text.toString();
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
