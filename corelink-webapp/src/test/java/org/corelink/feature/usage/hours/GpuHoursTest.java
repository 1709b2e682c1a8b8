package org.corelink.feature.usage.hours;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.history.metric.StoredReadings;
import org.corelink.feature.usage.report.EnergyPrices;
import org.corelink.feature.usage.report.UsageReports;
import org.corelink.gossip.MemberState;
import org.corelink.job.cluster.JobTracker;
import org.corelink.node.NodeState;
import org.corelink.node.label.Label;
import org.corelink.node.usage.HoursReading;
import org.corelink.node.usage.HoursReading.FormerLabels;
import org.corelink.node.usage.UserDays;
import org.corelink.node.usage.UserDays.DayTime;
import org.corelink.node.usage.UserUsage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GpuHoursTest {
    private static final String HEAD = "date,node,host,user,gpuHours,idleGpuHours,labels,complete,kilowattHours";

    @TempDir
    private Path data;

    private Instant now = Instant.EPOCH;
    private ClusterView view = ClusterView.EMPTY;
    private PublishedDays own = PublishedDays.NONE;
    private PublishedHours published;
    private GpuHours hours;

    @BeforeEach
    void start() {
        hours = start(true);
    }

    private GpuHours start(boolean isOn) {
        published = new PublishedHours(() -> now);
        return new GpuHours(data, isOn, published, () -> view, () -> own);
    }

    private void at(String time) {
        now = Instant.parse(time);
    }

    private Path file(String month) {
        return data.resolve("history/people").resolve(month + ".csv");
    }

    /** Hours of the last days, the newest first. */
    private UserDays days(String user, int... hours) {
        return new UserDays(
                new UserUsage(user, 0, 60, 0),
                now.getEpochSecond() / 86_400,
                IntStream.of(hours).mapToObj(each -> new DayTime(60 * each, 0)).toList());
    }

    private void publish(String name, UserDays... users) {
        for (UserDays user : users) {
            NodeState state = Views.node(name, 1).state().withUsage(List.of());
            published.add(Views.node(name, 1).id(), name, state.with(new HoursReading(user, null, List.of())));
        }
    }

    private List<UserHours> download(String period) throws IOException {
        ByteArrayOutputStream csv = new ByteArrayOutputStream();
        new HoursDownloads(hours).of(period, UserHours.COLUMNS).rest().writeTo(csv);
        return csv.toString(StandardCharsets.UTF_8)
                .lines()
                .skip(1)
                .map(line -> UserHours.parse(line).orElseThrow())
                .toList();
    }

    private List<String> lines(String period) throws IOException {
        return download(period).stream()
                .map(line -> line.day().getDayOfMonth() + " " + line.host() + " " + line.user() + " "
                        + Math.round(line.hours()) + (line.isComplete() ? "" : " *"))
                .toList();
    }

    @Test
    void aNodeThatWasOffAtMidnightAddsItsDays() throws IOException {
        at("2026-12-09T23:00:00Z");
        publish("ws2", days("anna", 5, 3), days("", 5, 3));
        at("2026-12-12T08:00:00Z");
        assertThat(lines("2026-12")).containsExactly("8 ws2 anna 3", "9 ws2 anna 5 *");
        publish("ws2", days("anna", 1, 0, 2, 7, 3), days("ben", 0, 0, 0, 1, 0), days("", 1, 0, 2, 8, 3));
        assertThat(lines("2026-12"))
                .containsExactly("8 ws2 anna 3", "9 ws2 anna 7", "9 ws2 ben 1", "10 ws2 anna 2", "12 ws2 anna 1 *");
    }

    /** Receives one turn of a node whose highest usage is that of the listed users. */
    private boolean isLoadingAfter(UserDays turn, String... listed) {
        NodeView node = Views.node("ws2", 1);
        NodeState state = node.state()
                .withUsage(Stream.of(listed)
                        .map(user -> new UserUsage(user, 60, 60, 0))
                        .toList())
                .with(new HoursReading(turn, null, List.of()));
        published.add(node.id(), node.name(), state);
        return hours.loading(Views.view(1, Views.saying(node, state))).contains(node.id());
    }

    @Test
    void nodeIsLoadingUntilAUserWithOnlyTodaysHoursHasArrived() {
        at("2026-12-05T08:00:00Z");
        assertThat(isLoadingAfter(days("ben", 2, 3), "anna", "ben")).isTrue();
        assertThat(isLoadingAfter(days("", 3, 3), "anna", "ben")).isTrue();
        assertThat(isLoadingAfter(days("anna", 1, 0), "anna", "ben")).isFalse();
    }

    @Test
    void nodeIsLoadingOnTheFirstDayOfItsRecords() {
        at("2026-12-05T08:00:00Z");
        assertThat(isLoadingAfter(days("", 1), "anna")).isTrue();
        assertThat(isLoadingAfter(days("anna", 1), "anna")).isFalse();
    }

    @Test
    void userWhoStartsLaterDoesNotMakeANodeLoadAgain() {
        at("2026-12-05T08:00:00Z");
        assertThat(isLoadingAfter(days("", 0, 0))).isFalse();
        assertThat(isLoadingAfter(days("", 1, 0), "anna")).isFalse();
    }

    @Test
    void userWhomANodeNoLongerListsIsNotAwaited() {
        at("2026-12-05T08:00:00Z");
        assertThat(isLoadingAfter(days("", 1, 0), "anna")).isTrue();
        assertThat(isLoadingAfter(days("", 0, 0))).isFalse();
    }

    @Test
    void hoursAreStoredAndReadAgain() throws IOException {
        at("2026-12-02T10:00:00Z");
        publish("=ws2", days("a,b", 5, 3, 2), days("", 5, 3, 2));
        hours.save();
        assertThat(file("2026-11")).hasContent(HEAD + """

            2026-11-30,'=ws2,'=ws2,,,,,yes,
            2026-11-30,'=ws2,'=ws2,"a,b",2.00,0.00,,yes,
            """);
        hours = start(true);
        assertThat(hours.periods()).containsExactly("day", "week", "2026-12", "2026-11", "2026");
        assertThat(lines("2026")).containsExactly("30 =ws2 a,b 2", "1 =ws2 a,b 3", "2 =ws2 a,b 5 *");
        assertThat(hours.periods()).doesNotContain("../2026-12");
    }

    @Test
    void aMonthOfAnEarlierReleaseIsCorrectedFromWhatNodesStillKnow() throws IOException {
        Files.createDirectories(file("2026-12").getParent());
        Files.writeString(file("2026-12"), """
            date,node,host,user,gpuHours,idleGpuHours
            2026-12-01,ws2,ws2,anna,10.00,2.50
            2026-12-04,ws2,ws2,anna,10.00,2.50
            2026-12-04,ws2,ws2,carl,1.00,0.00
            2026-12-04,ws2,ws2,damaged
            """);
        at("2026-12-05T08:00:00Z");
        publish("ws2", days("", 4, 12));
        assertThat(lines("2026-12")).as("not all users are known yet").contains("4 ws2 carl 1 *");
        publish("ws2", days("anna", 4, 12));
        assertThat(lines("2026-12")).containsExactly("1 ws2 anna 10", "4 ws2 anna 12", "5 ws2 anna 4 *");
    }

    @Test
    void missingDaysAreNamed() throws IOException {
        at("2026-12-05T08:00:00Z");
        publish("ws2", days("anna", 4, 12), days("", 4, 12));
        publish("ws3", days("", 0, 0));
        NodeView off = Views.since(Views.with(Views.node("ws2", 1), MemberState.DOWN, ""), now);
        NodeView withoutUsers = Views.since(Views.with(Views.node("ws4", 1), MemberState.DOWN, ""), now);
        view = Views.view(1, off, Views.node("ws3", 1), withoutUsers);
        assertThat(missing()).containsExactly(missing("ws2", 5, 5));
        at("2026-12-09T08:00:00Z");
        publish("ws3", days("", 0, 0, 0, 0, 0, 0));
        assertThat(missing()).containsExactly(missing("ws2", 5, 9));
        view = Views.view(1, Views.node("ws2", 1), Views.node("ws3", 1));
        publish("ws2", days("", 0, 0, 0, 0, 4, 12));
        assertThat(missing()).isEmpty();
    }

    private List<MissingDays> missing() throws IOException {
        EnergyPrices prices = new EnergyPrices(data, (_, value) -> value, () -> view, Optional.empty(), () -> now);
        return new UsageReports(prices, () -> view, hours, new JobTracker(), () -> new StoredReadings(data))
                .of(UsagePeriod.parse(Optional.of("2026-12"), Optional.empty(), Optional.empty(), now), "")
                .missing();
    }

    private static MissingDays missing(String host, int first, int last) {
        return new MissingDays(host, LocalDate.of(2026, 12, first), LocalDate.of(2026, 12, last));
    }

    /** CoreLink 0.02.0 publishes the last 24 hours only. */
    @Test
    void theDaysOfAnOlderNodeAreThoseOfTheLastMinute() throws IOException {
        view = Views.view(1, using("ws2", 600));
        at("2026-12-04T06:00:00Z");
        hours.look();
        assertThat(lines("2026-12")).as("an estimate").containsExactly("3 ws2 anna 8", "4 ws2 anna 3 *");
        at("2026-12-04T23:59:30Z");
        hours.look();
        view = Views.view(1, using("ws2", 590));
        at("2026-12-05T00:01:00Z");
        hours.look();
        assertThat(lines("2026-12")).containsExactly("3 ws2 anna 8", "4 ws2 anna 10");
        hours.save();
        hours = start(true);
        at("2026-12-05T12:00:00Z");
        hours.look();
        assertThat(lines("2026-12")).as("what is stored is more exact").contains("4 ws2 anna 10");
    }

    private static NodeView using(String name, long minutes) {
        NodeView node = Views.node(name, 1);
        return Views.saying(node, node.state().withUsage(List.of(new UserUsage("anna", minutes, minutes, 0))));
    }

    @Test
    void hoursHaveTheLabelsOfTheirDay() throws IOException {
        List<List<FormerLabels>> former = new ArrayList<>();
        for (String team : List.of("vision", "vision", "audio")) {
            at("2026-12-0" + (4 + former.size()) + "T12:00:00Z");
            own = new PublishedDays(List.of(days("", 1, 1), days("anna", 1, 1)), List.of());
            NodeView self = Views.self(Views.node("ws1", 1));
            view = Views.view(
                    1,
                    Views.saying(
                            self,
                            Views.labelled(
                                    self.state(),
                                    List.of(new Label("maintenance", "2026-12-20T18:00Z"), new Label("team", team)))));
            hours.look();
            hours.save();
            hours = start(true);
            hours.look();
            former.add(hours.formerLabels());
        }
        assertThat(download("2026-12").stream().map(line -> line.labels().toString()))
                .containsExactly("[team=vision]", "[team=vision]", "[team=vision]", "[team=audio]");
        assertThat(former)
                .containsExactly(
                        List.of(),
                        List.of(),
                        List.of(new FormerLabels(
                                LocalDate.of(2026, 12, 5).toEpochDay(), List.of(new Label("team", "vision")))));
    }

    @Test
    void usersThatANodeNoLongerPublishesAreKeptOnlyOnDisk() throws IOException {
        at("2026-09-09T08:00:00Z");
        publish("ws2", days("anna", 5));
        hours.save();
        at("2026-12-04T08:00:00Z");
        publish("ws2", days("ben", 1));
        assertThat(published.months()).singleElement().hasToString("2026-12");
        assertThat(lines("2026")).containsExactly("9 ws2 anna 5 *", "4 ws2 ben 1 *");
    }

    @Test
    void daysOfAWrongClockAreIgnored() throws IOException {
        at("2026-12-09T08:00:00Z");
        UserDays wrong = days("anna", 5);
        at("2026-12-04T08:00:00Z");
        publish("ws2", wrong);
        assertThat(Stream.of("2026-12", "2026").map(this::count)).containsOnly(0);
    }

    private int count(String period) {
        try {
            return lines(period).size();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @Test
    void nothingIsWrittenOrReadIfThatIsTurnedOff() throws IOException {
        at("2026-12-02T00:00:30Z");
        hours = start(false);
        publish("ws2", days("anna", 5), days("", 5));
        hours.look();
        hours.save();
        assertThat(data.resolve("history")).doesNotExist();
        assertThat(hours.periods()).isEmpty();
        assertThat(download("2026-12")).isEmpty();
    }
}
