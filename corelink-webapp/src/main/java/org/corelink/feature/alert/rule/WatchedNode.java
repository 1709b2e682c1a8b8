package org.corelink.feature.alert.rule;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.health.Delays;
import org.corelink.cluster.health.Problem;
import org.corelink.feature.alert.rule.Alert.Phase;
import org.corelink.feature.alert.rule.AlertRule.Finding;
import org.corelink.gossip.MemberState;
import org.corelink.node.gpu.Gpu;
import org.jspecify.annotations.Nullable;

/** What the rules find at a node, and since when. The rules are checked after each change, and every few seconds. For one thread. */
final class WatchedNode {
    /** Some rules depend on the time. */
    private static final long REPEAT = Duration.ofSeconds(6).toNanos();

    /** A node that was stopped may be restarted within this time. */
    private static final Duration RESTART = Duration.ofMinutes(5);

    private final Map<AlertSubject, Episode> episodes = new HashMap<>();
    private NodeView view;

    /** Since when the node is online or has left normally; null if it is not visible. */
    private @Nullable Long presentNanos;

    /** Since when it has been stopped normally; null if it is not. */
    private @Nullable Long leftNanos;

    /** Since when its readings are current; null if they are not. */
    private @Nullable Long readableNanos;

    /** Indexes of all GPUs that it has had. */
    private Set<Integer> gpus = Set.of();

    private @Nullable List<AlertRule> checked;
    private long checkedNanos;

    WatchedNode(NodeView view, Moment now) {
        this.view = view;
        observe(view, now.nanos());
    }

    private void observe(NodeView next, long nowNanos) {
        boolean isOnline = next.membership() == MemberState.ONLINE;
        boolean isReadable = isOnline && next.state().hasReadGpus();
        presentNanos = since(isOnline || next.hasLeft(), presentNanos, nowNanos);
        leftNanos = since(next.hasLeft(), leftNanos, nowNanos);
        readableNanos = since(isReadable, readableNanos, nowNanos);
        boolean isNews = checked == null || !hasSameState(next);
        view = next;
        if (isNews && next.state().gpus().stream().anyMatch(gpu -> !gpus.contains(gpu.index()))) {
            gpus = Stream.concat(gpus.stream(), next.state().gpus().stream().map(Gpu::index))
                    .collect(Collectors.toUnmodifiableSet());
        }
    }

    private static @Nullable Long since(boolean holds, @Nullable Long before, long nowNanos) {
        return !holds ? null : before == null ? (Long) nowNanos : before;
    }

    /**
     * A time in which a rule finds something.
     *
     * @param sinceNanos since when the rule finds it
     * @param lastNanos when it was found last
     * @param start when it began, perhaps before the rule found it
     * @param text the finding's, kept because formatting it for each heartbeat is expensive
     */
    private record Episode(
            AlertRule rule, long sinceNanos, long lastNanos, Instant start, Finding finding, String text) {
        Episode earlier(long nanos, boolean isEvent) {
            return new Episode(rule, sinceNanos - nanos, isEvent ? lastNanos - nanos : lastNanos, start, finding, text);
        }
    }

    NodeView view() {
        return view;
    }

    Set<Integer> gpus() {
        return gpus;
    }

    /** Continues with alerts of the run before. They end if they are not found again. */
    void restore(List<Alert> alerts, List<AlertRule> rules, Moment now) {
        for (Alert alert : alerts) {
            long since =
                    now.nanos() - Duration.between(alert.since(), now.time()).toNanos();
            rules.stream()
                    .filter(rule -> rule.name().equals(alert.subject().rule()))
                    .forEach(rule -> episodes.put(
                            alert.subject(),
                            new Episode(
                                    rule,
                                    since,
                                    rule.isEvent() ? since : Long.MAX_VALUE,
                                    alert.since(),
                                    new Finding(alert.subject().gpu(), alert.text()),
                                    alert.text())));
        }
    }

    /** Looks at the newest state; {@code isReported} returns whether an alert is open. */
    void look(NodeView next, List<AlertRule> rules, Predicate<AlertSubject> isReported, Moment now) {
        NodeView before = view;
        observe(next, now.nanos());
        boolean isDue = !hasSameState(before) || !rules.equals(checked) || now.nanos() - checkedNanos >= REPEAT;
        if (readableNanos != null && isDue) {
            checked = rules;
            checkedNanos = now.nanos();
            Set<AlertSubject> found = new HashSet<>();
            for (AlertRule rule : rules) {
                check(rule, isReported, now, found);
            }
            episodes.entrySet()
                    .removeIf(entry -> hasEnded(entry.getValue(), rules, now)
                            || (entry.getValue().rule().isEvent() && !found.contains(entry.getKey())));
        }
    }

    /** Whether nothing has changed that a rule without a clock can find. */
    @SuppressWarnings("ReferenceEquality") // Two equal states are rare, and a comparison costs more than the rules.
    private boolean hasSameState(NodeView before) {
        return view.state() == before.state() && view.membership() == before.membership();
    }

    /**
     * The host of this console has slept, and {@link System#nanoTime()} stood still: what is reported has begun earlier. A state
     * that must still last for some time was not observed meanwhile.
     */
    void onSlept(long nanos, Moment now) {
        episodes.replaceAll((_, episode) -> {
            AlertRule rule = episode.rule();
            return rest(rule.hold(), episode.sinceNanos(), now).isZero()
                    ? episode.earlier(nanos, rule.isEvent())
                    : episode;
        });
    }

    private boolean hasEnded(Episode episode, List<AlertRule> rules, Moment now) {
        return rules.stream()
                        .noneMatch(rule -> rule.name().equals(episode.rule().name()))
                || now.nanos() - episode.lastNanos() > Delays.SHOWN.toNanos();
    }

    /** Adds the rule's findings to {@code found}. */
    private void check(AlertRule rule, Predicate<AlertSubject> isReported, Moment now, Set<AlertSubject> found) {
        List<Finding> findings = rule.check().find(view, now);
        if (findings.isEmpty()
                || (rule.name().equals(BuiltInRules.REBOOT)
                        && isReported.test(new AlertSubject(BuiltInRules.DOWN, view.id(), null)))) {
            return;
        }
        for (Finding finding : findings) {
            for (AlertSubject subject : subjects(rule, finding, findings, isReported)) {
                episodes.put(subject, episode(rule, finding, episodes.get(subject), now));
                found.add(subject);
            }
        }
    }

    /**
     * What the finding is about. A node whose GPU is lost can report a missing GPU after its restart, or that no GPU answers. That is no
     * news if the alerts of these GPUs are open.
     */
    private List<AlertSubject> subjects(
            AlertRule rule, Finding finding, List<Finding> all, Predicate<AlertSubject> isReported) {
        AlertSubject usual = new AlertSubject(rule.name(), view.id(), finding.gpu());
        if (finding.gpu() != null || !rule.name().equals(BuiltInRules.LOST) || isReported.test(usual)) {
            return List.of(usual);
        }
        List<AlertSubject> open = gpus.stream()
                .filter(gpu -> all.stream().noneMatch(other -> gpu.equals(other.gpu())))
                .map(gpu -> new AlertSubject(rule.name(), view.id(), gpu))
                .filter(isReported)
                .toList();
        boolean isAnyWorking =
                view.state().gpus().stream().anyMatch(gpu -> gpu.condition().isWorking());
        return open.isEmpty() || (!isAnyWorking && open.size() < gpus.size()) ? List.of(usual) : open;
    }

    private Episode episode(AlertRule rule, Finding finding, @Nullable Episode before, Moment now) {
        Instant start = Objects.requireNonNullElse(finding.since(), now.time());
        String text = before != null && before.finding().equals(finding) ? before.text() : finding.text();
        boolean isEvent = rule.isEvent();
        if (before == null || (isEvent ? !before.start().equals(start) : !goesOn(before, now))) {
            long begin = isEvent ? now.nanosAt(start) : now.nanos();
            // Errors that follow each other soon must not delay the message about them.
            boolean isNext = isEvent
                    && before != null
                    && begin - before.lastNanos() <= rule.hold().toNanos();
            return new Episode(rule, isNext ? before.sinceNanos() : begin, now.nanos(), start, finding, text);
        }
        Instant first = before.start().isBefore(start) ? before.start() : start;
        return new Episode(rule, before.sinceNanos(), isEvent ? before.lastNanos() : now.nanos(), first, finding, text);
    }

    /** Whether it was found not long ago, and the node was readable since then. */
    private boolean goesOn(Episode episode, Moment now) {
        Long readable = readableNanos;
        return readable != null
                && (episode.lastNanos() == Long.MAX_VALUE
                        || (episode.lastNanos() - readable >= 0
                                && now.nanos() - episode.lastNanos()
                                        <= episode.rule().delays().end().toNanos()));
    }

    /** The alerts that hold now, also those that must still last for some time, and the events of the last hour. */
    List<Alert> alerts(Moment now) {
        if (episodes.isEmpty()) {
            return List.of();
        }
        List<Alert> alerts = new ArrayList<>();
        episodes.forEach((subject, episode) -> {
            AlertRule rule = episode.rule();
            if (rule.isEvent() || (readableNanos != null && episode.lastNanos() == checkedNanos)) {
                alerts.add(new Alert(
                        subject,
                        view.name(),
                        episode.text(),
                        episode.start(),
                        Phase.ACTIVE,
                        rest(rule.hold(), episode.sinceNanos(), now),
                        rule.isEvent() ? rule.duration() : null,
                        episode.finding().problem()));
            }
        });
        return alerts;
    }

    /** The end of an alert that was reported and does not hold any more; null while that is unknown. */
    @Nullable
    Alert ended(AlertSubject subject, AlertRule rule, Moment now) {
        boolean isStopped = leftNanos != null && !rule.name().equals(BuiltInRules.DOWN);
        Long known = rule.name().equals(BuiltInRules.DOWN) ? presentNanos : isStopped ? leftNanos : readableNanos;
        if (known == null) {
            return null;
        }
        Episode last = episodes.get(subject);
        boolean isLater = last != null && last.lastNanos() != Long.MAX_VALUE && last.lastNanos() - known > 0;
        long since = isLater ? last.lastNanos() : known;
        Instant end = now.timeAt(since);
        Finding ending = ending(subject, last == null ? null : last.finding());
        Duration wait = isStopped ? RESTART : rule.delays().end();
        return new Alert(
                subject, view.name(), ending.text(), end, Phase.OVER, rest(wait, since, now), null, ending.problem());
    }

    /** How an alert ended; {@code last} is null if this node never saw it, or too long ago. */
    private Finding ending(AlertSubject subject, @Nullable Finding last) {
        Integer gpu = subject.gpu();
        if (view.hasLeft()) {
            return new Finding(
                    gpu,
                    "The node " + (view.isAsleep() ? "is " : "was ")
                            + view.status().label());
        }
        if (subject.rule().equals(BuiltInRules.DOWN)) {
            return view.log()
                    .current()
                    .filter(problem -> problem.key().equals(BuiltInRules.REBOOT))
                    .findFirst()
                    .map(reboot -> new Finding(gpu, "Back online. " + reboot.text(), null, reboot))
                    .orElse(new Finding(gpu, "Back online"));
        }
        if (last == null || !BuiltInRules.has(subject.rule())) {
            return new Finding(
                    gpu, (gpu == null ? "No" : "GPU " + gpu + " no") + " longer matches the rule " + subject.rule());
        }
        Problem problem = last.problem();
        return problem == null ? last : new Finding(gpu, problem.describe().resolved(), null, problem);
    }

    /** Whether the rule finds another part of the node now. */
    boolean has(String rule) {
        return readableNanos != null
                && episodes.entrySet().stream()
                        .anyMatch(entry -> entry.getKey().rule().equals(rule)
                                && entry.getValue().lastNanos() == checkedNanos);
    }

    private static Duration rest(Duration whole, long since, Moment now) {
        return Duration.ofNanos(Math.max(0, whole.toNanos() - (now.nanos() - since)));
    }
}
