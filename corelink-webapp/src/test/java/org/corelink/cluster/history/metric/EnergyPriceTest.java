package org.corelink.cluster.history.metric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.corelink.shared.files.LongWords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EnergyPriceTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "0.30EUR",
                "0.3 eur",
                "0,30 €",
                "€0.30",
                "EUR 0,3",
                "0.3000EUR",
                "0,30\u00a0€",
                "0.30 EUR/kWh",
                "0,30 € per kWh",
                "0,30 Euro",
                "0.3 euros/kWh"
            })
    void aPriceIsReadAsPeopleWriteIt(String text) {
        EnergyPrice price = EnergyPrice.parse(text);
        assertThat(price).isEqualTo(new EnergyPrice(0.3, "EUR"));
        assertThat(EnergyPrice.parse(price.toString())).isEqualTo(price);
        assertThat(price.text()).isEqualTo("0.30 EUR");
    }

    @ParameterizedTest
    @CsvSource({
        "30 cts, 0.30",
        "30 ct/kWh, 0.30",
        "30 Cent, 0.30",
        "30 cents per kWh, 0.30",
        "'28,75 ct', 0.2875",
        "30¢, 0.30",
        "30 c, 0.30"
    })
    void centsNeedTheirCurrency(String text, String price) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> EnergyPrice.parse(text))
                .withMessage("'" + text + "' has no currency. Use " + price + "EUR or " + price + "USD");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        $0.15         | 0.15 USD
        $.15/kWh      | 0.15 USD
        0,15 $        | 0.15 USD
        US$ 0.15      | 0.15 USD
        ca$0.12       | 0.12 CAD
        R$ 0,95       | 0.95 BRL
        £0.25 per kWh | 0.25 GBP
        ₹8            | 8.00 INR
        1,10 zł       | 1.10 PLN
        """)
    void currencySignsBecomeCodes(String text, String price) {
        assertThat(EnergyPrice.parse(text).text()).isEqualTo(price);
    }

    /** Former versions accepted any three letters. */
    @Test
    void storedPriceOfAFormerVersionIsRead() {
        assertThat(EnergyPrice.parse("30.00CTS")).isEqualTo(new EnergyPrice(30, "CTS"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "X$0.30",
                "$0.30 EUR",
                "$",
                "0.30¥",
                "0.30",
                "EUR",
                "-1EUR",
                "0.30 GPU",
                "0.30 kWh",
                "EUR 0.30 EUR"
            })
    void otherTextsAreRefusedWithAnExample(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> EnergyPrice.parse(text))
                .withMessage("'" + text + "' must be a number and a currency, such as 0.30EUR or 0.30USD");
    }

    @Test
    void longWordsTakeLinearTime() {
        LongWords.requireLinearTime(EnergyPrice::parse, "%s", "0.30%s", "%sEUR");
    }
}
