package org.corelink.host.setup;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.corelink.feature.terminal.SetupState;
import org.corelink.gossip.Mode;
import org.corelink.shared.JsonObject;

/**
 * What the function {@code facts} of {@code lib/setup-node} has found on a node.
 *
 * @param target what the admin calls the node
 * @param state empty unless a server of 0.03.2 or later has responded
 * @param received the time on the admin's machine
 */
record NodeFacts(String target, Map<String, String> values, Optional<SetupState> state, Instant received) {
    static NodeFacts parse(String target, List<String> lines, Instant received) {
        Map<String, String> values = lines.stream()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1].strip(), (_, last) -> last));
        Optional<SetupState> state = Optional.ofNullable(values.get("state"))
                .filter(text -> text.startsWith("{"))
                .map(JsonObject::read)
                .map(SetupState::read);
        return new NodeFacts(target, values, state, received);
    }

    String get(String key) {
        return values.getOrDefault(key, "");
    }

    boolean has(String key) {
        return !get(key).isEmpty();
    }

    Optional<Long> number(String key) {
        return Optional.of(get(key)).filter(text -> text.matches("[0-9]{1,18}")).map(Long::valueOf);
    }

    String name() {
        return state().map(SetupState::node).orElse(get("name"));
    }

    boolean isNamed(String other) {
        return name().split("\\.", 2)[0].equalsIgnoreCase(other.split("\\.", 2)[0]);
    }

    List<String> addresses() {
        return List.of(get("addresses").split(" ", -1));
    }

    boolean isActive() {
        return get("ActiveState").equals("active");
    }

    /** An interrupted join leaves keys without a certificate. */
    boolean isMember() {
        return has("cluster") && !has("joining");
    }

    boolean isEncrypted() {
        return isMember()
                && state().filter(state -> state.mode() == Mode.SEALED).isPresent();
    }

    long clockOffset() {
        return number("time").orElse(0L) - received.getEpochSecond();
    }
}
