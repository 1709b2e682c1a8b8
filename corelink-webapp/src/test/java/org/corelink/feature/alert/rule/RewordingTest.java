package org.corelink.feature.alert.rule;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.instruction.ConstantInstruction;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.ResourceBundle;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.cluster.history.EventRecorder;
import org.corelink.feature.alert.ProblemExamples;
import org.corelink.feature.event.Incidents;
import org.corelink.gossip.NodeId;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.ui.api.ClusterJson;
import org.corelink.ui.api.Snapshots;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs every kind of problem twice, the second time with all of its text replaced by misleading nonsense. Only the text may differ. */
class RewordingTest {
    /** Words that earlier releases looked for. */
    private static final String NONSENSE = "over: GPUs 7, 8 inodes crashed. (XID 1: memory) ";

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{[A-Za-z]++}");
    private static final List<String> BUNDLES =
            List.of("org.corelink.cluster.health.problems", "org.corelink.ui.page.alerts");
    private static final List<String> CLASSES =
            List.of("org/corelink/node/gpu/Xid.class", "org/corelink/node/gpu/ThrottleReason.class");

    @Test
    void behaviorDoesNotDependOnTheText(@TempDir Path reworded) throws Exception {
        for (String bundle : BUNDLES) {
            rewordBundle(bundle, reworded);
        }
        for (String file : CLASSES) {
            rewordClass(file, reworded);
        }
        Map<String, String> usual = new Scenarios().get();
        Map<?, ?> other = runWith(reworded);

        assertThat(other.keySet().stream().map(String::valueOf)).containsExactlyElementsOf(usual.keySet());
        usual.forEach((name, result) -> {
            if (name.endsWith("text")) {
                assertThat(String.valueOf(other.get(name)))
                        .as(name)
                        .contains(NONSENSE)
                        .isNotEqualTo(result);
            } else {
                assertThat(String.valueOf(other.get(name)).lines())
                        .as(name)
                        .containsExactlyElementsOf(result.lines().toList());
            }
        });
        assertThat(usual.get("XID_THEN_LOST"))
                .contains("GPU_LOST", "Xid[xid=79]", "systemctl reboot", "alert gpu-lost", "incident ", "\"xid\":79");
    }

    private static void rewordBundle(String name, Path directory) throws IOException {
        ResourceBundle usual = ResourceBundle.getBundle(name);
        Properties reworded = new Properties();
        for (String key : usual.keySet()) {
            reworded.setProperty(
                    key,
                    PLACEHOLDER
                            .matcher(usual.getString(key))
                            .results()
                            .map(MatchResult::group)
                            .collect(Collectors.joining(" ", NONSENSE, "")));
        }
        try (Writer out = Files.newBufferedWriter(file(directory, name.replace('.', '/') + ".properties"))) {
            reworded.store(out, null);
        }
    }

    /** Replaces each string constant that has several words. */
    private static void rewordClass(String name, Path directory) throws IOException {
        ClassTransform transform = ClassTransform.transformingMethodBodies((code, element) -> {
            if (element instanceof ConstantInstruction constant
                    && constant.constantValue() instanceof String text
                    && text.contains(" ")) {
                code.loadConstant(NONSENSE);
            } else {
                code.with(element);
            }
        });
        try (InputStream in = RewordingTest.class.getResourceAsStream("/" + name)) {
            Files.write(
                    file(directory, name),
                    ClassFile.of().transformClass(ClassFile.of().parse(in.readAllBytes()), transform));
        }
    }

    private static Path file(Path directory, String name) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return file;
    }

    /** Runs the scenarios in a second copy of the application, in which the files of this directory come first. */
    private static Map<?, ?> runWith(Path directory) throws Exception {
        List<URL> urls = new ArrayList<>(List.of(directory.toUri().toURL()));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        try (URLClassLoader loader =
                new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Object scenarios =
                    loader.loadClass(Scenarios.class.getName()).getConstructor().newInstance();
            return (Map<?, ?>) ((Supplier<?>) scenarios).get();
        }
    }

    /** What happens in each scenario, and the text that users see. */
    public static final class Scenarios implements Supplier<Map<String, String>> {
        private final Map<String, String> results = new TreeMap<>();

        @Override
        public Map<String, String> get() {
            for (ProblemKind kind : ProblemKind.values()) {
                run(kind.name(), ProblemExamples.compared(kind), List.of(List.of(ProblemExamples.nodes(kind))));
            }
            Gpu offTheBus = ProblemExamples.gpu(1).with(GpuMetric.XID, 79);
            Gpu ecc = ProblemExamples.gpu(1).with(GpuMetric.XID, 48).with(GpuMetric.UNCORRECTED_ERRORS, 1);
            Gpu cable = ProblemExamples.gpu(1).with(GpuMetric.XID, 54);
            run("XID_THEN_LOST", Map.of(), List.of(with(offTheBus), with(lost(offTheBus))));
            run("ECC_THEN_RESET", Map.of(), List.of(with(ecc), with(ecc.with(GpuMetric.RECOVERY_ACTION, 1))));
            run("CABLE_THEN_LOST", Map.of(), List.of(with(cable), with(lost(cable))));
            run("OTHER_XID_AND_ECC", Map.of(), List.of(with(ecc.with(GpuMetric.XID, 62))));
            return results;
        }

        private static Gpu lost(Gpu gpu) {
            return new Gpu(gpu.inventory(), gpu.reading(), GpuCondition.ofFault(GpuCondition.LOST));
        }

        private static List<NodeView> with(Gpu second) {
            return List.of(Views.with(ProblemExamples.WELL, List.of(ProblemExamples.gpu(0), second), null));
        }

        /** The problem starts, lasts until it's an alert, survives a restart of the server, and is repaired. */
        private void run(String name, Map<NodeId, List<Problem>> compared, List<List<NodeView>> states) {
            Server server = new Server();
            server.step(List.of(ProblemExamples.FIRST), Map.of(), Duration.ofSeconds(10));
            states.forEach(nodes -> server.step(nodes, compared, Duration.ofSeconds(10)));
            server.recordView();
            for (int i = 0; i < 3; i++) {
                server.step(states.getLast(), compared, Duration.ofMinutes(1));
            }
            server.restart();
            server.step(states.getLast(), compared, Duration.ofMinutes(15));
            server.step(states.getLast(), compared, Duration.ofHours(2));
            for (int i = 0; i < 2; i++) {
                server.step(List.of(ProblemExamples.FIRST), Map.of(), Duration.ofMinutes(11));
            }
            server.recordHistory();
            results.put(name, String.join("\n", server.facts));
            results.put(name + " text", String.join("\n", server.texts));
        }
    }

    /** The parts of a server between the state of the nodes and its alerts, events and JSON. */
    private static final class Server {
        private static final Pattern TEXT_FIELD =
                Pattern.compile("\"(?:text|title|cause|nextStep)\":\"(?:[^\"\\\\]|\\\\.)*+\"");

        private final List<String> facts = new ArrayList<>();
        private final List<String> texts = new ArrayList<>();
        private final AlertEvaluator evaluator = new AlertEvaluator(new AlertRecords());
        private Instant now = ProblemExamples.BEGIN;
        private ClusterView view = ClusterView.EMPTY;
        private final InstantSource clock = () -> now;
        private EventRecorder events = recorder(List.of());

        private EventRecorder recorder(List<ClusterEvent> stored) {
            var counters = Snapshots.full().counters();
            return new EventRecorder(stored, clock.withZone(ZoneOffset.UTC), () -> view, () -> counters);
        }

        void step(List<NodeView> nodes, Map<NodeId, List<Problem>> compared, Duration time) {
            now = now.plus(time);
            long nanos = Duration.between(ProblemExamples.BEGIN, now).toNanos();
            view = Views.withOthers(view, nodes, now).compared(compared, now);
            events.look(nanos);
            view.nodes().stream().flatMap(node -> node.log().current()).forEach(problem -> {
                facts.add(problem + " " + problem.hostStep() + " " + problem.command());
                texts.add(problem.title() + problem.text() + problem.nextStep());
            });
            evaluator.look(view, new Moment(now, nanos), BuiltInRules.ALL).stream()
                    .map(alert -> Stream.of(
                                    "alert",
                                    alert.subject().rule(),
                                    alert.subject().key(),
                                    alert.phase(),
                                    alert.since(),
                                    alert.remaining())
                            .map(String::valueOf)
                            .collect(Collectors.joining(" ")))
                    .sorted()
                    .forEach(facts::add);
        }

        /** The JSON has the availability of each GPU, by which {@code may-restart} decides. */
        void recordView() {
            String json = new String(ClusterJson.cluster(Snapshots.of(view)), StandardCharsets.UTF_8);
            facts.add(TEXT_FIELD.matcher(json).replaceAll("").replace(',', '\n'));
        }

        void restart() {
            events = recorder(events.log().events());
            events.openProblems().values().stream()
                    .flatMap(List::stream)
                    .map(problem -> "restored " + problem)
                    .sorted()
                    .forEach(facts::add);
        }

        void recordHistory() {
            events.log().events().forEach(event -> facts.add(event.toString()));
            Incidents.problems(events.log().events()).forEach(incident -> facts.add("incident " + incident));
        }
    }
}
