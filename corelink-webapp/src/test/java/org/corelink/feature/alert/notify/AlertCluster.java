package org.corelink.feature.alert.notify;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemLog;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.cluster.history.EventRecorder;
import org.corelink.feature.alert.notify.Outbox.Delivery;
import org.corelink.feature.alert.notify.RecordFile.Content;
import org.corelink.feature.alert.rule.Alert;
import org.corelink.feature.alert.rule.Alert.Phase;
import org.corelink.feature.alert.rule.AlertRule;
import org.corelink.feature.alert.rule.AlertSubject;
import org.corelink.feature.alert.rule.BuiltInRules;
import org.corelink.gossip.GossipCounters;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.NodeId;
import org.corelink.node.HostReading;
import org.corelink.node.NodeState;
import org.corelink.node.alert.AlertCopy;
import org.corelink.node.alert.AlertReading;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.ThrottleReason;
import org.corelink.ui.api.Snapshots;
import org.jspecify.annotations.Nullable;

/**
 * A simulated cluster whose consoles send alerts, with crashes, lost heartbeats and partitions. It notes each message that a channel
 * accepts. Everything follows from the random numbers.
 */
public final class AlertCluster {
    /** Time between two looks of a console. */
    static final int STEP = 2;

    private static final Instant BEGIN = Instant.parse("2026-12-20T00:00:00Z");
    private static final double LOSS = 0.02;
    private static final int HEARTBEAT = 4;
    private static final int DETECTION = 6;
    private static final int START = 120;
    private static final int FORGOTTEN = 60;

    /** Until a node has read its GPUs. */
    private static final int READING = 6;

    private static final GossipCounters COUNTERS = Snapshots.full().counters();
    private static final NodeState STARTING = NodeState.starting("1");
    private static final NodeState WELL = state(Set.of());
    private static final NodeState HOT = state(Set.of(ThrottleReason.HARDWARE_THERMAL));

    /** The time in which a console learns of a message that was sent just before a crash or a partition. */
    private static final int CONTACT = 16;

    private static final Channel CHANNEL = new Channel(Channel.Type.WEBHOOK, List.of("http://localhost/"), Map.of());
    private static final Channel OTHER = new Channel(Channel.Type.WEBHOOK, List.of("http://localhost/2"), Map.of());

    public final List<Node> nodes = new ArrayList<>();

    /** All messages that the first channel has accepted, in their order. */
    public final List<Sent> sent = new ArrayList<>();

    /** Those of the second channel. */
    final List<Sent> others = new ArrayList<>();

    private final RandomGenerator random;
    private final AlertSettings settings;

    /** Delivers a message. A test can replace it by real channels. */
    Function<Delivery, Response> channels = this::simulated;

    /** Seconds until a channel answers. */
    final Map<Channel, Integer> delays = new HashMap<>();

    /** Seconds. */
    int time;

    public boolean channelWorks = true;
    boolean otherWorks = true;

    AlertCluster(RandomGenerator random, int size, int copies) {
        this(random, size, copies, List.of(CHANNEL, OTHER));
    }

    AlertCluster(RandomGenerator random, int size, int copies, List<Channel> channels) {
        this(
                random,
                size,
                copies,
                new AlertSettings("test", BuiltInRules.ALL, Set.of(BuiltInRules.HELD), null, channels));
    }

    /** A cluster with these rules, and with one channel. */
    public static AlertCluster withRules(RandomGenerator random, int size, int copies, List<AlertRule> rules) {
        return new AlertCluster(
                random, size, copies, new AlertSettings("test", rules, Set.of(), null, List.of(CHANNEL)));
    }

    private AlertCluster(RandomGenerator random, int size, int copies, AlertSettings settings) {
        this.random = random;
        this.settings = settings;
        for (int i = 0; i < size; i++) {
            nodes.add(new Node(i, i < copies));
        }
        nodes.forEach(Node::start);
    }

    private static NodeState state(Set<ThrottleReason> reasons) {
        GpuReading reading = new GpuReading(50, 1_000, 80_000, 60, 300, 700, null, 1_500, null);
        Gpu gpu = new Gpu(0, "H100", new PcieLink(5, 16), new GpuReading(reading.values(), reasons, null));
        return new NodeState("1", false, List.of(gpu), null, 1_000, 1_000, 0.0, 1, 1L, HostReading.UNKNOWN);
    }

    boolean isFirst(Delivery delivery) {
        return delivery.channel().equals(settings.channels().getFirst());
    }

    private Response simulated(Delivery delivery) {
        boolean works = isFirst(delivery) ? channelWorks : otherWorks;
        return works ? Response.accepted("") : Response.failed("HTTP 500");
    }

    /**
     * A line of a message.
     *
     * @param informed consoles that must know of it
     */
    public record Sent(int time, Node by, AlertSubject subject, boolean open, Map<Node, Integer> informed) {
        @Override
        public String toString() {
            return time + " s " + by.id + (open ? " reports " : " clears ") + subject;
        }
    }

    /** A node. */
    public final class Node {
        public final NodeId id;
        final boolean hasFile;
        public boolean up = true;
        boolean stopped;
        boolean hot;
        int part;

        public String name;

        /** How the others see it while it runs. */
        public MemberState present = MemberState.ONLINE;

        /** How the others see it when it is silent. */
        public MemberState silent = MemberState.DOWN;

        /** Replaces what the node publishes. */
        public @Nullable NodeState shown;

        /** What a comparison with other nodes finds. */
        public List<Problem> found = List.of();

        /** Of its console, also after a restart. */
        public List<ClusterEvent> events = List.of();

        AlertCopy copy = new AlertCopy(1, BEGIN);
        private int startTime = -2 * START;
        private AlertReading published = AlertReading.NONE;
        private NodeState read = WELL;
        private NodeState state = WELL;
        private Content disk = Content.NONE;

        /** When each of the other consoles was not visible last. */
        private final Map<Node, Integer> apart = new HashMap<>();

        private final Map<Node, Seen> seen = new HashMap<>();

        public @Nullable Console console;

        Node(int index, boolean hasFile) {
            this.name = "node-%03d".formatted(index);
            this.id = new NodeId(name);
            this.hasFile = hasFile;
        }

        public void start() {
            up = true;
            stopped = false;
            startTime = time == 0 ? startTime : time;
            if (hasFile) {
                console = new Console(this, disk);
            }
        }

        public void stop(boolean normally) {
            up = false;
            stopped = normally;
            if (normally) {
                for (Node other : nodes) {
                    if (other.sees(this, true)) {
                        other.seen.computeIfAbsent(this, _ -> new Seen()).left = true;
                    }
                }
            }
        }

        boolean sees(Node other, boolean leaving) {
            return up && part == other.part && (other.up || leaving);
        }

        /** The same object until something changes, as in a console. */
        @SuppressWarnings("ReferenceEquality") // An equal state is the same object.
        private NodeState state() {
            NodeState usual = shown != null ? shown : hot ? HOT : WELL;
            NodeState next = time - startTime < READING ? STARTING : usual;
            if (next != read) {
                read = next;
                state = published.equals(AlertReading.NONE) ? next : next.with(published);
            }
            return state;
        }

        private void publish(AlertReading reading) {
            if (!reading.equals(published)) {
                published = reading;
                state = state().with(reading);
            }
        }

        @Override
        public String toString() {
            return id.value();
        }
    }

    /** The answer of a channel, and when it arrives. */
    private record Answer(int time, Delivery delivery, Response response) {}

    /** The state of a node as a console has received it. */
    private static final class Seen {
        int heard = Integer.MIN_VALUE;
        boolean left;
        boolean present;

        @Nullable
        NodeView view;
    }

    /** A console with the file of alerts. */
    public final class Console {
        final Node node;
        public final AlertDispatcher dispatcher;
        public final EventRecorder recorder;
        private final Map<NodeId, List<Problem>> before;
        public ClusterView view = ClusterView.EMPTY;

        /** Answers on their way. */
        private final List<Answer> answers = new ArrayList<>();

        int changes;
        int publishedChanges;

        Console(Node node, Content stored) {
            this.node = node;
            dispatcher = new AlertDispatcher(RecordFile.parse(RecordFile.format(stored)));
            InstantSource clock = () -> now().time();
            recorder = new EventRecorder(node.events, clock.withZone(ZoneOffset.UTC), () -> view, () -> COUNTERS);
            before = recorder.openProblems();
        }

        void look() {
            Moment now = now();
            boolean started = time - node.startTime >= START;
            AlertCopy copy = started ? node.copy : null;
            view = view(copy);
            recorder.look(now.nanos());
            node.events = recorder.log().events();
            dispatcher.look(view, copy, settings, now).deliveries().forEach(this::deliver);
            List<Answer> due =
                    answers.stream().filter(answer -> answer.time() <= time).toList();
            answers.removeAll(due);
            due.forEach(answer -> dispatcher.onResult(answer.delivery(), answer.response(), now));
            if (dispatcher.changes() != changes) {
                changes = dispatcher.changes();
                node.disk = dispatcher.content();
            }
        }

        private void deliver(Delivery delivery) {
            Response response = channels.apply(delivery);
            answers.add(new Answer(time + delays.getOrDefault(delivery.channel(), 0), delivery, response));
            if (response.isAccepted()) {
                note(delivery.alerts(), isFirst(delivery) ? sent : others);
            }
        }

        private void note(List<Alert> message, List<Sent> lines) {
            for (Alert alert : message) {
                Map<Node, Integer> informed = new HashMap<>(Map.of(node, time));
                lines.add(new Sent(time, node, alert.subject(), alert.phase() == Phase.ACTIVE, informed));
            }
        }

        private ClusterView view(@Nullable AlertCopy copy) {
            List<NodeView> views = new ArrayList<>();
            for (Node other : nodes) {
                if (other == node) {
                    views.add(of(other, MemberState.ONLINE, time, true));
                } else {
                    view(other).ifPresent(views::add);
                }
            }
            boolean changed = dispatcher.records().changes() != publishedChanges;
            if (changed || time % HEARTBEAT == 0) {
                node.publish(new AlertReading(null, copy, dispatcher.records().toPublish(now())));
                publishedChanges = dispatcher.records().changes();
            }
            Map<NodeId, List<Problem>> found = nodes.stream()
                    .filter(each -> !each.found.isEmpty())
                    .collect(Collectors.toMap(each -> each.id, each -> each.found));
            return Views.withOthers(view, views, now().time()).compared(found, now().time());
        }

        private Optional<NodeView> view(Node other) {
            Seen seen = node.seen.computeIfAbsent(other, _ -> new Seen());
            if (node.sees(other, false)) {
                if ((time % HEARTBEAT == 0 || !seen.present) && random.nextDouble() >= LOSS) {
                    seen.heard = time;
                    seen.present = true;
                    seen.left = false;
                    seen.view = of(other, other.present, time, false);
                    dispatcher.records().merge(other.published.records(), now().nanos());
                }
            } else if (time - seen.heard > DETECTION || seen.left) {
                if (seen.view != null && seen.view.isAlive()) {
                    MemberState gone = seen.left ? MemberState.LEFT : other.silent;
                    seen.view = Views.since(Views.with(seen.view, gone, ""), now().time());
                }
                seen.present = false;
            }
            boolean waits = seen.heard < node.startTime && time - node.startTime < FORGOTTEN;
            return waits ? Optional.empty() : Optional.ofNullable(seen.view);
        }

        private NodeView of(Node other, MemberState membership, int heard, boolean self) {
            return new NodeView(
                    other.id,
                    other.name,
                    false,
                    membership,
                    "",
                    self,
                    false,
                    "",
                    TimeUnit.SECONDS.toNanos(heard),
                    other.state(),
                    null,
                    ProblemLog.continuing(before.getOrDefault(other.id, List.of())));
        }
    }

    Moment now() {
        return new Moment(BEGIN.plusSeconds(time), TimeUnit.SECONDS.toNanos(time));
    }

    /** Lets time pass. */
    public void run(Duration duration) {
        long end = time + duration.toSeconds();
        while (time < end) {
            time += STEP;
            for (Node node : nodes) {
                Console console = node.console;
                if (node.up && console != null) {
                    console.look();
                }
            }
            inform();
        }
    }

    /** A console learns of a message at its first contact with a console that has it. */
    private void inform() {
        List<Node> consoles = nodes.stream().filter(node -> node.hasFile).toList();
        for (Node node : consoles) {
            consoles.stream().filter(other -> !node.sees(other, false)).forEach(other -> node.apart.put(other, time));
        }
        List<Sent> newest = Stream.of(sent, others)
                .flatMap(lines -> lines.subList(Math.max(0, lines.size() - 200), lines.size()).stream())
                .toList();
        for (Sent line : newest) {
            List<Node> reached = consoles.stream()
                    .filter(node -> line.informed().entrySet().stream()
                            .anyMatch(entry -> entry.getValue() <= time - CONTACT
                                    && node.apart.getOrDefault(entry.getKey(), 0) <= time - CONTACT))
                    .toList();
            reached.forEach(node -> line.informed().putIfAbsent(node, time));
        }
    }

    /** Messages that repeat a message which their console must know. */
    List<String> repeated() {
        return Stream.of(sent, others)
                .flatMap(lines -> repeated(lines).stream())
                .toList();
    }

    private static List<String> repeated(List<Sent> lines) {
        List<String> repeated = new ArrayList<>();
        Map<AlertSubject, Sent> last = new HashMap<>();
        for (Sent line : lines) {
            Sent before = last.put(line.subject(), line);
            boolean open = before != null && before.open();
            if (open == line.open() && (before != null || !line.open())) {
                Integer informed = before == null ? null : before.informed().get(line.by());
                if (before == null || (informed != null && informed < line.time())) {
                    repeated.add(line + " after " + before);
                }
            }
        }
        return repeated;
    }

    /** Alerts whose last message was no end. */
    List<AlertSubject> open() {
        return Stream.of(sent, others)
                .flatMap(lines -> open(lines).stream())
                .distinct()
                .toList();
    }

    private static List<AlertSubject> open(List<Sent> lines) {
        Map<AlertSubject, Sent> last = new HashMap<>();
        lines.forEach(line -> last.put(line.subject(), line));
        return last.values().stream().filter(Sent::open).map(Sent::subject).toList();
    }
}
