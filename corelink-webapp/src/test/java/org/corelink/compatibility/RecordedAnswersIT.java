package org.corelink.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.corelink.compatibility.RecordedCaller.SignIn;
import org.corelink.server.TestAccount;
import org.corelink.server.TestingConsole;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Browsers and scripts get the answers of each release: status, headers, columns and fields. To record a release,
 * {@code record-release} runs this test with its console.
 */
@NeedsRoot
class RecordedAnswersIT {
    private static final String ANSWERS = "answers.txt";
    private static final String FIELDS = "fields.txt";

    /** Large nodes send some of their values in parts. */
    private static final Duration ALL_PARTS = Duration.ofMinutes(4);

    /** The driver decides whether there are such fields, and the moment whether a value is unknown. */
    private static final String OCCASIONAL = ".*(gpuProblem|lastError) .*|.* NULL";

    private static final List<String> PAGES = List.of(
            "/",
            "/?q=temp%3E10&sort=-temp&cols=node,temp",
            "/cluster.xhtml",
            "/cluster.xhtml?kiosk",
            "/cluster.xhtml?f.temp=%3E10&view=map",
            "/machine.xhtml?id={id}",
            "/machine.xhtml?id=none",
            "/events.xhtml?kind=joined",
            "/events.xhtml?kind=none",
            "/about.xhtml",
            "/alerts",
            "/incidents",
            "/people.xhtml",
            "/history.xhtml",
            "/usage?from=-7d&by=node",
            "/nodes/none",
            "/sign-in.xhtml",
            "/none.xhtml",
            "/docs/index.html",
            "/ca.pem",
            "/live/snapshot",
            "/live/snapshot?since=1",
            "/manager/html",
            "/manager/status",
            "/manager/status?JSON=true");

    private static final List<String> RESOURCES = List.of(
            "/healthz",
            "/readyz",
            "/metrics",
            "/api/v1/cluster",
            "/api/v1/nodes/{id}",
            "/api/v1/nodes/none",
            "/api/v1/nodes/{id}/history",
            "/api/v1/nodes/{id}/history?from=-1h&points=20",
            "/api/v1/nodes/{id}/history?points=1",
            "/api/v1/rows.json",
            "/api/v1/rows.json?q=none%3E1",
            "/api/v1/rows.json?sort=none",
            "/api/v1/rows.json?trouble=x",
            "/api/v1/rows.csv",
            "/api/v1/rows.csv?cols=node,gpu",
            "/api/v1/rows.csv?cols=temp,util&sort=-temp&q=temp%3E10",
            "/api/v1/rows.csv?cols=none",
            "/api/v1/people",
            "/api/v1/people.csv",
            "/api/v1/people.csv?period=none",
            "/api/v1/usage.csv",
            "/api/v1/usage.csv?by=node",
            "/api/v1/runs",
            "/api/v1/summary",
            "/api/v1/nodes",
            "/api/v1/sites",
            "/api/v1/differences",
            "/api/v1/reservations",
            "/api/v1/history",
            "/api/v1/history?from=-1h&to=-2h",
            "/api/v1/history/files",
            "/api/v1/history/files/none",
            "/api/v1/events",
            "/api/v1/events?after=0",
            "/api/v1/events?limit=0",
            "/api/v1/stream?only=x",
            "/api/v1/openapi.json",
            "/api/v1/grafana-dashboard.json",
            "/api/v1/prometheus-rules.yml",
            "/api/v1/none",
            "/manager/text/list",
            "/manager/text/gossip",
            "/manager/text/displays",
            "/manager/text/undisplay?name=none",
            "/manager/text/serverinfo",
            "/manager/text/sslConnectorCerts",
            "/manager/text/loglevel?logger=org.corelink",
            "/manager/text/loglevel",
            "/manager/text/label",
            "/manager/text/expire?idle=x",
            "/manager/text/evict?node=none",
            "/manager/text/none");

    @TempDir
    static Path folder;

    private static TestAccount account;
    private static TestingConsole console;
    private static URI address;

    @BeforeAll
    static void start() throws Exception {
        account = TestAccount.create("corelink-ra");
        Files.writeString(Files.createDirectory(folder.resolve("data")).resolve("roles"), "admin: " + account.name());
        console = TestingConsole.builder(folder).realPam().simulatedNodes(2).start();
        address = URI.create("https://localhost:" + console.port());
        try (RecordedCaller caller = new RecordedCaller(address, SignIn.NONE, account)) {
            eventually(() ->
                    assertThat(caller.get("/readyz").response().statusCode()).isEqualTo(200));
        }
    }

    @AfterAll
    static void stop() throws Exception {
        console.close();
        account.close();
    }

    @Test
    void answersAreKept() throws Exception {
        Set<String> facts = new TreeSet<>();
        try (RecordedCaller stranger = new RecordedCaller(address, SignIn.NONE, account);
                RecordedCaller browser = new RecordedCaller(address, SignIn.SESSION, account);
                RecordedCaller script = new RecordedCaller(address, SignIn.PASSWORD, account)) {
            signIn(stranger, browser, facts);
            for (RecordedCaller caller : List.of(stranger, browser, script)) {
                for (String path : PAGES) {
                    caller.get(path).addTo(facts);
                }
                for (String path : RESOURCES) {
                    caller.get(path).addTo(facts);
                }
                for (String method : List.of("OPTIONS", "HEAD", "PUT")) {
                    caller.send(method, "/api/v1/cluster", "").addTo(facts);
                }
            }
            browser.send("POST", "/sign-out", "").addTo(facts);
        }
        ReleasedInterface.assertKept(ANSWERS, facts);
    }

    private static void signIn(RecordedCaller stranger, RecordedCaller browser, Set<String> facts) throws Exception {
        String form = "j_username=" + account.name() + "&j_password=";
        browser.get("/events.xhtml").addTo(facts);
        stranger.get("/").addTo(facts);
        stranger.send("POST", "/j_security_check", form + "wrong")
                .named("wrong password")
                .addTo(facts);
        browser.send("POST", "/j_security_check", form + account.password())
                .named("right password")
                .addTo(facts);
    }

    @Test
    void fieldsOfOtherNodesAreKept() throws Exception {
        Set<String> fields = new TreeSet<>();
        try (RecordedCaller script = new RecordedCaller(address, SignIn.PASSWORD, account)) {
            eventually(ALL_PARTS, () -> {
                for (String path : List.of("/api/v1/cluster", "/metrics")) {
                    fields.addAll(script.get(path).fields());
                }
                for (String path : List.of("/api/v1/summary", "/api/v1/nodes", "/api/v1/history")) {
                    script.get(path).fields().forEach(field -> fields.add(path + " " + field));
                }
                fields.removeIf(field -> field.matches(OCCASIONAL));
                ReleasedInterface.assertKept(FIELDS, fields);
            });
        }
    }
}
