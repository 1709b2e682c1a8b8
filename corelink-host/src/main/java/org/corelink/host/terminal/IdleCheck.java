package org.corelink.host.terminal;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.corelink.feature.maintenance.CurrentUse;
import org.corelink.feature.maintenance.HostUse;
import org.corelink.feature.maintenance.HostUse.Kind;
import org.corelink.feature.maintenance.UseHistory;
import org.corelink.feature.maintenance.WakeOnLanSetting;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.node.linux.Uptime;
import org.corelink.shared.JsonObject;
import org.corelink.shared.text.TypedDuration;

/**
 * Decides whether this node has been idle for long enough, and can be woken again. Anything unknown counts as use.
 *
 * @param idle the time without use
 * @param wakeWarnings if present, an unreadable Wake-on-LAN setting is only reported here, and the earlier wake test decides
 */
public record IdleCheck(
        Duration idle, CurrentUse host, WakeOnLanSetting wakeOnLan, Optional<Consumer<String>> wakeWarnings) {
    /** A node that is off must not miss a planned reservation. */
    private static final Duration NEXT = Duration.ofDays(1);

    /**
     * Why the node is not idle; empty if it is. It lists all reasons, because an admin who tries the command always has a session, which
     * would hide the others.
     */
    public Optional<String> use(ClusterSource source, Instant now) throws ConsoleException, InterruptedException {
        WakeList list = WakeList.of(source);
        List<String> reasons = new ArrayList<>(hostUse(host.now(), list.hostUse(), host.since(now.minus(idle)), now));
        gpus(list.gpusUsed(), Uptime.now(), now).ifPresent(reasons::add);
        plan(source.object("/api/v1/reservations", Map.of()), source.self(), now)
                .ifPresent(reasons::add);
        wakeOnLan
                .problem(list.interfaces())
                .ifPresent(problem -> wakeWarnings
                        .filter(_ -> problem.isUnreadable() && list.wasWoken())
                        .orElse(reasons::add)
                        .accept(problem.text()));
        neverWoken(list).ifPresent(reasons::add);
        return reasons.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", reasons));
    }

    /**
     * One reason for each kind of use.
     *
     * @param traces of use within the idle time
     */
    List<String> hostUse(List<HostUse> current, Optional<UseHistory> history, List<HostUse> traces, Instant now) {
        List<String> reasons = new ArrayList<>();
        Set<Kind> named = EnumSet.noneOf(Kind.class);
        for (HostUse use : current) {
            if (named.add(use.kind())) {
                reasons.add(describe(use, "it is in use: ", "CoreLink can't tell whether it is in use: "));
            }
        }
        Stream<HostUse> remembered = history.stream()
                .flatMap(seen -> seen.last().stream())
                .filter(entry -> entry.mayEndAfter(now.minus(idle)))
                .map(UseHistory.Entry::use);
        String past = "it was used in the last " + TypedDuration.text(idle) + ": ";
        for (HostUse use : Stream.concat(remembered, traces.stream()).toList()) {
            if (named.add(use.kind())) {
                reasons.add(describe(use, past, "CoreLink can't tell whether " + past));
            }
        }
        gap(history, now).ifPresent(reasons::add);
        return reasons;
    }

    private static String describe(HostUse use, String known, String unknown) {
        return (use.kind() == Kind.UNKNOWN ? unknown : known) + use.details();
    }

    private Optional<String> gap(Optional<UseHistory> history, Instant now) {
        if (history.isEmpty()) {
            return Optional.of("the running server is too old to track sessions and load (upgrade or restart it)");
        }
        if (history.get().checked().isBefore(now.minus(UseHistory.MAX_GAP))) {
            return Optional.of("the server has stopped checking sessions and load (see its log)");
        }
        return history.get().since().isAfter(now.minus(idle))
                ? Optional.of(
                        "the server has been watching sessions and load for less than " + TypedDuration.text(idle))
                : Optional.empty();
    }

    /** Many computers do not wake, and would stay off until somebody presses their button. */
    static Optional<String> neverWoken(WakeList list) {
        return list.wasWoken()
                ? Optional.empty()
                : Optional.of(
                        "Wake-on-LAN has never been tested on it, so it could stay off. Shut it down once, and run"
                                + " corelink wake with its name on another node");
    }

    Optional<String> gpus(Optional<Instant> used, Duration uptime, Instant now) {
        if (uptime.compareTo(idle) < 0) {
            return Optional.of("it booted less than " + TypedDuration.text(idle) + " ago");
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
