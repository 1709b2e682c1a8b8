package org.corelink.node.gpu.nvml;

import java.io.Closeable;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.corelink.node.linux.ProcFiles;
import org.corelink.shared.Impure;

/**
 * Open device files of GPUs. Without persistence mode, the driver resets counters and power limits of a GPU as soon as no program has it
 * open.
 */
@Impure
final class DeviceFiles implements Closeable {
    private static final System.Logger LOG = System.getLogger(DeviceFiles.class.getName());

    private final List<Closeable> files = new ArrayList<>();

    /** Opens those in {@code folder}, which is {@code /dev} outside tests. */
    DeviceFiles(Path folder) {
        for (Path device : ProcFiles.list(folder, "nvidia[0-9]*")) {
            try {
                files.add(new FileInputStream(device.toString()));
            } catch (IOException e) {
                LOG.log(System.Logger.Level.DEBUG, "The GPU is lost, or this user has no access to it", e);
            }
        }
    }

    @Override
    public void close() {
        for (Closeable file : files) {
            try {
                file.close();
            } catch (IOException e) {
                LOG.log(System.Logger.Level.DEBUG, "the GPU was lost", e);
            }
        }
    }
}
