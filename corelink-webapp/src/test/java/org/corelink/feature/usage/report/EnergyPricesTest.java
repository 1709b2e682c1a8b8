package org.corelink.feature.usage.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.offset;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.history.metric.EnergyPrice;
import org.corelink.feature.usage.hours.UsagePeriod;
import org.corelink.feature.usage.hours.UserHours;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.NodeId;
import org.corelink.node.label.Label;
import org.corelink.node.usage.HoursReading;
import org.corelink.node.usage.HoursReading.FormerLabels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnergyPricesTest {
    private static final LocalDate DAY = LocalDate.parse("2026-12-20");

    @TempDir
    private Path data;

    private ClusterView view = ClusterView.EMPTY;

    /** The label that was set. */
    private String label = "";

    private EnergyPrices prices(LocalDate today, String given) {
        return prices(data, today, given);
    }

    private EnergyPrices prices(Path folder, LocalDate today, String given) {
        EnergyPrices prices = new EnergyPrices(
                folder,
                (_, value) -> label = value,
                () -> view,
                Optional.of(given).filter(text -> !text.isEmpty()).map(EnergyPrice::parse),
                () -> today.atTime(12, 0).toInstant(ZoneOffset.UTC));
        prices.look();
        return prices;
    }

    private static NodeView node(String price, FormerLabels... former) {
        NodeView node = Views.node("ws1", 1);
        return Views.saying(
                node, Views.labelled(node.state(), labels(price)).with(new HoursReading(null, null, List.of(former))));
    }

    private static NodeView ownNode(String price) {
        return Views.self(node(price));
    }

    private static List<Label> labels(String price) {
        return List.of(new Label(Label.ENERGY_PRICE, price));
    }

    private static String on(EnergyPrices prices, LocalDate day) {
        return prices.days().on(day).map(EnergyPrice::text).orElse("");
    }

    @Test
    void aNewPriceAppliesFromItsDayOnAlsoAfterARestart() {
        view = Views.view(1, node("0.30EUR"));
        prices(DAY, "");
        view = Views.view(2, node("0.40USD"));
        prices(DAY.plusDays(3), "");
        view = Views.view(3, Views.with(node("0.40USD"), MemberState.DOWN, "no heartbeat"));
        EnergyPrices later = prices(DAY.plusDays(9), "");
        assertThat(on(later, DAY.minusDays(40))).isEqualTo("0.30 EUR");
        assertThat(on(later, DAY.plusDays(2))).isEqualTo("0.30 EUR");
        assertThat(on(later, DAY.plusDays(3))).isEqualTo("0.40 USD");
        assertThat(later.current()).contains(new EnergyPrice(0.4, "USD"));
    }

    @Test
    void aConsoleThatWasOffOrIsNewLearnsWhenThePriceHasChanged() {
        FormerLabels former = new FormerLabels(DAY.minusDays(5).toEpochDay(), labels("0.30EUR"));
        view = Views.view(1, node("0.40EUR", former));
        EnergyPrices prices = prices(DAY, "");
        assertThat(on(prices, DAY.minusDays(5))).isEqualTo("0.30 EUR");
        assertThat(on(prices, DAY.minusDays(4))).isEqualTo("0.40 EUR");
        assertThat(prices.days()).isEqualTo(prices(DAY.plusDays(1), "").days());
    }

    /** The console of the price, as far as others see it. */
    private static NodeView publishing(String price, EnergyPrices prices) {
        NodeView node = node(price);
        return Views.saying(node, node.state().with(node.state().host().hours().with(prices.published())));
    }

    @Test
    void aMistypedPriceIsCorrectedOnAllConsoles(@TempDir Path other) throws IOException {
        view = Views.view(1, ownNode("0.30EUR"));
        prices(DAY.minusDays(30), "");
        view = Views.view(2, ownNode("32.00EUR"));
        prices(DAY.minusDays(9), "");
        view = Views.view(3, node("32.00EUR"));
        EnergyPrices second = prices(other, DAY.minusDays(5), "");
        assertThat(on(second, DAY.minusDays(5))).isEqualTo("32.00 EUR");

        view = Views.view(4, ownNode("32.00EUR"));
        EnergyPrices own = prices(DAY, "");
        assertThat(own.set("0,32 €", DAY.minusDays(9))).isEqualTo("0.32 EUR per kWh from 2026-12-11 onward");
        // The label arrives a moment later.
        own.look();
        view = Views.view(5, ownNode(label));
        own.look();
        assertThat(own.changes()).isEqualTo("0.30 EUR from 2026-11-20, 0.32 EUR from 2026-12-11");

        view = Views.view(6, publishing(label, own));
        assertThat(prices(other, DAY, "").days()).isEqualTo(own.days());
        view = Views.view(7, ownNode(label));
        assertThat(prices(DAY.plusDays(2), "").days()).isEqualTo(own.days());
    }

    @Test
    void aFormerPriceIsCorrectedUntilTheNextChange() throws IOException {
        view = Views.view(1, ownNode("3.00EUR"));
        prices(DAY.minusDays(9), "");
        view = Views.view(2, ownNode("0.40EUR"));
        EnergyPrices prices = prices(DAY, "");
        assertThat(prices.set("0.30EUR", DAY.minusDays(9)))
                .isEqualTo("0.30 EUR per kWh from 2026-12-11 to 2026-12-19, then 0.40 EUR");
        assertThat(label).as("the price of now").isEmpty();
        assertThat(on(prices, DAY.minusDays(1))).isEqualTo("0.30 EUR");
        assertThat(on(prices, DAY)).isEqualTo("0.40 EUR");
        assertThat(prices.set("0.45EUR", DAY)).isEqualTo("0.45 EUR per kWh");
        assertThat(on(prices, DAY)).isEqualTo("0.45 EUR");
    }

    /** Where the person is, the next day has begun. */
    @Test
    void aPriceOfTodayAppliesFromTodayOn() throws IOException {
        EnergyPrices prices = prices(DAY, "");
        assertThat(prices.set("0.45EUR", DAY.plusDays(1))).isEqualTo("0.45 EUR per kWh");
        assertThat(prices.days().changes()).containsOnlyKeys(DAY);
    }

    @Test
    void thePriceInTheOptionsHasAPastOfItsOwn() {
        view = Views.view(1, node("0.30EUR"));
        prices(DAY, "");
        prices(DAY, "0.50EUR");
        EnergyPrices given = prices(DAY.plusDays(1), "0.60EUR");
        assertThat(on(given, DAY)).isEqualTo("0.50 EUR");
        assertThat(on(given, DAY.plusDays(1))).isEqualTo("0.60 EUR");
        assertThat(on(prices(DAY.plusDays(2), ""), DAY)).isEqualTo("0.30 EUR");
    }

    /** With an empty battery, the host starts in 1970. */
    @Test
    void aWrongClockChangesNoFormerPrice() {
        view = Views.view(1, node("0.30EUR"));
        prices(DAY, "");
        view = Views.view(2, node("0.40EUR"));
        assertThat(on(prices(LocalDate.EPOCH, ""), LocalDate.EPOCH)).isEqualTo("0.30 EUR");
    }

    /** Anna has worked since the change, Ben before it. */
    @Test
    void theSumOfSevenDaysHasThePriceOfTheDaysOnWhichTheEnergyWasUsed() {
        PriceDays prices = PriceDays.NONE
                .with(DAY.minusDays(9), EnergyPrice.parse("0.30EUR"))
                .with(DAY, EnergyPrice.parse("0.40USD"));
        UsagePeriod week = UsagePeriod.parse(
                Optional.of("week"), Optional.empty(), Optional.empty(), Instant.parse("2026-12-21T12:00:00Z"));
        EnergyCosts costs =
                new EnergyCosts(prices, week, (line, day) -> line.user().equals("anna") != day.isBefore(DAY) ? 5.0 : 0);
        assertThat(costs.of(line("anna")).text()).isEqualTo("4.00 USD");
        assertThat(costs.of(line("ben")).text()).isEqualTo("3.00 EUR");
        Map<String, Double> unknown =
                new EnergyCosts(prices, week, (_, _) -> null).of(line("ben")).amounts();
        assertThat(unknown.get("EUR") / 0.3 + unknown.get("USD") / 0.4).isCloseTo(10, offset(0.001));
    }

    private static UserHours line(String user) {
        return new UserHours(DAY, new NodeId("ws1"), "ws1", user, 20, 0, List.of(), true, 10.0);
    }
}
