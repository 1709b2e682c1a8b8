package org.corelink.host.setup;

import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.shared.text.ShellWord;

/** Finds local accounts whose UID differs between nodes. Files only know UIDs, so such a user can't write to a shared directory. */
record AccountCheck(List<NodeFacts> nodes) {
    private static final String UID = "uid/";

    /** Labs without a shared directory get no warning. */
    List<String> warnings(BiFunction<NodeFacts, String, String> onNode) {
        boolean hasNetworkMount = nodes.stream().anyMatch(node -> node.has("network-mount"));
        return differing().stream()
                .filter(user -> hasNetworkMount || hasForeignHome(user))
                .map(user -> describe(user) + ", so a shared directory is another user's on some nodes. "
                        + remedy(user, onNode))
                .toList();
    }

    List<String> differing() {
        return users().filter(user -> nodesOf(user)
                                .map(node -> node.get(UID + user))
                                .distinct()
                                .count()
                        > 1)
                .toList();
    }

    List<String> missingSomewhere() {
        return users().filter(user -> nodesOf(user).count() < nodes.size()).toList();
    }

    private Stream<String> users() {
        return nodes.stream().flatMap(node -> node.keysAfter(UID).stream()).distinct();
    }

    private Stream<NodeFacts> nodesOf(String user) {
        return nodes.stream().filter(node -> node.has(UID + user));
    }

    private boolean hasForeignHome(String user) {
        return nodesOf(user)
                .anyMatch(node -> node.has("home-owner/" + user)
                        && !node.get("home-owner/" + user).equals(node.get(UID + user)));
    }

    String describe(String user) {
        return user + " has different UIDs ("
                + nodesOf(user)
                        .map(node -> node.get(UID + user) + " on " + node.target())
                        .collect(Collectors.joining(", "))
                + ")";
    }

    /** The UID that owns the home stays. */
    String remedy(String user, BiFunction<NodeFacts, String, String> onNode) {
        String uid = nodesOf(user)
                .filter(node -> node.get("home-owner/" + user).equals(node.get(UID + user)))
                .findFirst()
                .orElse(nodesOf(user).findFirst().orElseThrow())
                .get(UID + user);
        List<NodeFacts> others =
                nodesOf(user).filter(node -> !node.get(UID + user).equals(uid)).toList();
        boolean isTaken = others.stream()
                .anyMatch(node -> node.keysAfter(UID).stream()
                        .anyMatch(other -> node.get(UID + other).equals(uid)));
        if (isTaken) {
            return "Choose a UID that is free on all nodes, and set it on each with usermod --uid.";
        }
        return "While " + user + " is logged out, run: "
                + others.stream()
                        .map(node -> onNode.apply(
                                node, "sudo usermod --uid " + ShellWord.of(uid) + " " + ShellWord.of(user)))
                        .collect(Collectors.joining("; "));
    }
}
