package org.corelink.host.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.corelink.host.release.Shell;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both commands of the README on a node without a JDK, up to the build: Maven is a stand-in. Needs root. */
@NeedsRoot
class FreshHostIT {
    private static final Path ONLY_STUBS = Path.of("/only-stubs");
    private static final Path PROGRAMS = Path.of("/usr/local/bin");
    private static final Path MAVEN_LOG = Path.of("/tmp/maven");
    private static final String JDK = FreshHost.HOME + "/.cache/corelink/" + TemurinServer.RELEASE;

    /** Builds an application that prints its arguments, or reports one test. */
    private static final String MAVEN = """
        case "$*" in *--version) exec echo Apache Maven 3.10.0 ;; esac
        echo "$JAVA_HOME: $*" >>/tmp/maven
        chmod a+w /tmp/maven 2>/dev/null
        image=/home/anna/corelink/corelink-host/target/corelink
        case "$*" in
            *package)
                mkdir -p "$image/bin" "$image/runtime/lib"
                touch "$image/runtime/lib/corelink.aot" "$image/runtime/release"
                printf '#!/bin/sh\\necho "started $*"\\n' >"$image/bin/corelink"
                chmod +x "$image/bin/corelink"
                ;;
            *surefire:test* | *' verify '*)
                reports=/home/anna/corelink/corelink-gossip/target/surefire-reports
                mkdir -p "$reports"
                echo '<testsuite name="Stub" time="0.1" tests="1" skipped="0">' >"$reports/TEST-a.SignInIT.xml"
                ;;
        esac
        """;

    /** Provides an empty axe-core, and an ESLint that finds nothing. */
    static final String NPM = """
        if [ "$1" = install ]; then
            mkdir -p /home/anna/corelink/target/eslint/node_modules/.bin
            exec ln -s /bin/true /home/anna/corelink/target/eslint/node_modules/.bin/eslint
        fi
        mkdir package
        touch package/axe.min.js
        tar -czf "$(echo "$3" | tr @ -).tgz" package
        """;

    @TempDir
    private Path folder;

    @Test
    void bothCommandsInstallWhatTheyNeed() throws Exception {
        try (TemurinServer server = TemurinServer.withStub(folder);
                FreshHost node = FreshHost.withClone(server)) {
            node.program(PROGRAMS.resolve("mvn"), MAVEN);
            Files.createFile(node.inside(ONLY_STUBS));

            assertThat(node.run("./corelink --version"))
                    .contains("installing curl", "downloading Eclipse Temurin", "building CoreLink")
                    .endsWith("started --version\n0");
            assertThat(node.run("./corelink --version")).startsWith("started").endsWith("--version\n0");
            assertThat(node.inside(MAVEN_LOG)).content().startsWith(JDK + ": ").hasLineCount(1);
            assertThat(Shell.run("find", node.inside(FreshHost.HOME).toString(), "-user", "root"))
                    .as("files of root in the user's home")
                    .isEqualTo("\n0");

            node.run("rm -r /home/anna/.cache " + MAVEN_LOG);
            assertThat(node.run("./verify"))
                    .contains("downloading Eclipse Temurin", "1 passed, 0 failed")
                    .doesNotContain("chromium")
                    .endsWith("\n0");
            assertThat(node.inside(MAVEN_LOG)).content().startsWith(JDK + ": ").contains(" verify ");

            node.run("printf '[core]\\nSignInIT\\n' >corelink-host/src/test/suites.txt");
            assertThat(node.run("./verify --suite core"))
                    .contains("need Node.js 26", "has none")
                    .doesNotContain("installing")
                    .endsWith("\n3");
            node.program(PROGRAMS.resolve("node"), "echo v18.20.4");
            assertThat(node.run("./verify --suite core"))
                    .contains("need Node.js 26", "has v18.20.4")
                    .endsWith("\n3");

            node.program(PROGRAMS.resolve("node"), "echo v26.0.0");
            assertThat(node.run("./verify --suite core"))
                    .contains("need npm", "Node.js without it")
                    .endsWith("\n3");

            node.program(PROGRAMS.resolve("npm"), NPM);
            assertThat(node.run("./verify --suite core"))
                    .contains("chromium-driver", "1 passed, 0 failed")
                    .endsWith("\n0");
            assertThat(node.inside(MAVEN_LOG)).content().contains(" surefire:test", "-Perrorprone");
        }
    }
}
