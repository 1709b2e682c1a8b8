package org.corelink.node.planted;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

final class UnboundedReader {
    private UnboundedReader() {}

    static String read(Path file) throws IOException {
        return Files.readString(file);
    }
}
