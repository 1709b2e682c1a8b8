package org.corelink.cluster.search;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Keys that other tools use, such as {@code type} and {@code instance}. On a node with a label of that name, the label wins. */
final class KeyAliases {
    /** What a key stands for. */
    enum Target {
        GPU_TYPE("type gputype gpu-type gpu_type gpu_model modelname constraint feature features"),
        NODE("instance nodelist nodename server machine"),
        USER("username owner author assignee"),
        JOB("job jobid jobname process command cmd pod"),
        ALERT("alert alertname"),
        STATE("is has status severity");

        private final String keys;

        Target(String keys) {
            this.keys = keys;
        }
    }

    private static final Map<String, Target> TARGETS = Arrays.stream(Target.values())
            .flatMap(target -> Arrays.stream(target.keys.split(" ")).map(key -> Map.entry(key, target)))
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

    /** Those that are offered for a misspelled key. */
    static final Set<String> SUGGESTED = Set.of("type", "job", "alert", "vram");

    private KeyAliases() {}

    static Optional<Target> find(String key) {
        return Optional.ofNullable(TARGETS.get(key.toLowerCase(Locale.ROOT).replace(' ', '_')));
    }
}
