package org.corelink.host.setup;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.shared.text.ShellWord;

/** Finds local accounts whose UID or GID differs between nodes. Files only know those numbers, so such a user can't write to a shared directory. */
record AccountCheck(List<NodeFacts> nodes) {
    private static final String UID = "uid/";
    private static final String GID = "gid/";

    /** Labs without a shared directory get no warning. */
    List<String> warnings(BiFunction<NodeFacts, String, String> onNode) {
        boolean hasNetworkMount = nodes.stream().anyMatch(node -> node.has("network-mount"));
        return differing().stream()
                .filter(user -> hasNetworkMount || hasForeignHome(user))
                .map(user -> describe(user) + ", so a shared directory is another user's on some nodes. "
                        + remedy(user, onNode))
                .toList();
    }

    private List<String> differing() {
        return users().filter(user -> nodesOf(user)
                                .map(node -> node.get(UID + user))
                                .distinct()
                                .count()
                        > 1)
                .toList();
    }

    /** Slurm starts a job with its submitter's numbers, which can be another user's or another group's on its node. */
    List<String> slurmProblems(BiFunction<NodeFacts, String, String> onNode) {
        return Stream.concat(uidProblems(onNode).stream(), gidProblems(onNode).stream())
                .toList();
    }

    List<String> uidProblems(BiFunction<NodeFacts, String, String> onNode) {
        return differing().stream()
                .map(user -> describe(user) + ", but Slurm needs the same on all nodes. " + remedy(user, onNode))
                .toList();
    }

    /** Each user gets a GID that no node has used, so the commands work in any order. */
    List<String> gidProblems(BiFunction<NodeFacts, String, String> onNode) {
        long gid = nodes.stream()
                .flatMap(node -> node.number("max-gid").stream())
                .mapToLong(Long::longValue)
                .max()
                .orElse(0);
        List<String> problems = new ArrayList<>();
        for (String user : users().toList()) {
            if (nodesOf(user).map(node -> node.get(GID + user)).distinct().count() > 1) {
                problems.add(user + " has different GIDs (" + list(GID, user)
                        + "), so a job of Slurm can get another user's group. " + remedyGid(user, ++gid, onNode));
            }
        }
        return problems;
    }

    private String remedyGid(String user, long gid, BiFunction<NodeFacts, String, String> onNode) {
        if (!nodesOf(user).allMatch(node -> node.has("own-group/" + user))
                || !ShellWord.of(user).equals(user)) {
            return "Give the account the same primary group, with the same GID, on all nodes.";
        }
        return "While " + user + " is logged out, run: "
                + nodesOf(user)
                        .map(node -> onNode.apply(
                                node,
                                "sudo groupmod --gid " + gid + " " + user + " && sudo chown -hR --from=:"
                                        + ShellWord.of(node.get(GID + user)) + " :" + gid + " ~" + user))
                        .collect(Collectors.joining("; "));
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

    private String describe(String user) {
        return user + " has different UIDs (" + list(UID, user) + ")";
    }

    private String list(String key, String user) {
        return nodesOf(user)
                .map(node -> node.get(key + user) + " on " + node.target())
                .collect(Collectors.joining(", "));
    }

    /** The UID that owns the home stays. */
    private String remedy(String user, BiFunction<NodeFacts, String, String> onNode) {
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
