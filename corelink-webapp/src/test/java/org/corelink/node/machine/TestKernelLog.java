package org.corelink.node.machine;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A kernel log whose messages arrive when the test says so. */
public final class TestKernelLog implements AutoCloseable {
    private final Path file;
    private final KernelLog log;

    public TestKernelLog(Path directory) throws IOException {
        file = Files.createFile(directory.resolve("kmsg"));
        log = new KernelLog(FileChannel.open(file), 0, _ -> {});
    }

    public KernelLog log() {
        return log;
    }

    /** Returns once the log has read it. */
    public void add(String text) throws IOException {
        Files.writeString(file, "3,1,5,-;" + text + "\n", StandardOpenOption.APPEND);
        log.run();
    }

    @Override
    public void close() {
        log.close();
    }
}
