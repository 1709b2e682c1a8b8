package org.corelink.feature.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import org.corelink.exec.ProgramResult;
import org.corelink.exec.RunningProcess;
import org.corelink.node.usage.ServedModel.Access;
import org.corelink.node.usage.ServedModel.Reach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of the kernel are written here. Servers have the ids of two real processes, because they must be running. */
class ServerSearchTest {
    private static final long SERVER = ProcessHandle.current().pid();
    private static final long OTHER =
            ProcessHandle.current().parent().orElseThrow().pid();

    /** Linux gives no ids from here on. */
    private static final long RAYLET = 5_000_000;

    private static final long ENGINE = RAYLET + 1;
    private static final long WORKER = RAYLET + 2;
    private static final String ANY = "00000000";
    private static final String LOOPBACK = "0100007F";
    private static final String RAY_WORKER = "ray::RayWorkerProc.run";

    @TempDir
    private Path proc;

    private Path hostNetwork;
    private int inode;

    @BeforeEach
    void createNetwork() throws IOException {
        hostNetwork = Files.createDirectories(proc.resolve("self/net"));
        Files.createFile(hostNetwork.resolve("tcp"));
    }

    private Path start(long pid, long parent, String command) throws IOException {
        return start(pid, parent, command, hostNetwork);
    }

    private Path start(long pid, long parent, String command, Path network) throws IOException {
        Path folder = Files.createDirectories(proc.resolve(Long.toString(pid)));
        Files.writeString(folder.resolve("cmdline"), command.replace(' ', '\0'));
        Files.writeString(folder.resolve("stat"), pid + " (x) S " + parent + " 0");
        Files.createSymbolicLink(folder.resolve("net"), network);
        return folder;
    }

    /** A socket that listens, or has a connection to another port. */
    private void socket(Path process, String address, int port, int remotePort) throws IOException {
        inode++;
        String row = String.format(
                Locale.ROOT,
                "%d: %s:%04X %s:%04X %s 0:0 0:0 0 %d 0 %d 1%n",
                inode,
                address,
                port,
                ANY,
                remotePort,
                remotePort == 0 ? "0A" : "01",
                RunningProcess.ownerOf(proc),
                inode);
        Files.writeString(process.resolve("net/tcp"), row, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        Files.createSymbolicLink(
                Files.createDirectories(process.resolve("fd")).resolve(Integer.toString(inode)),
                Path.of("socket:[" + inode + "]"));
    }

    /** As for a console that is not root. */
    private static void hideOpenFiles(Path process) throws IOException {
        Files.move(process.resolve("fd"), process.resolve("hidden"));
    }

    private ModelServer find(long pid) throws InterruptedException {
        return new ServerSearch(proc, (command, _) -> new ProgramResult.Ended(command, 1, "", "permission denied"))
                .find(pid)
                .orElseThrow();
    }

    @Test
    void onlyPortOfLlamaCppIsItsApi() throws Exception {
        Path server = start(SERVER, 0, "llama-server");
        socket(server, LOOPBACK, 5_555, 0);
        assertThat(find(SERVER).access()).isEqualTo(new Access(Reach.NODE, 5_555, false, null));
        hideOpenFiles(server);
        assertThat(find(SERVER).socket())
                .as("the port can belong to another program of the user")
                .isEmpty();
    }

    @Test
    void portOfPyTorchGetsNoRequestWhileVllmStarts() throws Exception {
        Path server = start(SERVER, 0, "vllm serve qwen");
        socket(server, ANY, 29_500, 0);
        assertThat(find(SERVER).socket()).isEmpty();
        socket(server, ANY, 8_000, 0);
        hideOpenFiles(server);
        assertThat(find(SERVER).access().port()).isEqualTo(8_000);
    }

    @Test
    void serverOfARouterIsAskedItselfAndReachedThroughTheRouter() throws Exception {
        socket(start(OTHER, 0, "llama-server --models-dir m"), ANY, 8_080, 0);
        socket(start(SERVER, OTHER, "llama-server --port 40001 --alias tiny"), LOOPBACK, 40_001, 0);
        ModelServer server = find(SERVER);
        assertThat(server.process().pid()).isEqualTo(SERVER);
        assertThat(server.socket().orElseThrow().getPort()).isEqualTo(40_001);
        assertThat(server.access()).isEqualTo(new Access(Reach.NETWORK, 8_080, false, null));
        assertThat(server.router().orElseThrow().process().pid()).isEqualTo(OTHER);
    }

    @Test
    void workerOfRayBelongsToTheServerThatIsConnectedToIt() throws Exception {
        socket(start(OTHER, 0, "vllm serve other --distributed-executor-backend ray"), ANY, 8_000, 0);
        socket(start(SERVER, 0, "vllm serve qwen --port 8001"), ANY, 8_001, 0);
        socket(start(ENGINE, SERVER, "VLLM::EngineCore"), LOOPBACK, 50_000, 10_002);
        start(RAYLET, 0, "raylet");
        socket(start(WORKER, RAYLET, RAY_WORKER), LOOPBACK, 10_002, 50_000);
        assertThat(find(WORKER).process().pid()).isEqualTo(SERVER);
        assertThat(find(WORKER).access().port()).isEqualTo(8_001);
    }

    @Test
    void withoutOpenFilesItBelongsToTheOnlyServerThatNamesRay() throws Exception {
        start(OTHER, 0, "vllm serve other");
        start(SERVER, 0, "vllm serve qwen --distributed_executor_backend=ray");
        start(WORKER, RAYLET, "ray::RayWorkerWrapper");
        assertThat(find(WORKER).process().pid()).isEqualTo(SERVER);
    }

    @Test
    void workersWithoutAServerOnTheNodeAreOneModel() throws Exception {
        start(OTHER, 0, "vllm serve other");
        start(SERVER, RAYLET, RAY_WORKER);
        start(WORKER, RAYLET, RAY_WORKER);
        assertThat(find(WORKER)).isEqualTo(find(SERVER));
        assertThat(find(WORKER).access().reach()).isEqualTo(Reach.WORKERS);
        assertThat(find(WORKER).socket()).isEmpty();
    }

    @Test
    void otherProgramsOfRayAreNoServers() throws Exception {
        start(SERVER, 0, "vllm serve qwen --distributed-executor-backend ray");
        start(WORKER, RAYLET, "ray::RayTrainWorker");
        assertThat(new ServerSearch(proc, (_, _) -> {
                            throw new AssertionError();
                        })
                        .find(WORKER))
                .isEmpty();
    }

    @Test
    void serverInAContainerHasNoPortOfTheNodeUnlessItIsPublished() throws Exception {
        Path network = Files.createDirectories(proc.resolve("container"));
        socket(start(SERVER, 0, "vllm serve qwen", network), ANY, 8_000, 0);
        assertThat(find(SERVER).socket()).isEmpty();
    }
}
