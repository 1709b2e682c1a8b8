package org.corelink.node.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The host was last seen at 02:00 and booted at 03:00. */
class ControllerLogTest {
    private static final Instant ALIVE = Instant.parse("2026-03-04T02:00:00Z");
    private static final String FIRST = "Power Supply #0x62 | Power Supply AC lost";
    private static final String SECOND = "Power Supply #0x63 | Power Supply AC lost";

    private static Optional<String> cut(String... events) {
        String log = Stream.of(events)
                .map(event -> "  1a | 03/04/2026 | " + event + "\n")
                .collect(Collectors.joining());
        return ControllerLog.powerCut(log, ALIVE, ALIVE.plusSeconds(3_600), ZoneOffset.UTC);
    }

    private static String at(String time, String event) {
        return time + " | " + event + " | Asserted";
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Power Supply PSU1_Status | Power Supply AC lost",
                "Power Supply #0xc8 | Power Supply AC lost ()",
                "Power Supply Status | AC lost or out-of-range",
                "Power Supply PS 1 | Power Supply input lost (AC/DC)"
            })
    void onlySupplyLosesItsInput(String event) {
        assertThat(cut(at("02:00:30", event))).contains(event);
        assertThat(cut(at("02:59:10", event)))
                .as("logged when the controller has power again")
                .contains(event);
    }

    @Test
    void bothSuppliesLoseTheirInputOneAfterTheOther() {
        assertThat(cut(
                        at("01:53:00", FIRST),
                        at("01:53:01", "Power Supply PS Redundancy | Redundancy Lost"),
                        at("02:00:30", SECOND)))
                .contains(SECOND);
    }

    @Test
    void oneOfTwoSuppliesIsNoPowerCut() {
        assertThat(cut(at("01:53:00", FIRST))).as("the host kept running").isEmpty();
        assertThat(cut(at("02:00:30", FIRST), at("02:00:31", "Power Unit #0x02 | Redundancy Lost")))
                .isEmpty();
    }

    @Test
    void otherEventsOfSuppliesAreNoPowerCut() {
        assertThat(cut(
                        "02:00:30 | " + FIRST + " | Deasserted",
                        at("02:00:30", "Power Supply #0x63 | Presence detected"),
                        at("02:00:30", "Power Supply #0x63 | AC out-of-range, but present")))
                .isEmpty();
    }

    @Test
    void damagedTimeHidesNoOtherEvent() {
        assertThat(cut(at("02:00:30", FIRST), at("99:99:99", SECOND))).contains(FIRST);
    }
}
