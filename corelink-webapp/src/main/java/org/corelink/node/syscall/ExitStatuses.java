package org.corelink.node.syscall;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Which kernels tell CoreLink how jobs exit. See {@link ProcessEnd}. */
public final class ExitStatuses {
    public static final String ADVICE =
            "Run CoreLink on the host, as the service or as root: sudo systemctl enable --now corelink";

    private static final Pattern RELEASE = Pattern.compile("([0-9]{1,3})\\.([0-9]{1,3})");

    private ExitStatuses() {}

    /** Whether any process can get them, also in a container. {@code release} is that of {@code uname -r}. */
    public static boolean needNoEvents(String release) {
        return isAtLeast(release, 6, 15);
    }

    /** Whether any process on the host can get them. */
    public static boolean needNoRoot(String release) {
        return isAtLeast(release, 6, 6);
    }

    private static boolean isAtLeast(String release, int major, int minor) {
        Matcher version = RELEASE.matcher(release);
        return version.lookingAt()
                && Arrays.compare(
                                new int[] {Integer.parseInt(version.group(1)), Integer.parseInt(version.group(2))},
                                new int[] {major, minor})
                        >= 0;
    }
}
