package org.corelink.node.owner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramResult;
import org.corelink.node.exec.ProgramResult.Ended;
import org.corelink.node.exec.ProgramResult.TimedOut;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.Uptime;
import org.corelink.node.owner.ProcessUser.Evidence;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** As root, because processes get other owners. The answers are recorded; {@code containers} has their versions. */
@NeedsRoot
class ContainerUsersTest {
    private static final ProcessContainer DOCKER = new ProcessContainer("c8d70c5b84b6", "docker");
    private static final ProcessContainer PODMAN = new ProcessContainer("c8d70c5b84b6", "podman");

    /** An account of every host that belongs to no person. */
    private static final String ACCOUNT = "daemon";

    @TempDir
    private Path proc;

    private Path process;
    private final List<Command> commands = new ArrayList<>();
    private ProgramResult answer = new Ended(Command.of("docker"), 1, "", "No such container");
    private String image = "{\"User\":\"1000\",\"Labels\":null}";
    private long now;

    @BeforeEach
    void start() throws IOException {
        process = Files.createDirectory(proc.resolve("7"));
        runAs(1_000);
    }

    private void runAs(int uid) throws IOException {
        Files.setAttribute(process, "unix:uid", uid);
    }

    private Optional<ProcessUser> ask(ProcessContainer container) {
        ContainerUsers users = users();
        users.of(container, new LinuxProcess(process));
        return users.of(container, new LinuxProcess(process));
    }

    private ContainerUsers users() {
        return new ContainerUsers(
                (command, _) -> {
                    commands.add(command);
                    return switch (command.argv().get(command.argv().contains("--url") ? 3 : 1)) {
                        case "-nu" ->
                            new Ended(command, 0, "user" + command.argv().getLast() + "\n", "");
                        case "image" -> new Ended(command, image.isEmpty() ? 1 : 0, image + "\n", "");
                        default -> answer;
                    };
                },
                Runnable::run,
                new Pods(proc),
                () -> now);
    }

    private static String recorded(String name) throws IOException {
        try (var in = ContainerUsersTest.class.getResourceAsStream("/containers/" + name + ".json")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private void answer(String json) {
        answer = new Ended(Command.of("docker"), 0, json, "");
    }

    @ParameterizedTest
    @CsvSource({"podman-4.3.1-label", "podman-5.8.6-label"})
    void labelNamesTheAccount(String recorded) throws IOException {
        answer(recorded(recorded).replace("\"anna\"", "\"" + ACCOUNT + "\""));
        assertThat(ask(PODMAN)).contains(new ProcessUser(ACCOUNT, Evidence.LABEL));
        assertThat(commands).as("container and image are asked for once").hasSize(2);
    }

    /** Anyone can run an image that {@code docker commit} has made of a labeled container. */
    @Test
    void labelThatCanBeFromTheImageIsAGuess() throws IOException {
        answer(recorded("podman-5.8.6-label").replace("\"anna\"", "\"" + ACCOUNT + "\""));
        image = "{\"Labels\":{\"corelink.user\":\"" + ACCOUNT + "\"}}";
        assertThat(ask(PODMAN)).contains(new ProcessUser(ACCOUNT, Evidence.IMAGE_LABEL));
        image = "";
        assertThat(ask(PODMAN)).as("unreadable image").contains(new ProcessUser(ACCOUNT, Evidence.IMAGE_LABEL));
        image = "{\"Labels\":{\"corelink.user\":\"other\"}}";
        assertThat(ask(PODMAN)).as("overridden").contains(new ProcessUser(ACCOUNT, Evidence.LABEL));
    }

    @Test
    void clientsOfSeveralUsersNameNobody() throws IOException {
        Instant created = Instant.now();
        answer("{\"name\":\"/focused_turing\",\"image\":\"work\",\"attached\":[true],\"created\":\"" + created + "\"}");
        client(8, "1001");
        assertThat(ask(DOCKER)).contains(new ProcessUser("user1001", Evidence.DOCKER_CLIENT));
        client(9, "1002");
        assertThat(ask(DOCKER)).contains(new ProcessUser("container:focused_turing", Evidence.NAME));
        client(9, "4294967295");
        assertThat(ask(DOCKER)).as("a service").contains(new ProcessUser("container:focused_turing", Evidence.NAME));
    }

    /** A {@code sudo docker run} that started five seconds ago. */
    private void client(int pid, String login) throws IOException {
        Path client = Files.createDirectories(proc.resolve(Integer.toString(pid)));
        long start = Uptime.now().minusSeconds(5).toMillis() / 10;
        Files.writeString(client.resolve("comm"), "docker\n");
        Files.writeString(client.resolve("cmdline"), "docker\0run\0work\0");
        Files.writeString(client.resolve("stat"), pid + " (docker) S" + " 1".repeat(18) + " " + start + " 5 5\n");
        Files.writeString(client.resolve("loginuid"), login);
    }

    @ParameterizedTest
    @CsvSource({"no-such-user", "0", "1000"})
    void labelWithoutAnAccountIsIgnored(String name) throws IOException {
        answer(recorded("podman-5.8.6-label").replace("\"anna\"", "\"" + name + "\""));
        assertThat(ask(PODMAN)).contains(new ProcessUser("container:thesis", Evidence.NAME));
    }

    /** Its process has the id of the first account of the host, and so has its volume. */
    @ParameterizedTest
    @CsvSource({"docker-20.10.24-notebook", "docker-28.5.2-notebook"})
    void notebookBelongsToTheUserOfJupyterHub(String recorded) throws IOException {
        answer(recorded(recorded).replace("=anna", "=no-account"));
        assertThat(ask(DOCKER)).contains(new ProcessUser("jupyterhub:no-account", Evidence.JUPYTERHUB));
        answer(recorded(recorded).replace("=anna", "=" + ACCOUNT));
        assertThat(ask(DOCKER)).as("no person").contains(new ProcessUser("jupyterhub:daemon", Evidence.JUPYTERHUB));
    }

    @ParameterizedTest
    @CsvSource({
        "docker-20.10.24-notebook, container:jupyter-anna",
        "docker-28.5.2-folder, container:thesis",
        "docker-20.10.24-compose, container:thesis"
    })
    void withoutAPersonTheContainerHasItsNameOrThatOfItsProject(String recorded, String name) throws IOException {
        answer(recorded(recorded).replace("JUPYTERHUB_USER", "OTHER"));
        assertThat(ask(DOCKER)).contains(new ProcessUser(name, Evidence.NAME));
    }

    @ParameterizedTest
    @CsvSource({"1003, user1003, CHOSEN_UID", "1003:1003, user1003, CHOSEN_UID", "1000, container:thesis, NAME"})
    void chosenUserIdIsThatOfAnAccount(String chosen, String user, Evidence evidence) throws IOException {
        answer(recorded("docker-28.5.2-folder").replace("\"user\":\"\"", "\"user\":\"" + chosen + "\""));
        runAs(Integer.parseInt(chosen.split(":", 2)[0]));
        assertThat(ask(DOCKER)).contains(new ProcessUser(user, evidence));
        runAs(101_003);
        assertThat(ask(DOCKER)).as("with other ids").contains(new ProcessUser("container:thesis", Evidence.NAME));
    }

    /** Folders of root, of system accounts and of deleted accounts name nobody. */
    @ParameterizedTest
    @CsvSource({"0", "1", "54321"})
    void folderThatBelongsToNoPersonIsIgnored(int uid) throws IOException {
        Files.setAttribute(Files.createDirectory(proc.resolve("folder")), "unix:uid", uid);
        answer(recorded("docker-28.5.2-folder").replace("/home/anna/thesis", proc.resolve("folder") + ""));
        assertThat(ask(DOCKER)).contains(new ProcessUser("container:thesis", Evidence.NAME));
    }

    @Test
    void theKernelKnowsWhoHasStartedAContainerOfPodman() throws IOException {
        Files.writeString(process.resolve("loginuid"), "1001");
        assertThat(ask(PODMAN)).contains(new ProcessUser("user1001", Evidence.LOGIN));
        assertThat(ask(DOCKER))
                .as("started by the service of Docker")
                .contains(new ProcessUser("container:c8d70c5b84b6", Evidence.ID));
    }

    /** LXD and Incus give users without rights a project, and administrators can give an id of the host to a container. */
    @ParameterizedTest
    @CsvSource({
        "user-1001_ws7, 1000000, user1001, MACHINE_NAME",
        "ws7, 1002, user1002, CHOSEN_UID",
        "ws7, 1001000, container:ws7, NAME",
        "ws7, 1000000, container:ws7, NAME"
    })
    void machineBelongsToWhomItWasGiven(String name, int uid, String user, Evidence evidence) throws IOException {
        Files.writeString(process.resolve("uid_map"), """
                     0    1000000       1002
                  1002       1002          1
                  1003    1001003  999998997
            """);
        runAs(uid);
        assertThat(ask(new ProcessContainer(name, ""))).contains(new ProcessUser(user, evidence));
    }

    /** Docker does not know the container. */
    @Test
    void aContainerOfKubernetesBelongsToItsPod() throws IOException {
        String id = "a2e2db96-9a07-4b6d-a5a8-6b7e5b0e8c11";
        Files.writeString(process.resolve("cgroup"), "0::/kubepods/besteffort/pod" + id + "/" + "ab".repeat(32) + "\n");
        Files.createDirectories(proc.resolve("var/log/pods/training_bert-0_" + id));
        assertThat(ask(new ProcessContainer("abababababab", "docker")))
                .contains(new ProcessUser("training/bert-0", Evidence.POD));
        assertThat(commands).isEmpty();
    }

    /** A container can outlive the restart of Docker. */
    @Test
    void dockerThatDoesNotAnswerIsAskedAgain() {
        ContainerUsers users = users();
        answer = new TimedOut(Command.of("docker"), "");
        assertThat(users.of(DOCKER, new LinuxProcess(process))).isEmpty();
        now += TimeUnit.MINUTES.toNanos(1);
        answer = new Ended(
                Command.of("docker"), 1, "", "Cannot connect to the Docker daemon at unix:///var/run/docker.sock.");
        assertThat(users.of(DOCKER, new LinuxProcess(process))).isEmpty();
        assertThat(users.of(DOCKER, new LinuxProcess(process))).isEmpty();
        assertThat(commands).hasSize(2);
        now += TimeUnit.MINUTES.toNanos(1);
        answer("{\"name\":\"/thesis\"}");
        assertThat(users.of(DOCKER, new LinuxProcess(process)))
                .contains(new ProcessUser("container:thesis", Evidence.NAME));
    }
}
