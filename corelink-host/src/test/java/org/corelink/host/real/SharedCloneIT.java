package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.corelink.host.release.Shell;
import org.corelink.host.setup.TemurinServer;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A user without sudo has one clone on two nodes: forky with its own JDK and without Maven, and Debian 11 with neither. */
@RealPrograms("systemd")
@Prerequisites({"bullseye", "forky", "maven"})
@Timeout(value = 40, unit = TimeUnit.MINUTES)
class SharedCloneIT {
    /** The hosts have no internet access, so downloads come from the shared directory. */
    private static final String IN_CLONE =
            "cd corelink; export MAVEN_ARGS=--offline CORELINK_MAVEN_URL=file:///home/maven.tar.gz"
                    + " CORELINK_JDK_SERVER=file:///home/adoptium; ";

    /** The clone also has what isn't committed yet. */
    private static final String FILL_HOME = """
        cd "$0"; mkdir anna/{sources,.m2}
        tar -C "$1" --exclude=./.git --exclude=target -c . | tar -C anna/sources -x
        cp -r "$2" anna/.m2/repository
        cp "$1/target/apache-maven-bin.tar.gz" maven.tar.gz
        chown -R --reference=anna anna
        """;

    @Test
    void readmeCommandsAndPackagesWorkOnBoth(@TempDir Path directory) throws Exception {
        try (RealLan lan = new RealLan(directory)) {
            RealHost newer = lan.boot("newer", "forky");
            RealHost older = lan.boot("older", "bullseye");
            Lab.shareHomes(List.of(newer, older));
            Path homes = directory.resolve("lan-share");
            assertThat(Shell.run(
                            "bash",
                            "-ec",
                            FILL_HOME,
                            homes.toString(),
                            BootedHost.SOURCES.toString(),
                            System.getProperty("corelink.libraries")))
                    .isEqualTo("\n0");
            newer.runAs(
                    "anna",
                    "cd sources; git init; git add .; git -c user.name=anna -c user.email=anna@example.org commit -qm"
                            + " Sources; git clone . ../corelink");

            assertThat(newer.runAs(
                            "anna", IN_CLONE + "CORELINK_MAVEN_URL=file:///etc/hosts ./corelink --version || echo $?"))
                    .contains("wrong checksum")
                    .endsWith("\n3");
            assertThat(serve(newer)).contains("downloading Maven").doesNotContain("Temurin");
            packageOfTheDistributionsJdkIsRefused(newer, older);

            offerTemurin(homes.resolve("adoptium"));
            assertThat(serve(older))
                    .contains("downloading Eclipse Temurin", "building CoreLink")
                    .doesNotContain("downloading Maven");
            assertThat(newer.runAs("anna", IN_CLONE + "./corelink --version")).startsWith("CoreLink");
            assertThat(newer.runAs("anna", IN_CLONE + "rm -r corelink-host/target/apps/*2.17; ./corelink package"))
                    .contains("glibc 2.17 or later");
            assertThat(newer.runAs("anna", IN_CLONE + "./corelink setup --yes root@" + older.address()))
                    .contains("1 node is online and encrypted")
                    .doesNotContain("making the package");
            older.run("systemctl stop corelink");

            assertThat(newer.runAs("anna", IN_CLONE + "./verify &>log || { tail -n 200 log; exit 1; }; tail -n 5 log"))
                    .containsPattern("[0-9]{4} passed, 0 failed");
        }
    }

    /** Signs in and runs a job, and returns what the server's command has printed. */
    private static String serve(RealHost host) throws IOException {
        return host.runAs("anna", IN_CLONE + """
            export JAVA_TOOL_OPTIONS=-XX:+UseG1GC
            ./corelink serve --port 8443 &
            until curl -skf https://localhost:8443/readyz; do kill -0 $!; sleep 1; done
            curl -sSkf -o /dev/null -u anna:%s https://localhost:8443/api/v1/cluster
            ./corelink wait "$(./corelink run -d -- printenv JAVA_TOOL_OPTIONS)"
            kill $!; wait
            """.formatted(RealHost.PASSWORD));
    }

    private static void packageOfTheDistributionsJdkIsRefused(RealHost newer, RealHost older) throws IOException {
        assertThat(newer.runAs("anna", IN_CLONE + "./corelink package"))
                .contains("Using /usr/lib/jvm/")
                .containsPattern("runs on \\w+ with glibc 2\\.(3[89]|4)");
        older.installCoreLink();
        for (String command : List.of("dpkg --install", "apt-get install --yes --allow-downgrades")) {
            RealHost.Result result = older.tryAs("root", command + " /home/anna/corelink/target/corelink.deb");
            assertThat(result.output()).contains("libc6 (>= 2.");
            assertThat(result.exitCode()).isNotZero();
            assertThat(older.run("corelink --version; dpkg --status corelink")).contains("install ok installed");
        }
        older.run("dpkg --purge corelink");
    }

    /** This test's own JDK must be Temurin. */
    private static void offerTemurin(Path mirror) throws Exception {
        TemurinServer.with(Files.createDirectory(mirror), Path.of(System.getProperty("java.home")))
                .close();
        Path binary = mirror.resolve("v3/binary/latest/25/ga/linux/x64/jdk/hotspot/normal");
        Files.move(
                mirror.resolve("OpenJDK25U-jdk.tar.gz"),
                Files.createDirectories(binary).resolve("eclipse"));
    }
}
