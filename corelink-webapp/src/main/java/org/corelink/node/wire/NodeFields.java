package org.corelink.node.wire;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.corelink.node.GossipReading;
import org.corelink.node.NodeSources.NodeSource;
import org.corelink.node.ReadingAges;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.link.NetworkLink;
import org.corelink.node.link.NetworkLink.Duplex;
import org.corelink.node.wire.PayloadParser.InvalidPayloadException;
import org.corelink.node.wire.StateWriter.StateField;
import org.corelink.node.wire.ValueForm.PackedText;
import org.corelink.node.wire.WireField.Home;
import org.corelink.node.wire.WireField.NodeField;
import org.corelink.node.wire.WireField.PublishedState;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;

/** The fields of the whole node. */
final class NodeFields {
    private static final int MILLIS_PER_TENTH = 100;

    private static final List<NodeSource> SOURCES = List.of(NodeSource.values());

    /** The id of a node. */
    static final ValueForm<NodeId> NODE = new ValueForm<>(
            id -> id,
            (out, id) -> out.writeString(id.value()),
            (in, field) -> idOf(in.text(field, StateBounds.MAX_ID_LENGTH)));

    // ---- always sent ----

    static final NodeField<String> VERSION = new NodeField<>(
            "v",
            1,
            Home.INVENTORY,
            ValueForm.text(StateBounds.MAX_VERSION_LENGTH),
            published -> published.state().version().isEmpty()
                    ? null
                    : published.state().version());

    static final NodeField<Boolean> SIMULATED = new NodeField<>(
            "sim",
            2,
            Home.INVENTORY,
            ValueForm.bool(),
            published -> published.state().simulated() ? true : null);

    static final NodeField<String> GPU_PROBLEM = new NodeField<>(
            "nogpu",
            3,
            Home.READING,
            ValueForm.text(StateBounds.MAX_PROBLEM_LENGTH),
            published -> published.state().gpuProblem());

    /** GPUs that are installed but not bound to their driver. Always sent, because it explains a shorter list of GPUs. */
    static final NodeField<Integer> DETACHED_GPUS = new NodeField<>(
            "detached", 143, Home.READING, ValueForm.integer(1, StateBounds.MAX_GPU_INDEX), published -> {
                int count = published.state().host().gpuSource().detachedGpus();
                return count == 0 ? null : (Integer) Math.min(count, StateBounds.MAX_GPU_INDEX);
            });

    /** Only in the last heartbeat before the host sleeps, so it can't wait for a supplement. */
    static final NodeField<Boolean> SUSPENDING = new NodeField<>(
            "suspend",
            144,
            Home.READING,
            ValueForm.bool(),
            published -> published.state().host().gossip().suspending() ? true : null);

    // ---- in the open format by the names of CoreLink 0.01.x ----

    static final NodeField<Double> KBPS = new NodeField<>(
            StateField.NET_KBPS,
            5,
            Home.READING,
            ValueForm.decimal(0, StateBounds.MAX_KBPS, StateBounds.KBPS_DECIMALS),
            published -> published.state().corelinkKbps());

    static final NodeField<Integer> LINK = new NodeField<>(
            StateField.LINK_SPEED,
            6,
            Home.READING,
            ValueForm.integer(0, StateBounds.MAX_LINK_MBIT),
            published -> published.state().linkMbit());

    static final NodeField<Integer> LINK_BEST = new NodeField<>(
            StateField.LINK_SPEED_MAX,
            7,
            Home.READING,
            ValueForm.integer(0, StateBounds.MAX_LINK_MBIT),
            published -> published.state().linkMaxMbit());

    static final NodeField<Double> DRIFT = new NodeField<>(
            StateField.NTP_DRIFT,
            8,
            Home.READING,
            ValueForm.decimal(
                    -StateBounds.MAX_DRIFT_SECONDS, StateBounds.MAX_DRIFT_SECONDS, StateBounds.DRIFT_DECIMALS),
            published -> published.state().clockDriftSeconds());

    // ---- sent where there is space ----

    /** When the state was put together, tenths of a second since 1970. */
    static final NodeField<Long> AT = new NodeField<>(
            "at",
            9,
            Home.READING,
            ValueForm.whole(0, StateBounds.MAX_EPOCH_SECONDS * 10),
            published -> published.epochMillis() / MILLIS_PER_TENTH);

    /** Ages at that time, tenths of a second. */
    static final NodeField<ReadingAges> AGES = new NodeField<>(
            "age",
            10,
            Home.READING,
            ValueForm.numbers(bounds(StateBounds.MAX_AGE_TENTHS, SOURCES.size()))
                    .as(NodeFields::tenthsOf, NodeFields::agesOf),
            published -> published.state().host().ages());

    static final NodeField<GpuSample.Origin> GPU_SOURCE = new NodeField<>(
            "src",
            11,
            Home.INVENTORY,
            ValueForm.texts(StateBounds.MAX_SOURCE_LENGTH, StateBounds.MAX_REASON_LENGTH)
                    .as(
                            origin -> Arrays.asList(origin.source(), origin.reason()),
                            list -> new GpuSample.Origin(text(list, 0), text(list, 1), null)),
            published -> published.state().host().gpuSource());

    static final NodeField<String> GPU_ERROR = new NodeField<>(
            "err",
            12,
            Home.READING,
            ValueForm.text(StateBounds.MAX_REASON_LENGTH),
            published -> published.state().host().gpuSource().lastError());

    static final NodeField<String> CLOCK_SOURCE = new NodeField<>(
            "clk",
            13,
            Home.READING,
            ValueForm.text(StateBounds.MAX_REASON_LENGTH),
            published -> published.state().host().clockSource().isEmpty()
                    ? null
                    : published.state().host().clockSource());

    static final NodeField<String> KERNEL = new NodeField<>(
            "krn",
            17,
            Home.INVENTORY,
            ValueForm.text(StateBounds.MAX_KERNEL_LENGTH),
            published -> published.state().host().system().kernel());

    static final NodeField<String> BOOT_ID = new NodeField<>(
            "bootid",
            18,
            Home.INVENTORY,
            PackedText.uuid("", StateBounds.MAX_KERNEL_LENGTH),
            published -> published.state().host().system().bootId());

    /** {@code "eth0 1000/10000 full"}: Mbit/s now and at best, 0 = unknown, and duplex. */
    static final NodeField<List<NetworkLink>> LINKS = new NodeField<>(
            "lnk",
            22,
            Home.INVENTORY,
            ValueForm.list(
                    new ValueForm<>(
                            NodeFields::fitted,
                            (out, link) -> out.writeString(textOf(link)),
                            (in, field) -> linkOf(in.text(field, StateBounds.MAX_LINK_LENGTH))),
                    StateBounds.MAX_LINKS),
            published -> published.state().host().links().isEmpty()
                    ? null
                    : published.state().host().links());

    /** Ids of the members whose multicast heartbeats do not arrive. */
    static final NodeField<List<NodeId>> MISSED = new NodeField<>(
            "miss",
            23,
            Home.READING,
            ValueForm.list(NODE, GossipReading.MAX_MISSED),
            published -> published.state().host().gossip().missed());

    static final NodeField<Boolean> MISSES_ALL = new NodeField<>(
            "missall",
            24,
            Home.READING,
            ValueForm.bool(),
            published -> published.state().host().gossip().missesAll() ? true : null);

    static final NodeField<Boolean> ID_COPIED = new NodeField<>(
            "copied",
            25,
            Home.READING,
            ValueForm.bool(),
            published -> published.state().host().gossip().idCopied() ? true : null);

    /** Which GPUs are free: a bit for each, the first GPU of the payload in the lowest bit. */
    static final NodeField<Long> FREE = new NodeField<>(
            "free",
            26,
            Home.READING,
            ValueForm.whole(0, (1L << StateBounds.MAX_GPUS) - 1),
            published -> freeBits(published.state().gpus()));

    /** A part of the fields that have no room, see {@link SupplementSender}. */
    static final NodeField<Payload> PART = new NodeField<>(
            "part",
            96,
            Home.READING,
            new ValueForm<>(
                    part -> part,
                    (out, part) -> out.writeBinary(part.toByteArray()),
                    (in, field) -> Payload.of(in.binary(field))),
            PublishedState::part);

    private static final Pattern LINK_TEXT = Pattern.compile("([^ ]{1,15}) ([0-9]{1,8})/([0-9]{1,8})(?: (full|half))?");

    private NodeFields() {}

    /** Null if the node has no GPUs, or did not decide. */
    private static @Nullable Long freeBits(List<Gpu> gpus) {
        if (gpus.stream().allMatch(gpu -> gpu.reported() == null)) {
            return null;
        }
        long bits = 0;
        for (int place = 0; place < gpus.size(); place++) {
            bits |= Availability.FREE.equals(gpus.get(place).reported()) ? 1L << place : 0;
        }
        return bits;
    }

    private static long[] bounds(long highest, int count) {
        long[] bounds = new long[count];
        Arrays.fill(bounds, highest);
        return bounds;
    }

    private static List<@Nullable Long> tenthsOf(ReadingAges ages) {
        return Arrays.asList(SOURCES.stream()
                .map(source -> {
                    Long millis = ages.of(source);
                    return millis == null ? null : (Long) (millis / MILLIS_PER_TENTH);
                })
                .toArray(Long[]::new));
    }

    private static ReadingAges agesOf(List<@Nullable Long> tenths) {
        return ReadingAges.of(source -> {
            Long age = tenths.get(SOURCES.indexOf(source));
            return age == null ? null : (Long) (age * MILLIS_PER_TENTH);
        });
    }

    private static String text(List<@Nullable String> list, int place) {
        String text = list.get(place);
        return text == null ? "" : text;
    }

    private static NetworkLink fitted(NetworkLink link) {
        String name = PrintableText.clean(link.name(), StateBounds.MAX_INTERFACE_LENGTH)
                .replace(' ', '?');
        return new NetworkLink(name.isEmpty() ? "?" : name, speed(link.mbit()), speed(link.maxMbit()), link.duplex());
    }

    private static int speed(int mbit) {
        return mbit >= 0 && mbit <= StateBounds.MAX_LINK_MBIT ? mbit : 0;
    }

    private static String textOf(NetworkLink link) {
        String duplex = switch (link.duplex()) {
            case FULL -> " full";
            case HALF -> " half";
            case UNKNOWN -> "";
        };
        return link.name() + " " + link.mbit() + "/" + link.maxMbit() + duplex;
    }

    private static NodeId idOf(String text) throws InvalidPayloadException {
        InvalidPayloadException.unless(NodeId.isValid(text), "the id of a node is not valid");
        return new NodeId(text);
    }

    private static NetworkLink linkOf(String text) throws InvalidPayloadException {
        Matcher parts = LINK_TEXT.matcher(text);
        InvalidPayloadException.unless(parts.matches(), "a link is not like eth0 1000/10000 full");
        int mbit = Integer.parseInt(parts.group(2));
        int best = Integer.parseInt(parts.group(3));
        InvalidPayloadException.unless(
                Math.max(mbit, best) <= StateBounds.MAX_LINK_MBIT, "a link is faster than any link can be");
        String duplex = parts.group(4);
        return new NetworkLink(parts.group(1), mbit, best, Duplex.ofSysfs(duplex == null ? "" : duplex));
    }
}
