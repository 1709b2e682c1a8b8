package org.corelink.host.setup;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.feature.terminal.SetupState;
import org.corelink.gossip.Mode;
import org.corelink.host.machine.ClusterPorts;
import org.corelink.shared.JsonObject;
import org.corelink.shared.tls.CaTrust.PemCertificate;

/**
 * What the function {@code facts} of {@code lib/setup-node} has found on a node.
 *
 * @param target what the admin calls the node
 * @param state empty unless a server of 0.03.2 or later has responded
 * @param received the time on the admin's machine
 */
record NodeFacts(String target, Map<String, String> values, Optional<SetupState> state, Instant received) {
    private static final Pattern RULE = Pattern.compile("(?:ufw|nft)\\|");

    static NodeFacts parse(String target, List<String> lines, Instant received) {
        Map<String, String> values = new TreeMap<>();
        lines.stream()
                .filter(line -> !RULE.matcher(line).lookingAt())
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> values.put(pair[0], pair[1].strip()));
        for (String firewall : List.of("ufw", "nft")) {
            values.put(
                    firewall,
                    lines.stream()
                            .filter(line -> line.startsWith(firewall + "|"))
                            .map(line -> line.substring(firewall.length() + 1))
                            .collect(Collectors.joining("\n")));
        }
        Optional<SetupState> state = Optional.ofNullable(values.get("state"))
                .filter(text -> text.startsWith("{"))
                .map(JsonObject::read)
                .map(SetupState::read);
        return new NodeFacts(target, values, state, received);
    }

    /** The same with more facts. */
    NodeFacts with(List<String> lines) {
        Map<String, String> all = new TreeMap<>(parse(target, lines, received).values);
        all.putAll(values);
        return new NodeFacts(target, all, state, received);
    }

    boolean usesSlurm() {
        return get("queue").equalsIgnoreCase("slurm");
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

    /** The rest of each key that starts like this. */
    List<String> keysAfter(String prefix) {
        return values.keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .map(key -> key.substring(prefix.length()))
                .toList();
    }

    /** Empty if it's missing or damaged. */
    Optional<X509Certificate> certificate(String key) {
        try {
            return Optional.of(PemCertificate.parse(Base64.getDecoder().decode(get(key))));
        } catch (CertificateException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    ClusterPorts ports(boolean hasJoined, boolean hasSlurm) {
        return new ClusterPorts(
                port("port"), port("gossip-port"), port("invite-port"), port("ca-port"), hasJoined, hasSlurm);
    }

    private int port(String key) {
        return number(key).orElse(0L).intValue();
    }

    List<SetupState.Peer> peers() {
        return state().map(SetupState::peers).orElse(List.of());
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
