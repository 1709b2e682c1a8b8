package org.corelink.node.linux;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The parents of this node's processes. Each process is read once, so an update costs little more than listing {@code /proc}. An orphan
 * stays below its former grandparent, and thereby in its job. Not thread-safe.
 */
public final class ProcessTree {
    private static final long KTHREADD = 2;

    private final ProcessTable table;
    private final Map<Long, Long> parents = new HashMap<>();
    private final Map<Long, List<Long>> children = new HashMap<>();

    public ProcessTree(ProcessTable table) {
        this.table = table;
    }

    /** The tree of this host's processes now. */
    public static ProcessTree scan() {
        ProcessTree tree = new ProcessTree(ProcessTable.OF_HOST);
        tree.update(ProcessTable.OF_HOST.scan());
        return tree;
    }

    /** Call this once per sample. */
    public void update() {
        update(table.recent());
    }

    private void update(List<LinuxProcess> processes) {
        Set<Long> alive = processes.stream().map(LinuxProcess::pid).collect(Collectors.toCollection(HashSet::new));
        boolean hasExits = !alive.containsAll(parents.keySet());
        if (hasExits) {
            parents.replaceAll((_, parent) -> livingAncestor(parent, alive));
            parents.keySet().retainAll(alive);
        }
        alive.removeAll(parents.keySet());
        for (long pid : alive) {
            table.get(pid).stat().ifPresent(stat -> parents.put(pid, stat.parent()));
        }
        if (hasExits || !alive.isEmpty()) {
            children.clear();
            parents.forEach((pid, parent) ->
                    children.computeIfAbsent(parent, _ -> new ArrayList<>()).add(pid));
        }
    }

    private long livingAncestor(long pid, Set<Long> alive) {
        long ancestor = pid;
        // Reused IDs could form a cycle.
        for (int left = parents.size(); left > 0 && ancestor != 0 && !alive.contains(ancestor); left--) {
            ancestor = parents.getOrDefault(ancestor, 0L);
        }
        return ancestor;
    }

    /** The next update reads this process again, because another one has taken its ID. */
    public void forget(long pid) {
        parents.remove(pid);
    }

    /** The roots and their descendants, without the subtrees of {@code others}. */
    public Set<Long> below(Collection<Long> roots, Set<Long> others) {
        Set<Long> found = new LinkedHashSet<>();
        Deque<Long> open = new ArrayDeque<>(roots);
        while (!open.isEmpty()) {
            long pid = open.pop();
            if (found.add(pid)) {
                children.getOrDefault(pid, List.of()).stream()
                        .filter(child -> !others.contains(child))
                        .forEach(open::add);
            }
        }
        return found;
    }

    /** All processes but the kernel's threads. */
    public List<Long> userProcesses() {
        // In a container, process 2 is an ordinary one with a parent.
        long kernel = parents.getOrDefault(KTHREADD, 1L) == 0 ? KTHREADD : -1;
        return parents.keySet().stream()
                .filter(pid -> pid != kernel && parents.getOrDefault(pid, 0L) != kernel)
                .toList();
    }
}
