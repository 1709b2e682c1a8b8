package org.corelink.job.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.corelink.job.JobChange;
import org.corelink.job.JobOptions;
import org.corelink.job.JobRecord;
import org.corelink.job.QueueOrder;
import org.corelink.job.queue.QueueEffect.Outcome;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.reservation.Reservations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code --first} and {@code edit}, on a node with one GPU. */
class FirstJobTest {
    private static final Instant BOOT = Instant.parse("2026-12-20T12:00:00Z");
    private static final List<String> USERS = List.of("anna", "ben", "chen");

    private static final class Node {
        final List<Long> starts = new ArrayList<>();
        final TestQueue queue;
        Duration uptime = Duration.ofHours(1);

        Node(QueueOrder order) {
            queue = new TestQueue(order, () -> new Moment(BOOT.plus(uptime), uptime));
        }

        long submit(String user, boolean goesFirst) {
            uptime = uptime.plusSeconds(1);
            queue.options = JobOptions.NONE.withFirst(goesFirst ? uptime.toMillis() : 0);
            QueueClient runner = QueueClient.runner(USERS.indexOf(user), null);
            return queue.add(new GpuRequest(runner, user, "train.py", 1, _ -> true, null, uptime, null), "/", null);
        }

        void putFirst(long number) {
            queue.on(new QueueEvent.Edit(0, number, new JobChange(uptime.toMillis() + 1, false, null)));
        }

        /** Runs the next job to its end. The GPU is only given out meanwhile. */
        void runNext() {
            USERS.forEach(user -> queue.on(new QueueEvent.Contact(
                    QueueClient.runner(USERS.indexOf(user), null), QueueClient.Presence.CONNECTED, "")));
            sample(true);
            QueueEffect.Offer offer = queue.offers.poll();
            if (offer != null) {
                RunningProcess process =
                        new RunningProcess(offer.number(), offer.client().uid(), offer.number());
                queue.on(new QueueEvent.Claim(offer.number(), offer.file(), process, null, false));
                starts.add(offer.number());
                sample(false);
                queue.on(new QueueEvent.Exit(process));
            }
            sample(false);
            queue.on(new QueueEvent.Tick());
        }

        private void sample(boolean isOpen) {
            uptime = uptime.plusSeconds(1);
            queue.on(new QueueEvent.Sample(
                    List.of(GpuAssignmentTest.gpu(0)), uptime, new Reservations(List.of()), List.of(), null, isOpen));
        }

        JobRecord job(long number) {
            return Objects.requireNonNull(queue.records.find(number));
        }

        List<String> turns() {
            return starts.stream().map(number -> job(number).labels().user()).toList();
        }
    }

    @ParameterizedTest
    @EnumSource
    void usersTakeTheSameTurnsAsWithoutIt(QueueOrder order) {
        int reordered = 0;
        for (int seed = 0; seed < 100; seed++) {
            Node plain = new Node(order);
            Node changed = new Node(order);
            Random random = new Random(seed);
            for (int step = 0; step < 60; step++) {
                act(random, plain, changed);
            }
            assertThat(changed.turns()).as("seed %d", seed).isNotEmpty().isEqualTo(plain.turns());
            reordered += changed.starts.equals(plain.starts) ? 0 : 1;
        }
        assertThat(reordered).isGreaterThan(80);
    }

    private static void act(Random random, Node plain, Node changed) {
        int choice = random.nextInt(20);
        if (choice < 10) {
            String user = USERS.get(random.nextInt(USERS.size()));
            plain.submit(user, false);
            changed.submit(user, random.nextInt(3) == 0);
        } else if (choice < 17) {
            plain.runNext();
            changed.runNext();
        } else if (choice < 19) {
            changed.putFirst(1 + random.nextInt(30));
        } else {
            plain.queue.restart(List.of());
            changed.queue.restart(List.of());
        }
    }

    @ParameterizedTest
    @EnumSource
    void latestGoesFirstAlsoAfterARestart(QueueOrder order) {
        Node node = new Node(order);
        List.of(false, false, true, false).forEach(goesFirst -> node.submit("anna", goesFirst));
        node.putFirst(2);
        node.queue.restart(List.of());

        while (!node.queue.line().isEmpty()) {
            node.runNext();
        }

        assertThat(node.starts).containsExactly(2L, 3L, 1L, 4L);
    }

    @Test
    void jobsOfABatchAreListedInTheirOrder() {
        Node node = new Node(QueueOrder.FAIR);
        long first = node.submit("anna", false);
        node.uptime = node.uptime.minusMillis(1_003);
        long second = node.submit("anna", false);

        assertThat(node.job(second).submitted())
                .isAfterOrEqualTo(node.job(first).submitted());
    }

    @Test
    void changedLimitSurvivesARestartAndOnlyQueuedJobsChange() {
        Node node = new Node(QueueOrder.FAIR);
        long number = node.submit("anna", false);
        node.queue.on(new QueueEvent.Edit(0, number, JobChange.parse(0, "12h")));
        node.queue.restart(List.of());
        node.runNext();

        node.queue.on(new QueueEvent.Edit(0, number, JobChange.parse(0, "none")));

        assertThat(node.queue.replies.getLast().outcome()).isEqualTo(Outcome.CONFLICT);
        assertThat(node.job(number).labels().options().timeLimit()).isEqualTo(Duration.ofHours(12));
    }
}
