package org.corelink.feature.alert.rule;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.feature.alert.rule.AlertRule.Finding;

/** The rules that need no configuration: one for each key in the table of problems that can be an alert. */
public final class BuiltInRules {
    /** {@link Outages} decides about it. */
    public static final String DOWN = ProblemKind.DOWN.key();

    public static final String LOST = ProblemKind.GPU_LOST.key();
    static final String REBOOT = ProblemKind.REBOOT.key();
    public static final String HELD = ProblemKind.HELD.key();

    private static final Set<String> JOINT = Set.of(ProblemKind.HEAT.key(), HELD);

    /** Time that a node may be invisible. */
    static final Duration DOWN_DURATION =
            Objects.requireNonNull(ProblemKind.DOWN.delays().alert());

    /** In the order of the table. */
    public static final List<AlertRule> ALL = Arrays.stream(ProblemKind.values())
            .filter(BuiltInRules::isAlert)
            .map(ProblemKind::key)
            .distinct()
            .map(BuiltInRules::rule)
            .toList();

    private BuiltInRules() {}

    /** Whether a rule with this name is built in. */
    public static boolean has(String rule) {
        return ALL.stream().anyMatch(each -> each.name().equals(rule));
    }

    /** Whether a rule reports each GPU in all releases: see {@link JointAlerts}. */
    static boolean hasAlwaysReportedEachGpu(String rule) {
        return !JOINT.contains(rule) && has(rule);
    }

    private static boolean isAlert(ProblemKind kind) {
        return kind.delays().alert() != null;
    }

    private static AlertRule rule(String key) {
        List<ProblemKind> kinds = Arrays.stream(ProblemKind.values())
                .filter(kind -> kind.key().equals(key) && isAlert(kind))
                .toList();
        return new AlertRule(
                key,
                kinds.stream().map(ProblemKind::meaning).collect(Collectors.joining(". ")),
                kinds.getFirst().delays(),
                (node, _) -> find(key, node));
    }

    private static List<Finding> find(String key, NodeView node) {
        // Without streams: this runs for each rule and each heartbeat.
        if (node.log().isEmpty()) {
            return List.of();
        }
        List<Finding> found = new ArrayList<>();
        for (List<Problem> problems : List.of(node.log().problems(), node.log().notes())) {
            for (Problem problem : problems) {
                if (problem.key().equals(key) && isAlert(problem.kind())) {
                    found.add(new Finding(problem));
                }
            }
        }
        return found;
    }
}
