package org.corelink.server;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.ServletException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.startup.Tomcat;
import org.apache.catalina.valves.ValveBase;
import org.corelink.server.attack.Target;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A console that wapiti scans. A scan uses one core, so the subclasses run in parallel, each with its own console. */
abstract class ScannedConsole {
    static final JsonMapper JSON = new JsonMapper();
    private static final String PASSWORD = MadeUpAccounts.PASSWORD;

    /**
     * All of wapiti's that need no other host and no list of words; guessing passwords is for SignInIT. Not blindsql, which makes most of
     * the requests and only detects a database's delays. CoreLink has no database.
     */
    private static final String MODULES = "backup,cookieflags,crlf,csp,csrf,exec,file,htaccess,http_headers,"
            + "methods,permanentxss,redirect,shellshock,sql,xss";

    /** Seconds after which a scan or one of its modules counts as not come to its end. */
    private static final String LONG = "600";

    /**
     * What is attacked, beside the forms of these: each page, and each of its parameters. Links are not followed, since the table
     * alone has one for each column, order and filter.
     */
    private static final List<String> PAGES = List.of(
            "cluster.xhtml?q=a&view=map",
            "?sort=util",
            "?trouble=first",
            "?size=25&page=1",
            "?cols=util",
            "events.xhtml?text=a&kind=state",
            "events.xhtml?machine=a&from=2026-11-27T00:00&to=2026-11-28T00:00",
            "jobs?q=a",
            "models",
            "usage.xhtml?period=2026-11",
            "about.xhtml",
            "api/v1/cluster",
            "api/v1/rows.csv?q=a&sort=util",
            "manager/html",
            "manager/html/list",
            "manager/html/loglevel?logger=a",
            "manager/text/list",
            "manager/status?JSON=true");

    /** wapiti's levels: 1 is low, 2 medium, 3 high, 4 critical. */
    private static final int MEDIUM = 2;

    /**
     * It looks for a secret in each form, and for nothing else. Requests that a different site makes a browser send are
     * rejected by their origin, which HardeningIT tests ("state changes from other sites").
     */
    private static final String BY_LOOKS_ONLY = "Cross Site Request Forgery";

    @TempDir
    static Path files;

    private static TestingConsole server;
    static Target viewer;
    static Target admin;

    @TempDir
    Path folder;

    @BeforeAll
    static void start() throws Exception {
        server = TestingConsole.builder(files)
                .customizeTomcat(ScannedConsole::keepSessions)
                .start();
        // At once: the scans guess passwords from the same address.
        viewer = Target.signedIn(server.port(), "viewer", PASSWORD);
        admin = Target.signedIn(server.port(), "admin", PASSWORD);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /** A scanner presses every button, and is to go on with its session. */
    private static void keepSessions(Tomcat tomcat) {
        tomcat.getHost().getPipeline().addValve(new ValveBase(true) {
            @Override
            public void invoke(Request request, Response response) throws IOException, ServletException {
                if (!endsASession(request)) {
                    getNext().invoke(request, response);
                }
            }
        });
    }

    /** By its id, or as an image that was not used for so long. */
    private static boolean endsASession(Request request) {
        String path = request.getRequestURI();
        return path.equals("/sign-out") || (path.equals("/manager/html/expire") && namesOne(request));
    }

    private static boolean namesOne(Request request) {
        return given(request, "id").matches("[0-9a-f]{16}")
                || given(request, "idle").strip().matches("\\d+");
    }

    private static String given(Request request, String name) {
        return Objects.requireNonNullElse(request.getParameter(name), "");
    }

    static String root() {
        return "https://localhost:" + server.port() + "/";
    }

    /** As it is answered to that session. */
    static int statusOf(Target session, String path) throws IOException {
        return Integer.parseInt(ask(session, path, "--output", "/dev/null", "--write-out", "%{http_code}"));
    }

    private static String ask(Target session, String path, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of("curl", "--silent", "--insecure"));
        command.addAll(List.of("--cookie", session.cookie(), root() + path));
        command.addAll(List.of(options));
        return Shell.end(command).output();
    }

    /** The page of the one node that there is. */
    static String node() throws IOException {
        Matcher link = Pattern.compile("(?<=href=\")nodes/[\\w.-]+").matcher(ask(viewer, ""));
        assertThat(link.find()).isTrue();
        return link.group();
    }

    /**
     * What it finds.
     *
     * @param header of each of its requests; empty for none
     * @param attacked what it must have come by
     */
    List<String> wapiti(String header, String... attacked) throws IOException {
        Path report = folder.resolve("wapiti.json");
        List<String> command = new ArrayList<>(List.of("wapiti", "-u", root(), "--scope", "domain"));
        PAGES.forEach(page -> command.addAll(List.of("-s", root() + page)));
        command.addAll(List.of("-s", root() + node()));
        command.addAll(List.of("--verify-ssl", "0", "--flush-session", "--store-session", folder.toString()));
        // A link of each page, and all its forms but that for columns, which is a list of one parameter.
        command.addAll(List.of("-m", MODULES, "-d", "1", "--max-links-per-page", "1", "--max-parameters", "8"));
        command.addAll(List.of("--max-scan-time", LONG, "--max-attack-time", LONG));
        command.addAll(List.of("-v", "1", "-f", "json", "-o", report.toString(), "--no-bugreport"));
        if (!header.isEmpty()) {
            command.addAll(List.of("-H", header));
        }
        Shell.Ended ended = Shell.end(command);
        assertThat(ended.code()).as(ended.output()).isZero();
        assertThat(ended.output())
                .contains("Launching module xss", "Launching module methods")
                .contains(attacked)
                .doesNotContain("was reached", "HTTP 500");
        JsonNode read = JSON.readTree(Files.readString(report));
        assertThat(read.path("infos").path("target").asString())
                .as(ended.output())
                .startsWith("https://localhost");
        return serious(read);
    }

    private static List<String> serious(JsonNode report) {
        List<String> found = new ArrayList<>();
        for (String kind : List.of("vulnerabilities", "anomalies")) {
            report.path(kind)
                    .forEachEntry((category, findings) -> findings.forEach(finding -> {
                        if (finding.path("level").asInt() >= MEDIUM && !category.equals(BY_LOOKS_ONLY)) {
                            found.add(category + ": " + finding.path("info").asString() + " at "
                                    + finding.path("method").asString() + " "
                                    + finding.path("path").asString());
                        }
                    }));
        }
        return found;
    }
}
