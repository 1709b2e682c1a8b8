package org.corelink.feature.maintenance;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.corelink.cluster.NodeView;
import org.corelink.node.gpu.Gpu;
import org.corelink.shared.files.StateFile;

/**
 * Remembers when GPUs of this node were last used or reserved, also across restarts of the console. Unknown use counts as use. For a
 * faulty GPU, {@link UnreadableGpus} finds the use instead. One thread looks, any thread may ask.
 */
final class GpuUse {
    /** Longest time without a look that is no use: an update restarts the console. */
    private static final Duration GAP = Duration.ofMinutes(5);

    private static final Duration STEP = Duration.ofMinutes(1);
    private static final int MAX_BYTES = 100;
    private static final Pattern LINE = Pattern.compile("[0-9]{1,11} [0-9]{1,11}\\s*");

    private final StateFile file;
    private Instant looked = Instant.MIN;
    private Instant stored = Instant.MIN;
    private volatile Instant used = Instant.MIN;

    /** The file has the time of the last use, and of the last look, in seconds since 1970. */
    GpuUse(Path data) {
        file = new StateFile(
                data.resolve("gpu-use"), MAX_BYTES, "this node will count as in use after CoreLink restarts");
        String line = file.read();
        if (LINE.matcher(line).matches()) {
            String[] words = line.strip().split(" ", 2);
            used = Instant.ofEpochSecond(Long.parseLong(words[0]));
            looked = Instant.ofEpochSecond(Long.parseLong(words[1]));
        }
    }

    void look(NodeView self, Instant now) {
        boolean isObserved = !now.isBefore(looked) && looked.plus(GAP).isAfter(now);
        if (!isObserved || isUsed(self)) {
            used = now;
        }
        looked = now;
        if (!now.isBefore(stored.plus(STEP))) {
            stored = now;
            file.write(used.getEpochSecond() + " " + now.getEpochSecond() + "\n");
        }
    }

    private static boolean isUsed(NodeView self) {
        List<Gpu> gpus = self.state().gpus();
        return !self.state().hasReadGpus()
                || !self.state().host().reservations().reservations().isEmpty()
                || !gpus.stream()
                        .allMatch(gpu -> self.availability(gpu).withoutFault().isFree());
    }

    /** When GPUs were last used; empty before the first look. */
    Optional<Instant> last() {
        return Optional.of(used).filter(time -> time.isAfter(Instant.MIN));
    }
}
