package org.corelink.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.PcieLink.PcieLinks;
import org.corelink.node.gpu.ThrottleReason;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.Reservation.Scheduler;
import org.jspecify.annotations.Nullable;

/** The cells of a GPU that are more than a number with its unit. */
final class GpuCells {
    /** Where a node does not publish its users. */
    static final Cell UNKNOWN_USER =
            Cell.UNKNOWN.withHint("Hidden because cluster traffic is unencrypted or the node runs with --people no");

    /** Marks a reserved GPU. */
    static final String FLAG = "⚑";

    /** In queries: the link is slower than the card could be. */
    static final String BOTTLENECK = "bottleneck";

    private GpuCells() {}

    /** {@code "2520 / 10501 MHz"}: multiprocessors and memory. */
    static Cell clocks(GpuReading reading) {
        Integer sm = reading.smClockMhz();
        Integer memory = reading.memoryClockMhz();
        return sm == null || memory == null ? Quantity.whole(sm, "MHz") : Cell.of(sm + " / " + memory + " MHz");
    }

    /** {@code "1.0 x 16 / 4.0 x 16"}: now and at best; a slot or bridge that holds the card back is named. */
    static Cell pcie(Gpu gpu) {
        PcieLinks links = gpu.inventory().pcie();
        PcieLink best = links.bottleneck();
        if (best.equals(PcieLink.UNKNOWN)) {
            return links.now().isKnown() ? Cell.of("currently " + links.now().toLimit()) : Cell.UNKNOWN;
        }
        String text = links.now().isKnown() ? links.now().toLimit() + " / " + best.toLimit() : best.toLimit();
        return links.isHeldBack()
                ? Cell.of(text + " – " + BOTTLENECK)
                        .withHint("The GPU supports " + links.card().toLimit() + ", but its slot or a bridge is slower")
                : Cell.of(text);
    }

    /** {@code "gen4"}, {@code "x16"}, and {@value #BOTTLENECK}; null if nothing is known. */
    static @Nullable List<String> pcieWords(Gpu gpu) {
        PcieLink best = gpu.bottleneck();
        if (best.equals(PcieLink.UNKNOWN)) {
            return null;
        }
        List<String> words = new ArrayList<>(List.of("gen" + best.generation(), "x" + best.lanes()));
        if (gpu.inventory().pcie().isHeldBack()) {
            words.add(BOTTLENECK);
        }
        return words;
    }

    /** Each generation doubles the one before. */
    static @Nullable Double pcieRank(Gpu gpu) {
        PcieLink best = gpu.bottleneck();
        return best.isKnown() ? (Double) Math.scalb((double) best.lanes(), best.generation()) : null;
    }

    /** {@code "P0"}. */
    static Cell performanceState(Gpu gpu) {
        Integer state = gpu.reading().value(GpuMetric.PERFORMANCE_STATE);
        return state == null ? Cell.UNKNOWN : Cell.of("P" + state);
    }

    static Cell throttle(Gpu gpu) {
        List<String> words = throttleLabels(gpu);
        if (words == null) {
            return Cell.UNKNOWN;
        }
        return words.isEmpty() ? Cell.of("none") : Cell.of(String.join(", ", words));
    }

    static @Nullable List<String> throttleWords(Gpu gpu) {
        return throttleReasons(gpu, ThrottleReason::inWords);
    }

    static @Nullable List<String> throttleLabels(Gpu gpu) {
        return throttleReasons(gpu, ThrottleReason::label);
    }

    private static @Nullable List<String> throttleReasons(Gpu gpu, Function<ThrottleReason, String> text) {
        return gpu.reading().throttleReasons() == null
                ? null
                : gpu.reading().throttleReasons().stream().map(text).toList();
    }

    /** Memory errors since the driver was loaded that were not corrected; the hint has those that were. */
    static Cell errors(Gpu gpu) {
        Integer bad = gpu.reading().value(GpuMetric.UNCORRECTED_ERRORS);
        Integer corrected = gpu.reading().value(GpuMetric.CORRECTED_ERRORS);
        if (bad == null) {
            return Cell.UNKNOWN;
        }
        Cell cell = Cell.of(Integer.toString(bad));
        return corrected == null || corrected == 0 ? cell : cell.withHint(corrected + " corrected");
    }

    /** Number of processes; the hint names their owners. */
    static Cell processes(Gpu gpu) {
        List<GpuProcess> processes = gpu.reading().processes();
        if (processes == null) {
            return Cell.UNKNOWN;
        }
        return Cell.of(Integer.toString(processes.size()))
                .withHint(processes.stream()
                        .map(process -> process.owner().user())
                        .filter(user -> user != null)
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(", ")));
    }

    /** The names and IDs of the jobs on the GPU; the hint has their users and programs. */
    static Cell programs(Row row) {
        return Cell.of(String.join(", ", row.jobTitles())).withHint(String.join(", ", row.runs()));
    }

    /** Who uses the GPU: {@code "anna, ben"}, {@code "free"}, or why it is not. A flag names who else has reserved it. */
    static Cell users(Row row) {
        List<String> names = row.isStarting() ? row.jobOwners() : row.users();
        Cell users = row.isStarting() ? Cell.of(String.join(", ", names)).withHint("starting") : processUsers(row);
        List<Reservation> known = row.reservations().stream()
                .filter(each -> !each.isUnidentified())
                .toList();
        if (known.stream().allMatch(each -> each.scheduler() == Scheduler.CORELINK && names.contains(each.user()))) {
            return users;
        }
        String others = known.stream()
                .map(Reservation::user)
                .filter(user -> !names.contains(user))
                .distinct()
                .collect(Collectors.joining(", "));
        String flag = others.isEmpty() ? "" : FLAG + " " + others;
        String text = names.isEmpty() ? flag : (users.text() + " " + flag).strip();
        return Cell.of(text).withHint("reserved for " + reserved(row).text());
    }

    /** For whom the GPU is reserved: {@code "anna until 18:00, unused since 14:10"}. The hint has the purpose. */
    static Cell reserved(Row row) {
        List<Reservation> all = row.reservations();
        return all.isEmpty()
                ? Cell.NONE
                : Cell.of(all.stream().map(GpuCells::describe).distinct().collect(Collectors.joining("; ")))
                        .withHint(all.stream()
                                .map(Reservation::purpose)
                                .distinct()
                                .collect(Collectors.joining("; ")));
    }

    private static String describe(Reservation reservation) {
        String end = reservation.end() == null ? "" : " until " + Quantity.time(reservation.end());
        String unused =
                reservation.unusedSince() == null ? "" : ", unused since " + Quantity.time(reservation.unusedSince());
        return reservation.user() + end + unused;
    }

    private static Cell processUsers(Row row) {
        List<String> users = row.users();
        if (!users.isEmpty()) {
            return Cell.of(users.stream()
                    .map(user -> row.isGuessed(user) ? user + " (guess)" : user)
                    .collect(Collectors.joining(", ")));
        }
        return row.availability()
                .map(found ->
                        found.reason().map(reason -> withoutUser(row, reason)).orElse(Cell.of("free")))
                .orElse(Cell.NONE);
    }

    private static Cell withoutUser(Row row, Reason reason) {
        List<GpuProcess> processes = row.reading().processes();
        String ended = GpuProcess.Owner.ENDED.program();
        if (processes != null
                && processes.stream()
                        .anyMatch(process -> Objects.equals(process.owner().program(), ended))) {
            return Cell.of(WireText.program(String.valueOf(ended)));
        }
        return switch (reason) {
            case NODE_OFFLINE, UNSPECIFIED -> processes == null ? UNKNOWN_USER : Cell.NONE;
            case PROCESS -> Cell.of("in use").withHint(processes == null ? UNKNOWN_USER.hint() : "");
            case FAULT -> Cell.of("faulty");
            case JOB, RESERVED -> Cell.of(FLAG + " reserved").withHint(reason.describe());
            case UNLISTED_LOAD, UNLISTED_MEMORY -> Cell.of("in use").withHint(reason.describe());
            case DESKTOP -> Cell.of("desktop").withHint(reason.describe());
            case UNUSABLE ->
                Cell.of("unusable").withHint(row.gpu() == null ? reason.describe() : reason.describe(row.gpu()));
            case RECENT_USE -> Cell.of("recently used").withHint(reason.describe());
            case MAINTENANCE -> Cell.of("maintenance");
            case NO_DATA -> Cell.of("unknown").withHint(reason.describe());
            case UNIDENTIFIED_JOB -> {
                String details = reserved(row).hint();
                yield Cell.of("unknown").withHint(details.isEmpty() ? reason.describe() : details);
            }
        };
    }

    /** For how long the oldest process runs: {@code "3 d 4 h"}. */
    static Cell since(Row row) {
        Long seconds = row.runningSeconds();
        boolean none = row.gpu() == null
                || (seconds == null
                        && row.reading().processes() != null
                        && row.reading().jobs().findAny().isEmpty());
        return none ? Cell.NONE : Quantity.duration(seconds);
    }
}
