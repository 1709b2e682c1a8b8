package org.corelink.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.corelink.gossip.Mode;
import org.corelink.gossip.Payload;
import org.corelink.gossip.Publication;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.FreeGpu;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.Reservation.Scheduler;
import org.corelink.node.reservation.ReservationReading;
import org.corelink.node.wire.NodeStateCodec.DecodedState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Other nodes come to the same decision as the node itself, also if they receive neither processes nor reservations. */
class AvailabilityFieldTest {
    @ParameterizedTest
    @CsvSource({"OPEN, true", "SEALED, true", "SEALED, false"})
    void reasonsReachOtherNodes(Mode mode, boolean people) {
        GpuProcess small = new GpuProcess(7, GpuProcess.Type.COMPUTE, 300, GpuProcess.Owner.UNKNOWN);
        List<Gpu> gpus = List.of(gpu(0, 0), gpu(1, 300, small), gpu(2, 9_000), gpu(3, 0), gpu(4, 0));
        ReservationReading reservations = new ReservationReading(
                List.of(
                        Reservation.ofSlurm(List.of(3), "anna", null, "7"),
                        Reservation.unknown(List.of(4), "a pod").getFirst()),
                null,
                List.of());
        NodeState own = new NodeState(
                        "1", false, reservations.mark(new FreeGpu().mark(gpus, 0)), null, 0, 0, null, 0, 1L)
                .with(reservations);

        NodeState received = send(mode, people ? own : own.withoutUsers());

        assertThat(availability(received))
                .isEqualTo(availability(own))
                .containsExactly(
                        Availability.FREE,
                        Availability.of(Reason.PROCESS),
                        Availability.of(Reason.UNLISTED_MEMORY),
                        Availability.of(Reason.JOB),
                        Availability.of(Reason.UNIDENTIFIED_JOB));
    }

    @Test
    void schedulerDoesNotDependOnNamesOrNotes() {
        List<Reservation> all = List.of(
                new Reservation(List.of(0), "unknown", null, "train.py", null, Scheduler.CORELINK, ""),
                new Reservation(List.of(1), "anna", null, "job 5", null, Scheduler.CORELINK, ""),
                new Reservation(List.of(2), "anna", null, "job 5", null, Scheduler.NONE, ""),
                Reservation.ofSlurm(List.of(3), "unknown", null, "1234_5"),
                Reservation.ofPod(List.of(4), "unknown"),
                Reservation.unknown(List.of(5), "job 6 is unreadable").getFirst());
        NodeState own = new NodeState(
                        "1",
                        false,
                        IntStream.range(0, all.size())
                                .mapToObj(index -> gpu(index, 0))
                                .toList(),
                        null,
                        0,
                        0,
                        null,
                        0,
                        1L)
                .with(new ReservationReading(all, null, List.of()));

        assertThat(send(Mode.SEALED, own).host().reservations().reservations()).isEqualTo(all);
        assertThat(all).filteredOn(Reservation::isUnidentified).containsExactly(all.getLast());
    }

    /** {@code scancel 12} would cancel somebody else's job. */
    @Test
    void jobIdIsNeverCutShort() {
        ReservationReading job = new ReservationReading(
                List.of(Reservation.ofSlurm(List.of(0), "anna", null, "1234_5")), null, List.of());
        NodeState own = new NodeState("1", false, List.of(gpu(0, 0)), null, 0, 0, null, 0, 1L).with(job.cut(1, 6));

        assertThat(send(Mode.SEALED, own).host().reservations().reservations())
                .singleElement()
                .matches(each -> each.isOfSlurm()
                        && each.jobId().isEmpty()
                        && each.purpose().isEmpty());
    }

    /** Earlier releases send only the bit. */
    @ParameterizedTest
    @CsvSource({"OPEN", "SEALED"})
    void gpuThatIsNotFreeWithoutAReasonIsInUse(Mode mode) {
        List<Gpu> gpus = IntStream.range(0, 2)
                .mapToObj(index -> gpu(index, 0).withFree(index == 0))
                .toList();
        assertThat(availability(send(mode, new NodeState("1", false, gpus, null, 0, 0, null, 0, 1L))))
                .containsExactly(Availability.FREE, Availability.of(Reason.PROCESS));
    }

    private static Gpu gpu(int index, int usedMiB, GpuProcess... processes) {
        Map<GpuMetric, Integer> values =
                Map.of(GpuMetric.UTILIZATION, 0, GpuMetric.MEMORY_USED, usedMiB, GpuMetric.MEMORY_TOTAL, 24_000);
        return new Gpu(index, "L4", PcieLink.UNKNOWN, new GpuReading(values, null, List.of(processes)));
    }

    private static NodeState send(Mode mode, NodeState state) {
        Publication sent = NodeStateCodec.encode(mode, state, 0);
        DecodedState decoded = mode == Mode.OPEN
                ? NodeStateCodec.decode(sent.open(), Payload.NONE, 0)
                : NodeStateCodec.decode(sent.reading(), sent.inventory(), 0);
        return ((DecodedState.Accepted) decoded).state();
    }

    private static List<Availability> availability(NodeState state) {
        return state.gpus().stream()
                .map(state.host().reservations()::availability)
                .toList();
    }
}
