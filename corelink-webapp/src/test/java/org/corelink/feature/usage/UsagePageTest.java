package org.corelink.feature.usage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.PeopleTest;
import org.corelink.cluster.Row;
import org.corelink.cluster.Views;
import org.corelink.cluster.history.metric.EnergyPrice;
import org.corelink.cluster.history.metric.StoredReadings;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.Query.QueryResult;
import org.corelink.cluster.search.SearchContext;
import org.corelink.feature.usage.UsagePage.Choice;
import org.corelink.feature.usage.hours.GpuHours;
import org.corelink.feature.usage.hours.HoursCsv;
import org.corelink.feature.usage.hours.MissingDays;
import org.corelink.feature.usage.hours.PublishedDays;
import org.corelink.feature.usage.hours.PublishedHours;
import org.corelink.feature.usage.hours.UsagePeriod;
import org.corelink.feature.usage.hours.UserHours;
import org.corelink.feature.usage.report.EnergyPrices;
import org.corelink.feature.usage.report.UsageDays.Columns;
import org.corelink.feature.usage.report.UsageLines.Line;
import org.corelink.feature.usage.report.UsageReport;
import org.corelink.feature.usage.report.UsageReport.UsageLine;
import org.corelink.feature.usage.report.UsageReports;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.NodeId;
import org.corelink.job.cluster.JobTracker;
import org.corelink.node.label.Label;
import org.corelink.node.usage.UserUsage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UsagePageTest {
    private static final Instant NOW = Instant.parse("2026-12-20T12:00:00Z");
    private static final LocalDate TODAY = LocalDate.parse("2026-12-20");

    @TempDir
    private Path data;

    private final List<String> entered = new ArrayList<>();

    private ClusterView view = Views.view(
            1,
            node("ws1", "vision", new UserUsage("anna", 90, 114_240, 28_560)),
            node("ws2", "audio", new UserUsage("ben", 30, 300, 0)));

    private static NodeView node(String name, String team, UserUsage usage) {
        NodeView node = PeopleTest.node(name, List.of(usage), usage.user());
        return Views.saying(
                node,
                Views.labelled(node.state(), List.of(new Label("team", team))).withUsage(List.of(usage)));
    }

    private EnergyPrices prices(Optional<EnergyPrice> given) {
        return new EnergyPrices(
                data,
                (name, value) -> {
                    entered.add(name + "=" + value);
                    return value;
                },
                () -> view,
                given,
                () -> NOW);
    }

    private UsageReports reports() {
        GpuHours hours = new GpuHours(data, true, new PublishedHours(() -> NOW), () -> view, () -> PublishedDays.NONE);
        hours.look();
        return new UsageReports(
                prices(Optional.empty()), () -> view, hours, new JobTracker(), () -> new StoredReadings(data));
    }

    private UsagePage page(Map<String, String> parameters) throws IOException {
        return new UsagePage(new UsageAddress(parameters::get), view, reports(), NOW);
    }

    @Test
    void aLineHasTheNumbersOfAUser() throws IOException {
        Line anna = page(Map.of()).getLines().getFirst();
        assertThat(anna).isEqualTo(new Line("anna", anna.link(), "1", "0", 1, "1,904", "25%", "–", ""));
        assertThat(page(Map.of("sort", "name")).getLines())
                .extracting(Line::name)
                .containsExactly("anna", "ben");
        assertThat(page(Map.of("period", "day", "by", "team")).getLines())
                .extracting(Line::name, Line::hours)
                .containsExactly(tuple("vision", "1.5"), tuple("audio", "0.5"));
    }

    /** ws1 publishes the last 24 hours only, of which half are of this day. */
    @Test
    void hoursOfAWeekAreShownByDay() throws IOException {
        Columns days = page(Map.of()).days("anna");
        assertThat(days.width()).isEqualTo(7);
        assertThat(days.text()).startsWith("Dec 14: 0.0\n").endsWith("\nDec 19: 0.8\nDec 20: 0.8");
        assertThat(days.path()).isEqualTo("M5 20v-20h.8V20M6 20v-20h.8V20");
        assertThat(page(Map.of("period", "day")).days("anna")).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ann", "free", "DOMAIN\\ann smith", "a\"n&n=<b>", "CORP/ann", "-x", "or"})
    void theLinkFindsTheGpusOfThatUserAlone(String user) throws IOException {
        view = Views.view(1, PeopleTest.node("a", null, user), PeopleTest.node("b", null, "anna", user + "2"));
        Line line = page(Map.of()).getLines().stream()
                .filter(each -> each.name().equals(user))
                .findFirst()
                .orElseThrow();
        assertThat(found(line)).containsExactly("a");
    }

    @Test
    void podsAreListedByNamespace() throws IOException {
        view = Views.view(
                1,
                PeopleTest.node("a", null, "training/bert-0", "training/bert-1"),
                PeopleTest.node("b", null, "anna", "default/bert-0"));
        List<Line> lines = page(Map.of()).getLines();
        assertThat(lines)
                .extracting(Line::name)
                .contains("training/", "default/", "anna")
                .hasSize(3);
        assertThat(lines)
                .filteredOn(line -> line.name().equals("training/"))
                .singleElement()
                .satisfies(line -> assertThat(found(line)).containsExactly("a"));
    }

    @ParameterizedTest
    @CsvSource({"node, ws1", "gpu, ws1 GPU 0", "team, vision"})
    void theLinkFindsTheGpusOfTheGroup(String group, String name) throws IOException {
        Line line = page(Map.of("by", group)).getLines().getFirst();
        assertThat(line.name()).isEqualTo(name);
        assertThat(found(line)).containsExactly("ws1");
    }

    private List<String> found(Line line) {
        String written = URLDecoder.decode(line.link().replaceFirst(".*&q=", ""), StandardCharsets.UTF_8);
        Query query = ((QueryResult.Understood) Query.parse(written)).query();
        return Row.of(view).stream()
                .filter(query.at(new SearchContext(0, null)))
                .map(row -> row.node().name())
                .toList();
    }

    private Path store(String month, String... days) throws IOException {
        Path file = Files.createDirectories(data.resolve("history/people")).resolve(month + ".csv");
        NodeId node = view.nodes().getFirst().id();
        List<Label> labels = List.of(new Label("room", month));
        HoursCsv csv = new HoursCsv(UserHours.COLUMNS);
        return Files.writeString(
                file,
                Stream.of(days)
                        .map(day -> LocalDate.parse(month + "-" + day))
                        .map(day -> new UserHours(day, node, "ws1", "chen", 10, 0, labels, true, 2.0))
                        .map(line -> csv.line(new UserHours(line.day(), node, "ws1", "", 0, 0, labels, true, 1.0))
                                + csv.line(line))
                        .collect(Collectors.joining()));
    }

    private static UsageReport year(UsageReports reports, String group) throws IOException {
        return reports.of(UsagePeriod.parse(Optional.of("year"), Optional.empty(), Optional.empty(), NOW), group);
    }

    @Test
    void yearIsTheSumOfItsMonthsWithTheDaysBetweenThem() throws IOException {
        store("2026-03", "30", "31");
        store("2026-05", "02");
        UsageReport report = year(reports(), "room");
        assertThat(report.lines())
                .extracting(UsageLine::name, UsageLine::hours, UsageLine::kilowattHours, UsageLine::isIncomplete)
                .contains(tuple("2026-03", 20.0, 6.0, true), tuple("2026-05", 10.0, 3.0, true));
        assertThat(report.since()).isEqualTo("2026-03-30");
        assertThat(report.missing())
                .startsWith(new MissingDays("ws1", LocalDate.parse("2026-04-01"), LocalDate.parse("2026-05-01")));
        assertThat(year(reports(), "no-such-label").group()).isEqualTo("user");
    }

    @Test
    void formerMonthIsReadAgainOnlyIfItsFileHasChanged() throws IOException {
        FileTime time = Files.getLastModifiedTime(store("2026-03", "30"));
        UsageReports reports = reports();
        assertThat(year(reports, "user").lines().getFirst().hours()).isEqualTo(10);
        Path file = data.resolve("history/people/2026-03.csv");
        Files.setLastModifiedTime(Files.writeString(file, Files.readString(file).replace("10.00", "20.00")), time);
        assertThat(year(reports, "user").lines().getFirst().hours()).isEqualTo(10);
        Files.setLastModifiedTime(file, FileTime.from(time.toInstant().plusSeconds(1)));
        assertThat(year(reports, "user").lines().getFirst().hours()).isEqualTo(20);
    }

    @Test
    void addressesKeepTheOtherChoices() throws IOException {
        UsagePage page = page(Map.of("by", "team", "from", "-7d"));
        assertThat(page.getPeriods())
                .contains(new Choice("month", "usage?by=team&period=month", false))
                .noneMatch(Choice::chosen);
        assertThat(page.getGroups()).contains(new Choice("node", "usage?from=-7d&by=node", false));
        assertThat(page.getCsv()).isEqualTo("api/v1/usage.csv?from=-7d&by=team");
    }

    @Test
    void aPeriodThatMakesNoSenseIsExplained() throws IOException {
        assertThat(page(Map.of("from", "<b>")).getMistake()).startsWith("from must be a time");
    }

    @Test
    void anAdministratorEntersThePriceForAllConsoles() throws IOException {
        assertThat(page(Map.of()).getPrice()).isEmpty();
        assertThat(prices(Optional.empty()).set(" 0,30 € ", TODAY)).isEqualTo("0.30 EUR per kWh");
        assertThat(entered).containsExactly("energy-price=0.30EUR");
        assertThat(prices(Optional.of(new EnergyPrice(1, "USD"))).current()).contains(new EnergyPrice(1, "USD"));
    }

    @Test
    void priceIsTheLabelOfANode() throws IOException {
        NodeView node = Views.node("ws3", 1);
        NodeView priced =
                Views.saying(node, Views.labelled(node.state(), List.of(new Label("energy-price", "0.25EUR"))));
        view = Views.view(2, priced);
        assertThat(page(Map.of()).getPrice()).isEqualTo("0.25 EUR");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> prices(Optional.empty()).set("0.30 EUR", TODAY))
                .withMessageContaining("was set on ws3");
        view = Views.view(3, Views.with(priced, MemberState.DOWN, "no heartbeat"));
        assertThat(page(Map.of()).getPrice()).isEqualTo("0.25 EUR");
        prices(Optional.empty()).set("0.30 EUR", TODAY);
        assertThat(entered).containsExactly("energy-price=0.30EUR");
        view = Views.view(
                4, Views.saying(node, Views.labelled(node.state(), List.of(new Label("energy-price", "cheap")))));
        assertThat(page(Map.of()).getPrice()).isEmpty();
    }
}
