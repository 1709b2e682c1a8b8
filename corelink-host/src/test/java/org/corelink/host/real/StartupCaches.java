package org.corelink.host.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Gives a host the class caches of the build, because making its own takes longer than most tests. */
final class StartupCaches {
    private static final Path IMAGE = Path.of(System.getProperty("corelink.image"));

    private StartupCaches() {}

    /** The host must have this build's package. Java only takes a cache if the jars have the times that it has recorded. */
    static void copyTo(RealHost host) throws IOException {
        StringBuilder script = new StringBuilder("cd /opt/corelink\n");
        try (Stream<Path> files = Files.walk(IMAGE)) {
            for (Path file : files.toList()) {
                String name = IMAGE.relativize(file).toString();
                if (name.endsWith(".aot") || name.endsWith(".jsa")) {
                    host.write("/opt/corelink/" + name, Files.readAllBytes(file));
                } else if (name.endsWith(".jar")) {
                    script.append("touch -c -d %s %s\n".formatted(Files.getLastModifiedTime(file), name));
                }
            }
        }
        host.run(script.toString());
    }
}
