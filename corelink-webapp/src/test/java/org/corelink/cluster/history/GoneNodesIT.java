package org.corelink.cluster.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.corelink.server.ConsoleClient;
import org.corelink.server.LoopbackNeighbour;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.TestAccount;
import org.corelink.server.TestingConsole;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that died and events, when the console is killed and starts again. */
class GoneNodesIT {
    private static final Pattern EVENT = Pattern.compile("\"id\":\\d+,\"time\":\"[^\"]+\",\"kind\":\"[^\"]+\"");

    @TempDir
    private Path folder;

    private int port;

    private String get(TestAccount account, String path) throws IOException, InterruptedException {
        String pair = account.name() + ":" + account.password();
        try (ConsoleClient client = new ConsoleClient(URI.create("https://localhost:" + port + "/"))) {
            HttpResponse<String> answer = client.send(HttpRequest.newBuilder(client.uri(path))
                    .header(
                            "Authorization",
                            "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8))));
            assertThat(answer.statusCode()).as(path + " " + answer.body()).isEqualTo(200);
            return answer.body();
        }
    }

    private static List<String> eventsIn(String json) {
        return EVENT.matcher(json).results().map(MatchResult::group).toList();
    }

    @Test
    void deadNodesAndEventsSurviveAKilledConsoleUntilTheyAreRemoved() throws Exception {
        try (TestAccount admin = MadeUpAccounts.add("corelink-gone");
                TestingConsole console = TestingConsole.builder(folder).start()) {
            port = console.port();
            Files.writeString(console.data().resolve("roles"), "admin: user:" + admin.name() + "\n");
            LoopbackNeighbour.crash(console.gossipPort(), "blade-crashed", 4);
            LoopbackNeighbour.say(console.gossipPort(), "blade-old", 5, 50);
            eventually(() -> assertThat(Files.readString(console.data().resolve("history/nodes.jsonl")))
                    .contains("\"state\":\"down\"", "\"state\":\"stale\""));
            eventually(() -> assertThat(eventsIn(get(admin, "api/v1/events")))
                    .anyMatch(event -> event.contains("down"))
                    .anyMatch(event -> event.contains("stale")));
            List<String> before = eventsIn(get(admin, "api/v1/events"));
            eventually(() -> assertThat(Files.readString(onlyFile(console))).contains(before.getLast()));

            console.kill();
            console.start();

            assertThat(eventsIn(get(admin, "api/v1/events")))
                    .containsAll(before)
                    .doesNotHaveDuplicates();
            assertThat(get(admin, "api/v1/cluster"))
                    .containsPattern(
                            "\"host\":\"blade-crashed\",\"state\":\"down\",\"reason\":\"[^\"]+\",\"since\":\"20")
                    .containsPattern("\"host\":\"blade-old\",\"state\":\"stale\"")
                    .contains("\"utilizationPercent\":63", "\"utilizationPercent\":50");
            assertThat(get(admin, "metrics"))
                    .containsPattern("corelink_node_up\\{host=\"blade-crashed\",node=\"[^\"]+\"} 0")
                    .containsPattern("corelink_node_up\\{host=\"blade-old\",node=\"blade-old\"} 0");
            assertThat(get(admin, "api/v1/rows.csv?cols=node,state")).contains("blade-crashed,down", "blade-old,stale");

            assertThat(get(admin, "manager/text/list")).contains("blade-crashed\tdown\t127.88.0.4\t");
            assertThat(get(admin, "manager/text/remove?node=blade-old"))
                    .isEqualTo("OK - Removed [blade-old] from this node's list\n");
            assertThat(get(admin, "api/v1/cluster"))
                    .contains("\"host\":\"blade-crashed\"")
                    .doesNotContain("\"host\":\"blade-old\"");
            eventually(() -> assertThat(get(admin, "api/v1/events")).contains("Removed by an admin"));
            eventually(() -> assertThat(Files.readString(console.data().resolve("audit.log")))
                    .contains("command=\"remove\""));
        }
    }

    private static Path onlyFile(TestingConsole console) throws IOException {
        try (var files = Files.list(console.data().resolve("history/events"))) {
            return files.findFirst().orElseThrow();
        }
    }
}
