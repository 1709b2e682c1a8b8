package org.corelink.host.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.corelink.host.release.Shell;

/** Runs functions of {@code ./verify} on a directory with its own test classes and suites. */
final class VerifyScripts {
    private static final String START = """
        set -euo pipefail
        scripts=$PWD/src
        ROOT=$0 JDK=$1 USAGE=2 TEST_JVM=$1/bin/java
        for script in main/sh/prerequisites test/sh/{tools,report,tests,suites,soak}; do source "$scripts/$script.sh"; done
        mkdir -p "$LOGS"
        build_application() { :; }
        """;

    private VerifyScripts() {}

    /** What the script prints, then what has failed, then the exit code. */
    static String run(Path root, String script) throws IOException, InterruptedException {
        return Shell.run(
                "bash",
                "-c",
                START + script + "\necho \"failed: [${failed[*]}]\"",
                root.toString(),
                System.getProperty("java.home"));
    }

    static void write(Path file, String content) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }
}
