package org.corelink.cluster.search;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.node.gpu.Gpu;
import org.jspecify.annotations.Nullable;

/**
 * The newest version of CUDA whose programs run on a GPU. The driver supports it, and the card, too: CUDA 13 has no code for cards before
 * Turing.
 */
record CudaVersion(int major, int minor) implements Comparable<CudaVersion> {
    private static final Pattern VERSION = Pattern.compile("([0-9]{1,3})(?:\\.([0-9]{1,3}))?(?:\\.[0-9]{1,3})?");

    private static final CudaVersion LAST_OF_VOLTA = new CudaVersion(12, 9);
    private static final CudaVersion LAST_OF_KEPLER = new CudaVersion(11, 8);

    /** Maxwell, Pascal and Volta. */
    private static final Pattern BEFORE_TURING = Pattern.compile(
            "(?i)(?<!\\w)(?:G?V100|TITAN [VX]|P(?:100|40|4|6)(?![0-9])|M(?:60|40|10|6|4)(?![0-9])|GTX (?:9|10)[0-9]{2}"
                    + "|Quadro [PM][0-9]|MX1[15]0|GT 10[13]0)");

    private static final Pattern KEPLER =
            Pattern.compile("(?i)(?<!\\w)(?:K[1248]0(?![0-9])|GTX [67][0-9]{2}|Quadro K[0-9])");

    static @Nullable CudaVersion parse(String text) {
        Matcher version = VERSION.matcher(text);
        return version.matches()
                ? new CudaVersion(
                        Integer.parseInt(version.group(1)),
                        version.group(2) == null ? 0 : Integer.parseInt(version.group(2)))
                : null;
    }

    /** Null if it is unknown, or if the GPU is not from NVIDIA. */
    static @Nullable CudaVersion of(Gpu gpu) {
        String text = gpu.inventory().identity().cuda();
        CudaVersion driver = text == null ? null : parse(text);
        if (driver == null) {
            return null;
        }
        if (KEPLER.matcher(gpu.model()).find()) {
            return least(driver, LAST_OF_KEPLER);
        }
        return BEFORE_TURING.matcher(gpu.model()).find() ? least(driver, LAST_OF_VOLTA) : driver;
    }

    private static CudaVersion least(CudaVersion first, CudaVersion second) {
        return first.compareTo(second) <= 0 ? first : second;
    }

    @Override
    public int compareTo(CudaVersion other) {
        return major == other.major ? Integer.compare(minor, other.minor) : Integer.compare(major, other.major);
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%d.%d", major, minor);
    }
}
