package org.corelink.feature.usage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.files.FileCalls;
import org.corelink.files.StateFile;
import org.corelink.files.WriteLog;
import org.corelink.gossip.NodeId;
import org.corelink.node.usage.HoursReading;
import org.corelink.node.usage.HoursReading.FormerLabels;
import org.corelink.node.usage.UserDays;
import org.corelink.shared.Impure;
import org.corelink.shared.PrivateFile;
import org.jspecify.annotations.Nullable;

/**
 * GPU-hours of all users over months. Each node knows its own last days and publishes them; this console stores them in a file for each
 * month, such as {@code history/people/2026-12.csv}.
 */
@Impure
public final class GpuHours {
    private static final String END = ".csv";
    private static final int MONTHS_KEPT = 36;
    private static final int MAX_BYTES = 64 << 20;
    private static final FileTime NO_FILE = FileTime.fromMillis(0);

    /** Files of large clusters have megabytes, and nodes publish all again after a crash. */
    private static final Duration PAUSE = Duration.ofHours(1);

    private static final System.Logger LOG = System.getLogger(GpuHours.class.getName());

    private final Path folder;
    private final boolean isOn;
    private final PublishedHours published;
    private final Supplier<ClusterView> views;
    private final Supplier<PublishedDays> own;
    private final WriteLog writes;
    private final FileCalls calls;

    // Of the thread that looks.
    private Instant saved = Instant.EPOCH;
    private boolean hasOwnLabels;
    private final LabelDays ownLabels = new LabelDays();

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
        this.folder = data.resolve("history").resolve("people");
        this.isOn = isOn;
        this.published = published;
        this.views = views;
        this.own = own;
        calls = new FileCalls(folder);
        writes = new WriteLog(
                folder,
                "CoreLink tries again every hour, and the nodes keep the GPU-hours of " + UserDays.MOST + " days");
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
                    .flatMap(month -> readable(month).stream())
                    .filter(line -> line.isMark() && line.node().equals(self.id()))
                    .forEach(line -> ownLabels.put(line.day().toEpochDay(), line.labels()));
        }
        ownLabels.put(published.date().toEpochDay(), PublishedHours.labels(self.state()));
        List<FormerLabels> all = ownLabels.former();
        formerLabels = all.subList(Math.max(0, all.size() - HoursReading.MOST_LABELS), all.size());
    }

    public void save() {
        if (!isOn) {
            return;
        }
        saved = published.now();
        var _ = writes.attempt(() -> {
            for (YearMonth month : published.months()) {
                List<UserHours> stored = read(month);
                List<UserHours> newest = merged(month, stored);
                if (!newest.equals(stored)) {
                    write(month, newest);
                }
            }
        });
    }

    private List<UserHours> merged(YearMonth month, List<UserHours> stored) {
        MonthHours hours = new MonthHours(month, stored);
        published.nodes().forEach(hours::with);
        return hours.lines();
    }

    private void write(YearMonth month, List<UserHours> hours) throws IOException {
        PrivateFile.createFolder(folder.resolveSibling(""));
        PrivateFile.createFolder(folder);
        // The whole file: after a crash, it is the former one or the new one.
        file(month).replace(csv(hours));
        for (YearMonth old : months().stream().skip(MONTHS_KEPT).toList()) {
            Files.deleteIfExists(folder.resolve(old + END));
        }
    }

    private static String csv(List<UserHours> hours) {
        return hours.stream().map(UserHours::line).collect(Collectors.joining("", UserHours.HEAD, ""));
    }

    private StateFile file(YearMonth month) {
        return new StateFile(path(month), MAX_BYTES, "");
    }

    private Path path(YearMonth month) {
        return folder.resolve(month + END);
    }

    /** The current month and those with a file, the newest first. */
    private List<YearMonth> months() throws IOException {
        calls.requireAnswer();
        YearMonth current = YearMonth.from(published.date());
        TreeSet<YearMonth> months = new TreeSet<>(Set.of(current));
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.list(folder)) {
                files.map(file -> file.getFileName().toString())
                        .filter(name -> name.matches("\\d{4}-(0[1-9]|1[0-2])\\.csv"))
                        .map(name -> YearMonth.parse(name.replace(END, "")))
                        .filter(month -> !month.isAfter(current))
                        .forEach(months::add);
            }
        }
        return List.copyOf(months.descendingSet());
    }

    private List<UserHours> read(YearMonth month) throws IOException {
        return file(month)
                .load()
                .lines()
                .flatMap(line -> UserHours.parse(line).stream())
                .toList();
    }

    private List<UserHours> readable(YearMonth month) {
        try {
            return read(month);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "former labels are unknown", e);
            return List.of();
        }
    }

    /** The periods with hours: {@code day}, {@code week}, then months such as {@code 2026-12} and years, the newest first. */
    public List<String> periods() throws IOException {
        List<String> periods = new ArrayList<>(isOn ? List.of(UsagePeriod.DAY, UsagePeriod.WEEK) : List.of());
        if (isOn) {
            months().forEach(month -> periods.add(month.toString()));
            months().stream()
                    .map(month -> Integer.toString(month.getYear()))
                    .distinct()
                    .forEach(periods::add);
        }
        return periods;
    }

    /** The hours of one of the {@link #periods}; empty for any other text. */
    public Optional<PeriodHours> of(String period) throws IOException {
        if (!periods().contains(period)) {
            return Optional.empty();
        }
        return Optional.of(
                of(UsagePeriod.parse(Optional.of(period), Optional.empty(), Optional.empty(), published.now())));
    }

    /** The hours of a period; none if this node does not store them. */
    PeriodHours of(UsagePeriod period) throws IOException {
        if (!isOn) {
            return PeriodHours.NONE;
        }
        return period.isRecent()
                ? PeriodHours.recent(views.get(), published, period.name().equals(UsagePeriod.WEEK))
                : between(period.first(), period.last());
    }

    /**
     * The version of a month that nodes no longer publish: it changes only with its file.
     *
     * @return empty if nodes can still publish days of the month
     */
    Optional<FileTime> version(YearMonth month) throws IOException {
        if (month.atEndOfMonth().isAfter(published.date().minusDays(UserDays.MOST + 1))
                || published.months().contains(month)) {
            return Optional.empty();
        }
        return Optional.of(has(month) ? Files.getLastModifiedTime(path(month)) : NO_FILE);
    }

    /** Whether a month can have hours. */
    boolean has(YearMonth month) throws IOException {
        return isOn && months().contains(month);
    }

    /** The nodes that are publishing their users. */
    Set<NodeId> loading(ClusterView view) {
        return isOn ? PeriodHours.loading(view, published) : Set.of();
    }

    /** The days of a period that nodes have not published yet. */
    List<MissingDays> missing(
            UsagePeriod period, Map<NodeId, MarkedDays> marks, ClusterView view, Set<NodeId> loading) {
        LocalDate end = Collections.min(List.of(period.last(), published.date()));
        return isOn ? PeriodHours.missing(marks, view, loading, period.first(), end) : List.of();
    }

    /** The hours of a period by day; empty for the last 24 hours. */
    List<UserHours> days(UsagePeriod period, PeriodHours found) {
        if (!period.isRecent()) {
            return found.hours();
        }
        return isOn && !period.name().equals(UsagePeriod.DAY)
                ? MonthHours.days(published.nodes(), period.first(), period.last())
                : List.of();
    }

    /** The energy that the node of a line has published for its user and a day; null if it has not. */
    @Nullable
    Double energyOn(UserHours line, LocalDate day) {
        return published
                .of(line.node())
                .map(node -> node.energyOn(line.user(), day.toEpochDay()))
                .orElse(null);
    }

    private PeriodHours between(LocalDate first, LocalDate last) throws IOException {
        List<UserHours> lines = new ArrayList<>();
        LocalDate today = published.date();
        // The clock of a node can be ahead.
        LocalDate end = last.isBefore(today) ? last : today.plusDays(1);
        for (YearMonth month : months().reversed()) {
            if (!month.isBefore(YearMonth.from(first)) && !month.isAfter(YearMonth.from(last))) {
                merged(month, read(month)).stream()
                        .filter(line ->
                                !line.day().isBefore(first) && !line.day().isAfter(end))
                        .forEach(lines::add);
            }
        }
        return PeriodHours.of(lines, views.get(), published, first, last.isAfter(today) ? today : last);
    }
}
