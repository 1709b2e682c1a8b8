package org.corelink.feature.usage.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.offset;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.PeopleTest;
import org.corelink.cluster.Views;
import org.corelink.cluster.history.metric.StoredReadings.GpuEnergy;
import org.corelink.feature.usage.hours.MissingDays;
import org.corelink.feature.usage.hours.UsagePeriod;
import org.corelink.feature.usage.hours.UserHours;
import org.corelink.feature.usage.report.UsageReport.UsageLine;
import org.corelink.gossip.NodeId;
import org.corelink.node.label.Label;
import org.junit.jupiter.api.Test;

class UsageReportTest {
    private static final LocalDate DAY = LocalDate.parse("2026-12-20");
    private static final double DAY_HOURS = 24;
    private static final ClusterView VIEW =
            Views.view(1, team("a", "vision", "anna", "ben"), team("b", "robotics", "anna"), team("c", "robotics"));
    private static final UsagePeriod MONTH = UsagePeriod.parse(
            Optional.of("2026-12"), Optional.empty(), Optional.empty(), Instant.parse("2026-12-21T00:00:00Z"));
    private static final EnergyCosts FREE = new EnergyCosts(PriceDays.NONE, MONTH, (_, _) -> null);
    private static final HoursTable HOURS =
            table(List.of(hours("a", "anna", 10, 2), hours("a", "ben", 10, 0), hours("b", "anna", 24, 24)));
    private static final List<GpuEnergy> ENERGY =
            List.of(energy("a", 10), energy("b", 1), energy("c", 0.5), energy("removed", 2));

    private static NodeView team(String name, String team, String... users) {
        NodeView node = PeopleTest.node(name, List.of(), users);
        return Views.saying(node, Views.labelled(node.state(), List.of(new Label("team", team))));
    }

    private static UserHours hours(String node, String user, double hours, double idle) {
        // On that day, all nodes belonged to one team.
        return new UserHours(
                DAY, new NodeId(node), node, user, hours, idle, List.of(new Label("team", "vision")), true);
    }

    private static GpuEnergy energy(String node, double kilowattHours) {
        return new GpuEnergy(new NodeId(node), 0, DAY, kilowattHours);
    }

    private static HoursTable table(List<UserHours> lines) {
        HoursTable table = new HoursTable();
        lines.stream()
                .collect(Collectors.groupingBy(UserHours::day, TreeMap::new, Collectors.toList()))
                .values()
                .forEach(table::addDay);
        return table;
    }

    private static UsageReport by(String group) {
        return report(HOURS, ENERGY, group, Set.of());
    }

    private static UsageReport report(HoursTable hours, List<GpuEnergy> stored, String group, Set<NodeId> loading) {
        PeriodSums sums = new PeriodSums(MONTH, DAY, group);
        EnergyShares energy = EnergyShares.of(hours, loading, stored, _ -> DAY_HOURS);
        sums.add(UsageSums.of(VIEW.byId(), hours, Stream::empty, energy, stored, FREE, Set.of()));
        return UsageReport.of(VIEW, MONTH, group, sums, List.of(new MissingDays("b", DAY, DAY)), loading);
    }

    private static List<String> lines(String group) {
        return by(group).lines().stream()
                .map(line -> line.name() + " " + line.gpus() + " " + Math.round(line.hours()) + " h "
                        + Math.round(10 * line.kilowattHours()) / 10.0 + " kWh" + (line.isIncomplete() ? " *" : ""))
                .toList();
    }

    @Test
    void usageIsAddedUpByGroups() {
        assertThat(lines("node"))
                .containsExactly("b 1 24 h 1.0 kWh *", "a 1 20 h 10.0 kWh", " 0 0 h 2.0 kWh", "c 0 0 h 0.5 kWh");
        assertThat(lines("model")).containsExactly("H100 2 44 h 11.5 kWh *", " 0 0 h 2.0 kWh");
        assertThat(lines("gpu")).contains("a GPU 0 1 0 h 10.0 kWh", " 0 0 h 2.0 kWh");
        assertThat(lines("team"))
                .as("hours and energy by the labels of the period, GPUs by those of now")
                .containsExactly("vision 1 44 h 11.0 kWh *", " 0 0 h 2.0 kWh", "robotics 1 0 h 0.5 kWh");
    }

    @Test
    void energyOfANodeIsDividedBetweenItsUsersByTheirWork() {
        UsageReport report = by("user");
        assertThat(report.lines()).extracting(UsageLine::name).containsExactly("anna", "ben", "");
        double unused = 0.1 * 4;
        double all = 8 + 0.2 + 10 + unused;
        assertThat(report.lines().getFirst().kilowattHours()).isCloseTo(10 * 8.2 / all + 1, offset(1e-9));
        assertThat(report.lines().get(1).kilowattHours()).isCloseTo(10 * 10 / all, offset(1e-9));
        assertThat(report.lines().getLast().kilowattHours())
                .as("also nodes without users")
                .isCloseTo(10 * unused / all + 2.5, offset(1e-9));
    }

    /** Anna's hours of the 18th and the 19th are known, but this console has readings of the 19th only. */
    @Test
    void energyOfADayIsDividedByTheHoursOfThatDay() {
        HoursTable hours = table(
                List.of(hours("a", "anna", 24, 0), on(DAY.minusDays(1), "anna", 6), on(DAY.minusDays(1), "ben", 18)));
        EnergyShares energy = EnergyShares.of(hours, Set.of(), List.of(energy("a", 10)), _ -> DAY_HOURS);
        assertThat(energy.blocks().stream()
                        .flatMap(block ->
                                IntStream.range(0, block.users().length).mapToObj(i -> hours.line(block, i))))
                .extracting(UserHours::user, UserHours::energy)
                .containsExactly(tuple("anna", 10.0), tuple("", 0.0));
        assertThat(energy.isComplete()).isFalse();
    }

    @Test
    void publishedEnergyAppliesInsteadOfStoredReadings() {
        UserHours anna = hours("a", "anna", 12, 0).withEnergy(6.0);
        HoursTable hours = table(List.of(hours("a", "", 0, 0).withEnergy(0.5), anna));
        UsageReport report = report(hours, List.of(energy("a", 1)), "user", Set.of(new NodeId("b")));
        assertThat(report.lines())
                .extracting(UsageLine::name, UsageLine::kilowattHours)
                .contains(tuple("anna", 6.0), tuple("", 0.5));
        assertThat(report.total().kilowattHours()).isEqualTo(6.5);
        assertThat(report.isEnergyComplete()).isTrue();
    }

    private static UserHours on(LocalDate day, String user, double hours) {
        return new UserHours(day, new NodeId("a"), "a", user, hours, 0, List.of(), true);
    }

    @Test
    void aGpuWithSeveralUsersCountsOnceInTheTotal() {
        UsageReport report = by("user");
        assertThat(report.lines()).extracting(UsageLine::gpus).containsExactly(2, 1, 0);
        assertThat(report.total()).isEqualTo(new UsageLine("", 2, 0, 44, 26, 13.5, Cost.NONE, true));
        assertThat(report.since()).isEqualTo(DAY);
        assertThat(report.groups()).containsExactly("user", "node", "model", "gpu", "team");
    }

    /** The nodes of an open cluster publish no users. */
    @Test
    void gpusOfUnknownUsersAreInALineOfEachGrouping() {
        ClusterView view = Views.view(1, team("a", "vision", "anna"), Views.node("open", 97, 80));
        for (String group : UsageGroups.names(view, Set.of())) {
            UsageReport report =
                    UsageReport.of(view, MONTH, group, new PeriodSums(MONTH, DAY, group), List.of(), Set.of());
            assertThat(report.lines().stream().mapToInt(UsageLine::gpus).sum())
                    .as(group)
                    .isEqualTo(report.total().gpus())
                    .isEqualTo(3);
        }
    }
}
