package org.corelink.node.kubernetes;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.node.linux.ProcFiles;
import org.corelink.shared.Impure;

/** Finds the running pods by their cgroups, which the kubelet removes when a pod ends. Works with any {@code cgroupRoot}. One thread. */
@Impure
final class PodCgroups {
    /** With the systemd driver, a name starts with those of its parents. */
    private static final Pattern ALL_PODS = Pattern.compile("kubepods|(?:.*-)?kubepods\\.slice");

    private static final Pattern POD = Pattern.compile("pod(.++)|(?>.*-pod)([^.]++)\\.slice");

    /** Users create cgroups in these, and a cluster in a container has its own kubepods. */
    private static final Pattern DELEGATED = Pattern.compile("user@.*\\.service|.*[0-9a-f]{64}(?:\\.scope)?");

    private static final int MAX_DEPTH = 8;

    /** The search visits most cgroups of the host, so its result is reused this often. */
    private static final int READS_PER_SEARCH = 12;

    private final Path mount;
    private List<Path> parents = List.of();
    private int readsLeft;

    /** Reads under {@code root}, which is {@code /} outside tests. */
    PodCgroups(Path root) {
        mount = root.resolve("sys/fs/cgroup");
    }

    /** Makes the next read search again, because a kubelet with another cgroup root may have started pods. */
    void forget() {
        readsLeft = 0;
    }

    /** The UIDs of the running pods; empty if the kubelet's cgroups weren't found, which isn't the same as no pods. */
    Optional<Set<String>> running() throws IOException {
        if (readsLeft-- <= 0 || !parents.stream().allMatch(Files::isDirectory)) {
            List<Path> found = new ArrayList<>();
            search(hierarchy(), MAX_DEPTH, found);
            parents = found;
            readsLeft = READS_PER_SEARCH;
        }
        Set<String> uids = new HashSet<>();
        for (Path parent : parents) {
            addPods(parent, uids);
            for (Path qosClass : ProcFiles.directories(parent, "*{burstable,besteffort}{,.slice}")) {
                addPods(qosClass, uids);
            }
        }
        return parents.isEmpty() ? Optional.empty() : Optional.of(uids);
    }

    /** Version 1 has a hierarchy per controller. */
    private Path hierarchy() {
        return Files.exists(mount.resolve("cgroup.controllers"))
                ? mount
                : Stream.of("memory", "pids")
                        .map(mount::resolve)
                        .filter(Files::isDirectory)
                        .findFirst()
                        .orElse(mount);
    }

    private static void search(Path cgroup, int depth, List<Path> found) throws IOException {
        List<Path> children;
        try {
            children = ProcFiles.directories(cgroup, "*");
        } catch (AccessDeniedException e) {
            // Not the kubelet's: everyone can read those.
            return;
        }
        for (Path child : children) {
            String name = String.valueOf(child.getFileName());
            if (ALL_PODS.matcher(name).matches()) {
                found.add(child);
            } else if (depth > 1 && !DELEGATED.matcher(name).matches()) {
                search(child, depth - 1, found);
            }
        }
    }

    private static void addPods(Path parent, Set<String> uids) throws IOException {
        for (Path cgroup : ProcFiles.directories(parent, "*pod*")) {
            Matcher pod = POD.matcher(String.valueOf(cgroup.getFileName()));
            if (pod.matches()) {
                uids.add(pod.group(1) != null ? pod.group(1) : pod.group(2).replace('_', '-'));
            }
        }
    }
}
