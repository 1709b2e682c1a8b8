package org.corelink.job.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.auth.access.Role;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.job.QueueEngine;
import org.corelink.node.Section;
import org.corelink.node.reservation.Plan;
import org.corelink.node.reservation.PlanReading;
import org.corelink.ui.terminal.Caller;
import org.corelink.ui.terminal.ClientTerminal;
import org.corelink.ui.terminal.LocalCommand;
import org.corelink.ui.terminal.LocalReply;
import org.corelink.ui.terminal.LocalRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code --node any} on ws1. */
class PlacementTest {
    private static final Section<byte[]> RECORD_HEAD = new Section<>(0, bytes -> bytes, bytes -> bytes);

    private static NodeView node(String name, boolean isFree, List<Plan> plans, Integer... percents) {
        NodeView node = Views.node(name, percents);
        node = Views.with(
                node,
                node.state().gpus().stream().map(gpu -> gpu.withFree(isFree)).toList(),
                null);
        return Views.telling(
                        node,
                        node.state()
                                .host()
                                .withUsage(List.of())
                                .with(RECORD_HEAD, new byte[8])
                                .with(PlanReading.SECTION, new PlanReading(plans, List.of())))
                .withEncrypted(true);
    }

    /** Anna has reserved both GPUs of ws1 from an hour on. The other node has one. */
    @ParameterizedTest
    @CsvSource({
        "ben,  2h,  true,  true,  ws2",
        "ben,  '',  true,  true,  ws2",
        "ben,  2h,  true,  false, ws2",
        "ben,  30m, true,  true,  ws1",
        "anna, 2h,  true,  true,  ws1",
        "ben,  2h,  false, true,  ws2",
        "ben,  2h,  false, false, ws1",
        "ben,  30m, false, true,  ws1"
    })
    void jobAvoidsANodeWhereItWouldRunIntoAReservation(
            String user, String time, boolean isFirm, boolean isOtherFree, String expected)
            throws InterruptedException {
        Instant start = Instant.now().plus(Duration.ofHours(1));
        Plan plan = new Plan(List.of(0, 1), "anna", start, start.plus(Duration.ofHours(2)), "", isFirm);
        ClusterView view = Views.view(
                1,
                Views.self(node("ws1", true, List.of(plan), 0, 0)),
                node("ws2", isOtherFree, List.of(), isOtherFree ? 0 : 90));
        LocalReply reply = place(placement(view), user, "1", "any", "1", "", "time=" + time);
        assertThat(reply.output()).as(reply.error()).startsWith(expected);
    }

    private static Placement placement(ClusterView view) {
        return new Placement(() -> view, _ -> List.of(), List::of, (_, _) -> {}, QueueEngine.BUILTIN);
    }

    private static LocalReply place(Placement placement, String user, String... words) throws InterruptedException {
        return ((LocalCommand.Simple) placement.commands().getFirst())
                .handler()
                .run(new LocalRequest(
                        new Caller(1_000, user, Set.of(Role.VIEWER), false, Optional.empty()),
                        List.of(words),
                        new ClientTerminal(OptionalInt.empty(), false, ZoneOffset.UTC.getRules()),
                        443));
    }

    /** Each word is a node, with an f for each free GPU and a b for each busy one. */
    private static ClusterView lab(String gpus) {
        List<NodeView> nodes = new ArrayList<>();
        for (String word : gpus.split(" ", -1)) {
            Integer[] percents =
                    word.chars().mapToObj(state -> state == 'f' ? 0 : 90).toArray(Integer[]::new);
            NodeView node = node("ws" + (nodes.size() + 1), word.startsWith("f"), List.of(), percents);
            nodes.add(nodes.isEmpty() ? Views.self(node) : node);
        }
        return Views.view(1, nodes.toArray(NodeView[]::new));
    }

    /** The number of each job's node. */
    private static String nodes(LocalReply split) {
        Map<Integer, Character> nodes = new TreeMap<>();
        split.output().lines().filter(line -> line.startsWith("jobs ")).forEach(line -> {
            String[] words = line.split(" ", -1);
            Stream.of(words[1].split(",", -1)).forEach(job -> nodes.put(Integer.valueOf(job), words[2].charAt(2)));
        });
        return nodes.values().stream().map(String::valueOf).collect(Collectors.joining());
    }

    @ParameterizedTest
    @CsvSource({"ff ff ff, 1, 1", "b ffff bb, 1, 1", "bb bbbbbbbb f, 2, 1", "ff ffff b, 1, 3", "bb bb bbbb, 1, 4"})
    void sweepLandsWhereALoopWould(String gpus, String count, String share) throws InterruptedException {
        Placement loop = placement(lab(gpus));
        StringBuilder expected = new StringBuilder();
        for (int job = 0; job < 41; job++) {
            expected.append(place(loop, "anna", "pid" + job, "any", count, "", "share=" + share)
                    .output()
                    .charAt(2));
        }
        Placement sweep = placement(lab(gpus));

        String split = nodes(place(sweep, "anna", "1", "any", count, "", "share=" + share, "jobs=40"));
        char next = place(sweep, "anna", "2", "any", count, "", "share=" + share)
                .output()
                .charAt(2);

        assertThat(split + next).isEqualTo(expected.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ff ff ff   | 1  | 11111111 | ws1:1
        ff ff ff   | 2  | 12121212 | ws1:1,ws2:1
        ff ff ff   | 4  | 12311123 | ws1:2,ws2:1,ws3:1
        f bbbbbbbb | 3  | 12221221 | ws1:1,ws2:2
        b ffff     | 2  | 22222222 | ws2:2
        ff ff      | 99 | 12121212 | ws1:4,ws2:4
        """)
    void limitIsDividedAndOnlyNodesWithAShareGetJobs(String gpus, int limit, String nodes, String shares)
            throws InterruptedException {
        LocalReply split =
                place(placement(lab(gpus)), "anna", "1", "any", "1", "", "sweep=p1", "jobs=8", "max-running=" + limit);

        assertThat(nodes(split)).isEqualTo(nodes);
        assertThat(split.output().strip()).endsWith("\nmax-running p1," + shares);
    }

    @Test
    void rerunStaysOnNodesWithAShare() throws InterruptedException {
        Placement placement = placement(lab("ffff b ff"));

        assertThat(place(placement, "anna", "1", "any", "1", "", "max-running=p1,ws2:1")
                        .output())
                .startsWith("ws2");
        for (String node : List.of("ws3", "ws1,ws3")) {
            assertThat(place(placement, "anna", "1", node, "1", "", "max-running=p1,ws2:1")
                            .error())
                    .contains("share of this sweep's --max-running");
        }
    }

    @Test
    void noNodeGetsMoreThanItsQueueHolds() throws InterruptedException {
        Placement placement = placement(lab("ffffffff f"));

        assertThat(nodes(place(placement, "anna", "1", "any", "1", "", "jobs=3500"))
                        .replace("2", ""))
                .hasSize(2_000);
        assertThat(place(placement, "anna", "1", "any", "1", "", "jobs=2001", "max-running=1")
                        .error())
                .contains("no room", "a higher --max-running");
    }
}
