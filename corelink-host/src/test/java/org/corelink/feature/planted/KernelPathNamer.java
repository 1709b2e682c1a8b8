package org.corelink.feature.planted;

import java.nio.file.Path;

record KernelPathNamer(Path root) {
    Path memory() {
        return root.resolve("proc/meminfo");
    }
}
