package org.corelink.host.terminal;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.corelink.exec.Uptime;
import org.corelink.feature.sleep.PersonUse;
import org.corelink.files.TypedDuration;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.shared.JsonObject;

/**
 * Decides whether this node has been idle for long enough.
 *
 * @param idle the time without use
 * @param people who use its terminals and its screen
 */
public record IdleCheck(Duration idle, PersonUse people) {
    /** A node that is off must not miss a planned reservation. */
    private static final Duration NEXT = Duration.ofDays(1);

    /** Why the node is not idle; empty if it is. */
    public Optional<String> use(ClusterSource source, Instant now) throws ConsoleException, InterruptedException {
        WakeList list = WakeList.of(source);
        Optional<String> reason = neverWoken(list).or(() -> gpus(list.gpusUsed(), Uptime.now(), now));
        if (reason.isPresent()) {
            return reason;
        }
        Optional<String> plan = plan(source.object("/api/v1/reservations", Map.of()), source.self(), now);
        return plan.isPresent()
                ? plan
                : people.since(now.minus(idle)).map(use -> use + " in the last " + TypedDuration.text(idle));
    }

    /** Many computers do not wake, and would stay off until somebody presses their button. */
    static Optional<String> neverWoken(WakeList list) {
        return list.wasWoken()
                ? Optional.empty()
                : Optional.of("it was never woken, so it could stay off. Switch it off once by hand, and run"
                        + " corelink --wake with its name on another node");
    }

    Optional<String> gpus(Optional<Instant> used, Duration uptime, Instant now) {
        if (uptime.compareTo(idle) < 0) {
            return Optional.of("it was started less than " + TypedDuration.text(idle) + " ago");
        }
        return used.filter(time -> !time.isAfter(now.minus(idle))).isPresent()
                ? Optional.empty()
                : Optional.of("its GPUs were used or reserved in the last " + TypedDuration.text(idle)
                        + ", or their use is unknown");
    }

    static Optional<String> plan(JsonObject reservations, String self, Instant now) {
        List<JsonObject> planned = reservations.list("planned", JsonObject.class);
        return planned.stream()
                .filter(plan -> plan.requiredText("id").equals(self))
                .filter(plan -> Instant.parse(plan.requiredText("from")).isBefore(now.plus(NEXT)))
                .map(plan ->
                        "its GPUs are reserved for " + plan.requiredText("user") + " from " + plan.requiredText("from"))
                .findFirst();
    }
}
