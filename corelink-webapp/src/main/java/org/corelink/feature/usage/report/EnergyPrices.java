package org.corelink.feature.usage.report;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.history.metric.EnergyPrice;
import org.corelink.node.label.Label;
import org.corelink.node.usage.HoursReading;
import org.corelink.node.usage.HoursReading.FormerLabels;
import org.corelink.shared.Impure;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.files.FileCalls;
import org.corelink.shared.files.StateFile;
import org.corelink.shared.files.WriteLog;
import org.corelink.shared.text.TypedText;

/**
 * What a kilowatt-hour costs, and has cost on former days. The price is a label of a node, or an option of this console. A new one applies
 * from its day on. Any thread.
 */
@Impure
public final class EnergyPrices {
    private static final int MAX_BYTES = 1 << 20;
    private static final int MOST_MISTAKES = 1_000;

    private static final System.Logger LOG = System.getLogger(EnergyPrices.class.getName());

    private final LabelSetter labels;
    private final Supplier<ClusterView> views;
    private final Optional<EnergyPrice> given;
    private final InstantSource clock;
    private final Path folder;
    private final StateFile file;
    private final WriteLog writes;
    private final FileCalls calls;

    /** Each mistake is logged once. */
    private final Set<String> mistakes = ConcurrentHashMap.newKeySet();

    private volatile PriceDays days;
    private volatile List<String> published = List.of();

    /** Sets a label of this node; returns the published value. */
    @FunctionalInterface
    public interface LabelSetter {
        String set(String name, String value) throws IOException;
    }

    /**
     * The prices of a console.
     *
     * @param data its data folder
     * @param labels of this node
     * @param given the price in its options, which applies instead of that of the cluster
     */
    public EnergyPrices(
            Path data,
            LabelSetter labels,
            Supplier<ClusterView> views,
            Optional<EnergyPrice> given,
            InstantSource clock) {
        this.labels = labels;
        this.views = views;
        this.given = given;
        this.clock = clock;
        folder = data.resolve("history");
        Path path = folder.resolve(given.isPresent() ? "own-prices.csv" : "prices.csv");
        String effect = "the latest price will apply to all days after a restart";
        file = new StateFile(path, MAX_BYTES, effect);
        writes = new WriteLog(path, effect);
        calls = new FileCalls(path);
        days = PriceDays.parse(file.read());
    }

    /** Notes a new price. Called every minute, and before each report. */
    public synchronized void look() {
        LocalDate today = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
        PriceDays newest = given.map(price -> days.with(today, price))
                .orElseGet(() -> nodesWithPrice()
                        .findFirst()
                        .map(node -> of(node, today))
                        .orElse(days));
        boolean isClockWrong =
                !days.changes().isEmpty() && today.isBefore(days.changes().firstKey());
        if (!isClockWrong) {
            store(newest);
        }
        boolean isOwn = given.isEmpty()
                && nodesWithPrice().findFirst().filter(NodeView::self).isPresent();
        published = isOwn ? days.newest(HoursReading.MOST_PRICES) : List.of();
    }

    private void store(PriceDays newest) {
        if (!newest.equals(days)) {
            days = newest;
            var _ = calls.write(() -> writes.attempt(() -> {
                PrivateFile.createFolder(folder);
                file.replace(newest.text());
            }));
        }
    }

    /** The newest prices with their first days, if that of this node applies to all consoles. */
    public List<String> published() {
        return published;
    }

    private PriceDays of(NodeView node, LocalDate today) {
        PriceDays known = PriceDays.of(node.state().host().hours().prices());
        if (node.self() && !days.changes().isEmpty()) {
            return days.with(today, priceOf(node).orElseThrow());
        }
        return known.changes().isEmpty() ? ofFormerRelease(node, today) : days.with(known);
    }

    /** With the former labels of the node, a console that was off learns when the price has changed. */
    private PriceDays ofFormerRelease(NodeView node, LocalDate today) {
        PriceDays newest = days;
        LocalDate first = null;
        for (FormerLabels former : node.state().host().hours().labels()) {
            LocalDate last = LocalDate.ofEpochDay(former.lastDay());
            Optional<EnergyPrice> price = priceIn(former.labels(), node);
            if (price.isPresent() && last.isBefore(today)) {
                newest = newest.with(first == null ? last : first, price.get());
            }
            first = last.plusDays(1);
        }
        EnergyPrice current = priceOf(node).orElseThrow();
        return (first == null || first.isAfter(today) ? newest : newest.with(first, current)).with(today, current);
    }

    /** The price of now; empty if nobody has entered it. */
    public Optional<EnergyPrice> current() {
        return given.or(() -> nodesWithPrice().findFirst().flatMap(this::priceOf));
    }

    PriceDays days() {
        return days;
    }

    /** In the same order on all consoles. The price of a lost node applies until an online node publishes a price. */
    private Stream<NodeView> nodesWithPrice() {
        List<NodeView> nodes = views.get().nodes().stream()
                .filter(node -> priceOf(node).isPresent())
                .sorted(NodeView.ORDER)
                .toList();
        return Stream.concat(
                nodes.stream().filter(NodeView::isAlive), nodes.stream().filter(node -> !node.isAlive()));
    }

    private Optional<EnergyPrice> priceOf(NodeView node) {
        return priceIn(node.state().host().system().labels(), node);
    }

    private Optional<EnergyPrice> priceIn(List<Label> labels, NodeView node) {
        return labels.stream()
                .filter(label -> label.name().equals(Label.ENERGY_PRICE))
                .findFirst()
                .flatMap(label -> {
                    try {
                        return Optional.of(EnergyPrice.parse(TypedText.field(label.value())));
                    } catch (IllegalArgumentException e) {
                        String mistake = "Ignoring the " + Label.ENERGY_PRICE + " label on " + node.name() + ": "
                                + e.getMessage();
                        if (mistakes.size() < MOST_MISTAKES && mistakes.add(mistake)) {
                            LOG.log(System.Logger.Level.WARNING, mistake);
                        }
                        return Optional.empty();
                    }
                });
    }

    /** Whether the price is in the options of the console, so that the page cannot change it. */
    public boolean isGiven() {
        return given.isPresent();
    }

    /** All prices with their first days, in words; empty if the price has never changed. */
    public String changes() {
        return days.changes().size() < 2
                ? ""
                : days.changes().entrySet().stream()
                        .map(change -> change.getValue().text() + " from " + change.getKey())
                        .collect(Collectors.joining(", "));
    }

    /**
     * Sets the price of a kilowatt-hour for all consoles, as a label of this node, and corrects that of former days.
     *
     * @param day the first one with this price, which applies until the next change
     * @return what applies now, in words
     * @throws IllegalArgumentException if it is none, or if that of another node applies
     */
    public synchronized String set(String text, LocalDate day) throws IOException {
        EnergyPrice price = EnergyPrice.parse(TypedText.field(text));
        Optional<NodeView> other = nodesWithPrice().findFirst().filter(node -> node.isAlive() && !node.self());
        if (other.isPresent()) {
            throw new IllegalArgumentException("the cluster's price was set on "
                    + other.get().name() + ". Open CoreLink on that node to change it");
        }
        LocalDate today = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
        // It can be tomorrow already where the person is.
        LocalDate first = day.isAfter(today) ? today : day;
        PriceDays corrected = days.with(first, price);
        Optional<LocalDate> next = corrected.changeAfter(first);
        if (next.isEmpty()) {
            labels.set(Label.ENERGY_PRICE, price.text().replace(" ", ""));
        }
        store(corrected);
        published = corrected.newest(HoursReading.MOST_PRICES);
        String later = next.flatMap(corrected::on)
                .map(after -> " to " + next.get().minusDays(1) + ", then " + after.text())
                .orElse(" onward");
        return price.text() + " per kWh" + (first.equals(today) ? "" : " from " + first + later);
    }
}
