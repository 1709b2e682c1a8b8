package org.corelink.feature.alert.rule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.corelink.cluster.Views;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.corelink.feature.alert.ProblemExamples;
import org.corelink.feature.alert.notify.AlertCluster;
import org.corelink.feature.alert.notify.AlertCluster.Console;
import org.corelink.feature.alert.notify.AlertCluster.Node;
import org.corelink.feature.alert.notify.AlertCluster.Sent;
import org.corelink.gossip.MemberState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each problem ends after its repair, and its end is sent once, whatever was off meanwhile. */
class ProblemEndTest {
    private static final Duration END = Duration.ofMinutes(10).plusSeconds(30);
    private static final Duration SHORT = Duration.ofMinutes(1);

    /** All rules, without long waits. */
    private static final List<AlertRule> RULES = BuiltInRules.ALL.stream()
            .map(rule -> rule.isEvent() || rule.name().equals(BuiltInRules.DOWN)
                    ? rule
                    : new AlertRule(rule.name(), rule.meaning(), rule.delays().with(SHORT), rule.check()))
            .toList();

    private static final AlertRule OF_USER = CustomRule.of("warm", "temp>83", SHORT);

    /** What is off for some time. */
    enum Off {
        NOTHING,
        NODE_STOPPED,
        NODE_CRASHED,
        NODE_FOR_LONG,
        ALL,
        CONSOLES,
        SENDER,
        CHANNEL
    }

    private record Course(ProblemKind kind, AlertCluster cluster, Node victim) {
        Course(ProblemKind kind) {
            this(kind, RULES);
        }

        Course(ProblemKind kind, List<AlertRule> rules) {
            this(kind, AlertCluster.withRules(new SplittableRandom(1), 4, 2, rules));
        }

        private Course(ProblemKind kind, AlertCluster cluster) {
            this(kind, cluster, cluster.nodes.getLast());
        }

        void begin() {
            victim.shown = ProblemExamples.FIRST.state();
            cluster.run(SHORT);
            switch (kind) {
                case DOWN -> victim.stop(false);
                case STALE -> {
                    victim.silent = MemberState.STALE;
                    victim.stop(false);
                }
                case SUSPECT -> victim.present = MemberState.SUSPECT;
                case NAME_TAKEN -> victim.name = cluster.nodes.get(2).name;
                default -> {
                    victim.shown = ProblemExamples.of(kind).state();
                    victim.found = ProblemExamples.compared(kind).values().stream()
                            .flatMap(List::stream)
                            .toList();
                }
            }
            Duration event = Objects.requireNonNullElse(kind.delays().event(), Duration.ZERO);
            cluster.run(event.plus(isSilent() ? SHORT.multipliedBy(3) : SHORT.multipliedBy(2)));
            assertThat(consoles())
                    .anyMatch(console -> problems(console).stream().anyMatch(problem -> problem.kind() == kind));
        }

        private boolean isSilent() {
            return kind == ProblemKind.DOWN || kind == ProblemKind.STALE;
        }

        void repair() {
            victim.shown = ProblemExamples.FIRST.state();
            victim.found = List.of();
            victim.present = MemberState.ONLINE;
            victim.name = victim.id.value();
            if (isSilent()) {
                victim.start();
            }
        }

        void pause(Off off) {
            Node sender = cluster.sent.isEmpty()
                    ? cluster.nodes.getFirst()
                    : cluster.sent.getFirst().by();
            List<Node> stopped = switch (off) {
                case NOTHING, CHANNEL -> List.of();
                case NODE_STOPPED, NODE_CRASHED, NODE_FOR_LONG -> List.of(victim);
                case ALL -> List.copyOf(cluster.nodes);
                case CONSOLES -> cluster.nodes.subList(0, 2);
                case SENDER -> List.of(sender);
            };
            cluster.channelWorks = off != Off.CHANNEL;
            stopped.stream().filter(node -> node.up).forEach(node -> node.stop(off != Off.NODE_CRASHED));
            cluster.run(off == Off.NODE_FOR_LONG ? SHORT.multipliedBy(7) : SHORT);
            cluster.channelWorks = true;
            stopped.forEach(Node::start);
        }

        private Stream<Console> consoles() {
            return cluster.nodes.stream().map(node -> node.console).filter(Objects::nonNull);
        }

        private List<Problem> problems(Console console) {
            return console.view.node(victim.id).orElseThrow().log().current().toList();
        }

        private long events(Console console, boolean isEnd) {
            return console.recorder.log().events().stream()
                    .map(event -> event.news())
                    .filter((EventDetails news) ->
                            news.problem().equals(kind.key()) && news.kind().isEnd() == isEnd)
                    .count();
        }

        private List<Sent> lines(String rule) {
            return cluster.sent.stream()
                    .filter(line -> line.subject().rule().equals(rule))
                    .toList();
        }

        void check(String name) {
            List<Sent> lines = lines(kind.key());
            boolean isMoment = kind.delays().pause() != null;
            if (kind.delays().alert() == null) {
                assertThat(lines).as(name).isEmpty();
            } else if (isMoment) {
                assertThat(lines).as(name).hasSize(1);
            } else {
                assertThat(lines).as(name).extracting(Sent::open).containsExactly(true, false);
            }
            consoles().forEach(console -> {
                if (!isMoment) {
                    assertThat(problems(console)).as(name).isEmpty();
                    assertThat(events(console, true)).as(name).isEqualTo(events(console, false));
                }
            });
        }
    }

    /** The card is replaced by none, and the consoles that knew it start again. */
    @Test
    void theEndOfACardThatWasTakenOutIsSent() {
        Course course = new Course(ProblemKind.GPU_LOST);
        course.begin();
        course.victim.stop(true);
        course.pause(Off.CONSOLES);
        course.victim.shown = Views.with(ProblemExamples.WELL, List.of(ProblemExamples.gpu(0)), null)
                .state();
        course.victim.start();
        course.cluster.run(END);
        course.check("without the card");
    }

    @Test
    void theEndOfANodeThatWasRemovedIsSent() {
        Course course = new Course(ProblemKind.CLOCK_OFF);
        course.begin();
        course.cluster.nodes.remove(course.victim);
        course.pause(Off.CONSOLES);
        course.cluster.run(END);
        assertThat(course.cluster.sent).extracting(Sent::open).containsExactly(true, false);
    }

    /** CoreLink must be stopped for the reset that the driver's error needs. */
    @Test
    void anErrorThatNeedsAResetIsOverAfterIt() {
        Course course = new Course(ProblemKind.DRIVER_ERROR);
        course.begin();
        assertThat(course.consoles())
                .allMatch(console -> course.problems(console).size() == 1);
        course.pause(Off.NODE_STOPPED);
        course.repair();
        course.cluster.run(SHORT);
        assertThat(course.consoles())
                .allMatch(console -> course.problems(console).isEmpty()
                        && console.dispatcher.active().isEmpty());
    }

    @ParameterizedTest
    @EnumSource
    void theEndOfARuleOfAUserIsSentOnce(Off off) {
        Course course = new Course(ProblemKind.HOT, List.of(OF_USER));
        course.begin();
        course.pause(off);
        course.repair();
        course.cluster.run(END);
        assertThat(course.lines(OF_USER.name())).extracting(Sent::open).containsExactly(true, false);
    }

    @ParameterizedTest
    @EnumSource
    void endsOnce(ProblemKind kind) {
        SoftAssertions all = new SoftAssertions();
        for (Off off : Off.values()) {
            Course before = new Course(kind);
            before.begin();
            before.pause(off);
            before.repair();
            before.cluster.run(END);
            all.assertThatCode(() -> before.check(off + " before the repair")).doesNotThrowAnyException();
            Course after = new Course(kind);
            after.begin();
            after.repair();
            after.cluster.run(Duration.ofSeconds(20));
            after.pause(off);
            after.cluster.run(END);
            all.assertThatCode(() -> after.check(off + " after the repair")).doesNotThrowAnyException();
        }
        all.assertAll();
    }
}
