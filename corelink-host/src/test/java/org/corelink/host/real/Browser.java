package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;
import static org.corelink.testing.Eventually.showingOnFailure;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.corelink.testing.FreePorts;

/** A headless Chromium on the hosts' LAN, driven through WebDriver. */
public final class Browser implements AutoCloseable {
    private static final Path SCREENSHOTS = BootedHost.SOURCES.resolve("corelink-host/target/screenshots");
    private static final List<String> OPTIONS = List.of(
            "--headless",
            "--no-sandbox",
            "--disable-gpu",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
            "--no-first-run",
            "--no-proxy-server",
            "--window-size=1400,1700");

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Process driver;
    private final String session;

    public Browser() throws IOException {
        int port = FreePorts.pair();
        driver = new ProcessBuilder("chromedriver", "--port=" + port)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        String url = "http://127.0.0.1:" + port;
        await(() -> send("GET", url + "/status", Map.of()));
        Map<String, Object> wanted = Map.of("acceptInsecureCerts", true, "goog:chromeOptions", Map.of("args", OPTIONS));
        JsonNode created = send("POST", url + "/session", Map.of("capabilities", Map.of("alwaysMatch", wanted)));
        session = url + "/session/" + created.path("sessionId").asText();
    }

    /** Fills in the sign-in form of a host. */
    void signIn(RealHost host, String user) throws IOException {
        open(host, "/");
        send("POST", element("#user") + "/value", Map.of("text", user));
        send("POST", element("#password") + "/value", Map.of("text", RealHost.PASSWORD));
        send("POST", element("button[type=submit]") + "/click", Map.of());
        await(() -> assertThat(texts("#password")).as("the sign-in form").isEmpty());
    }

    void open(RealHost host, String path) throws IOException {
        open("https://" + host.address() + path);
    }

    /** WebDriver also returns if the response is incomplete. This waits for the rest, and fails with the browser's log if it never arrives. */
    public void open(String url) throws IOException {
        send("POST", session + "/url", Map.of("url", url));
        Map<String, ?> state = Map.of("script", "return document.readyState", "args", List.of());
        showingOnFailure(
                () -> "The browser's log: " + send("POST", session + "/se/log", Map.of("type", "browser")),
                () -> await(() -> assertThat(
                                send("POST", session + "/execute/sync", state).asText())
                        .as("the state of %s", url)
                        .isEqualTo("complete")));
    }

    /** Waits for an element, and clicks it. */
    public void click(String selector) {
        await(() -> send("POST", element(selector) + "/click", Map.of()));
    }

    /** Waits for a question of the page, and agrees. */
    public void acceptDialog() {
        await(() -> send("POST", session + "/alert/accept", Map.of()));
    }

    /** Waits for a field, and types into it. */
    public void type(String selector, String text) {
        await(() -> send("POST", element(selector) + "/value", Map.of("text", text)));
    }

    /** Waits until the visible text of all elements that a CSS selector finds contains these parts. */
    public void awaitText(String selector, String... parts) {
        await(() -> assertThat(String.join(" ", texts(selector)))
                .as("%s in %s", selector, texts("body"))
                .contains(parts));
    }

    /** The page's HTML, including what is hidden. */
    public String source() throws IOException {
        return send("GET", session + "/source", Map.of()).asText();
    }

    public String clipboard() throws IOException {
        send(
                "POST",
                session + "/permissions",
                Map.of("descriptor", Map.of("name", "clipboard-read"), "state", "granted"));
        Map<String, ?> script = Map.of("script", "return navigator.clipboard.readText()", "args", List.of());
        return send("POST", session + "/execute/sync", script).asText();
    }

    /** Sets the size of the page in CSS pixels. */
    public void resize(int width, int height) throws IOException {
        Map<String, ?> metrics = Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false);
        callDevTools("Emulation.setDeviceMetricsOverride", metrics);
    }

    /** The visible text of each element that a CSS selector finds, with single spaces. */
    public List<String> texts(String selector) throws IOException {
        String script = "return [...document.querySelectorAll(arguments[0])].map((each) => each.innerText)";
        return send("POST", session + "/execute/sync", Map.of("script", script, "args", List.of(selector)))
                .valueStream()
                .map(text -> text.asText().replaceAll("(?U)\\s+", " ").strip())
                .toList();
    }

    /** Waits for a collapsed section whose heading starts with this text, and opens it. */
    void expand(String heading) {
        String script = """
            const summary = [...document.querySelectorAll('details:not([open]) > summary')]
              .find((each) => each.innerText.trim().startsWith(arguments[0]));
            summary?.click();
            return summary !== undefined;
            """;
        Map<String, ?> request = Map.of("script", script, "args", List.of(heading));
        await(() -> assertThat(send("POST", session + "/execute/sync", request).asBoolean())
                .as("the section %s", heading)
                .isTrue());
    }

    /** Writes {@code target/screenshots/NAME.png}. */
    public void screenshot(String name) throws IOException {
        String png = send("GET", session + "/screenshot", Map.of()).asText();
        Files.write(
                Files.createDirectories(SCREENSHOTS).resolve(name + ".png"),
                Base64.getDecoder().decode(png));
    }

    /** Writes a picture of the manual, in the dark theme. */
    void savePicture(String name) throws IOException {
        Map<String, ?> dark = Map.of("name", "prefers-color-scheme", "value", "dark");
        callDevTools("Emulation.setEmulatedMedia", Map.of("features", List.of(dark)));
        callDevTools("Emulation.setScrollbarsHidden", Map.of("hidden", true));
        JsonNode picture = callDevTools("Page.captureScreenshot", Map.of("format", "webp", "quality", 82));
        Files.write(
                BootedHost.SOURCES.resolve("src/site/resources/images/" + name + "-dark.webp"),
                Base64.getDecoder().decode(picture.path("data").asText()));
    }

    private JsonNode callDevTools(String command, Map<String, ?> parameters) throws IOException {
        return send("POST", session + "/goog/cdp/execute", Map.of("cmd", command, "params", parameters));
    }

    private String element(String selector) throws IOException {
        JsonNode found = send("POST", session + "/element", Map.of("using", "css selector", "value", selector));
        return session + "/element/" + found.elements().next().asText();
    }

    private JsonNode send(String method, String url, Map<String, ?> body) throws IOException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .method(
                        method,
                        method.equals("POST")
                                ? HttpRequest.BodyPublishers.ofString(RealHost.JSON.writeValueAsString(body))
                                : HttpRequest.BodyPublishers.noBody())
                .build();
        try {
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as("%s: %s", url, response.body()).isEqualTo(200);
            return RealHost.JSON.readTree(response.body()).path("value");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted while waiting for " + url, e);
        }
    }

    @Override
    public void close() throws IOException {
        try (client) {
            send("DELETE", session, Map.of());
        } finally {
            driver.destroy();
        }
    }
}
