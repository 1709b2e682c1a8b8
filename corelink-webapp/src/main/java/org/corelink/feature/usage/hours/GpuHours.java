package org.corelink.feature.usage.hours;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.feature.usage.hours.MonthFiles.Month;
import org.corelink.feature.usage.hours.PublishedHours.NodeHours;
import org.corelink.gossip.NodeId;
import org.corelink.node.usage.HoursReading;
import org.corelink.node.usage.HoursReading.FormerLabels;
import org.corelink.node.usage.UserDays;
import org.corelink.shared.Impure;
import org.corelink.shared.files.LimitException;
import org.corelink.shared.files.WriteLog;
import org.jspecify.annotations.Nullable;

/**
 * GPU-hours of all users over months. Each node knows its own last days and publishes them; this console stores them in a file for each
 * month, such as {@code history/people/2026-12.csv}.
 */
@Impure
public final class GpuHours {
    private static final int MONTHS_KEPT = 36;

    /** Files of large clusters have megabytes, and nodes publish all again after a crash. */
    private static final Duration PAUSE = Duration.ofHours(1);

    private static final System.Logger LOG = System.getLogger(GpuHours.class.getName());

    private final MonthFiles files;
    private final boolean isOn;
    private final PublishedHours published;
    private final Supplier<ClusterView> views;
    private final Supplier<PublishedDays> own;
    private final WriteLog writes;

    // Of the thread that looks.
    private Instant saved = Instant.EPOCH;
    private boolean hasOwnLabels;
    private final LabelDays ownLabels = new LabelDays();
    private final Set<YearMonth> tooLarge = new HashSet<>();

    private volatile List<FormerLabels> formerLabels = List.of();

    /**
     * The hours in the data folder of a console.
     *
     * @param isOn whether anything is written or read
     * @param published by other nodes
     * @param views the newest view
     * @param own days of the users of this node
     */
    public GpuHours(
            Path data,
            boolean isOn,
            PublishedHours published,
            Supplier<ClusterView> views,
            Supplier<PublishedDays> own) {
        files = new MonthFiles(data.resolve("history").resolve("people"));
        this.isOn = isOn;
        this.published = published;
        this.views = views;
        this.own = own;
        writes = new WriteLog(
                files.folder(),
                "CoreLink retries every hour, and nodes keep their GPU-hours for " + UserDays.MOST + " days");
    }

    public boolean isOn() {
        return isOn;
    }

    /** The former labels of this node, which it publishes. Any thread. */
    public List<FormerLabels> formerLabels() {
        return formerLabels;
    }

    /** Takes what the nodes publish now, and stores it from time to time. Called every minute, always by the same thread. */
    public void look() {
        if (isOn) {
            views.get().nodes().forEach(this::look);
            if (Duration.between(saved, published.now()).abs().compareTo(PAUSE) >= 0) {
                save();
            }
        }
    }

    private void look(NodeView node) {
        if (node.self()) {
            noteLabels(node);
            published.replace(
                    node.id(),
                    node.name(),
                    node.state().with(new HoursReading(null, null, ownLabels.former())),
                    own.get());
        } else if (node.isAlive()) {
            published.estimate(node.id(), node.name(), node.state());
        }
    }

    private void noteLabels(NodeView self) {
        if (!hasOwnLabels) {
            hasOwnLabels = true;
            LocalDate first = published.date().minusDays(UserDays.MOST);
            Stream.iterate(YearMonth.from(first), month -> month.plusMonths(1))
                    .limit(3)
                    .forEach(month -> readOwnLabels(month, self.id()));
        }
        ownLabels.put(published.date().toEpochDay(), PublishedHours.labels(self.state()));
        List<FormerLabels> all = ownLabels.former();
        formerLabels = all.subList(Math.max(0, all.size() - HoursReading.MOST_LABELS), all.size());
    }

    private void readOwnLabels(YearMonth month, NodeId self) {
        try (Month stored = files.open(month, Map.of(), new HoursParser())) {
            for (LocalDate day : stored.days()) {
                stored.on(day).stream()
                        .filter(line -> line.isMark() && line.node().equals(self))
                        .forEach(line -> ownLabels.put(day.toEpochDay(), line.labels()));
            }
        } catch (IOException | LimitException e) {
            LOG.log(System.Logger.Level.DEBUG, "Can't read past labels", e);
        }
    }

    public void save() {
        if (!isOn) {
            return;
        }
        saved = published.now();
        var _ = writes.attempt(() -> {
            for (YearMonth month : published.months()) {
                save(month);
            }
        });
    }

    private void save(YearMonth month) throws IOException {
        try (Month stored = open(month, new HoursParser())) {
            if (stored.isOutdated()) {
                stored.save();
                for (YearMonth old :
                        months().descendingSet().stream().skip(MONTHS_KEPT).toList()) {
                    files.delete(old);
                }
            }
            tooLarge.remove(month);
        } catch (LimitException e) {
            if (tooLarge.add(month)) {
                LOG.log(System.Logger.Level.WARNING, "Can''t store new GPU-hours for {0}. {1}", month, e.getMessage());
            }
        }
    }

    /** The current month and earlier ones with a file; none if this node doesn't store hours. */
    public NavigableSet<YearMonth> months() throws IOException {
        if (!isOn) {
            return Collections.emptyNavigableSet();
        }
        YearMonth current = YearMonth.from(published.date());
        NavigableSet<YearMonth> months = files.months();
        months.add(current);
        return months.headSet(current, true);
    }

    /** Opens one of the {@link #months}. */
    Month open(YearMonth month, HoursParser parser) throws IOException {
        return files.open(month, Map.copyOf(published.nodes()), parser);
    }

    public MonthFiles files() {
        return files;
    }

    public PublishedHours published() {
        return published;
    }

    /** The periods with hours: {@code day}, {@code week}, then months such as {@code 2026-12} and years, the newest first. */
    public List<String> periods() throws IOException {
        List<String> periods = new ArrayList<>(isOn ? List.of(UsagePeriod.DAY, UsagePeriod.WEEK) : List.of());
        NavigableSet<YearMonth> months = months().descendingSet();
        months.forEach(month -> periods.add(month.toString()));
        months.stream()
                .map(month -> Integer.toString(month.getYear()))
                .distinct()
                .forEach(periods::add);
        return periods;
    }

    /** The hours of the last 24 hours or 7 days; none if this node does not store them. */
    public RecentHours recent(UsagePeriod period) {
        return isOn ? RecentHours.of(views.get(), published, period.name().equals(UsagePeriod.WEEK)) : RecentHours.NONE;
    }

    /** The hours of a recent period by day; empty for the last 24 hours. */
    public Stream<UserHours> recentDays(UsagePeriod period) {
        return isOn && !period.name().equals(UsagePeriod.DAY)
                ? DayHours.published(published.nodes(), period.first(), period.last())
                : Stream.empty();
    }

    /** The last day of a period that can have hours. The clock of a node can be ahead. */
    public LocalDate lastDay(UsagePeriod period) {
        LocalDate today = published.date();
        return period.last().isBefore(today) ? period.last() : today.plusDays(1);
    }

    /** Passes the lines of each day with its marks to a consumer. The period is within one of the {@link #months}. */
    public void readDays(UsagePeriod period, HoursParser parser, Consumer<List<UserHours>> consumer)
            throws IOException {
        LocalDate last = lastDay(period);
        try (Month month = open(YearMonth.from(period.first()), parser)) {
            for (LocalDate day : month.days().tailSet(period.first())) {
                if (!day.isAfter(last)) {
                    consumer.accept(month.on(day));
                }
            }
        }
    }

    /** Whether nodes can still publish days of a month. */
    public boolean isPublished(YearMonth month) {
        return month.atEndOfMonth().isAfter(published.date().minusDays(UserDays.MOST + 1))
                || published.months().contains(month);
    }

    /** The nodes that are publishing their users, which takes a while after the start of this console. */
    public Set<NodeId> loading(ClusterView view) {
        return view.nodes().stream()
                .filter(node -> isOn && node.isAlive() && node.state().host().usage() != null)
                .filter(node ->
                        published.of(node.id()).map(NodeHours::lacksUsers).orElse(true))
                .map(NodeView::id)
                .collect(Collectors.toSet());
    }

    /** The days of a period that nodes have not published yet, except for nodes that are loading. */
    public List<MissingDays> missing(
            UsagePeriod period, Map<NodeId, MarkedDays> marks, ClusterView view, Set<NodeId> loading) {
        if (!isOn) {
            return List.of();
        }
        LocalDate end = Collections.min(List.of(period.last(), published.date()));
        Set<String> hosts = view.nodes().stream()
                .filter(node -> loading.contains(node.id()))
                .map(NodeView::name)
                .collect(Collectors.toSet());
        return MissingDays.of(marks, view, period.first(), end).stream()
                .filter(days -> !hosts.contains(days.host()))
                .toList();
    }

    /** The energy that the node of a line has published for its user and a day; null if it has not. */
    public @Nullable Double energyOn(UserHours line, LocalDate day) {
        return published
                .of(line.node())
                .map(node -> node.energyOn(line.user(), day.toEpochDay()))
                .orElse(null);
    }
}
