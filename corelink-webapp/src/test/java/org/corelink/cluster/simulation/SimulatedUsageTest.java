package org.corelink.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.corelink.node.usage.UserDays;
import org.corelink.node.usage.UserDays.DayTime;
import org.corelink.node.usage.UserUsage;
import org.junit.jupiter.api.Test;

class SimulatedUsageTest {
    private static final long TODAY = 20_800;

    @Test
    void daysOfAllUsersAddUp() {
        List<UserUsage> usage = SimulatedUsage.random(new SplittableRandom(1));
        Map<String, UserDays> days = LongStream.range(0, 100)
                .mapToObj(turn -> Objects.requireNonNull(SimulatedUsage.days(usage, TODAY, turn, SimulatedCard.H100, 8)
                        .user()))
                .collect(Collectors.toMap(UserDays::user, user -> user, (one, _) -> one));
        assertThat(days).hasSize(usage.size() + 1);
        DayTime sum = days.values().stream()
                .filter(user -> !user.isOfAll())
                .map(user -> user.on(TODAY - 3))
                .reduce(new DayTime(0, 0), DayTime::plus);
        assertThat(days.get(UserDays.ALL).on(TODAY - 3)).isEqualTo(sum);
    }
}
