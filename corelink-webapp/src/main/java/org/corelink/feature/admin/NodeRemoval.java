package org.corelink.feature.admin;

import java.util.List;
import java.util.Optional;
import org.corelink.feature.admin.ClusterControl.MemberEntry;
import org.corelink.gossip.MemberState;

/** Takes the nodes of one name off this node's list, but never one that may still be running. {@code named} isn't empty. */
record NodeRemoval(ClusterControl cluster, List<MemberEntry> named) {
    List<MemberEntry> gone() {
        return named.stream()
                .filter(node -> node.state() != MemberState.ONLINE && node.state() != MemberState.SUSPECT)
                .toList();
    }

    /** Removes those that are gone. If it can't, this returns why, as the rest of a sentence that starts with the name. */
    Optional<String> run() {
        if (gone().isEmpty()) {
            return Optional.of(
                    (named.getFirst().state() == MemberState.ONLINE ? "is online" : "was online a moment ago")
                            + ", so it can't be removed. Stop CoreLink on that node first.");
        }
        for (MemberEntry node : gone()) {
            if (!cluster.remove(node)) {
                return Optional.of("was seen within the last minute and may come back. Try again in a minute.");
            }
        }
        return Optional.empty();
    }
}
