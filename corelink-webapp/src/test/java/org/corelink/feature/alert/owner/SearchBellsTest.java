package org.corelink.feature.alert.owner;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.PeopleTest;
import org.corelink.cluster.Views;
import org.corelink.feature.alert.owner.PersonalMessages.Personal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SearchBellsTest {
    private static final Instant START = Instant.parse("2026-12-21T01:00:00Z");
    private static final ClusterView VIEW = Views.view(1, PeopleTest.node("ws7", null, "anna", "ben"));

    @TempDir
    Path data;

    private static Moment after(int seconds) {
        return new Moment(
                START.plusSeconds(seconds), Duration.ofSeconds(seconds).toNanos());
    }

    @Test
    void firstResultIsReportedOnceUnlessAPageHasReportedIt() {
        SearchBells bells = new SearchBells(data);
        bells.ring("anna", "node:ws7", true, after(0));
        bells.ring("ben", "node:ws7", true, after(0));
        assertThat(bells.look(Views.view(1), after(10))).isEmpty();
        assertThat(bells.look(VIEW, after(20))).isEmpty();
        assertThat(bells.rings("ben", "node:ws7")).isTrue();
        bells.ring("ben", "node:ws7", false, after(25));
        assertThat(bells.rings("ben", "node:ws7")).isFalse();
        assertThat(bells.look(VIEW, after(90))).isEmpty();
        List<Personal> messages = bells.look(VIEW, after(95));
        assertThat(messages).extracting(Personal::user).containsExactly("anna");
        assertThat(messages.getFirst().text()).startsWith("\"node:ws7\" now matches GPU 0 on ws7");
        assertThat(messages.getFirst().page()).isEqualTo("?view=gpus&q=node%3Aws7");
        bells.onSent(messages.getFirst());
        assertThat(bells.look(VIEW, after(200))).isEmpty();
    }

    @Test
    void eachUserHasTheirOwnListAndLimit() {
        SearchBells bells = new SearchBells(data);
        for (int i = 0; i <= SearchBells.MAX_PER_USER; i++) {
            bells.ring("anna", "node:ws" + i, true, after(i));
        }
        bells.ring("ben", " two  h100 ", true, after(30));
        assertThat(bells.watchedBy("anna")).hasSize(SearchBells.MAX_PER_USER).startsWith("node:ws19");
        assertThat(bells.hasRoom("anna", "free")).isFalse();
        assertThat(bells.hasRoom("anna", "node:ws0")).isTrue();
        assertThat(bells.watchedBy("ben")).containsExactly("two h100");
    }

    @Test
    void resultThatEndsBeforeTheMessageIsNotReported() {
        SearchBells bells = new SearchBells(data);
        bells.ring("anna", "node:ws7", true, after(0));
        bells.look(VIEW, after(10));
        bells.look(Views.view(1), after(20));
        assertThat(bells.look(VIEW, after(90))).isEmpty();
        assertThat(bells.look(VIEW, after(165))).hasSize(1);
    }

    @Test
    void searchesSurviveARestartForAMonth() {
        new SearchBells(data).ring("anna", "node:ws7", true, after(0));
        SearchBells next = new SearchBells(data);
        next.look(VIEW, after(0));
        assertThat(next.look(VIEW, after(75))).hasSize(1);
        assertThat(next.look(VIEW, after(31 * 24 * 3_600))).isEmpty();
        assertThat(new SearchBells(data).look(VIEW, after(30))).isEmpty();
    }
}
