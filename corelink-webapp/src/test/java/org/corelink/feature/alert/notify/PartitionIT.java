package org.corelink.feature.alert.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.corelink.feature.alert.notify.AlertCluster.Node;
import org.corelink.feature.alert.notify.Outbox.Delivery;
import org.corelink.feature.alert.rule.Outage;
import org.corelink.shared.tls.TrustedServers;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three simulated consoles send to real channels, also while a partition separates them. */
class PartitionIT {
    private static final Duration LONG = Duration.ofMinutes(8);

    @TempDir
    Path folder;

    private static Response send(ChannelClient client, Delivery delivery) {
        Notification message = Notification.of(delivery.alerts(), Outage.SOURCE, Map.of(), ZoneOffset.UTC);
        try {
            return client.send(delivery.channel(), message);
        } catch (InterruptedException e) {
            throw new AssertionError("a channel", e);
        }
    }

    /** @param slow seconds until a channel answers */
    @ParameterizedTest
    @ValueSource(ints = {0, 20})
    void eachChannelGetsEachMessageOnceDespiteAPartition(int slow) throws IOException {
        try (TestChannel good = new TestChannel(204);
                TestChannel refusing = new TestChannel(400);
                TestChannel late = new TestChannel(204)) {
            List<Channel> channels = List.of(good.channel(), refusing.channel(), late.channel());
            ChannelClient client = new ChannelClient(folder, TrustedServers.ofThisHost(), Duration.ofMinutes(1));
            AlertCluster cluster = new AlertCluster(new SplittableRandom(slow), 3, 3, channels);
            cluster.channels = delivery -> send(client, delivery);
            cluster.delays.put(late.channel(), slow);
            cluster.run(Duration.ofMinutes(1));
            Node hot = cluster.nodes.getFirst();
            hot.hot = true;
            cluster.run(LONG);
            Node sender = cluster.sent.getFirst().by();
            sender.part = 1;
            cluster.run(LONG);
            sender.part = 0;
            cluster.run(LONG);
            hot.hot = false;
            cluster.run(LONG.multipliedBy(2));
            assertThat(List.of(good, refusing, late))
                    .allSatisfy(channel -> assertThat(channel.alerts())
                            .containsExactly(
                                    hot + " heat active",
                                    sender + " down active",
                                    sender + " down over",
                                    hot + " heat over"));
        }
    }
}
