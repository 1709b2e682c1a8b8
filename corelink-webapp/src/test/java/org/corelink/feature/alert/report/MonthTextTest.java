package org.corelink.feature.alert.report;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.corelink.cluster.ClusterState;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.history.metric.EnergyPrice;
import org.corelink.cluster.history.metric.StoredReadings;
import org.corelink.feature.alert.notify.Channel;
import org.corelink.feature.alert.notify.Notification;
import org.corelink.feature.alert.notify.Notification.Source;
import org.corelink.feature.alert.notify.Report;
import org.corelink.feature.usage.UsagePage;
import org.corelink.feature.usage.hours.GpuHours;
import org.corelink.feature.usage.hours.PublishedDays;
import org.corelink.feature.usage.hours.PublishedHours;
import org.corelink.feature.usage.report.EnergyPrices;
import org.corelink.feature.usage.report.UsageReports;
import org.corelink.gossip.Mode;
import org.corelink.gossip.NodeId;
import org.corelink.job.cluster.JobTracker;
import org.corelink.node.label.Label;
import org.corelink.ui.context.Console;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The mail about two months of GPU-hours in the data folder. */
class MonthTextTest {
    private static final YearMonth MONTH = ReportSender.lastMonth();
    private static final String LAST_DAY = MONTH.atEndOfMonth().toString();

    @TempDir
    private Path data;

    private UsageReports reports;

    @BeforeEach
    void writeHours() throws IOException {
        write(MONTH.minusMonths(1), 10, 2.5);
        write(MONTH, 12, 3);
        GpuHours hours = new GpuHours(
                data, true, new PublishedHours(Instant::now), () -> ClusterView.EMPTY, () -> PublishedDays.NONE);
        EnergyPrices prices = new EnergyPrices(
                data,
                (_, value) -> value,
                () -> ClusterView.EMPTY,
                Optional.of(EnergyPrice.parse("0.30 EUR")),
                Instant::now);
        reports = new UsageReports(
                prices, () -> ClusterView.EMPTY, hours, new JobTracker(), () -> new StoredReadings(data));
    }

    /** Each day, anna works on ws1 and ben on ws2, which belongs to no team and lacks the last day. */
    private void write(YearMonth month, double hours, double energy) throws IOException {
        String head = "date,node,host,user,gpuHours,idleGpuHours,labels,complete,kilowattHours\n";
        String days = IntStream.rangeClosed(1, month.lengthOfMonth())
                .mapToObj(month::atDay)
                .map(day -> {
                    String end = day.toString().equals(LAST_DAY) ? "no" : "yes";
                    return String.format(
                            Locale.ROOT,
                            "%1$s,a,ws1,,,,team=vision,yes,0.5%n%1$s,a,ws1,anna,%2$.2f,%3$.2f,team=vision,yes,%4$.2f%n"
                                    + "%1$s,b,ws2,,,,,%5$s,0.1%n%1$s,b,ws2,ben,1.00,0.00,,%5$s,0.20%n",
                            day,
                            hours,
                            hours / 4,
                            energy,
                            end);
                })
                .collect(Collectors.joining());
        Path folder = Files.createDirectories(data.resolve("history").resolve("people"));
        Files.writeString(folder.resolve(month + ".csv"), head + days);
    }

    private MonthText text(@Nullable Label label, boolean hasPeople) throws IOException {
        Channel channel = new Channel(Channel.Type.MAIL, List.of("head@lab.example"), Map.of("smtp", "localhost"));
        Report report = new Report(channel, label, hasPeople);
        return new MonthText(
                report,
                MonthUsage.of(reports, MONTH, report, Instant.now()),
                MonthUsage.of(reports, MONTH.minusMonths(1), report, Instant.now()));
    }

    private UsagePage page(YearMonth month, String group) throws IOException {
        Map<String, String> address = Map.of("period", month.toString(), "by", group);
        HttpServletRequest request = (HttpServletRequest) Proxy.newProxyInstance(
                HttpServletRequest.class.getClassLoader(),
                new Class<?>[] {HttpServletRequest.class},
                (_, method, arguments) ->
                        method.getName().equals("getParameter") ? address.get(String.valueOf(arguments[0])) : null);
        Console console = new Console();
        console.add(UsageReports.class, reports);
        console.add(
                ClusterState.class,
                new ClusterState(new NodeId("a"), "a", Mode.OPEN, Clock.systemUTC(), _ -> Optional.empty(), _ -> {}));
        return new UsagePage(console, request);
    }

    /** GPU-hours, idle share, energy and cost are those of a line of the page. */
    private static void assertFigures(List<String> mailed, Object line) {
        assertThat(line).extracting("hours", "share", "energy", "cost").isEqualTo(mailed);
    }

    /** The figures in a part of the mail, for the month and the one before. */
    private static List<List<String>> mailed(String part) {
        Pattern form = Pattern.compile("[^:]+: (.+?) \\([^:]+: (.+?)(?:, [+-]\\d+%)?\\)");
        List<MatchResult> lines = part.lines()
                .skip(1)
                .map(line -> {
                    Matcher figures = form.matcher(line);
                    assertThat(figures.matches()).as(line).isTrue();
                    return figures.toMatchResult();
                })
                .toList();
        return List.of(
                lines.stream().map(line -> line.group(1)).toList(),
                lines.stream().map(line -> line.group(2)).toList());
    }

    @Test
    void theFiguresAreThoseOfThePage() throws IOException {
        UsagePage now = page(MONTH, "team");
        UsagePage before = page(MONTH.minusMonths(1), "team");
        String[] parts = text(null, false).text().split("\n\n", -1);
        assertThat(parts).hasSize(4);
        assertFigures(mailed(parts[0]).getFirst(), now.getTotal());
        assertFigures(mailed(parts[0]).getLast(), before.getTotal());
        for (int team = 0; team < 2; team++) {
            assertFigures(mailed(parts[1 + team]).getFirst(), now.getLines().get(team));
            assertFigures(mailed(parts[1 + team]).getLast(), before.getLines().get(team));
        }
        assertThat(parts[1]).startsWith("vision\nGPU-hours: ");
        assertThat(now.getMissing()).isEqualTo("ws2 " + LAST_DAY);
        assertThat(parts[3]).startsWith("* ").contains(" haven't been reported yet: " + now.getMissing() + ".\n");
    }

    @Test
    void aLabelLimitsThePartsAndThePeople() throws IOException {
        Label vision = new Label("team", "vision");
        String[] parts = text(vision, true).text().split("\n\n", -1);
        assertThat(parts[0]).startsWith("team=vision\n");
        assertFigures(
                mailed(parts[0]).getFirst(), page(MONTH, "team").getLines().getFirst());
        assertThat(parts[1]).startsWith("GPU-hours by user\nanna: ").doesNotContain("ben");
        assertThat(text(new Label("team", "ws1"), false).text()).startsWith("No GPU-hours were recorded on nodes with");
        assertThat(text(new Label("rack", "ws1"), false).text()).startsWith("No GPU-hours were recorded on nodes with");
    }

    @Test
    void valueOfAnUnknownLabelIsNotMailed() throws IOException {
        Notification mail = text(new Label("kennwort", "hunter2"), true)
                .message(new Notification.Source("lab", "ws1", "https://ws1/"));
        assertThat(mail.title() + mail.text()).contains("kennwort=...").doesNotContain("hunter2");
    }

    @Test
    void namesOfPeopleAreOnlyInMailsThatAskForThem() throws IOException {
        assertThat(text(null, false).text()).doesNotContain("anna", "ben");
        assertThat(text(null, true).text()).contains("\nanna: ", "\nben: ");
    }

    @Test
    void withoutTeamsTheMailHasNodes() throws IOException {
        for (YearMonth month : List.of(MONTH, MONTH.minusMonths(1))) {
            Path file = data.resolve("history").resolve("people").resolve(month + ".csv");
            Files.writeString(file, Files.readString(file).replace("team=vision", ""));
        }
        assertThat(text(null, false).text()).contains("\n\nws1\nGPU-hours: ", "\n\nws2\nGPU-hours: ");
    }

    @Test
    void theMailLinksToThePageOfThatMonth() throws IOException {
        Notification mail = text(null, false).message(new Source("lab", "ws1", "https://ws1:8443/"));
        assertThat(mail.title()).startsWith("[lab] GPU usage in ").endsWith(" " + MONTH.getYear());
        assertThat(mail.text()).contains("\nhttps://ws1:8443/usage?period=" + MONTH + "&by=team\n");
    }
}
