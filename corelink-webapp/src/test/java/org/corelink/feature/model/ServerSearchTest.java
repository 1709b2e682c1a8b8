package org.corelink.feature.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import org.corelink.node.exec.ProgramResult;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.usage.ServedModel.Engine;
import org.corelink.node.usage.ServedModel.Reach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        Files.writeString(folder.resolve("stat"), pid + " (x) S " + parent + " 0".repeat(20));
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

    private static String socket(ModelServer server) {
        return server.socket().map(Object::toString).orElse("none");
    }

    @Test
    void usualPortIsUnknownIfTwoServersOfTheUserMayHaveIt() throws Exception {
        Path first = start(OTHER, 0, "ollama serve");
        Path second = start(SERVER, 0, "ollama start");
        socket(first, LOOPBACK, 11_434, 0);
        socket(second, ANY, 11_500, 0);
        assertThat(socket(find(SERVER))).isEqualTo("/0.0.0.0:11500");
        hideOpenFiles(first);
        hideOpenFiles(second);
        assertThat(find(SERVER).socket()).isEmpty();
        assertThat(find(OTHER).socket()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "llama-server --port 8080, none",
        "llama-swap, none",
        "ssh -L 8080:localhost:8080 ws2, none",
        "llama-server --port 8081, /127.0.0.1:8080",
        "curl localhost:8080, /127.0.0.1:8080"
    })
    void usualPortCanBelongToAnotherProgram(String other, String expected) throws Exception {
        start(SERVER, 0, "llama-server -m tiny.gguf");
        Path rival = start(OTHER, 0, other);
        socket(rival, LOOPBACK, 8_080, 0);
        assertThat(socket(find(SERVER))).isEqualTo(expected);
    }

    @Test
    void serversWithTheSamePortDifferInTheirHost() throws Exception {
        socket(start(OTHER, 0, "llama-server --port 81"), LOOPBACK, 81, 0);
        Path server = start(SERVER, 0, "llama-server --port 81 --host 127.0.0.2");
        socket(server, "0200007F", 81, 0);
        hideOpenFiles(server);
        assertThat(socket(find(SERVER))).isEqualTo("/127.0.0.2:81");
    }

    @Test
    void optionsOverrideTheEnvironment() throws Exception {
        Path server = start(SERVER, 0, "llama-server --alias typed");
        Files.writeString(
                server.resolve("environ"),
                "LLAMA_ARG_ALIAS=inherited\0LLAMA_ARG_API_PREFIX=/llm\0LLAMA_ARG_SSL_CERT_FILE=c\0LLAMA_API_KEY=secret\0");
        EngineCommand command = find(SERVER).command();
        assertThat(command.model()).isEqualTo("typed");
        assertThat(command.prefix()).isEqualTo("/llm");
        assertThat(command.isTls()).isTrue();
        assertThat(command.toString()).doesNotContain("secret");
    }

    @Test
    void vllmHasItsPortInAConfigurationFile() throws Exception {
        Path server = start(SERVER, 0, "vllm serve --config server.yaml");
        Files.writeString(server.resolve("environ"), "HOME=/\0");
        Files.writeString(
                Files.createDirectory(server.resolve("cwd")).resolve("server.yaml"),
                "model: qwen\n# port: 1\nport: \"8123\" # ours\nkv:\n  port: 2\napi_key: secret\n");
        socket(server, ANY, 29_500, 0);
        socket(server, ANY, 8_123, 0);
        assertThat(socket(find(SERVER))).isEqualTo("/0.0.0.0:8123");
        assertThat(find(SERVER).command().has("--api-key")).isTrue();
        assertThat(find(SERVER).toString()).doesNotContain("secret");
    }

    @Test
    void llamaSwapIsTheRouterOfAnyEngine() throws Exception {
        socket(start(OTHER, 0, "llama-swap --listen :9292"), ANY, 9_292, 0);
        socket(start(SERVER, OTHER, "vllm serve qwen --port 5800"), LOOPBACK, 5_800, 0);
        assertThat(find(SERVER).engine()).isEqualTo(Engine.VLLM);
        assertThat(socket(find(SERVER).front())).isEqualTo("/0.0.0.0:9292");
    }

    @Test
    void headlessVllmHasNoEndpoint() throws Exception {
        socket(start(SERVER, 0, "vllm serve qwen --headless"), ANY, 8_000, 0);
        assertThat(new Endpoint(new FakeModelHost(), find(SERVER))
                        .access(null, 0)
                        .reach())
                .isEqualTo(Reach.HEADLESS);
    }

    @Test
    void onlyPortOfLlamaCppIsItsApi() throws Exception {
        Path server = start(SERVER, 0, "llama-server");
        socket(server, LOOPBACK, 5_555, 0);
        assertThat(socket(find(SERVER))).isEqualTo("/127.0.0.1:5555");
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
        assertThat(socket(find(SERVER))).isEqualTo("/0.0.0.0:8000");
    }

    @Test
    void serverOfARouterIsAskedItselfAndReachedThroughTheRouter() throws Exception {
        socket(start(OTHER, 0, "llama-server --models-dir m"), ANY, 8_080, 0);
        socket(start(SERVER, OTHER, "llama-server --port 40001 --alias tiny"), LOOPBACK, 40_001, 0);
        ModelServer server = find(SERVER);
        assertThat(server.process().pid()).isEqualTo(SERVER);
        assertThat(server.socket().orElseThrow().getPort()).isEqualTo(40_001);
        assertThat(socket(server.front())).isEqualTo("/0.0.0.0:8080");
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
        assertThat(socket(find(WORKER))).isEqualTo("/0.0.0.0:8001");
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
        assertThat(new Endpoint(new FakeModelHost(), find(WORKER))
                        .access(null, 0)
                        .reach())
                .isEqualTo(Reach.WORKERS);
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
