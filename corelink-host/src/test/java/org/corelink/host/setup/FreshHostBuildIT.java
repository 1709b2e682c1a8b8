package org.corelink.host.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.corelink.host.release.ServedConsole;
import org.corelink.server.Version;
import org.corelink.testing.NeedsRoot;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both commands of the README on a node without a JDK and Maven, with the real build. Needs root. */
@NeedsRoot
@Prerequisites("maven")
class FreshHostBuildIT {
    private static final Path REPOSITORY = Path.of(System.getProperty("corelink.libraries"));

    /** One test class is enough to see that {@code ./verify} can run them. */
    private static final String ONE_TEST = "MAVEN_ARGS='-pl corelink-gossip -Dtest=RecencyTest -DskipITs'";

    private static final String MAVEN_URL = "CORELINK_MAVEN_URL=file:///maven.tar.gz";

    @TempDir
    private Path folder;

    @Test
    void bothCommandsBuildAndRun() throws Exception {
        try (TemurinServer server = TemurinServer.with(folder, Path.of(System.getProperty("java.home")));
                FreshHost node = FreshHost.withClone(server)) {
            node.copyToHome(REPOSITORY, ".m2/repository");
            Files.copy(Path.of("../target/apache-maven-bin.tar.gz"), node.inside(Path.of("/maven.tar.gz")));
            Files.writeString(node.inside(FreshHost.HOME.resolve("corelink/.mvn/maven.config")), "--offline\n");

            // A release has only the number. Other builds add their commit, which is unknown on a host without Git.
            String number = Version.CURRENT.replaceFirst("\\+.*", "");
            boolean isUnreleased = node.run("grep -m 1 '^## ' CHANGELOG.md").contains("unreleased");
            String commit = isUnreleased ? "+unknown" : "";
            assertThat(node.run(MAVEN_URL + " ./corelink --version || cat corelink-host/target/build.log"))
                    .contains("downloading Eclipse Temurin", "downloading Maven")
                    .endsWith("\nCoreLink " + number + commit + "\n0");

            ServedConsole.installGpus(node.inside(Path.of("/usr/local/bin")));
            assertThat(node.run("useradd --shell /bin/sh bert && echo bert:secret | chpasswd"))
                    .endsWith("\n0");
            List<String> serve = node.command("/home/anna/corelink", "./corelink");
            try (ServedConsole console = ServedConsole.start(serve)) {
                console.awaitGpu(node.inside(Path.of("/root/.corelink/ca/ca.crt")), "bert", "secret");
            }

            assertThat(node.run("rm -r /home/anna/.cache/corelink/maven-* && ln -s /home/anna/.m2 /root"))
                    .endsWith("\n0");
            assertThat(node.run(MAVEN_URL + " " + ONE_TEST + " ./verify"))
                    .contains("Maven is missing", "downloading Maven")
                    .containsPattern("[1-9]\\d* passed, 0 failed")
                    .endsWith("\n0");
        }
    }
}
