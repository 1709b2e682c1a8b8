package org.corelink.node.linux;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Which user ids of the host stand for those in a user namespace (user_namespaces(7)).
 *
 * @param ranges each with the first id inside, the first id of the host, and their number
 */
public record IdMap(List<Range> ranges) {
    private static final Pattern RANGE = Pattern.compile("([0-9]{1,10})\\s++([0-9]{1,10})\\s++([0-9]{1,10})");

    public record Range(long inside, long host, long length) {
        /** What is added to an id inside. */
        long distance() {
            return host - inside;
        }

        boolean has(long uid) {
            return uid >= host && uid - host < length;
        }
    }

    public static IdMap of(LinuxProcess process) {
        return new IdMap(ProcFiles.read(process.directory().resolve("uid_map"))
                .lines()
                .map(line -> RANGE.matcher(line.strip()))
                .filter(line -> line.matches())
                .map(line -> new Range(
                        Long.parseLong(line.group(1)), Long.parseLong(line.group(2)), Long.parseLong(line.group(3))))
                .toList());
    }

    /** Whether each id is that of the host. */
    public boolean isSame() {
        return ranges.stream().allMatch(range -> range.distance() == 0);
    }

    /**
     * Whether an administrator has given this id of the host to a container, such as by {@code raw.idmap} of LXD. All other ids have the same
     * distance as root.
     */
    public boolean isGiven(long uid) {
        return !ranges.isEmpty()
                && ranges.stream()
                        .anyMatch(range -> range.has(uid)
                                && range.distance() != ranges.getFirst().distance());
    }
}
