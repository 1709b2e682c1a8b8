package org.corelink.job.reservation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.corelink.auth.access.AuditLog.AuditEvent;
import org.corelink.auth.access.Role;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.Mode;
import org.corelink.job.QueueOrder;
import org.corelink.job.queue.QueueReading;
import org.corelink.node.AllocationWatch;
import org.corelink.node.reservation.PlanReading;
import org.corelink.ui.terminal.Caller;
import org.corelink.ui.terminal.ClientTerminal;
import org.corelink.ui.terminal.LocalCommand;
import org.corelink.ui.terminal.LocalReply;
import org.corelink.ui.terminal.LocalRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code corelink reserve} and {@code release} on ws7, which has three free GPUs, in an unencrypted cluster. */
class ReservationCommandsTest {
    private static final ZoneOffset ZONE = ZoneOffset.of("+05:30");
    private static final Map<String, Set<Role>> ROLES = Map.of(
            "anna", Set.of(Role.VIEWER), "ben", Set.of(Role.VIEWER), "oscar", Set.of(Role.VIEWER, Role.OPERATOR));

    @TempDir
    Path data;

    private final List<AuditEvent> audit = new ArrayList<>();
    private final NodeView self = Views.self(free("ws7", 0, 0, 0));
    private ReservationService service;

    private static NodeView free(String name, Integer... percents) {
        NodeView node = Views.node(name, percents);
        return Views.with(
                node,
                node.state().gpus().stream().map(gpu -> gpu.withFree(true)).toList(),
                null);
    }

    @BeforeEach
    void start() {
        service = new ReservationService(
                self.id(),
                data,
                new AllocationWatch(List.of(), List::of, () -> {}),
                user -> ROLES.getOrDefault(user, Set.of()),
                audit::add,
                this::view,
                () -> Mode.OPEN,
                (_, _) -> Optional.empty(),
                () -> {});
        service.onNodes(List.of(self));
    }

    private ClusterView view() {
        NodeView published = Views.telling(
                self,
                self.state()
                        .host()
                        .with(service.reading())
                        .with(PlanReading.SECTION, service.plans(QueueReading.of(List.of(), QueueOrder.FAIR))));
        return Views.view(
                1, Views.self(published), free("ws8", 0, 0, 0, 0), Views.with(free("ws9", 0), MemberState.DOWN, ""));
    }

    /** The words of the command are separated by spaces; an underscore stands for a space within a word. */
    private LocalReply run(String user, String command) throws InterruptedException {
        List<String> words = List.of(command.split(" ", -1)).stream()
                .map(word -> word.replace('_', ' '))
                .toList();
        LocalCommand.Simple handler = (LocalCommand.Simple) new ReservationCommands(service.desk())
                .commands().stream()
                        .filter(each -> each.name().equals(words.getFirst()))
                        .findFirst()
                        .orElseThrow();
        Caller caller = new Caller(
                user.equals("root") ? 0 : 1_000, user, ROLES.getOrDefault(user, Set.of()), false, Optional.empty());
        return handler.handler()
                .run(new LocalRequest(
                        caller,
                        words.subList(1, words.size()),
                        new ClientTerminal(OptionalInt.empty(), false, ZONE.getRules()),
                        443));
    }

    @Test
    void printsWhatToCopyAndIsAudited() throws InterruptedException {
        LocalReply reply = run("anna", "reserve -n 2 --until tomorrow 18:00 --note thesis");
        assertThat(reply.exitCode()).isZero();
        assertThat(reply.output())
                .containsPattern("^Reserved GPUs 0, 1 on ws7 until \\w+ 18:00 \\(thesis\\)\\.\n")
                .contains("\n  corelink run -n 2 --search gpu=0,1\n");
        Instant end = service.reading().reservations().getFirst().end();
        assertThat(LocalTime.ofInstant(end, ZONE)).isBetween(LocalTime.of(18, 0), LocalTime.of(18, 2));
        assertThat(audit).extracting(AuditEvent::user).containsExactly("anna");
    }

    @Test
    void eachCommandGetsOtherGpus() throws InterruptedException {
        run("anna", "reserve --for 2h");
        assertThat(run("anna", "reserve -n2 --for=1h --json").output())
                .contains("\"gpus\":[1,2]", "\"ssh\":\"ssh ws7\"", "\"CUDA_VISIBLE_DEVICES\":\"1,2\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        reserve -n 3 --for 2h                  | 7 | GPU 0: reserved by ben (demo) until
        reserve -n 3 --for 2h                  | 7 | ws8 has 4 free. Reservations on other nodes need an encrypted cluster
        reserve -n 3 --for 2h --node ws7       | 7 | ssh ws8 corelink reserve -n 3 --for 2h
        reserve -n 5 --for 2h                  | 6 | To take what's free, use -n 2 --node ws7
        reserve --search h100 --for 2h         | 6 | ws7 doesn't have 1 GPU matching 'h100'
        reserve --node ws8 --for 2h --note a_b | 1 | ssh ws8 'corelink reserve --node ws8 --for 2h --note '\\''a b'\\'''
        reserve --node ws9 --for 2h            | 1 | ws9 is offline.
        reserve --node wx7 --for 2h            | 2 | Did you mean ws7?
        reserve --gpu 0 --for 2h               | 1 | GPU 0 on ws7 is reserved by ben until
        reserve --gpu 7 --for 2h               | 1 | It has GPUs 0, 1, 2.
        reserve --gpus 1,2 --for 2h            | 2 | use --gpu 1,2
        reserve --gpu 2-1 --for 2h             | 2 | isn't a list of GPU indexes
        reserve -n 2                           | 2 | Say when the reservation ends
        reserve --for 2h --until 18:00         | 2 | not both
        reserve --for 5min                     | 2 | 10 minutes to 7 days
        reserve --for 8d                       | 2 | up to 7 days
        reserve --until soon                   | 2 | isn't a time
        reserve --until                        | 2 | --until needs a value
        reserve --for 2h --search utl>5        | 2 | Did you mean "util"?
        release                                | 1 | You have no reservations on this node.
        release --gpu 0                        | 1 | Only the owner or an operator
        release --gpu 1                        | 1 | GPU 1 on ws7 is not reserved.
        release 0                              | 2 | Unexpected argument
        """)
    void refusalsNameTheCause(String command, int exitCode, String message) throws InterruptedException {
        run("ben", "reserve --gpu 0 --for 2h --note demo");
        LocalReply reply = run("anna", command);
        assertThat(reply.error()).contains(message);
        assertThat(reply.exitCode()).isEqualTo(exitCode);
        assertThat(service.reading().reservations()).hasSize(1);
    }

    @Test
    void unknownOptionsGoToTheFullCommandLine() throws InterruptedException {
        assertThat(run("anna", "reserve --untill 18:00")).isEqualTo(LocalReply.notUnderstood());
        assertThat(run("anna", "release --all=yes")).isEqualTo(LocalReply.failure(2, "--all doesn't take a value."));
    }

    @Test
    void releaseListsTheChoicesAndEachOfThemWorks() throws InterruptedException {
        run("anna", "reserve --gpu 0-1 --for 2h");
        assertThat(run("anna", "reserve --gpu 0-1 --from tomorrow 20:00 --until 8:00")
                        .output())
                .containsPattern("from .* 20:00 until .* 08:00");
        LocalReply reply = run("anna", "release");
        assertThat(reply.exitCode()).isEqualTo(2);
        List<String> choices = reply.error()
                .lines()
                .filter(line -> line.contains("corelink release"))
                .map(line -> line.substring(line.indexOf("release --")))
                .toList();
        assertThat(choices).hasSize(2);
        for (String choice : choices) {
            assertThat(run("anna", choice).output()).startsWith("Released GPUs 0, 1 on ws7");
        }
        assertThat(service.reading().reservations()).isEmpty();
        assertThat(service.plans(QueueReading.of(List.of(), QueueOrder.FAIR)).plans())
                .isEmpty();
    }

    @Test
    void ordinaryReservationNamesTheCommandThatMakesItFirm() throws InterruptedException {
        String note = run("anna", "reserve --from tomorrow 20:00 --for 90m --note demo")
                .error();
        LocalReply firm = run("anna", note.substring(note.indexOf("reserve --")));
        assertThat(firm.output()).containsPattern("20:00 until .*21:30, firm");
        assertThat(firm.error()).isEmpty();
        assertThat(run("anna", "reserve --gpu 0 --from tomorrow 20:00 --for 2h --json")
                        .output())
                .contains("\"firm\":true");
        assertThat(service.book().plans())
                .singleElement()
                .matches(plan -> plan.isFirm() && plan.purpose().equals("demo"));
        assertThat(run("anna", "reserve --for 1h").error()).isEmpty();
        assertThat(run("anna", "reserve --for 1h --firm").error()).startsWith("--firm changes nothing without --from.");
    }

    @Test
    void repeatingOnesOwnReservationWithFirmNamesTheCommandThatWorks() throws InterruptedException {
        String typed = "reserve -n 3 --from tomorrow 20:00 --for 90m";
        assertThat(run("anna", typed).output()).startsWith("Reserved");

        assertThat(run("ben", typed + " --firm").error())
                .contains("reserved by anna")
                .doesNotContain("To make that");
        String advice = run("anna", typed + " --firm").error().replaceFirst("(?s).*firm: corelink ([^\n]++).*", "$1");
        assertThat(run("anna", advice).output()).containsPattern("20:00 until .*21:30, firm");
    }

    @Test
    void gpusThatAreBookedLaterAreAvoided() throws InterruptedException {
        run("ben", "reserve --gpu 0 --from tomorrow 20:00 --for 2h");
        assertThat(run("anna", "reserve --for 3d").output()).startsWith("Reserved GPU 1 ");
        assertThat(run("anna", "reserve --for 1h").output()).startsWith("Reserved GPU 0 ");
    }

    @Test
    void onlyNamedGpusOfOthersAreReleased() throws InterruptedException {
        run("ben", "reserve -n 3 --for 2h");
        assertThat(run("oscar", "release --all").exitCode()).isEqualTo(1);
        assertThat(run("oscar", "release --gpu 0").output()).isEqualTo("Released ben's reservation of GPU 0 on ws7.");
        assertThat(run("root", "release ws7 --gpu 1").exitCode()).isZero();
        assertThat(run("ben", "release").output()).isEqualTo("Released GPU 2 on ws7.");
    }
}
