package org.corelink.feature.planted;

import java.nio.file.Path;
import org.corelink.node.linux.ProcFiles;

record KernelFileReader(Path file) {
    String read() {
        return ProcFiles.read(file);
    }
}
