package org.corelink.job.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code --node any} on ws1, whose two free GPUs anna has reserved from an hour on. The other node has one GPU. */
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
        Placement placement = new Placement(() -> view, _ -> List.of(), List::of, (_, _) -> {}, QueueEngine.BUILTIN);
        LocalReply reply = ((LocalCommand.Simple) placement.commands().getFirst())
                .handler()
                .run(new LocalRequest(
                        new Caller(1_000, user, Set.of(Role.VIEWER), false, Optional.empty()),
                        List.of("1", "any", "1", "", "time=" + time),
                        new ClientTerminal(OptionalInt.empty(), false, ZoneOffset.UTC.getRules()),
                        443));
        assertThat(reply.output()).as(reply.error()).startsWith(expected);
    }
}
