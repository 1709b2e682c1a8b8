package org.corelink.feature.alert.rule;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.corelink.gossip.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Finds the subjects of records, which have only their hashes. A large cluster has 30,000 possible subjects, so only those that
 * were looked for are kept. For one thread.
 */
final class AlertIndex {
    /** A card that was taken out can have a record still. */
    private static final int PLACES = 16;

    private final Map<Integer, AlertSubject> subjects = new HashMap<>();
    private final Set<Integer> searched = new HashSet<>();
    private final Map<NodeId, Set<Integer>> gpus = new HashMap<>();

    /** Whether a rule reports events, by its name. Has also rules that were deleted. */
    private final Map<String, Boolean> rules = new HashMap<>();

    void add(AlertSubject subject) {
        subjects.put(subject.hash(), subject);
    }

    void add(AlertRule rule) {
        if (!Boolean.valueOf(rule.isEvent()).equals(rules.put(rule.name(), rule.isEvent()))) {
            searched.clear();
        }
    }

    /** Adds a node with the indexes of its GPUs. */
    void add(NodeId node, Set<Integer> indexes) {
        Set<Integer> places = IntStream.range(0, PLACES).boxed().collect(Collectors.toCollection(HashSet::new));
        places.addAll(indexes);
        if (!places.equals(gpus.put(node, places))) {
            searched.clear();
        }
    }

    /** Looks for the subjects of these hashes, once for each hash. */
    void search(Set<Integer> hashes) {
        if (searched.containsAll(hashes)) {
            return;
        }
        searched.addAll(hashes);
        gpus.forEach((node, indexes) -> rules.forEach((rule, isEvent) -> {
            keep(new AlertSubject(rule, node, null));
            if (!isEvent) {
                indexes.forEach(gpu -> keep(new AlertSubject(rule, node, gpu)));
            }
        }));
    }

    private void keep(AlertSubject subject) {
        if (searched.contains(subject.hash())) {
            add(subject);
        }
    }

    /** The subject with that hash; null if it is unknown. */
    @Nullable
    AlertSubject of(int hash) {
        return subjects.get(hash);
    }
}
