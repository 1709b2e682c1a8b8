package org.corelink.feature.alert.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.feature.alert.notify.Outbox.Delivery;
import org.corelink.feature.alert.notify.Response.Verdict;
import org.corelink.feature.alert.notify.WaitingMessage.Stored;
import org.corelink.feature.alert.rule.Alert;
import org.corelink.feature.alert.rule.Alert.Phase;
import org.corelink.feature.alert.rule.AlertRecords;
import org.corelink.feature.alert.rule.AlertSubject;
import org.corelink.feature.alert.rule.BuiltInRules;
import org.corelink.gossip.NodeId;
import org.junit.jupiter.api.Test;

/** One message never blocks the next. */
class OutboxTest {
    private static final Instant BEGIN = Instant.parse("2026-12-20T12:00:00Z");
    private static final Channel NTFY = channel("gpus");
    private static final Channel OTHER = channel("other");

    private final AlertRecords records = new AlertRecords();
    private final Outbox outbox = new Outbox(records);
    private final MessagePlanner sender = new MessagePlanner(records, outbox);

    /** Each attempt, such as {@code "ws7 down"}. */
    private final List<String> attempts = new ArrayList<>();

    private int time;

    private static Channel channel(String topic) {
        return new Channel(Channel.Type.NTFY, List.of("https://ntfy.lab.example/" + topic), Map.of());
    }

    private Moment now() {
        return new Moment(BEGIN.plusSeconds(time), Duration.ofSeconds(time).toNanos());
    }

    private static Alert alert(String host, Phase phase) {
        AlertSubject subject = new AlertSubject("down", new NodeId(host), null);
        return new Alert(subject, host, phase == Phase.ACTIVE ? "down" : "up", BEGIN, phase, Duration.ZERO, null);
    }

    private void add(String host, Phase phase, Channel... channels) {
        outbox.add(List.of(alert(host, phase)), List.of(channels), now());
    }

    private void run(Duration duration, Function<String, Response> channel) {
        for (int end = time + (int) duration.toSeconds(); time < end; time += 2) {
            for (Delivery delivery : outbox.due(List.of(NTFY, OTHER), now().nanos())) {
                Alert alert = delivery.alerts().getFirst();
                attempts.add(alert.host() + " " + alert.text());
                outbox.onResult(delivery, channel.apply(alert.host()), now());
            }
        }
    }

    @Test
    void aRefusedMessageIsTriedOnceAndTheNextArrivesAtOnce() {
        add("long", Phase.ACTIVE, NTFY);
        add("ws7", Phase.ACTIVE, NTFY);
        run(Duration.ofDays(1), host -> host.equals("long") ? Response.refused("HTTP 413") : Response.accepted(""));
        assertThat(attempts).containsExactly("long down", "ws7 down");
    }

    @Test
    void aMessageThatAlwaysFailsLetsTheOthersPass() {
        add("broken", Phase.ACTIVE, NTFY);
        Function<String, Response> receiver =
                host -> host.equals("broken") ? Response.failed("HTTP 500") : Response.accepted("");
        run(Duration.ofHours(1), receiver);
        attempts.clear();
        add("ws7", Phase.ACTIVE, NTFY);
        run(Duration.ofSeconds(4), receiver);
        assertThat(attempts).startsWith("ws7 down");
    }

    @Test
    void anEndNeverArrivesBeforeItsBegin() {
        add("ws7", Phase.ACTIVE, NTFY);
        run(Duration.ofMinutes(10), _ -> Response.failed("HTTP 503"));
        add("ws7", Phase.OVER, NTFY);
        run(Duration.ofMinutes(10), _ -> Response.failed("HTTP 503"));
        assertThat(attempts).doesNotContain("ws7 up");
        run(Duration.ofMinutes(10), _ -> Response.accepted(""));
        assertThat(attempts).endsWith("ws7 down", "ws7 up");
    }

    @Test
    void aReceiverThatNeverAnswersGetsFewRepetitionsAndAllMessages() {
        for (String host : List.of("a", "b", "c")) {
            add(host, Phase.ACTIVE, NTFY);
        }
        run(Duration.ofDays(1), _ -> Response.unanswered(Duration.ofMinutes(1)));
        assertThat(attempts).startsWith("a down", "b down", "c down").hasSizeBetween(30, 60);
    }

    @Test
    void aRateLimitHoldsBackTheWholeChannelAsLongAsItSays() {
        add("a", Phase.ACTIVE, NTFY);
        add("b", Phase.ACTIVE, NTFY);
        Response slowDown = new Response(Verdict.FAILED, "HTTP 429", Duration.ofMinutes(20), List.of());
        run(Duration.ofMinutes(20), _ -> slowDown);
        assertThat(attempts).containsExactly("a down");
        run(Duration.ofSeconds(10), _ -> Response.accepted(""));
        assertThat(attempts).containsExactly("a down", "b down", "a down");
    }

    @Test
    void anAlertThatAllChannelsRefuseIsTriedAgainLater() {
        AlertSettings settings = new AlertSettings("lab", BuiltInRules.ALL, java.util.Set.of(), null, List.of(NTFY));
        int messages = 0;
        for (; time < Duration.ofHours(2).toSeconds(); time += 2) {
            List<Alert> message = sender.look(List.of(alert("ws7", Phase.ACTIVE)), settings, true, now());
            if (!message.isEmpty()) {
                outbox.add(message, List.of(NTFY), now());
                messages++;
            }
            outbox.due(List.of(NTFY), now().nanos())
                    .forEach(delivery -> outbox.onResult(delivery, Response.refused("HTTP 404"), now()));
        }
        assertThat(messages).isEqualTo(4);
    }

    @Test
    void someRecipientsOfMailGetItLater() {
        Channel mail = new Channel(Channel.Type.MAIL, List.of("a@lab.example", "b@b.example"), Map.of());
        outbox.add(List.of(alert("ws7", Phase.ACTIVE)), List.of(mail), now());
        List<List<String>> recipients = new ArrayList<>();
        for (; time < 600; time += 2) {
            for (Delivery delivery : outbox.due(List.of(mail), now().nanos())) {
                recipients.add(delivery.target().arguments());
                assertThat(delivery.target().from()).isEqualTo("corelink@lab.example");
                Response later = new Response(Verdict.PARTLY_ACCEPTED, "", Duration.ZERO, List.of("b@b.example"));
                outbox.onResult(delivery, recipients.size() == 1 ? later : Response.accepted(""), now());
            }
        }
        assertThat(recipients).containsExactly(mail.arguments(), List.of("b@b.example"));
    }

    /** After a failure and on another console, a webhook gets only the parts of a large message that it misses. */
    @Test
    void aWebhookGetsEachPartOnce() {
        Channel webhook = new Channel(Channel.Type.WEBHOOK, List.of("https://hooks.lab.example/gpus"), Map.of());
        List<Alert> alerts = IntStream.range(0, 250)
                .mapToObj(node -> alert("ws" + node, Phase.ACTIVE))
                .toList();
        outbox.add(alerts, List.of(webhook, NTFY), now());
        List<Alert> received = new ArrayList<>();
        deliver(outbox, webhook, received, 1);
        assertThat(received).hasSize(100);

        Outbox restarted = new Outbox(records);
        outbox.toStore().forEach(restarted::restore);
        List<Alert> afterRestart = new ArrayList<>(received);
        deliver(restarted, webhook, afterRestart, 9);
        assertThat(afterRestart).containsExactlyElementsOf(alerts);

        outbox.withdraw(now());
        Outbox successor = new Outbox(records);
        successor.addMissed(webhook, sender.missed(webhook, alerts, now()), now());
        deliver(successor, webhook, received, 9);
        assertThat(received).containsExactlyElementsOf(alerts);
    }

    /** Records of an earlier message do not remove unsent alerts. */
    @Test
    void aMessageThatWaitsForItsFirstAttemptSurvivesARestart() {
        add("a", Phase.ACTIVE, NTFY, OTHER);
        run(Duration.ofSeconds(2), _ -> Response.accepted(""));
        records.setMissed(OTHER.hash(), alert("a", Phase.ACTIVE).subject().hash(), true, now());
        Outbox restarted = new Outbox(records);
        restarted.restore(new Stored(
                List.of(alert("a", Phase.OVER), alert("b", Phase.ACTIVE)), now().time(), true, List.of(OTHER.hash())));
        restarted.dropOldNews();
        assertThat(restarted.due(List.of(OTHER), now().nanos()))
                .singleElement()
                .satisfies(delivery -> assertThat(delivery.alerts()).hasSize(2));
    }

    /** The webhook accepts so many parts, and fails from then on. */
    private void deliver(Outbox console, Channel webhook, List<Alert> received, int parts) {
        int accepted = 0;
        for (int end = time + 60; time < end; time += 2) {
            for (Delivery delivery : console.due(List.of(webhook, NTFY), now().nanos())) {
                boolean isAccepted = delivery.channel().equals(NTFY) || accepted++ < parts;
                if (isAccepted && delivery.channel().equals(webhook)) {
                    received.addAll(delivery.alerts());
                }
                console.onResult(delivery, isAccepted ? Response.accepted("") : Response.failed("HTTP 503"), now());
            }
        }
    }
}
