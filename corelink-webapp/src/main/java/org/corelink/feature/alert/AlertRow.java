package org.corelink.feature.alert;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.Quantity;
import org.corelink.cluster.health.Level;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.cluster.health.ProblemText;
import org.corelink.feature.alert.AlertList.Item;
import org.corelink.feature.alert.notify.AlertSettings;
import org.corelink.feature.alert.notify.AlertText;
import org.corelink.feature.alert.rule.Alert;
import org.corelink.feature.alert.rule.AlertRule;
import org.corelink.feature.alert.rule.AlertSubject;
import org.corelink.ui.page.ReaderZone;
import org.corelink.ui.page.node.NodePage;
import org.jspecify.annotations.Nullable;

/**
 * A row of the Active view.
 *
 * @param items of one node, with the same {@link #topic} and next step; usually one per GPU
 * @param settings the rules, which decide whether a notification follows
 * @param zone of the reader
 */
public record AlertRow(List<Item> items, AlertSettings settings, ZoneId zone, Instant now) {
    public AlertRow {
        items = List.copyOf(items);
    }

    /** Items with equal values share a row. */
    static List<Object> identity(Item item) {
        Problem problem = item.problem();
        return List.of(item.node().id(), topic(item), problem == null ? "" : problem.hostStep());
    }

    private static String topic(Item item) {
        Problem problem = item.problem();
        if (problem == null) {
            return item.subjects().getFirst().rule();
        }
        // A hot GPU goes in and out of throttling, and its row must not jump.
        return (problem.kind() == ProblemKind.HOT ? ProblemKind.HEAT : problem.kind()).name();
    }

    /** What it is about. Many nodes with the same topic are folded into one row. */
    String topic() {
        return topic(items.getFirst());
    }

    private @Nullable Problem problem() {
        return items.getFirst().problem();
    }

    private List<Problem> problems() {
        return items.stream().map(Item::problem).filter(Objects::nonNull).toList();
    }

    /** Its id in the page. */
    public String id() {
        Item first = items.getFirst();
        Problem problem = first.problem();
        AlertSubject subject = problem == null ? first.subjects().getFirst() : AlertSubject.of(first.node(), problem);
        return topic() + "-" + subject.key();
    }

    /** What its Silence form sends. */
    public String keys() {
        return items.stream()
                .flatMap(item -> item.subjects().stream())
                .map(AlertSubject::key)
                .distinct()
                .collect(Collectors.joining(","));
    }

    public String host() {
        return items.getFirst().node().name();
    }

    public String link() {
        return NodePage.address(items.getFirst().node().id());
    }

    /** Relative URL that leads to the stalled job; empty for other alerts. */
    public String jobLink() {
        Problem problem = problem();
        return problem == null || problem.kind() != ProblemKind.RUN_STALLED
                ? ""
                : "jobs?state=stalled&node=" + items.getFirst().node().id() + "&gpu="
                        + Objects.toString(problem.gpu(), "");
    }

    /** A short name that also fits other nodes. */
    public String title() {
        Problem problem = problem();
        return problem == null ? topic() : problem.kind().title();
    }

    /** What happened. */
    public List<String> texts() {
        return problem() == null
                ? items.stream().map(item -> localize(item.text())).toList()
                : descriptions().map(ProblemText::summary).toList();
    }

    /** The likely cause; empty if unknown. */
    public String cause() {
        return descriptions().findFirst().map(ProblemText::cause).orElse("");
    }

    private Stream<ProblemText> descriptions() {
        return AlertText.merge(problems()).stream().map(text -> text.in(zone, now));
    }

    /** The next step without the name of this node, for a row that stands for many. */
    public String sharedStep() {
        Problem problem = problem();
        return problem == null ? "" : problem.describe().forEachNode().action();
    }

    /** Empty for a custom rule. */
    public String nextStep() {
        Problem problem = problem();
        return problem == null ? "" : problem.nextStep(gpus());
    }

    /** The command for the next step; empty for none. */
    public String command() {
        Problem problem = problem();
        return problem == null ? "" : problem.command(gpus());
    }

    /** The search of a custom rule; empty for a built-in one. */
    public String search() {
        return problem() != null
                ? ""
                : settings.rule(topic()).map(AlertRule::meaning).orElse("");
    }

    public String encodedSearch() {
        return URLEncoder.encode(search(), StandardCharsets.UTF_8);
    }

    private List<Integer> gpus() {
        return AlertText.gpus(problems().stream());
    }

    Level level() {
        Problem problem = problem();
        return problem == null ? Level.WARN : problem.level();
    }

    public String styleClass() {
        // "note" is the class of small print on all pages.
        return level() == Level.NOTE ? "info" : level().styleClass();
    }

    /** Higher is worse. */
    int severity() {
        Problem problem = problem();
        return problem == null ? 0 : problem.kind().severity();
    }

    /** Null if unknown. */
    @Nullable
    Instant start() {
        return items.stream()
                .<@Nullable Instant>map(item -> item.problem() == null
                        ? item.alerts().getFirst().since()
                        : item.problem().since())
                .filter(Objects::nonNull)
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    /** The start for machines; empty if unknown. */
    public String isoTime() {
        Instant start = start();
        return start == null ? "" : Quantity.time(start);
    }

    public String since() {
        return localize(isoTime());
    }

    /** Whether it happened at one point in time, like a reboot, rather than going on. */
    public boolean isEvent() {
        Problem problem = problem();
        return problem != null && problem.isPast();
    }

    /** Whether it needs attention, but no rule sends a notification about it. */
    public boolean isUnsent() {
        Problem problem = problem();
        return problem != null
                && level() != Level.NOTE
                && items.stream().allMatch(item -> item.alerts().isEmpty())
                && problem.kind() != ProblemKind.SUSPECT
                && (problem.kind().delays().alert() == null || !settings.isSent(problem.key()));
    }

    /** The time until a notification is sent; empty if none is pending. */
    public String pending() {
        return items.stream()
                .flatMap(item -> item.alerts().stream())
                .map(Alert::remaining)
                .min(Comparator.naturalOrder())
                .filter(Duration::isPositive)
                .map(left ->
                        Quantity.age(Duration.ofMinutes(left.toMinutes() + 1).toSeconds()))
                .orElse("");
    }

    public boolean isResolvable() {
        return items.stream().allMatch(Item::isResolvable);
    }

    public boolean isInMaintenance() {
        return items.getFirst().inMaintenance();
    }

    private String localize(String text) {
        return ReaderZone.localise(text, zone, now);
    }
}
