package org.corelink.job.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.Views;
import org.corelink.gossip.GossipNode;
import org.corelink.gossip.Payload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two nodes on a network that loses, repeats and reorders packets. */
class JobExchangeTest {
    private final List<Runnable> inFlight = new ArrayList<>();
    private final TestNode ws1;
    private final TestNode ws2;
    private Random random = new Random(0);
    private double loss;
    private int second;
    private int packets;

    JobExchangeTest(@TempDir Path data) throws IOException {
        ws1 = new TestNode("ws1", data, (_, packet) -> send(true, packet));
        ws2 = new TestNode("ws2", data, (_, packet) -> send(false, packet));
    }

    private void send(boolean isFromFirst, Payload packet) {
        packets++;
        assertThat(packet.length()).isLessThanOrEqualTo(GossipNode.MAX_DIRECT_BYTES);
        TestNode to = isFromFirst ? ws2 : ws1;
        for (int copies = random.nextDouble() < loss ? 0 : 1 + random.nextInt(10) / 9; copies > 0; copies--) {
            inFlight.add(() -> to.exchange.onMessage(isFromFirst ? ws1.id : ws2.id, packet, to.now()));
        }
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            second++;
            ClusterView view = Views.view(1, ws1.at(second), ws2.at(second));
            for (TestNode node : List.of(ws1, ws2)) {
                node.tracker.look(
                        view, new Moment(node.now(), Duration.ofSeconds(second).toNanos()));
                node.exchange.tick(node.now());
            }
            List<Runnable> arriving = new ArrayList<>(inFlight);
            inFlight.clear();
            Collections.shuffle(arriving, random);
            arriving.forEach(Runnable::run);
        }
    }

    /** Each second, three jobs start and those of the second before end. Every tenth fails. */
    private void sweep(int first, int count) {
        for (int job = first; job < first + count + 3; job++) {
            if (job < first + count) {
                ws1.grant(ws1.queue(1_000 + job, "job" + job + ".py"), job % 4);
            }
            if (job >= first + 3) {
                ws1.exit(1_000 + job - 3, (job - 3) % 10 == 0 ? 256 : 0);
            }
            pass(job % 3 == 0 ? 1 : 0);
        }
    }

    private static List<String> list(TestNode node) {
        return node.tracker.all(Duration.ofDays(30)).stream()
                .map(status -> String.join(
                        " ",
                        status.job().id(),
                        status.job().shortId(),
                        status.job().name(),
                        status.state().key(),
                        status.resultText(),
                        status.job().start() + " " + status.end()))
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"1, 0.1", "2, 0.3", "3, 0.5"})
    void bothNodesListTheSameAfterLossAndRestarts(int seed, double lost) {
        random = new Random(seed);
        loss = lost;
        sweep(0, 60);
        pass(1);
        ws1.startServer();
        sweep(60, 60);
        ws2.startServer();
        pass(60);

        assertThat(list(ws2)).hasSize(120).isEqualTo(list(ws1));
        assertThat(list(ws2))
                .filteredOn(job -> job.contains("failed exit code 1"))
                .hasSize(12);
    }

    @Test
    void nodeCatchesUpAfterANightOfflineAndThenSendsNothing() {
        ws1.grant(ws1.queue(999, "night.py"), 0);
        pass(3);
        loss = 1;
        ws1.exit(999, 11);
        sweep(0, 30);
        pass(1);
        second += 40_000;
        loss = 0;
        pass(12);
        assertThat(list(ws2)).hasSize(31).isEqualTo(list(ws1));
        assertThat(ws2.tracker.all()).as("the last hour").isEmpty();

        ws1.grant(ws1.queue(998, "day.py"), 0);
        ws1.start(0, 998);
        pass(5);
        packets = 0;
        pass(300);
        assertThat(packets).isZero();
    }

    @Test
    void largeBatchArrivesWithoutAHeartbeat() {
        pass(3);
        for (int job = 0; job < 300; job++) {
            ws1.queue(1_000 + job, "job.py");
        }
        for (int tick = 0; tick < 3; tick++) {
            ws1.exchange.tick(ws1.now());
            ws2.exchange.tick(ws2.now());
            while (!inFlight.isEmpty()) {
                inFlight.removeFirst().run();
            }
        }
        assertThat(ws2.tracker.records(Instant.MIN, _ -> true)).hasSize(300);
    }

    @Test
    void commandLineStaysOnItsNode() {
        ws1.queue(999, "train.py");
        pass(3);

        assertThat(ws1.tracker
                        .all()
                        .getFirst()
                        .job()
                        .parts()
                        .getFirst()
                        .record()
                        .command())
                .isNotNull();
        assertThat(ws2.tracker
                        .all()
                        .getFirst()
                        .job()
                        .parts()
                        .getFirst()
                        .record()
                        .command())
                .isNull();
    }

    @Test
    void jobIsListedOnceWhileItsNodeIsDowngradedAndUpgraded() {
        ws1.start(0, 101);
        for (boolean isLegacy : List.of(false, true, false)) {
            ws1.isLegacy = isLegacy;
            pass(15);
            assertThat(ws2.tracker.all())
                    .singleElement()
                    .extracting(status -> status.job().shortId())
                    .isEqualTo(isLegacy ? "" : "ws1/1");
        }
    }

    @Test
    void invalidPacketsAreIgnored() {
        sweep(0, 3);
        for (int i = 0; i < 200; i++) {
            byte[] bytes = new byte[1 + random.nextInt(GossipNode.MAX_DIRECT_BYTES)];
            random.nextBytes(bytes);
            ws2.exchange.onMessage(ws1.id, Payload.of(bytes), ws2.now());
        }
        pass(3);

        assertThat(list(ws2)).hasSize(3).isEqualTo(list(ws1));
    }
}
