package org.corelink.ui.page.node;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.Cell;
import org.corelink.cluster.Quantity;
import org.corelink.cluster.WireText;
import org.corelink.cluster.health.GpuConditions;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.history.LastReading;
import org.corelink.node.JobTitle;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.reservation.Reservation;
import org.corelink.shared.EnumWords;

/**
 * All known values of one GPU.
 *
 * @param index the driver's number
 * @param model name without the vendor
 * @param condition whether it works, in a word
 * @param reason why it does not, in the driver's words, or why it is not free although nobody is known to use it; empty for nothing
 * @param free whether anybody can use it now
 * @param reserved for whom and until when it is reserved; empty for nobody
 * @param problem what is wrong with it; empty for nothing
 * @param hot whether heat slows it down, or soon will
 * @param meters the four main readings
 * @param readings the most important other readings
 * @param more all other readings
 * @param inventory what it is, and how it is set up
 * @param counters errors, pages, rows
 * @param processesKnown whether its processes are published; in the open format they never leave their node
 * @param processes on it; empty where there are none, or none are published
 * @param hotCelsius from this temperature on, the GPU is hot
 * @param lastTime when readings and processes were current, as an instant; empty for now
 */
public record GpuSheet(
        int index,
        String model,
        String condition,
        String reason,
        boolean free,
        String reserved,
        String problem,
        boolean hot,
        List<Fact> meters,
        List<Fact> readings,
        List<Fact> more,
        List<Fact> inventory,
        List<Fact> counters,
        boolean processesKnown,
        List<ProcessLine> processes,
        int hotCelsius,
        String lastTime) {
    public GpuSheet {
        meters = List.copyOf(meters);
        readings = known(readings);
        more = known(more);
        inventory = known(inventory);
        counters = known(counters);
        processes = List.copyOf(processes);
    }

    /** Each vendor and each series lacks some values. */
    private static List<Fact> known(List<Fact> facts) {
        return facts.stream().filter(fact -> !fact.unknown()).toList();
    }

    /** The sheet of a GPU as the node itself describes it, with these problems. */
    static GpuSheet of(Gpu gpu, NodeState node, List<Problem> problems) {
        return of(gpu, node.host().reservations().availability(gpu), node, problems);
    }

    /** The same for a GPU with this availability. */
    static GpuSheet of(Gpu gpu, Availability availability, NodeState node, List<Problem> problems) {
        List<GpuProcess> processes = gpu.reading().processes();
        return new GpuSheet(
                gpu.index(),
                gpu.model(),
                EnumWords.of(gpu.condition().state()),
                Optional.ofNullable(gpu.condition().reason())
                        .map(WireText::gpuCondition)
                        .orElse(obstacle(gpu, availability, node)),
                availability.isFree(),
                node.host().reservations().on(gpu.index()).stream()
                        .filter(each -> !each.isUnidentified() && each.scheduler() != Reservation.Scheduler.CORELINK)
                        .map(each -> each.user() + (each.end() == null ? "" : " until " + Quantity.time(each.end())))
                        .distinct()
                        .collect(Collectors.joining("; ")),
                problems.stream()
                        .map(problem -> problem.kind().title())
                        .distinct()
                        .collect(Collectors.joining(", ")),
                problems.stream().anyMatch(each -> each.kind().state().equals("hot")),
                GpuReadingFacts.meters(gpu.reading()),
                GpuReadingFacts.others(gpu.reading(), gpu.inventory().pcie()),
                GpuReadingFacts.more(gpu.reading()),
                GpuInventoryFacts.of(gpu.inventory()),
                GpuReadingFacts.counters(gpu.reading()),
                processes != null,
                processes == null
                        ? List.of()
                        : processes.stream()
                                .map(process -> ProcessLine.of(process, node))
                                .toList(),
                GpuConditions.hotCelsius(gpu.reading()),
                "");
    }

    /** A job of {@code corelink run} that has no process on the GPU; empty for all other reservations. */
    private static String starting(Gpu gpu, Reservation reservation, NodeState node) {
        if (reservation.scheduler() != Reservation.Scheduler.CORELINK
                || gpu.reading().jobs().findAny().isPresent()) {
            return "";
        }
        return reservation.user() + ": "
                + node.jobsOn(gpu.index())
                        .map(JobTitle::text)
                        .reduce((one, other) -> one + ", " + other)
                        .orElse(reservation.purpose())
                + ", no GPU process yet";
    }

    /** Why the GPU is not free, unless its processes, its reservation or the state of its node already show that. */
    private static String obstacle(Gpu gpu, Availability availability, NodeState node) {
        Optional<Reservation> reservation = node.host().reservations().of(gpu.index());
        return availability
                .reason()
                .map(reason -> switch (reason) {
                    case NODE_OFFLINE -> "";
                    case PROCESS -> gpu.reading().processes() == null ? reason.describe() : "";
                    case JOB, RESERVED ->
                        reservation.map(each -> starting(gpu, each, node)).orElse(reason.describe());
                    case UNIDENTIFIED_JOB ->
                        reason.describe()
                                + reservation
                                        .map(each -> " (" + each.purpose() + ")")
                                        .orElse("");
                    case FAULT -> gpu.reading().hasMainMetrics() ? reason.describe() : "";
                    case UNUSABLE,
                            DESKTOP,
                            UNLISTED_LOAD,
                            UNLISTED_MEMORY,
                            NO_DATA,
                            MAINTENANCE,
                            RECENT_USE,
                            UNSPECIFIED -> reason.describe(gpu);
                })
                .orElse("");
    }

    /** The same with the readings and processes from before the GPU failed. */
    GpuSheet with(LastReading last) {
        GpuSheet before = of(last.gpu(), last.state(), List.of());
        return new GpuSheet(
                index,
                model,
                condition,
                reason,
                free,
                reserved,
                problem,
                hot,
                before.meters,
                before.readings,
                before.more,
                inventory,
                before.counters,
                before.processesKnown,
                before.processes,
                before.hotCelsius,
                Quantity.time(last.time()));
    }

    /** Identifies the card; empty if unknown. */
    public String uuid() {
        return inventory.stream()
                .filter(fact -> fact.key().equals("uuid") && !fact.unknown())
                .map(fact -> fact.cell().text())
                .findFirst()
                .orElse("");
    }

    /** Whether a job with a page uses it. */
    public boolean hasJob() {
        return !free && processes.stream().anyMatch(process -> process.isOwned() && process.isJob());
    }

    /** Users and their programs. */
    public String users() {
        if (!free && processes.isEmpty() && !reason.isEmpty()) {
            return reason;
        }
        return processesKnown ? ProcessLine.users(processes) : Cell.UNKNOWN.text();
    }

    /** The last values of a GPU that does not work, with its users: {@code "83 °C, 341 W, ben: train.py"}; empty if unknown. */
    String before() {
        return lastTime.isEmpty()
                ? ""
                : Stream.concat(
                                meters.stream()
                                        .filter(fact -> !fact.unknown())
                                        .map(fact -> fact.cell().text()),
                                processes.isEmpty() ? Stream.empty() : Stream.of(users()))
                        .collect(Collectors.joining(", "));
    }

    /** Classes for the style sheet. */
    public String styleClass() {
        return "is-" + condition + (hot ? " is-hot" : "");
    }
}
