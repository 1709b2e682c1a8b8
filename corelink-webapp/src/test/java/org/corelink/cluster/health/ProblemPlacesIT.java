package org.corelink.cluster.health;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.corelink.cluster.Quantity;
import org.corelink.gossip.GossipNode;
import org.corelink.node.clock.NtpReply;
import org.corelink.node.clock.UdpResponder;
import org.corelink.server.ConsoleClient;
import org.corelink.server.LoopbackNeighbour;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.TestAccount;
import org.corelink.server.TestCertificate;
import org.corelink.server.TestingConsole;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A real console shows the problems of a made-up host: its API, pages, searches, events, alerts and metrics agree on the start, the text and
 * the next step of each.
 */
@NeedsRoot
class ProblemPlacesIT {
    private static final JsonMapper JSON = new JsonMapper();

    private static final Map<ProblemKind, String> AT_ONCE = Map.ofEntries(
            entry(ProblemKind.GPU_LOST, "GPU 0 lost"),
            entry(ProblemKind.HIDDEN_PROGRAMS, "GPU 1 held by 1 unlisted process"),
            entry(ProblemKind.RESET_ADVISED, "GPU 2 needs a reset"),
            entry(ProblemKind.MEMORY_WORN, "GPU 3 has faulty VRAM"),
            entry(ProblemKind.DRIVER_ERROR, "GPU 4 reported XID 79 (GPU has fallen off the bus)"),
            entry(ProblemKind.GPU_FAILS, "GPU 5 failed"),
            entry(ProblemKind.RESTART_ADVISED, "GPU 6 needs a node reboot"),
            entry(ProblemKind.PEERS_ADVISED, "GPU 7 needs multi-GPU jobs stopped"),
            entry(ProblemKind.HEAT, "GPU 8 overheating, throttled at 58 °C"),
            entry(ProblemKind.HOT, "GPU 9 hot at 91 °C"),
            entry(ProblemKind.THROTTLED, "GPU 10 throttled (power brake)"),
            entry(ProblemKind.MEMORY_ERROR, "GPU 11 reported 2 uncorrectable ECC errors"),
            entry(ProblemKind.PROGRAM_ERROR, "GPU 12 reported XID 31 (GPU memory page fault)"),
            entry(ProblemKind.MEMORY_PENDING, "GPU 13 has a row remapping pending"),
            entry(ProblemKind.HELD, "GPU 14 allocated but idle"),
            entry(ProblemKind.GPU_MISSING, "GPU 15 missing"),
            entry(ProblemKind.DOWN, "Offline"),
            entry(ProblemKind.NAME_TAKEN, "Duplicate node name"),
            entry(ProblemKind.CLOCK_OFF, "Clock is 16"),
            entry(ProblemKind.CERTIFICATE_EXPIRES, "Certificate expires within a day"),
            entry(ProblemKind.DISK_FULL, "/full is 100% full"),
            entry(ProblemKind.FILE_SYSTEM_HANGS, "/nas is not responding"),
            entry(ProblemKind.LINK_SLOW, "mlx5_0/1 is at 100 Gbit/s instead of 200"),
            entry(ProblemKind.RESTART_DUE, "Reboot required"),
            entry(ProblemKind.CRASHED, "Crashed and rebooted (kernel panic)"));

    private static final Map<ProblemKind, String> ALL_LOST =
            Map.of(ProblemKind.DRIVER_FAILS, "GPU driver not responding");
    private static final Map<ProblemKind, String> REPLACED =
            Map.of(ProblemKind.DRIVER_REPLACED, "GPU driver updated, reboot required");

    private final TestAccount account = MadeUpAccounts.add("corelink-places");

    @TempDir
    private Path folder;

    @Test
    void allPartsShowTheSameProblems() throws Exception {
        FaultyHost host = new FaultyHost(folder);
        TestCertificate old = TestCertificate.in(Files.createDirectory(folder.resolve("old")), "127.0.0.1", 2);
        try (UdpResponder time = new UdpResponder(question -> List.of(NtpReply.ahead(0, question)));
                TestingConsole console = TestingConsole.builder(folder)
                        .prefix(host.prefix())
                        .set(host.settings())
                        .set("CORELINK_CERTIFICATE", old.certificate().toString())
                        .set("CORELINK_PRIVATE_KEY", old.privateKey().toString())
                        .set("CORELINK_NTP_SERVER", "127.0.0.1:" + time.port())
                        .start()) {
            int port = console.port();
            try (ConsoleClient client = new ConsoleClient(URI.create("https://localhost:" + port + "/"));
                    GossipNode _ = LoopbackNeighbour.start(console.gossipPort(), "console-under-test", 4)) {
                assertThat(client.signIn(account.name(), account.password()).statusCode())
                        .isEqualTo(200);
                LoopbackNeighbour.crash(console.gossipPort(), "blade-crashed", 5);
                eventually(() -> assertThat(rows(client, "model:H100")).hasSize(FaultyHost.GPUS));
                host.fail();
                host.connect("100 Gb/sec (4X EDR)");
                check(client, AT_ONCE);
                host.setClock(Duration.ofMinutes(65));
                checkEvents(client, AT_ONCE);

                host.failCompletely();
                check(client, ALL_LOST);
                checkEvents(client, ALL_LOST);
                host.work();
                host.installDriver("580.95.05");
                check(client, REPLACED);
                checkEvents(client, REPLACED);
            }
        }
    }

    /** Waits until all parts but the events show these problems. */
    private static void check(ConsoleClient client, Map<ProblemKind, String> expected) throws Exception {
        eventually(() -> {
            resample(client);
            String cluster = body(client, "api/v1/cluster");
            assertThat(expected.values()).allMatch(cluster::contains);
        });
        eventually(() -> {
            Places places = Places.of(client);
            expected.forEach(places::check);
        });
        for (ProblemKind kind : expected.keySet()) {
            if (kind.level() != Level.NOTE) {
                assertThat(rows(client, "problem:" + kind.key())).as(kind.key()).isNotEmpty();
            }
        }
    }

    /** The sources that are read each minute are read now. */
    private static void resample(ConsoleClient client) throws Exception {
        assertThat(client.send(HttpRequest.newBuilder(client.uri("manager/text/resample"))
                                .header("Authorization", "Bearer " + FaultyHost.TOKEN))
                        .body())
                .startsWith("OK");
    }

    private static void checkEvents(ConsoleClient client, Map<ProblemKind, String> expected) {
        eventually(() -> {
            JsonNode events = json(client, "api/v1/events?limit=1000").get("events");
            expected.forEach((kind, text) -> {
                if (kind.delays().event() != null) {
                    assertThat(events)
                            .as(kind.name())
                            .anyMatch(event -> text(event, "problem").equals(kind.key())
                                    && text(event, "reason").contains(text));
                }
            });
        });
    }

    private static String text(JsonNode object, String field) {
        return object.path(field).asString("");
    }

    private static JsonNode rows(ConsoleClient client, String search) throws Exception {
        return json(client, "api/v1/rows.json?q=" + search).get("rows");
    }

    private static JsonNode json(ConsoleClient client, String path) throws Exception {
        return JSON.readTree(body(client, path));
    }

    private static String body(ConsoleClient client, String path) throws Exception {
        HttpResponse<String> answer = client.get(path);
        assertThat(answer.statusCode()).as(path).isEqualTo(200);
        return answer.body();
    }

    /**
     * What a console shows at a time.
     *
     * @param pages of the nodes, by the nodes of the API
     */
    private record Places(Map<JsonNode, String> pages, String alerts, List<String> metrics) {
        static Places of(ConsoleClient client) throws Exception {
            Map<JsonNode, String> pages = new LinkedHashMap<>();
            for (JsonNode node : json(client, "api/v1/cluster").get("nodes")) {
                pages.put(node, plain(body(client, "machine.xhtml?id=" + text(node, "id"))));
            }
            return new Places(
                    pages,
                    plain(body(client, "alerts")),
                    body(client, "metrics").lines().toList());
        }

        private static String plain(String page) {
            return page.replace("&quot;", "\"")
                    .replace("&#39;", "'")
                    .replace("&lt;", "<")
                    .replace("&gt;", ">")
                    .replace("&amp;", "&");
        }

        private static Stream<JsonNode> problems(JsonNode node) {
            return Stream.of("problems", "remarks")
                    .flatMap(list -> node.get(list).valueStream());
        }

        void check(ProblemKind kind, String text) {
            JsonNode node = pages.keySet().stream()
                    .filter(each -> problems(each).anyMatch(problem -> isSame(problem, kind, text)))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(kind + " is missing: " + pages.keySet()));
            JsonNode problem = problems(node)
                    .filter(each -> isSame(each, kind, text))
                    .findFirst()
                    .orElseThrow();
            Instant start = Instant.parse(text(problem, "since"));
            assertThat(List.of("text", "nextStep", "command"))
                    .as("%s on the page of its node: %s", kind, problem)
                    .allMatch(field -> pages.get(node).contains(withoutLastNumber(text(problem, field))));
            assertThat(pages.get(node).contains("datetime=\"" + Quantity.time(start)))
                    .as("start of %s", kind)
                    .isTrue();
            assertThat(kind.delays().alert() == null || alerts.contains(text(problem, "text")))
                    .as("alert of %s", kind)
                    .isTrue();
            assertThat(kind.level() == Level.NOTE || hasMetric(kind, start))
                    .as("metric of %s", kind)
                    .isTrue();
        }

        /** GPUs with the same next step share a command, which ends with their numbers. */
        private static String withoutLastNumber(String text) {
            return text.replaceFirst(" [0-9]+$", " ");
        }

        private boolean hasMetric(ProblemKind kind, Instant start) {
            return metrics.stream()
                    .anyMatch(line -> line.startsWith("corelink_node_problem_start_timestamp_seconds{")
                            && line.contains("problem=\"" + kind.key() + "\"")
                            && (long) Double.parseDouble(line.substring(line.indexOf("} ") + 2))
                                    == start.getEpochSecond());
        }

        private static boolean isSame(JsonNode problem, ProblemKind kind, String text) {
            return text(problem, "key").equals(kind.key())
                    && text(problem, "text").contains(text);
        }
    }
}
