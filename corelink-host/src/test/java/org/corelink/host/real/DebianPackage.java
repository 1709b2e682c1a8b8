package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import org.corelink.host.release.Artifacts;

/** The Debian packages of built applications. Packing one takes seconds, so all JVMs share it until its application is built again. */
final class DebianPackage {

    private static final String SCRIPT = "corelink-host/src/test/sh/package-build";

    private DebianPackage() {}

    /** The package of this build. */
    static Path file() throws IOException {
        return pack(
                BootedHost.SOURCES,
                BootedHost.SOURCES.resolve(SCRIPT),
                Path.of(System.getProperty("corelink.image")),
                "");
    }

    /** The package of an earlier release, packed by that release's scripts. */
    static Path of(String commit, String version) throws IOException {
        Path sources = Artifacts.sourcesOf(commit);
        Path script = commit.equals("bfe7d449")
                ? BootedHost.SCRIPTS.resolve("former-package-build")
                : sources.resolve(SCRIPT);
        return pack(sources, script, Artifacts.applicationOf(commit), version);
    }

    /** An empty version means that of the sources. */
    private static synchronized Path pack(Path sources, Path script, Path image, String version) throws IOException {
        Path directory = Files.createDirectories(image.resolveSibling("test-package" + version));
        Path file = directory.resolve("corelink.deb");
        try (FileChannel lock = FileChannel.open(
                        directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock _ = lock.lock()) {
            if (file.toFile().lastModified()
                    < Files.getLastModifiedTime(image.resolve("runtime/release"))
                            .toMillis()) {
                // A script finds the sources by its own path. Copying a file onto itself does nothing.
                Files.copy(
                        script,
                        sources.resolve(SCRIPT),
                        StandardCopyOption.REPLACE_EXISTING,
                        StandardCopyOption.COPY_ATTRIBUTES);
                Process process = new ProcessBuilder(
                                sources.resolve(SCRIPT).toString(), image.toString(), directory.toString(), version)
                        .redirectErrorStream(true)
                        .start();
                String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                assertThat(process.onExit().join().exitValue()).as("%s", output).isZero();
            }
        }
        return file;
    }
}
