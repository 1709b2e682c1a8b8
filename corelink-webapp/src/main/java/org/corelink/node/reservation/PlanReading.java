package org.corelink.node.reservation;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.gossip.NodeId;
import org.corelink.node.NodeState;
import org.corelink.node.Section;
import org.corelink.node.reservation.ReservationReading.Question;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * Section 2 of the payload: queued commands, and reservations that start later. It's UTF-8 text with up to four kinds of lines, in this
 * order:
 *
 * <ol>
 *   <li>{@code ?NODE NUMBER MINUTES PLAN} asks another node for a later reservation: its ID, the request number and the duration. These
 *       requests don't use the field {@code ask}, because earlier releases would reserve the GPUs immediately.
 *   <li>{@code !USER} names the user of a queued command, for the first four in the queue.
 *   <li>{@code PLAN} is a reservation on this node that starts later.
 *   <li>{@code firm ? 0 2} says that this node supports firm reservations. It lists the positions of those among the plans, after a question mark if
 *       the request is for one. Earlier releases ignore this line, and don't send it.
 * </ol>
 *
 * <p>PLAN has tab-separated fields: GPU indexes such as {@code 0,1}, start and end in seconds since 1970, user and note.
 *
 * @param waiting users of commands that wait, the next one first
 * @param question for another node, whose booking has a start; null for none
 * @param start of that booking
 * @param asksFirm whether that booking is firm
 * @param supportsFirm false for a node of an earlier release, which would make a firm booking an ordinary one
 */
public record PlanReading(
        List<Plan> plans,
        List<String> waiting,
        @Nullable Question question,
        @Nullable Instant start,
        boolean asksFirm,
        boolean supportsFirm) {
    private static final String FIRM = "firm";
    private static final String WAITING = "!";
    private static final int MOST_WAITING = 4;
    private static final int MAX_USER = 32;

    public static final PlanReading NONE = new PlanReading(List.of(), List.of(), null, null, false, false);

    public static final Section<PlanReading> SECTION = new Section<>(2, PlanReading::write, PlanReading::read);

    /** Of a node of this release that asks for nothing. */
    public PlanReading(List<Plan> plans, List<String> waiting) {
        this(plans, waiting, null, null, false, true);
    }

    /** Of a node; nothing if it is older. */
    public static PlanReading of(NodeState node) {
        return node.host().sections().get(SECTION).orElse(NONE);
    }

    private byte[] write() {
        Stream<String> asked = question == null || start == null
                ? Stream.empty()
                : Stream.of("?" + question.node() + " " + question.number() + " "
                        + question.request().minutes() + " "
                        + Plan.of(question.request(), start).line());
        List<String> lines = new ArrayList<>(asked.toList());
        waiting.stream().limit(MOST_WAITING).forEach(user -> lines.add(WAITING + user));
        plans.forEach(plan -> lines.add(plan.line()));
        if (supportsFirm) {
            lines.add(firmLine());
        }
        return String.join("\n", lines).getBytes(StandardCharsets.UTF_8);
    }

    private String firmLine() {
        return FIRM
                + (asksFirm ? " ?" : "")
                + IntStream.range(0, plans.size())
                        .filter(position -> plans.get(position).isFirm())
                        .mapToObj(position -> " " + position)
                        .collect(Collectors.joining());
    }

    private static PlanReading read(byte[] bytes) {
        List<String> lines = new String(bytes, StandardCharsets.UTF_8).lines().toList();
        List<String> firm = lines.stream()
                .filter(line -> line.equals(FIRM) || line.startsWith(FIRM + " "))
                .flatMap(line -> Stream.of(line.split(" ", -1)))
                .toList();
        List<Plan> listed =
                lines.stream().flatMap(line -> Plan.read(line).stream()).toList();
        List<Plan> plans = IntStream.range(0, listed.size())
                .mapToObj(position -> listed.get(position).withFirm(firm.contains(Integer.toString(position))))
                .toList();
        List<String> waiting = lines.stream()
                .filter(line -> line.startsWith(WAITING))
                .map(line -> PrintableText.clean(line.substring(WAITING.length()), MAX_USER))
                .toList();
        Optional<String> asked =
                lines.stream().filter(line -> line.startsWith("?")).findFirst();
        if (asked.isEmpty()) {
            return new PlanReading(plans, waiting, null, null, false, !firm.isEmpty());
        }
        String[] words = asked.get().substring(1).split(" ", 4);
        Plan plan = Plan.read(words[3]).orElseThrow();
        ReservationRequest request =
                new ReservationRequest(plan.gpus(), plan.user(), Integer.parseInt(words[2]), plan.purpose());
        return new PlanReading(
                plans,
                waiting,
                new Question(new NodeId(words[0]), Integer.parseInt(words[1]), request),
                plan.start(),
                firm.contains("?"),
                !firm.isEmpty());
    }
}
