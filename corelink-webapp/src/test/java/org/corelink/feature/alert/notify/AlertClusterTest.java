package org.corelink.feature.alert.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.corelink.feature.alert.notify.AlertCluster.Node;
import org.corelink.feature.alert.notify.AlertCluster.Sent;
import org.corelink.feature.alert.rule.Outages;
import org.corelink.node.alert.AlertCopy;
import org.corelink.testing.Seeds;
import org.junit.jupiter.api.Test;

/** Exactly one console sends, nothing is sent twice, and everything that was sent is cleared. */
class AlertClusterTest {
    private static final Duration CALM = Duration.ofMinutes(18);
    private static final Duration LONG = Duration.ofMinutes(5);

    @Test
    void disturbedClustersSendEachAlertOnceAndClearIt() {
        checkSeeds(0, 5);
    }

    @Test
    void theSameHoldsForManySeeds() {
        checkSeeds(5, 250);
    }

    private static void checkSeeds(long from, long to) {
        Seeds.check(AlertClusterTest.class, from, to, AlertClusterTest::run);
    }

    /** Without messages, the scenarios would check nothing. */
    @Test
    void scenariosSendMessages() {
        assertThat(LongStream.range(0, 5).map(AlertClusterTest::run).sum()).isGreaterThan(5);
    }

    /** The second channel failed while the sender changed or was restarted. */
    @Test
    void aChannelThatWorksAgainGetsTheEndsThatItMissed() {
        LongStream.of(148, 533, 1_000_234, 1_000_956, 20_808_475).forEach(AlertClusterTest::run);
    }

    private static int run(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        AlertCluster cluster = new AlertCluster(random, random.nextInt(4, 15), random.nextInt(1, 4));
        cluster.run(Duration.ofMinutes(1));
        int disturbances = random.nextInt(3, 12);
        // While only one channel fails, it misses messages that are outdated when it works again.
        boolean together = random.nextBoolean();
        for (int i = 0; i < disturbances; i++) {
            disturb(cluster, random);
            cluster.otherWorks = together ? cluster.channelWorks : cluster.otherWorks;
            cluster.run(Duration.ofSeconds(random.nextInt(2, random.nextBoolean() ? 30 : 600)));
        }
        calm(cluster);
        String name = "seed " + seed + ": " + cluster.sent;
        if (together) {
            assertThat(cluster.repeated()).as(name).isEmpty();
        }
        assertThat(cluster.open()).as(name).isEmpty();
        int before = cluster.sent.size();
        Node victim = cluster.nodes.get(random.nextInt(cluster.nodes.size()));
        boolean last = victim.hasFile
                && cluster.nodes.stream().filter(node -> node.hasFile).count() == 1;
        if (!last) {
            crashAndReturn(cluster, victim, name, before);
        }
        return before;
    }

    private static void crashAndReturn(AlertCluster cluster, Node victim, String name, int before) {
        victim.stop(false);
        cluster.run(Duration.ofSeconds(130));
        assertThat(linesAfter(before, cluster)).as(name).singleElement().satisfies(line -> {
            assertThat(line.open()).isTrue();
            assertThat(line.subject().node()).isEqualTo(victim.id);
        });
        victim.start();
        cluster.run(Duration.ofSeconds(90));
        assertThat(linesAfter(before + 1, cluster))
                .as(name)
                .singleElement()
                .satisfies(line -> assertThat(line.open()).isFalse());
    }

    private static List<Sent> linesAfter(int before, AlertCluster cluster) {
        return cluster.sent.subList(before, cluster.sent.size());
    }

    private static void disturb(AlertCluster cluster, SplittableRandom random) {
        Node node = cluster.nodes.get(random.nextInt(cluster.nodes.size()));
        switch (random.nextInt(10)) {
            case 0, 1 -> crashOrStart(node);
            case 2 -> {
                if (node.up) {
                    node.stop(true);
                } else {
                    node.start();
                }
            }
            case 3, 4 -> node.hot = !node.hot;
            case 5 -> {
                int parts = random.nextInt(1, 3);
                cluster.nodes.forEach(each -> each.part = random.nextInt(parts));
                if (random.nextInt(5) == 0) {
                    cluster.run(Duration.ofMinutes(random.nextInt(60)));
                }
            }
            case 6 -> node.copy = new AlertCopy(random.nextInt(), cluster.now().time());
            case 7 -> cluster.channelWorks = !cluster.channelWorks;
            case 8 -> cluster.otherWorks = !cluster.otherWorks;
            default ->
                cluster.nodes.forEach(each -> {
                    if (random.nextBoolean()) {
                        crashOrStart(each);
                    }
                });
        }
    }

    private static void crashOrStart(Node node) {
        if (node.up) {
            node.stop(false);
        } else {
            node.start();
        }
    }

    private static void calm(AlertCluster cluster) {
        cluster.channelWorks = true;
        cluster.otherWorks = true;
        cluster.nodes.forEach(node -> {
            node.part = 0;
            node.hot = false;
            if (!node.up) {
                node.start();
            }
        });
        cluster.run(CALM);
    }

    @Test
    void manyNodesThatFailInAMinuteAreOneMessageAlsoForTheNextSender() {
        AlertCluster cluster = new AlertCluster(new SplittableRandom(1), 254, 3);
        cluster.run(Duration.ofMinutes(1));
        for (int i = 0; i < 84; i++) {
            cluster.nodes.get(100 + i).stop(false);
            cluster.run(Duration.ofSeconds(i % 3 == 0 ? 2 : 0));
        }
        cluster.run(Duration.ofSeconds(130));
        assertThat(cluster.sent).singleElement().satisfies(line -> {
            assertThat(line.subject()).isEqualTo(Outages.MANY);
            line.by().stop(true);
        });
        cluster.run(LONG);
        assertThat(cluster.sent).hasSize(1);
        // Two nodes remain missing, and are reported by their names.
        for (int i = 2; i < 84; i++) {
            cluster.nodes.get(100 + i).start();
        }
        cluster.run(LONG);
        assertThat(cluster.sent).hasSize(4);
        assertThat(cluster.open()).hasSize(2).doesNotContain(Outages.MANY);
        cluster.nodes.get(100).start();
        cluster.nodes.get(101).start();
        cluster.run(LONG);
        assertThat(cluster.open()).isEmpty();
        assertThat(cluster.repeated()).isEmpty();
    }

    @Test
    void nodesThatAreRestartedOneAfterTheOtherCauseNoMessage() {
        AlertCluster cluster = new AlertCluster(new SplittableRandom(2), 254, 3);
        cluster.run(Duration.ofMinutes(1));
        for (Node node : cluster.nodes) {
            node.stop(true);
            cluster.run(Duration.ofSeconds(6));
            node.start();
        }
        cluster.run(LONG);
        assertThat(cluster.sent).isEmpty();
    }

    @Test
    void theNextSenderTakesOverWithinSecondsRepeatsNothingAndClearsAll() {
        for (int copies = 1; copies <= 3; copies++) {
            AlertCluster cluster = new AlertCluster(new SplittableRandom(3), 10, copies);
            for (int i = 0; i < 5; i++) {
                cluster.nodes.get(3 + i).hot = true;
            }
            cluster.run(Duration.ofMinutes(7));
            assertThat(cluster.sent).hasSize(5);
            Node sender = cluster.sent.getFirst().by();
            sender.stop(false);
            if (copies == 1) {
                cluster.run(Duration.ofMinutes(1));
                sender.start();
            } else {
                cluster.nodes.get(9).hot = true;
            }
            cluster.run(Duration.ofMinutes(6));
            assertThat(cluster.sent).hasSize(copies == 1 ? 5 : 7);
            cluster.nodes.forEach(node -> node.hot = false);
            if (!sender.up) {
                sender.start();
            }
            cluster.run(CALM);
            assertThat(cluster.open()).isEmpty();
            assertThat(cluster.repeated()).isEmpty();
        }
    }

    @Test
    void ofAPartitionOnlyTheLargerPartReportsTheOther() {
        AlertCluster cluster = new AlertCluster(new SplittableRandom(4), 9, 9);
        cluster.run(Duration.ofMinutes(1));
        cluster.nodes.subList(0, 3).forEach(node -> node.part = 1);
        cluster.run(LONG);
        assertThat(cluster.sent)
                .singleElement()
                .satisfies(line -> assertThat(line.by().part).isZero());
        cluster.nodes.forEach(node -> node.part = 0);
        cluster.run(LONG);
        assertThat(cluster.sent).hasSize(2);
        assertThat(cluster.open()).isEmpty();
    }

    @Test
    void aChannelThatFailsForTenMinutesGetsOneMessageInTheEnd() {
        AlertCluster cluster = new AlertCluster(new SplittableRandom(5), 10, 2);
        cluster.run(Duration.ofMinutes(1));
        cluster.channelWorks = false;
        cluster.otherWorks = false;
        cluster.nodes.get(5).stop(false);
        cluster.run(Duration.ofMinutes(12));
        assertThat(cluster.sent).isEmpty();
        cluster.channelWorks = true;
        cluster.run(LONG);
        assertThat(cluster.sent)
                .singleElement()
                .satisfies(line -> assertThat(line.open()).isTrue());
    }

    @Test
    void aMessageThatNoChannelAcceptedIsSentAfterARestartOfTheOnlySender() {
        AlertCluster cluster = new AlertCluster(new SplittableRandom(6), 10, 1);
        Node sender = cluster.nodes.getFirst();
        Node victim = cluster.nodes.get(5);
        cluster.run(Duration.ofMinutes(1));
        cluster.channelWorks = false;
        cluster.otherWorks = false;
        victim.stop(false);
        cluster.run(Duration.ofMinutes(3));
        sender.stop(false);
        cluster.run(Duration.ofSeconds(10));
        sender.start();
        victim.start();
        cluster.run(Duration.ofMinutes(3));
        assertThat(cluster.sent).isEmpty();
        cluster.channelWorks = true;
        cluster.run(LONG);
        assertThat(cluster.sent)
                .extracting(line -> line.subject().node() + " " + line.open())
                .containsExactly(victim.id + " true", victim.id + " false");
    }

    /** A channel has the message, and a second channel fails when the sender dies. */
    @Test
    void theNextSenderKnowsWhatAChannelMisses() {
        AlertCluster cluster = new AlertCluster(new SplittableRandom(7), 10, 2);
        cluster.run(Duration.ofMinutes(1));
        cluster.otherWorks = false;
        cluster.nodes.get(5).stop(false);
        cluster.run(Duration.ofMinutes(3));
        assertThat(cluster.sent).hasSize(1);
        cluster.sent.getFirst().by().stop(true);
        cluster.run(Duration.ofMinutes(2));
        cluster.otherWorks = true;
        cluster.run(Duration.ofMinutes(10));
        assertThat(cluster.sent).hasSize(1);
        assertThat(cluster.others).singleElement().satisfies(line -> {
            assertThat(line.subject().node()).isEqualTo(cluster.nodes.get(5).id);
            assertThat(line.by()).isNotEqualTo(cluster.sent.getFirst().by());
        });
        cluster.nodes.get(5).start();
        cluster.run(Duration.ofMinutes(10));
        assertThat(cluster.others).hasSize(2);
    }

    /** As {@link PartitionIT}, without real channels. */
    @Test
    void aChannelThatRefusesAllMessagesChangesNothingForTheOther() {
        AlertCluster cluster = new AlertCluster(new SplittableRandom(0), 3, 3);
        cluster.channels = delivery -> cluster.isFirst(delivery) ? Response.accepted("") : Response.refused("HTTP 400");
        cluster.run(Duration.ofMinutes(1));
        cluster.nodes.getFirst().hot = true;
        cluster.run(Duration.ofMinutes(8));
        Node sender = cluster.sent.getFirst().by();
        sender.part = 1;
        cluster.run(Duration.ofMinutes(8));
        sender.part = 0;
        cluster.run(CALM);
        cluster.nodes.getFirst().hot = false;
        cluster.run(CALM);
        assertThat(cluster.sent)
                .extracting(line -> line.subject().rule() + " " + line.open())
                .containsExactly("heat true", "down true", "down false", "heat false");
    }

    /** The sender has stored the message for the channel that failed, and returns after another has sent it. */
    @Test
    void aSenderThatReturnsRepeatsNothing() {
        AlertCluster cluster = new AlertCluster(new SplittableRandom(8), 10, 2);
        cluster.run(Duration.ofMinutes(1));
        cluster.otherWorks = false;
        cluster.nodes.get(5).stop(false);
        cluster.run(Duration.ofMinutes(3));
        Node sender = cluster.sent.getFirst().by();
        sender.stop(false);
        cluster.run(Duration.ofSeconds(30));
        cluster.otherWorks = true;
        cluster.run(Duration.ofMinutes(1));
        assertThat(cluster.others).hasSize(1);
        sender.start();
        cluster.run(Duration.ofMinutes(20));
        assertThat(cluster.others).hasSize(1);
        assertThat(cluster.sent).hasSize(1);
    }
}
