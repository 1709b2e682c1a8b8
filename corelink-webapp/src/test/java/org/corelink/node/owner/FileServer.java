package org.corelink.node.owner;

import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A folder whose file server can stop answering for a time: FUSE with a program that is stopped. Needs root. */
public final class FileServer implements AutoCloseable {
    private final Path mounted;
    private final Process program;

    private FileServer(Path mounted, Process program) {
        this.mounted = mounted;
        this.program = program;
    }

    /** Shows the files of a folder in another one, which is empty. */
    public static FileServer of(Path files, Path mounted) throws IOException {
        Process program = new ProcessBuilder("bindfs", "-f", "--multithreaded", files.toString(), mounted.toString())
                .inheritIO()
                .start();
        Path probe = Files.createFile(files.resolve("served"));
        eventually(() -> {
            if (!Files.exists(mounted.resolve("served"))) {
                throw new AssertionError("bindfs does not serve " + mounted);
            }
        });
        Files.delete(probe);
        return new FileServer(mounted, program);
    }

    /** All calls for its files wait from now on. */
    public void stop() throws IOException {
        signal("STOP");
    }

    public void goOn() throws IOException {
        signal("CONT");
    }

    private void signal(String name) throws IOException {
        new ProcessBuilder("kill", "-" + name, Long.toString(program.pid()))
                .inheritIO()
                .start()
                .onExit()
                .join();
    }

    @Override
    public void close() throws IOException {
        signal("CONT");
        new ProcessBuilder("umount", "--lazy", mounted.toString())
                .inheritIO()
                .start()
                .onExit()
                .join();
        program.destroyForcibly().onExit().join();
    }
}
