package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The service beside Docker: whose process is on GPU 0, and who can kill it. */
@RealPrograms("docker")
class ContainerOwnerIT {
    private static final String RUN = "docker run --network none ";
    private static final String IMAGE = " " + DockerEngine.IMAGE;
    private static final String BUTTON = "name=\"pid\"";
    private static final String FORBIDDEN = "403";
    private static final String REDIRECT = "303";

    private static RealLan lan;
    private static RealHost host;
    private static String nodePage;

    @BeforeAll
    static void boot(@TempDir Path directory) throws IOException {
        lan = new RealLan(directory);
        host = lan.boot("gpu1");
        DockerEngine.start(host);
        host.run("groupadd --force corelink-viewer; gpasswd --members anna,ben corelink-viewer");
        host.startCoreLink();
        nodePage = "machine.xhtml?id=" + host.api("summary").get("self").asText();
    }

    @AfterAll
    static void stop() throws IOException {
        lan.close();
    }

    @AfterEach
    void removeContainers() throws IOException {
        host.gpus().clear(0);
        host.run("docker ps --all --quiet | xargs --no-run-if-empty docker rm --force");
    }

    /** Puts the first process of a container on GPU 0, and waits until CoreLink shows it with this user. */
    private static long onGpu(String container, String user) throws IOException {
        String inspect = "docker inspect --format '{{.State.Pid}}' " + container;
        await(() -> assertThat(host.run(inspect)).matches("[1-9][0-9]*"));
        long pid = Long.parseLong(host.run(inspect));
        host.gpus().clear(0);
        host.gpus().addProcess(0, pid);
        await(() -> assertThat(host.api("cluster").findValues("processes").stream()
                        .flatMap(processes -> processes.valueStream())
                        .map(process -> process.path("pid").asLong() + " "
                                + process.path("user").asText()))
                .containsExactly(pid + " " + user));
        return pid;
    }

    private static String curl(String user, String path, String options) throws IOException {
        return host.runAs(
                user, "curl -sSk --cookie jar --cookie-jar jar " + options + " 'https://localhost/" + path + "'");
    }

    /** Signs in, and returns the node page. */
    private static String page(String user) throws IOException {
        host.runAs(user, "rm -f jar");
        curl(user, "", "");
        curl(user, "j_security_check", "--data 'j_username=" + user + "&j_password=" + RealHost.PASSWORD + "'");
        return curl(user, nodePage, "--location --fail");
    }

    /** Sends the form of the button, whether the page has it or not, and returns the status. */
    private static String kill(String user, long pid) throws IOException {
        Matcher token = Pattern.compile("name=\"token\" value=\"(\\w+)\"").matcher(page(user));
        assertThat(token.find()).isTrue();
        String start = host.run("cut -d ' ' -f 22 /proc/" + pid + "/stat");
        return curl(
                user,
                "end-process",
                "--output /dev/null --write-out '%%{http_code}' --data 'token=%s&pid=%d&start=%s'"
                        .formatted(token.group(1), pid, start));
    }

    private static void assertOnlyGuessedFor(String user, long pid) throws IOException {
        assertThat(page(user))
                .contains(user + " (guess: ", "its owner is a guess")
                .doesNotContain(BUTTON, "kill " + pid);
        assertThat(kill(user, pid)).isEqualTo(FORBIDDEN);
        assertThat(host.run("grep -rh end-process /var/lib/corelink/data/*/audit*")
                        .lines())
                .filteredOn(line -> line.contains("pid=\"" + pid + "\""))
                .singleElement()
                .asString()
                .contains("refused: the owner is only a guess", "owner-guessed=\"true\"");
        host.run("kill -0 " + pid);
    }

    private static void awaitExit(long pid) {
        await(() -> assertThat(host.tryAs("root", "kill -0 " + pid).exitCode()).isNotZero());
    }

    @Test
    void dockerRunOfAnotherUserNeitherOwnsNorKillsAContainer() throws IOException {
        host.spawn("ben", RUN + "--name bens" + IMAGE);
        host.runAs("anna", RUN + "--detach --name annas" + IMAGE);
        host.spawn("ben", RUN + IMAGE);
        long pid = onGpu("annas", "container:annas");
        assertThat(page("ben")).contains("container:annas").doesNotContain(BUTTON);
        assertThat(kill("ben", pid)).isEqualTo(FORBIDDEN);
        host.run("kill -0 " + pid);

        assertThat(page("admin")).contains(BUTTON);
        assertThat(kill("admin", pid)).isEqualTo(REDIRECT);
        awaitExit(pid);
    }

    @Test
    void scriptThatGoesOnAfterOneOfItsProcessesWasKilledRunsOutOfTime() throws IOException {
        Instant submitted = Instant.now();
        String id = host.runAs(
                "anna", "corelink run -d --search gpu=0 sh -c 'sleep 1000 & echo $! >worker; wait; sleep 1000'");
        await(() -> assertThat(host.runAs("anna", "cat worker")).matches("[0-9]+"));
        long pid = Long.parseLong(host.runAs("anna", "cat worker"));
        host.gpus().addProcess(0, pid);
        await(() -> assertThat(host.runAs("anna", "corelink jobs --json " + id))
                .containsPattern("\"gpuMemoryBytes\":[1-9]"));
        assertThat(kill("anna", pid)).isEqualTo(REDIRECT);
        awaitExit(pid);
        host.gpus().clear(0);

        // The limit must pass after the kill.
        long seconds = Duration.between(submitted, Instant.now()).toSeconds() + 2;
        host.runAs("anna", "corelink edit " + id + " --time " + seconds + "s");

        assertThat(host.tryAs("anna", "corelink wait " + id).output()).contains("stopped: reached its time limit");
        assertThat(host.runAs("anna", "corelink jobs -q cause:time-limit").lines())
                .contains(id);
    }

    @Test
    void dockerKnowsTheResultOfAContainerThatEndedWhileTheServerWasDown() throws IOException {
        host.runAs(
                "anna",
                RUN + "--detach --name unseen --label corelink.user=anna" + IMAGE
                        + " sh -c 'until [ -e /go ]; do sleep 1; done; exit 3'");
        onGpu("unseen", "anna");
        await(() -> assertThat(host.api("jobs?q=running+user:anna").get("jobs")).hasSize(1));
        String id = host.api("jobs?q=running+user:anna").at("/jobs/0/shortId").asText();
        host.run("systemctl stop corelink; docker exec unseen sh -c ': >/go'; docker wait unseen");
        host.gpus().clear(0);
        host.restartCoreLink();
        await(() ->
                assertThat(host.api("jobs?q=id:" + id).at("/jobs/0").toString()).contains("\"failed\"", "exit code 3"));
    }

    @Test
    void matchingDockerRunIsShownAsAGuess() throws IOException {
        host.spawn("ben", RUN + "--name bens" + IMAGE);
        host.spawn("anna", RUN + "--rm --name=annas --env A=1" + IMAGE + " idle 600");
        assertOnlyGuessedFor("anna", onGpu("annas", "anna"));
    }

    @Test
    void userIdAndMountedDirectoryAreGuesses() throws IOException {
        host.runAs("anna", RUN + "--detach --name chosen --user $(id -u ben)" + IMAGE);
        assertOnlyGuessedFor("ben", onGpu("chosen", "ben"));
        host.runAs("anna", RUN + "--detach --name mounted --volume /home/ben:/work" + IMAGE);
        assertOnlyGuessedFor("ben", onGpu("mounted", "ben"));
    }

    @Test
    void labelIsProofUnlessItComesFromTheImage() throws IOException {
        host.runAs("anna", RUN + "--detach --name annas --label corelink.user=anna" + IMAGE);
        host.runAs("anna", "docker commit annas localhost/shared");
        host.runAs("ben", RUN + "--detach --name bens localhost/shared");
        assertOnlyGuessedFor("anna", onGpu("bens", "anna"));

        long pid = onGpu("annas", "anna");
        assertThat(kill("ben", pid)).isEqualTo(FORBIDDEN);
        assertThat(page("anna")).contains(BUTTON).doesNotContain("(guess");
        assertThat(kill("anna", pid)).isEqualTo(REDIRECT);
        awaitExit(pid);
    }

    /** Many images have a user with ID 1000, which is also the first account of a host. */
    @Test
    void userIdOfTheImageIsNoAccount() throws IOException {
        host.run("""
            docker create --name template %s
            docker commit --change "USER $(id -u anna)" template localhost/notebook
            """.formatted(IMAGE));
        host.run(RUN + "--detach --name thesis localhost/notebook");
        assertThat(kill("anna", onGpu("thesis", "container:thesis"))).isEqualTo(FORBIDDEN);
        host.run(RUN + "--detach --name zoes --env JUPYTERHUB_USER=zoe localhost/notebook");
        onGpu("zoes", "jupyterhub:zoe");
        host.run(RUN + "--detach --name bens --env JUPYTERHUB_USER=ben localhost/notebook");
        assertOnlyGuessedFor("ben", onGpu("bens", "ben"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --label corelink.user=anna"})
    void ownerStopsAJobThatUsesDocker(String label) throws IOException {
        String id = host.runAs(
                "anna",
                "corelink run -d --search gpu=0 -- " + RUN + "--rm --init --name job" + label + IMAGE + " 2>/dev/null");
        onGpu("job", "anna");
        await(() -> assertThat(host.runAs("anna", "corelink jobs --json " + id))
                .containsPattern("\"gpuMemoryBytes\":[1-9]"));

        assertThat(host.tryAs("ben", "corelink kill " + id).exitCode()).isOne();
        String output = host.tryAs("anna", "corelink kill " + id).output();
        assertThat(output.contains("stop it with: docker kill ")).as(output).isEqualTo(label.isEmpty());
        await(() -> assertThat(host.run("docker ps --quiet")).as(output).isEmpty());
    }

    @Test
    void forcedKillWarnsOfAContainerThatIsOnNoGpu() throws IOException {
        String id = host.runAs("anna", "corelink run -d -- " + RUN + "--rm" + IMAGE + " 2>/dev/null");
        await(() -> assertThat(host.run("docker ps --quiet")).isNotEmpty());

        assertThat(host.tryAs("anna", "corelink kill --force " + id).output())
                .contains("may go on. Find it with docker ps");
    }
}
