package org.corelink.feature.usage;

import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.history.metric.EnergyPrice;
import org.corelink.cluster.history.metric.ReadingStore;
import org.corelink.feature.usage.hours.GpuHours;
import org.corelink.feature.usage.hours.PublishedDays;
import org.corelink.feature.usage.hours.PublishedHours;
import org.corelink.feature.usage.hours.UsageWatch;
import org.corelink.feature.usage.report.EnergyPrices;
import org.corelink.feature.usage.report.UsageReports;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.page.EnergySource;
import org.corelink.node.HostReading;
import org.corelink.node.label.LabelWatch;
import org.corelink.node.usage.HoursReading;
import org.corelink.shared.Impure;
import org.corelink.shared.TaskThread;
import org.corelink.ui.Feature;
import org.corelink.ui.api.Route;
import org.corelink.ui.context.Console;
import org.corelink.ui.manager.AdminCommand;

/** GPU-hours, energy and cost of users. */
@Impure
public final class Usage implements Feature {
    private static final int PREPARE_MINUTES = 60;

    private final GpuHours hours;
    private final EnergyPrices prices;
    private final UsageReports reports;

    private final TaskThread background = new TaskThread("usage-prepare");

    /** Used by the thread that counts. */
    private long minutes;

    /** Empty if this node publishes nothing about its users. */
    private final Optional<UsageWatch> watch;

    /**
     * Settings of the console.
     *
     * @param data its data folder
     * @param people whether this node publishes its users
     * @param price of energy, which applies instead of that of the cluster
     */
    public record Settings(Path data, boolean people, Optional<EnergyPrice> price) {}

    public Usage(Console console, Settings settings) {
        Path data = settings.data();
        hours = new GpuHours(data, settings.people(), console.get(PublishedHours.class), console::view, this::days);
        prices = new EnergyPrices(
                data, console.get(LabelWatch.class)::set, console::view, settings.price(), Clock.systemUTC());
        reports = console.add(
                UsageReports.class,
                new UsageReports(
                        prices,
                        console::view,
                        hours,
                        console.get(JobTracker.class),
                        console.get(ReadingStore.class)::stored));
        console.add(EnergySource.class, reports::energy);
        watch = settings.people() ? Optional.of(UsageWatch.start(data, this::count, hours::save)) : Optional.empty();
        console.run(background);
        watch.ifPresent(console::run);
    }

    private void count() {
        hours.look();
        prices.look();
        if (minutes++ % PREPARE_MINUTES == 0) {
            background.run("preparing monthly totals", reports::prepare);
        }
    }

    private PublishedDays days() {
        return watch.map(UsageWatch::days).orElse(PublishedDays.NONE);
    }

    @Override
    public HostReading published(HostReading host) {
        HoursReading own = watch.map(counter -> counter.turn(hours.formerLabels()))
                .orElse(new HoursReading(null, null, hours.formerLabels()));
        return host.withUsage(watch.map(UsageWatch::usage).orElse(null)).with(own.with(prices.published()));
    }

    @Override
    public void onNodes(List<NodeView> changed) {
        watch.ifPresent(counter -> changed.stream()
                .filter(NodeView::self)
                .forEach(node -> counter.onGpus(node.state().gpus())));
    }

    @Override
    public List<Route> routes() {
        return new PeopleResources(reports).routes();
    }

    @Override
    public List<AdminCommand> commands() {
        return List.of(new PriceCommand(prices).command());
    }
}
