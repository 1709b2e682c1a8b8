package org.corelink.node.wire;

import java.time.Instant;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Provide;
import net.jqwik.api.domains.DomainContextBase;
import org.corelink.gossip.NodeId;
import org.corelink.node.GossipReading;
import org.corelink.node.HostReading;
import org.corelink.node.LegacyText;
import org.corelink.node.NodeMetric;
import org.corelink.node.NodeState;
import org.corelink.node.ReadingAges;
import org.corelink.node.alert.AlertCopy;
import org.corelink.node.alert.AlertReading;
import org.corelink.node.alert.AlertRecord;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuInventory.ComputeMode;
import org.corelink.node.gpu.GpuInventory.GpuIdentity;
import org.corelink.node.gpu.GpuInventory.MigPartition;
import org.corelink.node.gpu.GpuInventory.NvLink;
import org.corelink.node.gpu.GpuInventory.PowerLimits;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.PcieLink.PcieLinks;
import org.corelink.node.gpu.ProcessKind;
import org.corelink.node.gpu.ThrottleReason;
import org.corelink.node.label.Label;
import org.corelink.node.link.NetworkLink;
import org.corelink.node.link.NetworkLink.Duplex;
import org.corelink.node.machine.HostTrait;
import org.corelink.node.machine.MachineReading;
import org.corelink.node.machine.MachineReading.Disk;
import org.corelink.node.machine.MachineReading.HangingMount;
import org.corelink.node.machine.MachineReading.Port;
import org.corelink.node.machine.MountFaults;
import org.corelink.node.machine.PreviousBoot;
import org.corelink.node.machine.WakeReading;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationAnswer;
import org.corelink.node.reservation.ReservationReading;
import org.corelink.node.reservation.ReservationReading.Question;
import org.corelink.node.reservation.ReservationReading.Reply;
import org.corelink.node.reservation.ReservationRequest;
import org.corelink.node.system.SystemReading;
import org.corelink.node.usage.FailedProcess;
import org.corelink.node.usage.UserUsage;
import org.jspecify.annotations.Nullable;

/** Arbitrary states of a node that keep every bound, with no more digits than travel. */
public final class NodeStates extends DomainContextBase {
    @Provide
    Arbitrary<NodeState> states() {
        return Arbitraries.longs().map(seed -> new Maker(new java.util.SplittableRandom(seed)).state());
    }

    /** The same without what the open format has no words for. */
    public static NodeState withoutProcesses(NodeState state) {
        return state.with(
                        state.gpus().stream()
                                .map(gpu -> new Gpu(
                                        gpu.inventory(),
                                        new GpuReading(
                                                gpu.reading().values(),
                                                gpu.reading().throttleReasons(),
                                                null),
                                        gpu.condition()))
                                .toList(),
                        state.gpuProblem())
                .withUsage(null)
                .with(ReservationReading.NONE)
                .withFailures(List.of())
                .with(state.host().system().without(NodeMetric.USERS).with(withoutMounts(state)))
                .with(new AlertReading(state.host().alerts().certificateEnd(), null, List.of()));
    }

    private static MachineReading withoutMounts(NodeState state) {
        MachineReading machine = state.host().system().machine();
        return new MachineReading(
                machine.disks(),
                List.of(),
                machine.ports(),
                machine.restart(),
                machine.previousBoot(),
                machine.traits(),
                machine.wake(),
                new MountFaults(
                        machine.mountFaults().readOnly(), machine.mountFaults().missingDisks(), List.of()));
    }

    /** A state of so many GPUs, all of whose values are known: with {@code longest}, each as long as it can be. */
    static NodeState full(int gpus, boolean longest) {
        return new Maker(new java.util.SplittableRandom(gpus)) {
            @Override
            boolean isUnknown() {
                return false;
            }

            @Override
            int between(int lowest, int highest) {
                return longest ? highest : super.between(lowest, highest);
            }

            @Override
            long between(long lowest, long highest) {
                return longest ? highest : super.between(lowest, highest);
            }

            @Override
            String text(int maxLength) {
                return longest ? "日".repeat(maxLength) : super.text(maxLength);
            }
        }.state(gpus);
    }

    /** Makes values at random. */
    private static class Maker {
        private static final String ALPHABET = "abcXYZ0123456789-_./\"\\<日ö";

        final RandomGenerator random;

        Maker(RandomGenerator random) {
            this.random = random;
        }

        boolean isUnknown() {
            return random.nextInt(4) == 0;
        }

        int between(int lowest, int highest) {
            return random.nextInt(4) == 0
                    ? List.of(lowest, highest).get(random.nextInt(2))
                    : (int) random.nextLong(lowest, highest + 1L);
        }

        long between(long lowest, long highest) {
            return random.nextInt(4) == 0
                    ? List.of(lowest, highest).get(random.nextInt(2))
                    : random.nextLong(lowest, highest + 1);
        }

        String text(int maxLength) {
            StringBuilder text = new StringBuilder();
            int length = random.nextInt(3) == 0 ? maxLength : random.nextInt(1, Math.min(16, maxLength) + 1);
            for (int i = 0; i < length; i++) {
                text.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
            }
            return text.toString();
        }

        private <T> @Nullable T maybe(Supplier<T> value) {
            return isUnknown() ? null : value.get();
        }

        private <E> E any(List<E> all) {
            return all.get(random.nextInt(all.size()));
        }

        NodeState state() {
            return state(random.nextInt(3) == 0 ? random.nextInt(17) : random.nextInt(5));
        }

        NodeState state(int count) {
            int step = random.nextInt(4) == 0 ? between(1, 50) : 1;
            List<Gpu> gpus =
                    IntStream.range(0, count).mapToObj(i -> gpu(i * step)).toList();
            Long uptime = maybe(() -> between(0, 9_999_999_999L));
            return new NodeState(
                    isUnknown() ? "" : text(32),
                    random.nextBoolean(),
                    gpus,
                    maybe(() -> text(160)),
                    between(0, 10_000_000),
                    between(0, 10_000_000),
                    maybe(() -> between(-1_000_000_000_000_000L, 1_000_000_000_000_000L) / 1e6),
                    between(0, 1_000_000_000_000L) / 1e3,
                    uptime,
                    host(uptime));
        }

        private HostReading host(@Nullable Long uptime) {
            return HostReading.of(
                            IntStream.range(0, isUnknown() ? 0 : between(1, 8))
                                    .mapToObj(i -> new NetworkLink(
                                            text(15),
                                            between(0, 10_000_000),
                                            between(0, 10_000_000),
                                            any(List.of(Duplex.values()))))
                                    .toList(),
                            isUnknown() ? "" : text(96),
                            new SystemReading(
                                    metrics(uptime),
                                    maybe(() -> text(64)),
                                    maybe(this::uuid),
                                    IntStream.range(0, isUnknown() ? 0 : between(1, Label.MAX_LABELS))
                                            .mapToObj(i -> new Label("label-" + i, text(Label.MAX_VALUE_LENGTH)))
                                            .toList(),
                                    machine()),
                            origin(),
                            ReadingAges.of(source -> maybe(() -> between(0, 999_999L) * 100)))
                    .with(gossip())
                    .withUsage(maybe(() -> IntStream.range(0, between(0, UsageField.MAX_USERS))
                            .mapToObj(_ -> new UserUsage(
                                    text(32), between(0, 10_080_000), between(0, 10_080_000), between(0, 10_080_000)))
                            .toList()))
                    .with(reservations())
                    .with(alerts())
                    .withFailures(some(() -> new FailedProcess(
                            List.of(between(0, 5)),
                            text(128),
                            text(32),
                            between(0, 1L << 30),
                            LegacyText.readExit(text(60)))));
        }

        private MachineReading machine() {
            return new MachineReading(
                    some(() -> new Disk(text(64), between(0, 1L << 36), between(0, 1L << 36))),
                    some(() -> new HangingMount(text(64), text(64))),
                    some(() ->
                            new Port(text(64), between(0, 10_000_000), between(0, 10_000_000), between(0, 1L << 36))),
                    some(() -> text(64)),
                    isUnknown() ? null : new PreviousBoot(PreviousBoot.End.CRASH, text(PreviousBoot.MAX_TEXT)),
                    Arrays.stream(HostTrait.values()).filter(_ -> !isUnknown()).collect(Collectors.toSet()),
                    new WakeReading(some(this::hardwareAddress), !isUnknown(), some(this::hardwareAddress)),
                    new MountFaults(some(() -> text(64)), some(() -> text(64)), some(() -> text(64))));
        }

        private String hardwareAddress() {
            return "%012x".formatted(between(1, (1L << 48) - 1));
        }

        private <T> List<T> some(Supplier<T> value) {
            return Stream.generate(value).limit(isUnknown() ? 0 : between(1, 3)).toList();
        }

        private Map<NodeMetric, Double> metrics(@Nullable Long uptime) {
            Map<NodeMetric, Double> metrics = new EnumMap<>(NodeMetric.class);
            for (NodeMetric metric : NodeMetric.values()) {
                metric.put(metrics, maybe(() -> metric.ofSteps(between(0, metric.highest()))));
            }
            metrics.keySet()
                    .removeAll(Set.of(NodeMetric.DRIFT, NodeMetric.LINK, NodeMetric.LINK_MAX, NodeMetric.TRAFFIC));
            metrics.remove(NodeMetric.UPTIME);
            NodeMetric.UPTIME.put(metrics, uptime);
            return metrics;
        }

        private AlertReading alerts() {
            return new AlertReading(
                    maybe(this::time),
                    maybe(() -> new AlertCopy(random.nextInt(), time())),
                    IntStream.range(0, isUnknown() ? 0 : between(1, AlertReading.MOST_RECORDS))
                            .mapToObj(_ -> new AlertRecord(random.nextInt(), random.nextBoolean(), between(0, 1 << 20)))
                            .toList());
        }

        private ReservationReading reservations() {
            return new ReservationReading(
                    IntStream.range(0, isUnknown() ? 0 : between(1, Reservation.MOST))
                            .mapToObj(i -> new Reservation(
                                    List.of(2 * i, 2 * i + 1),
                                    name(),
                                    maybe(this::time),
                                    text(Reservation.MAX_PURPOSE),
                                    maybe(this::time),
                                    random.nextBoolean()))
                            .toList(),
                    maybe(() -> new Question(
                            id(),
                            between(0, Integer.MAX_VALUE),
                            new ReservationRequest(
                                    List.of(0, 15), name(), between(10, 10_080), text(Reservation.MAX_PURPOSE)))),
                    IntStream.range(0, isUnknown() ? 0 : between(1, ReservationReading.MOST_REPLIES))
                            .mapToObj(_ -> new Reply(
                                    id(), between(0, Integer.MAX_VALUE), any(List.of(ReservationAnswer.values()))))
                            .toList());
        }

        private Instant time() {
            return Instant.ofEpochSecond(between(1, 253_402_300_799L));
        }

        private NodeId id() {
            return new NodeId("%016x".formatted(random.nextLong()));
        }

        /** Names of accounts are ASCII. */
        private String name() {
            return "u".repeat(between(1, 32));
        }

        private GpuSample.Origin origin() {
            String error = maybe(() -> text(96));
            return isUnknown() ? new GpuSample.Origin("", "", error) : new GpuSample.Origin(text(16), text(96), error);
        }

        private Gpu gpu(int index) {
            Map<GpuMetric, Integer> values = new TreeMap<>();
            for (GpuMetric metric : GpuMetric.values()) {
                if (!isUnknown()) {
                    values.put(metric, between(metric.lowest(), metric.highest()));
                }
            }
            return new Gpu(
                    inventory(index),
                    new GpuReading(values, maybe(this::throttle), maybe(this::processes)),
                    condition());
        }

        private List<GpuProcess> processes() {
            return IntStream.range(0, between(0, ProcessFields.MAX_PROCESSES))
                    .mapToObj(_ -> new GpuProcess(
                            between(0, 0xFFFF_FFFFL),
                            any(List.of(GpuProcess.Type.values())),
                            maybe(() -> between(0, 1 << 24)),
                            GpuProcess.Owner.ofProgram(
                                    maybe(() -> text(32)),
                                    maybe(() -> text(32)),
                                    maybe(() -> between(0, 166_666_666L))),
                            maybe(() -> any(List.of(ProcessKind.values())))))
                    .toList();
        }

        private GossipReading gossip() {
            return new GossipReading(
                    maybe(() -> IntStream.range(0, between(0, GossipReading.MAX_MISSED))
                            .mapToObj(i -> new NodeId("%016x".formatted(i + between(1, 1L << 40))))
                            .toList()),
                    random.nextBoolean(),
                    random.nextBoolean());
        }

        private GpuCondition condition() {
            return any(List.of(
                    GpuCondition.WORKING,
                    new GpuCondition(GpuCondition.State.LOST, GpuCondition.LOST),
                    new GpuCondition(GpuCondition.State.ERROR, text(64)),
                    new GpuCondition(GpuCondition.State.UNKNOWN, null)));
        }

        private Set<ThrottleReason> throttle() {
            Set<ThrottleReason> reasons = EnumSet.noneOf(ThrottleReason.class);
            for (ThrottleReason reason : ThrottleReason.values()) {
                if (random.nextInt(3) == 0) {
                    reasons.add(reason);
                }
            }
            return reasons;
        }

        private GpuInventory inventory(int index) {
            return new GpuInventory(
                    index,
                    any(List.of("H100 80GB HBM3", text(64))),
                    new GpuIdentity(
                            maybe(() -> any(List.of(
                                    "%08X:%02X:%02X.%X"
                                            .formatted(
                                                    between(0, 65_535), between(0, 255), between(0, 31), between(0, 7)),
                                    text(64)))),
                            maybe(() -> any(List.of("GPU-" + uuid(), text(64)))),
                            maybe(() -> any(List.of("1650522003820", "0012", "999999999999999999", text(64)))),
                            maybe(() -> any(List.of("96.00.74.00.01", text(64)))),
                            maybe(() -> any(List.of("550.54.15", text(64)))),
                            maybe(() -> text(64))),
                    maybe(() -> between(0, 1 << 24)),
                    new PowerLimits(
                            maybe(() -> between(0, 20_000)),
                            maybe(() -> between(0, 20_000)),
                            maybe(() -> between(0, 20_000))),
                    new PcieLinks(link(), link(), link(), link()),
                    new MigPartition(
                            maybe(random::nextBoolean),
                            IntStream.range(0, isUnknown() ? 0 : between(0, 7))
                                    .mapToObj(this::part)
                                    .toList()),
                    maybe(() -> any(List.of(ComputeMode.values()))),
                    maybe(() -> IntStream.range(0, between(0, 18))
                            .mapToObj(i -> new NvLink(i, random.nextBoolean()))
                            .toList()));
        }

        private MigPartition.Instance part(int index) {
            return new MigPartition.Instance(
                    index,
                    between(0, 20),
                    between(0, 20),
                    maybe(() -> between(0, 200)),
                    maybe(() -> between(0, 1 << 24)),
                    maybe(() -> between(0, 1 << 24)));
        }

        private PcieLink link() {
            return isUnknown() ? PcieLink.UNKNOWN : new PcieLink(between(0, 9), between(0, 32));
        }

        private String uuid() {
            return new java.util.UUID(random.nextLong(), random.nextLong()).toString();
        }
    }
}
