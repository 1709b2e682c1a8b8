package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.corelink.testing.Sandbox;

/** The Debian package of the built application, packed once for each JVM. */
final class DebianPackage {
    private static final Path DIRECTORY =
            BootedHost.SOURCES.resolve("corelink-host/target/test-package-" + Sandbox.id());
    private static boolean built;

    private DebianPackage() {}

    static synchronized Path file() throws IOException {
        if (!built) {
            String script = BootedHost.SCRIPTS.resolve("package-build").toString();
            Process process = new ProcessBuilder(script, System.getProperty("corelink.image"), DIRECTORY.toString())
                    .redirectErrorStream(true)
                    .start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.onExit().join().exitValue()).as("%s", output).isZero();
            DIRECTORY.toFile().deleteOnExit();
            DIRECTORY.resolve("corelink.deb").toFile().deleteOnExit();
            built = true;
        }
        return DIRECTORY.resolve("corelink.deb");
    }
}
