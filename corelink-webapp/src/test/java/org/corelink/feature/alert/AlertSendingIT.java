package org.corelink.feature.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.Neighbour;
import org.corelink.server.TestAccount;
import org.corelink.server.TestNetwork;
import org.corelink.testing.Eventually;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Consoles of a sealed cluster in network namespaces, with the file of alerts. They wait as long as in use: two minutes until a
 * console sends. {@code AlertClusterTest} and {@code PartitionIT} have further cases, in simulated time.
 */
@NeedsRoot
class AlertSendingIT {
    /** Far more than any message takes. */
    private static final Duration LIMIT = Eventually.PATIENCE.multipliedBy(3);

    /** The answer of the receiver. */
    private final AtomicInteger status = new AtomicInteger(204);

    private final BlockingQueue<JsonNode> received = new LinkedBlockingQueue<>();

    @TempDir
    Path folder;

    @Test
    void aCrashIsReportedOnceAndClearedByTheNextSender() throws Exception {
        try (TestAccount anna = MadeUpAccounts.add("corelink-alerts");
                TestNetwork network = TestNetwork.create();
                Neighbour alpha = Neighbour.sealed("alpha", network, folder, anna);
                Neighbour beta = Neighbour.sealed("beta", network, folder, anna);
                Neighbour gamma = Neighbour.sealed("gamma", network, folder, anna);
                Neighbour delta = Neighbour.sealed("delta", network, folder, anna);
                Neighbour epsilon = Neighbour.sealed("epsilon", network, folder, anna)) {
            HttpServer receiver = receiver(network);
            try {
                writeFile(receiver, "", alpha, beta);
                startAll(alpha, beta, gamma, delta, epsilon);
                gamma.kill();
                JsonNode begin = next();
                assertAlert(begin, "gamma", "active");
                Neighbour sender = begin.at("/console").asString().equals("alpha") ? alpha : beta;
                Neighbour other = sender.equals(alpha) ? beta : alpha;
                eventually(() -> assertThat(Files.readString(folder.resolve(other.name() + "/data/alert-records")))
                        .as("the message that the other console has sent")
                        .contains(" open "));
                sender.kill();
                gamma.start();
                JsonNode end = next();
                assertThat(end.at("/console").asString()).isEqualTo(other.name());
                assertAlert(end, "gamma", "over");
                assertAlert(next(), sender.name(), "active");
                assertThat(received).isEmpty();
            } finally {
                receiver.stop(0);
            }
        }
    }

    /** The first retries come after 5, 10 and 20 s. */
    @Test
    void aMessageThatAChannelRefusedArrivesOnceAlsoAfterACrashOfTheOnlySender() throws Exception {
        try (TestAccount anna = MadeUpAccounts.add("corelink-alerts");
                TestNetwork network = TestNetwork.create();
                Neighbour alpha = Neighbour.sealed("alpha", network, folder, anna)) {
            HttpServer receiver = receiver(network);
            try {
                writeFile(receiver, "rule hot temp>83 for 1s\n", alpha);
                alpha.say("0.temperature.gpu", "90");
                status.set(500);
                alpha.start();
                for (int attempt = 0; attempt < 3; attempt++) {
                    assertAlert(next(), "alpha", "active");
                }
                alpha.kill();
                alpha.say("0.temperature.gpu", "50");
                received.clear();
                alpha.start();
                assertAlert(next(), "alpha", "active");
                status.set(204);
                assertAlert(next(), "alpha", "active");
                assertAlert(next(), "alpha", "over");
                alpha.say("0.temperature.gpu", "90");
                assertAlert(next(), "alpha", "active");
            } finally {
                receiver.stop(0);
            }
        }
    }

    /** Writes a file with the receiver into the data folders of these nodes. */
    private void writeFile(HttpServer receiver, String lines, Neighbour... copies) throws IOException {
        InetSocketAddress address = receiver.getAddress();
        for (Neighbour copy : copies) {
            Path data = Files.createDirectories(folder.resolve(copy.name() + "/data"));
            Files.writeString(
                    data.resolve("alerts"),
                    lines + "webhook http://" + address.getHostString() + ":" + address.getPort() + "/alerts");
        }
    }

    /** Starts the nodes, and waits until a console may send messages. */
    private static void startAll(Neighbour... nodes) throws Exception {
        for (Neighbour node : nodes) {
            node.start();
        }
        eventually(LIMIT, () -> {
            assertThat(nodes[0].sees().nodes()).hasSameSizeAs(nodes);
            assertThat(nodes[0].asks("notifications.xhtml").body()).contains("Notifications are sent by ");
        });
    }

    /** Checks a message with one alert. */
    private static void assertAlert(JsonNode message, String node, String state) {
        assertThat(message.at("/alerts")).as("%s", message).hasSize(1);
        assertThat(message.at("/alerts/0/node").asString()).isEqualTo(node);
        assertThat(message.at("/alerts/0/state").asString()).isEqualTo(state);
    }

    private JsonNode next() throws InterruptedException {
        return Objects.requireNonNull(received.poll(LIMIT.toSeconds(), TimeUnit.SECONDS), "no message within " + LIMIT);
    }

    private HttpServer receiver(TestNetwork network) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(network.address(), 0), 0);
        JsonMapper json = new JsonMapper();
        server.createContext("/", exchange -> {
            // The test changes it as soon as it has the message.
            int answer = status.get();
            received.add(json.readTree(exchange.getRequestBody().readAllBytes()));
            exchange.sendResponseHeaders(answer, -1);
            exchange.close();
        });
        server.start();
        return server;
    }
}
