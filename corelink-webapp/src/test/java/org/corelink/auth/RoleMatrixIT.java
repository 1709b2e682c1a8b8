package org.corelink.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.auth.LoginLinks.Requester;
import org.corelink.server.BuiltWar;
import org.corelink.server.ConsoleClient;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.TestingConsole;
import org.corelink.testing.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The permissions of all roles: without a session, as viewer, operator and admin, each path of the running application
 * is requested, taken from its servlets, pages, API and manager. A path without a line in the table fails, so that each
 * new path gets its roles.
 */
class RoleMatrixIT {
    private static final String PASSWORD = MadeUpAccounts.PASSWORD;

    /** Who asks, the least first. */
    enum Caller {
        STRANGER,
        VIEWER,
        OPERATOR,
        ADMIN
    }

    /** From whom on a path is open. */
    private enum Least {
        ANYBODY,
        VIEWER,
        OPERATOR,
        ADMIN,
        NOBODY;

        boolean admits(Caller caller) {
            return switch (this) {
                case ANYBODY -> true;
                case VIEWER -> caller != Caller.STRANGER;
                case OPERATOR -> caller == Caller.OPERATOR || caller == Caller.ADMIN;
                case ADMIN -> caller == Caller.ADMIN;
                case NOBODY -> false;
            };
        }
    }

    /**
     * A line of the table.
     *
     * @param path a regular expression
     */
    private record Line(String method, String path, Least least) {}

    /** The table. The first line that fits counts. */
    private static final List<Line> TABLE = List.of(
            new Line(
                    "GET|POST",
                    "/(login|healthz|readyz|ca\\.pem|assets/.*|jakarta\\.faces\\.resource/.*)",
                    Least.ANYBODY),
            // Only with the key of a display link.
            new Line("GET|POST", "/display", Least.NOBODY),
            new Line("GET", "/(manual|manager/page|manager/status)\\.xhtml", Least.NOBODY),
            new Line("GET", "/manager/text/(resample|wake)", Least.OPERATOR),
            new Line("GET|POST", "/manager/.*", Least.ADMIN),
            new Line("GET|POST", "/(resample|wake)", Least.OPERATOR),
            new Line("GET|POST", "/(alert|difference|price|report)", Least.ADMIN),
            new Line("GET|POST", "/(sign-out|step-up|end-process|kill-job|reserve|personal)", Least.VIEWER),
            new Line("GET|POST", "/(api/.*|metrics|live/.*|docs/.*|)", Least.VIEWER),
            new Line(
                    "GET|POST",
                    "/usage|/jobs|/jobs/.*|/run|/incidents|/alerts|/notifications|/models|/find|/nodes/.*"
                        + "|/(cluster|usage|jobs|run|people|history|models|sites|alerts|notifications|events|incidents|machine|about|error)\\.xhtml",
                    Least.VIEWER),
            // Whoever has signed in is led on to the cluster.
            new Line("GET", "/sign-in\\.xhtml", Least.VIEWER));

    /** What a pattern of a servlet is visited by. */
    private static final Map<String, String> VISITS = Map.of(
            "/", "/assets/console.css",
            "*.xhtml", "/cluster.xhtml",
            "/live/push", "/live/push?X-Atmosphere-Transport=sse&X-Atmosphere-Framework=5.0.7&X-atmo-protocol=true",
            "/manager/text/*", "/manager/text/no-such-command",
            "/manager/html/*", "/manager/html",
            "/api/*", "/api/v1/cluster");

    /** It would end the sessions of the others; and a channel that stays open, which only tells. */
    private static final Set<String> NOT_POSTED = Set.of("/sign-out", "/live/push");

    private static final Map<String, String> PARAMETERS = Map.of(
            "expire", "user=no-such-user",
            "evict", "node=no-such-machine",
            "label", "name=no-such-label",
            "wake", "node=no-such-machine",
            "loglevel", "logger=org.corelink.nothing");

    @TempDir
    static Path folder;

    private static TestingConsole server;
    private static final Map<Caller, ConsoleClient> CLIENTS = new EnumMap<>(Caller.class);

    @BeforeAll
    static void start() throws Exception {
        server = TestingConsole.builder(folder).inProcess().start();
        for (Caller caller : Caller.values()) {
            CLIENTS.put(caller, client(caller));
        }
    }

    private static ConsoleClient client(Caller caller) throws IOException, InterruptedException {
        ConsoleClient client = new ConsoleClient(URI.create("https://localhost:" + server.port() + "/"));
        if (caller != Caller.STRANGER) {
            client.signIn(name(caller), PASSWORD);
        }
        return client;
    }

    private static String name(Caller caller) {
        return caller.name().toLowerCase(java.util.Locale.ROOT);
    }

    @AfterAll
    static void stop() {
        CLIENTS.values().forEach(ConsoleClient::close);
        server.close();
    }

    /** All that can be visited, as {@code METHOD PATH}. */
    private static Set<String> routes() throws Exception {
        Set<String> routes = new TreeSet<>();
        for (String mapping : server.mappings()) {
            String path = VISITS.getOrDefault(mapping, mapping);
            routes.add("GET " + path);
            if (!NOT_POSTED.contains(mapping)) {
                routes.add("POST " + path);
            }
        }
        try (Stream<Path> files = Files.walk(BuiltWar.FOLDER)) {
            files.map(file -> "/" + BuiltWar.FOLDER.relativize(file))
                    .filter(file -> file.endsWith(".xhtml") && !file.startsWith("/WEB-INF/"))
                    .forEach(page -> routes.add("GET " + page));
        }
        String api = CLIENTS.get(Caller.VIEWER).get("api/v1/openapi.json").body();
        Pattern.compile("\"(/(?:api|metrics|healthz|readyz)[^\"]*)\"\\s*:\\s*\\{")
                .matcher(api)
                .results()
                .map(path -> path.group(1).replaceAll("\\{\\w+}", "no-such-id"))
                .forEach(path -> routes.add("GET " + path));
        for (String command : commands()) {
            String query = PARAMETERS.containsKey(command) ? "?" + PARAMETERS.get(command) : "";
            routes.add("GET /manager/text/" + command + query);
            routes.add("POST /manager/html/" + command + query);
        }
        routes.addAll(List.of("GET /", "GET /login", "POST /login"));
        return routes;
    }

    /** As the running server names them. */
    private static List<String> commands() throws Exception {
        String answer = text(send(Caller.ADMIN, "GET", "/manager/text/no-such-command"));
        Matcher names = Pattern.compile("Available commands: (.*)").matcher(answer);
        assertThat(names.find()).as(answer).isTrue();
        return List.of(names.group(1).split(", "));
    }

    private static Least leastOf(String method, String path) {
        return TABLE.stream()
                .filter(line -> method.matches(line.method())
                        && path.replaceAll("\\?.*", "").matches(line.path()))
                .map(Line::least)
                .findFirst()
                .orElseThrow(() -> new AssertionError("nobody says whose " + method + " " + path + " is"));
    }

    @Test
    void everyPathIsOpenToThoseWhoMayAndToNobodyElse() throws Exception {
        List<String> wrong = new ArrayList<>();
        Set<String> routes = routes();
        assertThat(routes).hasSizeGreaterThan(50).anyMatch(route -> route.endsWith("/manager/text/sslReload"));
        for (String route : routes) {
            String method = route.substring(0, route.indexOf(' '));
            String path = route.substring(route.indexOf(' ') + 1);
            Least least = leastOf(method, path);
            for (Caller caller : Caller.values()) {
                boolean admitted = isAdmitted(send(caller, method, path));
                if (admitted != least.admits(caller)) {
                    wrong.add(caller + " is " + (admitted ? "admitted to " : "kept from ") + route);
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    static Stream<Arguments> links() {
        return Stream.of(
                Arguments.of(TestLinks.user("admin"), Caller.VIEWER),
                Arguments.of(TestLinks.sudo("viewer"), Caller.ADMIN),
                Arguments.of(TestLinks.ROOT, Caller.ADMIN));
    }

    /** The Manager API takes no session, and a link session doesn't confirm with a password. */
    @ParameterizedTest
    @MethodSource("links")
    void linkOpensThePathsOfItsOwnRoleNotThoseOfItsAccount(Requester requester, Caller role) throws Exception {
        Set<String> routes = routes();
        routes.removeIf(route -> route.contains("/manager/text") || route.equals("POST /step-up"));
        List<String> wrong = new ArrayList<>();
        try (ConsoleClient client = client(Caller.STRANGER)) {
            TestLinks.redeem(client, TestLinks.create(server, requester).token(), requester.account());
            String form = "token=" + formToken(client.get("machine.xhtml?id=" + ownId()));
            for (String route : routes) {
                String method = route.substring(0, route.indexOf(' '));
                String path = route.substring(route.indexOf(' ') + 1);
                boolean admitted = isAdmitted(send(client, request(client, path), method, form));
                if (admitted != leastOf(method, path).admits(role)) {
                    wrong.add((admitted ? "admitted to " : "kept from ") + route);
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    void noOtherMethodAndNoOtherSpellingOpensTheManager() throws Exception {
        List<String> wrong = new ArrayList<>();
        for (String path : List.of(
                "/manager/text/list",
                "/manager/text/list;x=1",
                "/manager;x/text/list",
                "/./manager/text/list",
                "//manager/text/list",
                "/x/../manager/text/list",
                "/manager/%74ext/list",
                "/manager/text//list",
                "/manager/text/resample/../list",
                "/manager/text/resample;/../list",
                "/manager/status",
                "/manager/status?JSON=true",
                "/manager/status;x?XML=true",
                "/manager/html",
                "/manager/html/list",
                "/manager",
                "/manager/",
                "/manager/page.xhtml;x")) {
            for (String method : List.of("GET", "HEAD", "POST", "PUT", "DELETE", "OPTIONS", "NONSENSE")) {
                HttpResponse<InputStream> answer = send(Caller.OPERATOR, method, path);
                if (isAdmitted(answer) && answer.statusCode() < 400) {
                    wrong.add(method + " " + path + " is answered with " + answer.statusCode());
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    /** With the session of the caller; to the text commands, with name and password instead. */
    private static HttpResponse<InputStream> send(Caller caller, String method, String path) throws Exception {
        ConsoleClient client = CLIENTS.get(caller);
        HttpRequest.Builder request = request(client, path);
        if (path.contains("text") && caller != Caller.STRANGER) {
            String pair = name(caller) + ":" + PASSWORD;
            request.header(
                    "Authorization",
                    "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8)));
        }
        String form = method.equals("POST") ? "password=" + PASSWORD + "&token=" + token(caller) : "";
        return send(client, request, method, form);
    }

    private static HttpRequest.Builder request(ConsoleClient client, String path) {
        return HttpRequest.newBuilder(client.uri("/").resolve(raw(client, path)))
                // A stream that is left early ends its connection, and no other's.
                .version(HttpClient.Version.HTTP_1_1)
                .timeout(Eventually.PATIENCE);
    }

    private static HttpResponse<InputStream> send(
            ConsoleClient client, HttpRequest.Builder request, String method, String form) throws Exception {
        if (method.equals("POST")) {
            request.header("Content-Type", "application/x-www-form-urlencoded")
                    .POST(HttpRequest.BodyPublishers.ofString(form));
        } else {
            request.method(method, HttpRequest.BodyPublishers.noBody());
        }
        return client.http().send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
    }

    /** The own session, or that of the administrator's page for users without a session: only the role must decide. */
    private static String token(Caller caller) throws Exception {
        HttpResponse<String> page = caller == Caller.OPERATOR
                ? CLIENTS.get(Caller.OPERATOR).get("machine.xhtml?id=" + ownId())
                : CLIENTS.get(Caller.ADMIN).get("manager/html");
        return formToken(page);
    }

    private static String formToken(HttpResponse<String> page) {
        Matcher token = Pattern.compile("name=\"token\" value=\"(\\w+)\"").matcher(page.body());
        assertThat(token.find()).isTrue();
        return token.group(1);
    }

    /** The id of this node, which its manager lists first. */
    private static String ownId() throws Exception {
        return text(send(Caller.ADMIN, "GET", "/manager/text/list"))
                .lines()
                .skip(1)
                .findFirst()
                .orElseThrow()
                .replaceAll(".*\t", "");
    }

    /** As it is written: resolving would normalise it. */
    private static URI raw(ConsoleClient client, String path) {
        URI root = client.uri("/");
        return URI.create(root.getScheme() + "://" + root.getAuthority() + path);
    }

    private static boolean isAdmitted(HttpResponse<InputStream> answer) throws IOException {
        if (answer.statusCode() == 401 || answer.statusCode() == 403) {
            answer.body().close();
            return false;
        }
        boolean page = answer.headers().firstValue("Content-Type").orElse("").startsWith("text/html");
        if (page) {
            // Without a session, the sign-in page replaces all pages.
            return !text(answer).contains("name=\"j_password\"");
        }
        answer.body().close();
        return true;
    }

    private static String text(HttpResponse<InputStream> answer) throws IOException {
        try (InputStream body = answer.body()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
