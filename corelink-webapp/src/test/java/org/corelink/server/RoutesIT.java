package org.corelink.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import org.corelink.testing.NeedsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What makes no sense, on every route: a clear page, or a problem of RFC 9457, and never an inside of the server. */
@NeedsPrograms("curl")
class RoutesIT extends SharedConsole {
    private static final String[] INSIDES = {"Exception", "org.corelink.", "org.apache", "at java.", "Tomcat", "Mojarra"
    };

    private final ConsoleClient client = SharedUser.client();

    private static String type(HttpResponse<?> answer) {
        return answer.headers().firstValue("Content-Type").orElse("").replaceAll(";.*", "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        no-such-page                        | 404 | Page not found
        no-such-page.xhtml                  | 404 | Page not found
        no/such/folder/page.xhtml           | 404 | Page not found
        jobs/                               | 404 | Page not found
        jobs/no-such-node/1                 | 404 | Page not found
        jobs/slurm/7                        | 200 | slurm/7
        jobs?sweep=4dd49758891b7aae-9       | 200 | Search for its jobs by name
        WEB-INF/web.xml                     | 404 | Page not found
        META-INF/MANIFEST.MF                | 404 | Page not found
        assets/no-such-script.js            | 404 | Page not found
        jakarta.faces.resource/no.js.xhtml  | 404 | Page not found
        jakarta.faces.resource/faces.js.xhtml?ln=jakarta.faces    | 404 | Page not found
        jakarta.faces.resource/faces.js;a=b/.xhtml                | 404 | Page not found
        jakarta%2Efaces.resource/faces.js.xhtml?ln=jakarta.faces  | 404 | Page not found
        jakarta.faces.resource;a=b/faces.js.xhtml;c=d?ln=jakarta.faces | 404 | Page not found
        docs/../jakarta.faces.resource//faces.js.xhtml?ln=jakarta.faces | 404 | Page not found
        jakarta.faces.resources/faces.js.xhtml?ln=jakarta.faces   | 404 | Page not found
        manager/jakarta.faces.resource/faces.js.xhtml             | 403 | Access denied
        docs/no-such-page.html              | 404 | Page not found
        events.xhtml?kind=no-such-kind      | 400 | Unknown event type
        events.xhtml?from=yesterday         | 200 | All events
        events.xhtml?from=no-such-day       | 400 | Enter the start as a time
        usage?from=yesterday                | 400 | from must be a time
        usage?by=%3Cb%3E&from=-7d&period=x  | 200 | GPU-hours
        events.xhtml?to=2026-13-40T99:99    | 400 | Enter the end as a time
        events.xhtml?before=-1              | 400 | must be a whole number
        events.xhtml?before=99999999999999999999 | 400 | must be a whole number
        events.xhtml?text=%3Cb%3E&machine=%01 | 200 | No events match
        events.xhtml?unknown=parameter      | 200 | All events
        cluster.xhtml?view=no-such-view     | 200 | Cluster
        sites.xhtml?site=no-such-site       | 200 | Add other sites
        """)
    void pageThatMakesNoSenseIsSaidInWords(String path, int status, String words) throws Exception {
        HttpResponse<String> answer = client.get(path);
        assertThat(answer.statusCode()).isEqualTo(status);
        assertThat(type(answer)).isEqualTo("text/html");
        assertThat(answer.body()).contains(words).doesNotContain(INSIDES);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        api/v1/nodes/no-such-node           | 404 | unknown-node
        api/v1/nodes/%3Cscript%3E           | 404 | unknown-node
        api/v1/nothing                      | 404 | unknown-resource
        api/v1                              | 404 | unknown-resource
        api/v2/cluster                      | 404 | unknown-resource
        api/v1/events?kind=no-such-kind     | 400 | invalid-parameter
        api/v1/events?after=x               | 400 | invalid-parameter
        api/v1/events?after=99999999999999999999 | 400 | invalid-parameter
        api/v1/events?limit=0               | 400 | invalid-parameter
        api/v1/events?revision=1            | 400 | invalid-parameter
        api/v1/stream?only=nonsense         | 400 | invalid-parameter
        api/v1/stream?only=events&only=x    | 400 | invalid-parameter
        api/v1/cluster?format=yaml          | 400 | invalid-parameter
        api/v1/cluster?revision=99          | 400 | invalid-parameter
        api/v1/sites?site=x                 | 400 | invalid-parameter
        metrics?x=1                         | 400 | invalid-parameter
        metrics?format=json                 | 400 | invalid-parameter
        """)
    void callThatMakesNoSenseIsAProblem(String path, int status, String problem) throws Exception {
        HttpResponse<String> answer = client.get(path);
        assertThat(answer.statusCode()).isEqualTo(status);
        assertThat(type(answer)).isEqualTo("application/problem+json");
        assertThat(answer.body())
                .contains("\"type\":\"urn:corelink:problem:" + problem + "\"", "\"status\":" + status, "\"detail\":")
                .doesNotContain(INSIDES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"api/v1/cluster", "api/v1/events", "api/v1/openapi.json", "metrics"})
    void formatThatIsNotThereIsAProblem(String path) throws Exception {
        HttpResponse<String> answer =
                client.send(HttpRequest.newBuilder(client.uri(path)).header("Accept", "application/yaml"));
        assertThat(answer.statusCode()).isEqualTo(406);
        assertThat(type(answer)).isEqualTo("application/problem+json");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "cluster.xhtml", "events.xhtml", "about.xhtml", "ca.pem", "live/snapshot", "no-such-page"})
    void methodThatMakesNoSenseChangesNothingAndShowsNoInside(String path) throws Exception {
        for (String method : new String[] {"PUT", "DELETE", "PATCH", "NONSENSE"}) {
            HttpResponse<String> answer = client.send(
                    HttpRequest.newBuilder(client.uri(path)).method(method, HttpRequest.BodyPublishers.noBody()));
            assertThat(answer.statusCode()).as(method + " /" + path).isBetween(400, 501);
            assertThat(answer.body()).as(method + " /" + path).doesNotContain(INSIDES);
        }
        assertThat(client.get("live/snapshot").statusCode()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "cluster.xhtml", "api/v1/cluster", "healthz", "ca.pem", "live/snapshot", "manager/text/list"
            })
    void nameOfAnotherSiteIsTurnedAway(String path) throws Exception {
        for (String http : new String[] {"--http1.1", "--http2"}) {
            assertThat(statusFor("evil.example", http, path)).as(http).isEqualTo("421");
            assertThat(statusFor("localhost.", http, path)).as(http).isNotEqualTo("421");
            assertThat(statusFor("127.0.0.1", http, path)).as(http).isNotEqualTo("421");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "login", "ca.pem", "healthz", "no-such-page", "api/v1/cluster"})
    void curlGetsManyResponsesOverOneConnection(String path) throws Exception {
        for (String option : new String[] {"--compressed", "--no-compressed", "--head"}) {
            String outcomes = Shell.run(
                    "curl",
                    "-sk",
                    "--http2",
                    option,
                    "-o",
                    "/dev/null",
                    "-w",
                    "%{exitcode}:%{num_connects},",
                    client.uri(path) + "#[1-30]");
            assertThat(outcomes).as(option).isEqualTo("0:1," + "0:0,".repeat(29));
        }
    }

    @Test
    void wrongNameAndWrongSchemeAreExplained() throws Exception {
        String address = url.toString();
        assertThat(Shell.run("curl", "-sk", "-H", "Host: gpu1.tailnet.example", address))
                .contains("--public-name")
                .doesNotContain("gpu1");
        assertThat(Shell.run("curl", "-s", "-w", "%{http_code}", address.replace("https:", "http:")))
                .contains("Change http:// to https://")
                .endsWith("400");
    }

    private String statusFor(String host, String http, String path) throws Exception {
        String address = url + path;
        return Shell.run("curl", "-sk", http, "-o", "/dev/null", "-w", "%{http_code}", "-H", "Host: " + host, address);
    }

    @Test
    void formThatIsSentToAPageIsRefusedInWords() throws Exception {
        HttpResponse<String> answer =
                client.post("cluster.xhtml", Map.of("cluster", "cluster", "jakarta.faces.ViewState", "123456:7890"));
        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.body()).contains("Invalid request").doesNotContain(INSIDES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "cluster.xhtml", "events.xhtml", "about.xhtml", "docs/index.html"})
    void strangerIsShownTheSignInPageOnly(String path) throws Exception {
        try (ConsoleClient stranger = new ConsoleClient(url)) {
            assertThat(stranger.get(path).body())
                    .contains("j_password")
                    .doesNotContain("sim-001", "Third-party software");
        }
    }
}
