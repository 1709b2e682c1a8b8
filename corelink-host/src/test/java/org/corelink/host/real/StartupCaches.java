package org.corelink.host.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Gives a host the class caches of a build whenever dpkg has installed that build, because making its own takes longer than most tests. */
final class StartupCaches {
    private static final String DIRECTORY = "/var/local/startup-caches/";

    /** Each build has a directory with its caches, its jar of the command line, and a script that sets the times of all jars. */
    private static final String HOOK = """
        [ -e /opt/corelink/runtime/release ] && [ ! -e /opt/corelink/runtime/lib/corelink.aot ] || exit 0
        cd /opt/corelink
        for build in "${0%/*}"/*/; do
            if cmp -s "$build"/lib/corelink-host*.jar lib/corelink-host*.jar; then
                cp -rlf "$build/runtime" . && sh "$build/set-times"
            fi
        done
        """;

    private StartupCaches() {}

    /** For the package of this build. */
    static void offer(RealHost host) throws IOException {
        offer(host, "current", Path.of(System.getProperty("corelink.image")));
    }

    /** Java only takes a cache if the jars have the times that it has recorded. */
    static void offer(RealHost host, String name, Path image) throws IOException {
        if (host.tryAs("root", "test -e " + DIRECTORY + name).exitCode() == 0) {
            return;
        }
        StringBuilder times = new StringBuilder();
        try (Stream<Path> files = Files.walk(image)) {
            for (Path file : files.toList()) {
                String path = image.relativize(file).toString();
                if (path.endsWith(".aot") || path.endsWith(".jsa") || path.startsWith("lib/corelink-host")) {
                    host.write(DIRECTORY + name + "/" + path, Files.readAllBytes(file));
                }
                if (path.endsWith(".jar")) {
                    times.append("touch -c -d %s %s\n".formatted(Files.getLastModifiedTime(file), path));
                }
            }
        }
        host.write(DIRECTORY + name + "/set-times", times.toString());
        host.write(DIRECTORY + "hook", HOOK);
        host.write("/etc/dpkg/dpkg.cfg.d/startup-caches", "post-invoke=sh " + DIRECTORY + "hook\n");
        host.run("dpkg-divert --no-rename --add /opt/corelink/lib/rehearse");
    }
}
