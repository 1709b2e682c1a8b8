package org.corelink.host.machine;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.corelink.host.machine.ContainerState.Origin;
import org.corelink.host.machine.ImageBuild.ImageLabels;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramResult;
import org.corelink.node.exec.ProgramRunner;
import org.corelink.shared.JsonObject;

/**
 * CoreLink's image and container, through the program {@code docker}. Any thread; each call blocks until Docker answers,
 * with a time limit.
 */
public final class Docker {
    private static final String PROGRAM = "docker";
    private static final String CHECK = "To find the cause, run: corelink container check";

    /** Program in the image that prints a token. */
    private static final String API_TOKEN = "/opt/corelink/api-token";

    /** For {@code docker info}: the names of the runtimes, with spaces between them. */
    static final String RUNTIMES = "{{range $n, $r := .Runtimes}}{{$n}} {{end}}";

    private static final Duration QUERY_TIME = Duration.ofSeconds(20);
    private static final Duration BUILD_TIME = Duration.ofMinutes(30);
    private static final Duration START_TIME = Duration.ofMinutes(2);

    /** Longer than the stop timeout of the container. */
    private static final Duration STOP_TIME = Duration.ofSeconds(45);

    /** No limit in practice. */
    private static final Duration FOLLOW_TIME = Duration.ofDays(3_650);

    private final ProgramRunner runner;

    public Docker(ProgramRunner runner) {
        this.runner = runner;
    }

    /**
     * The container; empty if there is none.
     *
     * @throws DockerException if Docker does not answer
     */
    public Optional<ContainerState> state() throws DockerException, InterruptedException {
        Optional<ContainerState> state = inspect(ContainerState::of);
        if (state.isEmpty() || !state.get().running() || state.get().origin() != Origin.IMAGE) {
            return state;
        }
        return imageServer().map(state.get()::at).or(() -> state);
    }

    /** Reads Docker's JSON, because a Go template fails on a field that is missing. Empty if there is no container. */
    private <T> Optional<T> inspect(Function<JsonObject, T> reader) throws DockerException, InterruptedException {
        ProgramResult result = run(QUERY_TIME, "container", "inspect", name());
        if (result.isSuccess() && !result.text().isEmpty()) {
            try {
                return JsonObject.read("{\"containers\":" + result.text() + "}")
                        .list("containers", JsonObject.class)
                        .stream()
                        .findFirst()
                        .map(reader);
            } catch (IllegalArgumentException e) {
                throw new DockerException(
                        "Can't read the output of `" + result.command() + "`: " + e.getMessage() + ". " + CHECK);
            }
        }
        // The error message depends on the version of Docker. An empty list does not.
        ProgramResult list =
                run(QUERY_TIME, "container", "ls", "--all", "--quiet", "--filter", "name=^" + name() + "$");
        if (!list.isSuccess()) {
            throw new DockerException(list, CHECK);
        }
        if (!list.text().isEmpty()) {
            throw new DockerException(result, CHECK);
        }
        return Optional.empty();
    }

    /**
     * Whether there is an image with this content and this base.
     *
     * @throws DockerException if Docker does not answer
     * @throws IOException if the content cannot be read
     */
    public boolean hasImage(ImageBuild build) throws DockerException, IOException, InterruptedException {
        String format = "{{index .Config.Labels \"" + ImageLabels.CONTENT + "\"}} {{index .Config.Labels \""
                + ImageLabels.BASE + "\"}}";
        ProgramResult result = run(QUERY_TIME, "image", "inspect", "--format", format, build.image());
        if (!result.isSuccess()) {
            // Distinguishes a missing image from a failure of Docker.
            require(run(QUERY_TIME, "image", "ls", "--quiet"));
            return false;
        }
        String digest = build.content().digest();
        String plain = build.onPlainBase().map(ImageBuild::base).orElse(build.base());
        return List.of(digest + " " + build.base(), digest + " " + plain).contains(result.text());
    }

    /** The architecture of an image that was loaded from a release. Empty if it was built here, or cannot be read. */
    public Optional<String> releasedFor(String image) throws InterruptedException {
        String format = "{{index .Config.Labels \"" + ImageLabels.CONTENT + "\"}} {{.Architecture}}";
        ProgramResult result = run(QUERY_TIME, "image", "inspect", "--format", format, image);
        String prefix = ImageLabels.RELEASE + " ";
        return Optional.of(result.text())
                .filter(text -> result.isSuccess() && text.startsWith(prefix))
                .map(text -> text.substring(prefix.length()));
    }

    /**
     * Whether this host has an image with that name.
     *
     * @throws DockerException if Docker does not answer
     */
    public boolean isHere(String image) throws DockerException, InterruptedException {
        ProgramResult list = run(QUERY_TIME, "image", "ls", "--quiet", image);
        require(list);
        return !list.text().isEmpty();
    }

    /**
     * Builds the image.
     *
     * @param lines receives the output of Docker
     * @throws DockerException if that fails
     * @throws IOException if the content cannot be read
     */
    public void build(ImageBuild build, Consumer<String> lines)
            throws DockerException, IOException, InterruptedException {
        ProgramResult result = runner.run(new Command(withProgram(build.arguments()), BUILD_TIME), lines);
        if (!result.isSuccess()) {
            throw new DockerException(
                    result,
                    result instanceof ProgramResult.NotInstalled
                            ? CHECK
                            : "If the base image " + build.base()
                                    + " can't be downloaded, use a local one with --base-image NAME.");
        }
    }

    public ContainerSettings settings() throws DockerException, InterruptedException {
        return inspect(ContainerSettings::of)
                .orElseThrow(
                        () -> new DockerException("The container no longer exists. Create one with 'corelink start'."));
    }

    /** The short IDs of the containers whose name is this prefix followed by that ID, the newest first. */
    List<String> idsAfterPrefix(String prefix) throws DockerException, InterruptedException {
        ProgramResult list = run(
                QUERY_TIME,
                "container",
                "ls",
                "--all",
                "--filter",
                "name=^" + prefix,
                "--format",
                "{{.ID}} {{.Names}}");
        require(list);
        return list.text()
                .lines()
                .map(line -> line.split(" ", 2))
                .filter(words -> words.length == 2 && words[1].equals(prefix + words[0]))
                .map(words -> words[0])
                .toList();
    }

    /** Creates and starts the container, with the arguments of a {@link ContainerSpec}. */
    void create(List<String> arguments) throws DockerException, InterruptedException {
        requireStarted(runner.run(new Command(withProgram(arguments), START_TIME)));
    }

    /**
     * Checks that Docker can start a container with the NVIDIA GPUs of this spec, if it has any.
     *
     * @throws DockerException if it can't
     */
    public void requireGpus(ContainerSpec spec) throws DockerException, InterruptedException {
        if (spec.nvidiaOptions().isEmpty()) {
            return;
        }
        ProgramResult trial = runScript(spec.image(), spec.nvidiaOptions(), "true");
        if (!trial.isSuccess()) {
            throw new DockerException(
                    trial, "Docker can't start a container with GPUs, so the running one was kept. " + CHECK);
        }
    }

    /** In a temporary container without a name. */
    private ProgramResult runScript(String image, List<String> options, String script) throws InterruptedException {
        List<String> argv = new ArrayList<>(List.of("container", "run", "--rm", "--network=none", "--entrypoint=sh"));
        argv.addAll(options);
        argv.addAll(List.of(image, "-c", script));
        return runner.run(new Command(withProgram(argv), START_TIME));
    }

    /** Runs {@code docker container} with these arguments. */
    void container(String... arguments) throws DockerException, InterruptedException {
        require(run(
                START_TIME,
                Stream.concat(Stream.of("container"), Stream.of(arguments)).toArray(String[]::new)));
    }

    /**
     * Stops the container. It remains, because it has the log.
     *
     * @throws DockerException if that fails
     */
    public void stop() throws DockerException, InterruptedException {
        require(run(STOP_TIME, "container", "stop", name()));
    }

    /**
     * Restarts the container.
     *
     * @throws DockerException if that fails
     */
    public void restart() throws DockerException, InterruptedException {
        requireStarted(run(STOP_TIME.plus(START_TIME), "container", "restart", name()));
    }

    /**
     * Passes the container's log to {@code lines}.
     *
     * @param follow whether to wait for new lines until the container ends
     * @throws DockerException if that fails
     */
    public void logs(boolean follow, Consumer<String> lines) throws DockerException, InterruptedException {
        List<String> argv = new ArrayList<>(List.of(PROGRAM, "container", "logs"));
        if (follow) {
            argv.addAll(List.of("--follow", "--tail", "100"));
        }
        argv.add(name());
        ProgramResult result = runner.run(new Command(argv, follow ? FOLLOW_TIME : START_TIME), lines);
        if (!result.isSuccess()) {
            throw new DockerException(result, CHECK);
        }
    }

    /**
     * Whether there is a volume with that name, and it has this folder.
     *
     * @param image any image with a shell
     * @throws DockerException if Docker does not answer
     */
    boolean hasVolumeFolder(String volume, String folder, String image) throws DockerException, InterruptedException {
        ProgramResult list = run(QUERY_TIME, "volume", "ls", "--quiet", "--filter", "name=^" + volume + "$");
        require(list);
        if (list.text().isEmpty()) {
            return false;
        }
        // The error of "docker cp" for a missing folder depends on the version of Docker.
        ProgramResult found = runScript(
                image, List.of("--volume", volume + ":/volume:ro"), "[ ! -d /volume/" + folder + " ] || echo yes");
        require(found);
        return found.text().equals("yes");
    }

    /**
     * Copies the files in a folder of a volume.
     *
     * @param image any image, for a container that is never started
     * @throws DockerException if that fails
     */
    void copyFromVolume(String volume, String folder, String image, Path target)
            throws DockerException, InterruptedException {
        // Without a name, which could be that of somebody's container.
        ProgramResult created = run(START_TIME, "container", "create", "--volume", volume + ":/volume:ro", image);
        require(created);
        String reader = created.text();
        try {
            ProgramResult copied =
                    run(START_TIME, "container", "cp", reader + ":/volume/" + folder + "/.", target.toString());
            if (!copied.isSuccess()) {
                throw new DockerException(copied, "Free up space in " + target.getParent() + " and try again.");
            }
        } finally {
            run(STOP_TIME, "container", "rm", "--force", reader);
        }
    }

    /** A token for the API of the console in the container; empty if there is none. */
    public Optional<String> apiToken() throws InterruptedException {
        ProgramResult result = run(QUERY_TIME, "container", "exec", name(), API_TOKEN);
        return Optional.of(result.text()).filter(text -> result.isSuccess() && !text.isEmpty());
    }

    /** The CA certificate of a {@code docker run} container, in PEM; empty while it starts, and for images of earlier releases. */
    public Optional<String> imageCa() throws InterruptedException {
        Optional<ImageServer> server = imageServer();
        return server.isEmpty() ? Optional.empty() : read(server.get().ca().toString());
    }

    private Optional<ImageServer> imageServer() throws InterruptedException {
        return read("/" + ImageServer.FILE).flatMap(ImageServer::parse);
    }

    /** A file in the running container; empty if it can't be read. */
    private Optional<String> read(String file) throws InterruptedException {
        ProgramResult result = run(QUERY_TIME, "container", "exec", name(), "cat", file);
        return Optional.of(result.text()).filter(text -> result.isSuccess() && !text.isEmpty());
    }

    public boolean hasNvidiaRuntime() throws InterruptedException {
        ProgramResult runtimes = run(QUERY_TIME, "info", "--format", RUNTIMES);
        return List.of(runtimes.text().split(" ", -1)).contains("nvidia");
    }

    private ProgramResult run(Duration time, String... arguments) throws InterruptedException {
        return runner.run(new Command(withProgram(List.of(arguments)), time));
    }

    private static List<String> withProgram(List<String> arguments) {
        List<String> argv = new ArrayList<>(List.of(PROGRAM));
        argv.addAll(arguments);
        return argv;
    }

    private static void require(ProgramResult result) throws DockerException {
        if (!result.isSuccess()) {
            throw new DockerException(result, CHECK);
        }
    }

    /** Docker asks the GPU driver while it starts a container. */
    private static void requireStarted(ProgramResult result) throws DockerException {
        if (result instanceof ProgramResult.TimedOut) {
            throw new DockerException(result, "If the GPU driver is hung, start without GPUs: corelink start --no-gpu");
        }
        require(result);
    }

    private static String name() {
        return ContainerSpec.NAME;
    }

    /** A command of Docker failed. The message contains the command, its error output and the next step. */
    public static final class DockerException extends Exception {
        private static final long serialVersionUID = 1L;

        /** A longer command is reduced to its verb, so that it doesn't bury the reason. */
        private static final int MAX_COMMAND_LENGTH = 70;

        private final boolean isLate;

        DockerException(ProgramResult failed, String nextStep) {
            super(describe(failed).replaceFirst("(?<![.?!])$", ".") + " " + nextStep);
            this.isLate = failed instanceof ProgramResult.TimedOut;
        }

        private DockerException(String message) {
            super(message);
            this.isLate = false;
        }

        private static String describe(ProgramResult failed) {
            String command = failed.command().toString();
            return command.length() <= MAX_COMMAND_LENGTH
                    ? failed.failure()
                    : failed.failure().replace(command, command.split(" --", 2)[0]);
        }

        /** Whether Docker has not answered in time, so that nothing is known about the container. */
        public boolean isLate() {
            return isLate;
        }
    }
}
