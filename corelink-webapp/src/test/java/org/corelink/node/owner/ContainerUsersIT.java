package org.corelink.node.owner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.corelink.node.exec.ChildProcess;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramResult.Ended;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.owner.ProcessUser.Evidence;
import org.corelink.server.TestAccount;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Containers of a person with an account on this host. */
@NeedsRoot
class ContainerUsersIT {
    private static final String ID = "0123456789abcdef".repeat(4);

    private static TestAccount anna;
    private static int uid;

    @TempDir
    private Path proc;

    private Path process;
    private String facts = "{}";

    @BeforeAll
    static void createAccount() throws Exception {
        anna = TestAccount.create("container-user");
        uid = Integer.parseInt(
                ChildProcess.run(Command.of("id", "-u", anna.name()), _ -> {}).text());
    }

    @AfterAll
    static void removeAccount() throws Exception {
        anna.close();
    }

    @BeforeEach
    void start() throws IOException {
        process = process(7, 6, 100_000, "/docker/" + ID);
    }

    private Path process(int pid, int parent, int owner, String group) throws IOException {
        Path folder = Files.createDirectories(proc.resolve(Integer.toString(pid)));
        Files.writeString(folder.resolve("stat"), pid + " (python) S " + parent + " 0".repeat(20) + "\n");
        Files.writeString(folder.resolve("cgroup"), "0::" + group + "\n");
        Files.setAttribute(folder, "unix:uid", owner);
        return folder;
    }

    private Optional<ProcessUser> user() {
        ContainerUsers users = new ContainerUsers(
                (command, lines) -> command.program().equals("docker")
                        ? new Ended(command, 0, facts, "")
                        : ChildProcess.run(command, lines),
                Runnable::run,
                new Pods(proc));
        return users.of(ProcessContainer.outermost(new LinuxProcess(process)).orElseThrow(), new LinuxProcess(process));
    }

    private void mount(Path folder) throws IOException {
        Files.setAttribute(Files.createDirectories(folder), "unix:uid", uid);
        facts = "{\"name\":\"/thesis\",\"mounts\":[{\"Type\":\"bind\",\"Source\":\"" + folder + "\",\"RW\":true}]}";
    }

    /** With userns-remap, its process has an id of the account dockremap. */
    @Test
    void detachedContainerBelongsToTheOwnerOfItsFolder() throws IOException {
        mount(proc.resolve("data"));
        assertThat(user()).contains(new ProcessUser(anna.name(), Evidence.MOUNTED));
    }

    /** People give such folders to the user id of the image, which is that of somebody else on the host. */
    @Test
    void folderOfTheUserOfTheImageNamesNobodyOutsideOfHomes() throws IOException {
        Files.setAttribute(process, "unix:uid", uid);
        mount(proc.resolve("data"));
        assertThat(user()).contains(new ProcessUser("container:thesis", Evidence.NAME));
        mount(proc.resolve("home/" + anna.name() + "/data"));
        assertThat(user()).contains(new ProcessUser(anna.name(), Evidence.MOUNTED));
    }

    @Test
    void userOfJupyterHubWithAnAccountHasItsName() {
        facts = "{\"environment\":[\"JUPYTERHUB_USER=" + anna.name() + "\"]}";
        assertThat(user()).contains(new ProcessUser(anna.name(), Evidence.JUPYTERHUB_NAME));
    }

    /** Of Docker and Podman. The engine of the host does not know their containers. */
    @Test
    void containerWithoutRootBelongsToThePersonWhoRunsItsEngine() throws IOException {
        facts = "";
        process(6, 5, uid, "/user.slice/user-1000.slice/user@1000.service/app.slice/docker.service");
        assertThat(user()).contains(new ProcessUser(anna.name(), Evidence.ROOTLESS_ENGINE));
        process(6, 5, uid, "/user.slice/user-1000.slice/user@1000.service/user.slice/libpod-conmon-" + ID + ".scope");
        process(7, 6, 100_000, "/user.slice/user-1000.slice/user@1000.service/user.slice/libpod-" + ID + ".scope");
        assertThat(user()).contains(new ProcessUser(anna.name(), Evidence.ROOTLESS_ENGINE));
    }

    /** ID 1000 of the other container is not the account with this ID. */
    @Test
    void engineInAnotherContainerNamesNobody() throws IOException {
        facts = "{\"name\":\"/thesis\"}";
        process(6, 5, uid, "/docker/" + "f".repeat(64));
        assertThat(user()).contains(new ProcessUser("container:thesis", Evidence.NAME));
    }

    @Test
    void outsideOfContainersOnlyTheUserIdIsProof() throws IOException {
        process(6, 5, uid, "/user.slice");
        assertThat(ProcessAccount.find(LinuxProcess.of(proc, 6))).contains(new ProcessUser(anna.name(), Evidence.UID));
        assertThat(ProcessAccount.find(new LinuxProcess(process(7, 6, 54_321, "/user.slice"))))
                .contains(new ProcessUser(anna.name(), Evidence.PARENT));
        assertThat(ProcessAccount.find(new LinuxProcess(
                        process(7, 1, 61_200, "/system.slice/jupyter-" + anna.name() + "-singleuser.service"))))
                .contains(new ProcessUser(anna.name(), Evidence.JUPYTERHUB_NAME));
    }
}
