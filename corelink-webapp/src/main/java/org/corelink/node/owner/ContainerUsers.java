package org.corelink.node.owner;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.node.exec.ChildProcess;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramResult;
import org.corelink.node.exec.ProgramRunner;
import org.corelink.node.linux.IdMap;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.linux.Uptime;
import org.corelink.node.owner.ProcessUser.Evidence;
import org.corelink.shared.Impure;
import org.corelink.shared.JsonObject;
import org.corelink.shared.PrintableText;
import org.corelink.shared.files.BlockingThreads;
import org.corelink.shared.files.ForeignFile;

/**
 * Finds the user of a container. Its user ids are not those of the host: id 1000 of an image is not the first account here. So only what is
 * known about the container itself counts. Asks Docker or Podman in the background. Any thread.
 */
@Impure
public final class ContainerUsers {
    /** Names the user of a container: {@code docker run --label corelink.user=anna}. */
    public static final String LABEL = "corelink.user";

    private static final int MOST = 1_024;
    private static final int MAX_ERROR_LENGTH = 300;

    /** Accounts of persons begin here on all distributions. The account "nobody" ends them. */
    private static final long FIRST_PERSON = 1_000;

    private static final long NOBODY = 65_534;

    /** The kernel's value for services. */
    private static final long NO_LOGIN = 0xFFFF_FFFFL;

    /** LXD and Incus have a project for each user who is no administrator, and begin the names of its containers with it. */
    private static final Pattern PROJECT_OF_USER = Pattern.compile("user-([0-9]{1,10})_.+");

    private static final String DOCKER = "docker";

    /** A restart of Docker can leave its containers running. */
    private static final Duration UNTIL_ASKED_AGAIN = Duration.ofMinutes(1);

    private static final String NO_ENGINE = "Cannot connect to";

    private static final System.Logger LOG = System.getLogger(ContainerUsers.class.getName());

    private static final Executor THREADS = BlockingThreads.upTo(8, "container-user");

    private final ProgramRunner runner;
    private final Executor background;
    private final Pods pods;

    private final LongSupplier nanoTime;
    private final Map<Question, Answer> known = new ConcurrentHashMap<>();

    /** @param uid of the process, on the host */
    private record Question(ProcessContainer container, long uid) {}

    /**
     * @param user empty while it is unknown
     * @param asked when
     */
    private record Answer(Optional<ProcessUser> user, long asked) {
        boolean isDue(long now) {
            return user.isEmpty() && now - asked >= UNTIL_ASKED_AGAIN.toNanos();
        }
    }

    /** A way to find the user. */
    private interface Rule {
        Optional<ProcessUser> find() throws InterruptedException, TimeoutException;
    }

    private interface Finder {
        Optional<String> find() throws InterruptedException, TimeoutException;
    }

    public ContainerUsers() {
        this(ChildProcess::run, THREADS, new Pods(Path.of("/")));
    }

    /** Those that these programs know, which are asked in the background, and those of pods. */
    public ContainerUsers(ProgramRunner runner, Executor background, Pods pods) {
        this(runner, background, pods, System::nanoTime);
    }

    ContainerUsers(ProgramRunner runner, Executor background, Pods pods, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.runner = runner;
        this.background = background;
        this.pods = pods;
    }

    /** The user of a process in a container; empty while that is unknown. */
    public Optional<ProcessUser> of(ProcessContainer container, LinuxProcess process) {
        if (known.size() >= MOST) {
            known.clear();
        }
        try {
            Question question = new Question(container, RunningProcess.ownerOf(process.directory()));
            long now = nanoTime.getAsLong();
            Answer before = known.get(question);
            if (before == null || before.isDue(now)) {
                known.put(question, new Answer(Optional.empty(), now));
                background.execute(() -> ask(question, process));
            }
            return Optional.ofNullable(known.get(question)).flatMap(Answer::user);
        } catch (IOException e) {
            // It has just ended.
            return Optional.empty();
        }
    }

    private void ask(Question question, LinuxProcess process) {
        try {
            known.put(question, new Answer(Optional.of(find(question, process)), nanoTime.getAsLong()));
        } catch (TimeoutException e) {
            LOG.log(System.Logger.Level.DEBUG, "Docker or one of the container's mounts is not responding", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private ProcessUser find(Question question, LinuxProcess process) throws InterruptedException, TimeoutException {
        ProcessContainer container = question.container;
        long uid = question.uid;
        Optional<ProcessUser> byKernel = first(
                rule(Evidence.POD, () -> pods.of(process)),
                rule(Evidence.ROOTLESS_ENGINE, () -> ProcessAccount.ofEngine(container, process)));
        if (byKernel.isPresent()) {
            return byKernel.get();
        }
        if (container.isMachine()) {
            return first(
                            rule(Evidence.MACHINE_NAME, () -> ofProject(container.id())),
                            rule(
                                    Evidence.CHOSEN_UID,
                                    () -> IdMap.of(process).isGiven(uid) ? account(uid) : Optional.empty()))
                    .orElseGet(() -> unknown(container.id(), Evidence.NAME));
        }
        Optional<ContainerFacts> facts = inspect(container);
        return facts.isPresent() ? withEngine(question, process, facts.get()) : withoutEngine(container, process);
    }

    private ProcessUser withEngine(Question question, LinuxProcess process, ContainerFacts facts)
            throws InterruptedException, TimeoutException {
        ProcessContainer container = question.container;
        long uid = question.uid;
        Optional<String> label = labelled(container, facts);
        return first(
                        rule(
                                Evidence.LABEL,
                                () -> label.isPresent() && isOwnLabel(container, facts) ? label : Optional.empty()),
                        () -> facts.hubUser().map(JupyterHub::user),
                        container.program().equals(DOCKER)
                                ? rule(Evidence.DOCKER_CLIENT, () -> client(facts, process))
                                : rule(Evidence.LOGIN, () -> login(process)),
                        rule(
                                Evidence.CHOSEN_UID,
                                () -> isChosen(container, facts, uid) ? account(uid) : Optional.empty()),
                        rule(Evidence.PROJECT_DIRECTORY, () -> owner(facts.startedIn(), NO_LOGIN)),
                        rule(Evidence.MOUNTED, () -> owner(facts.mounted(), uid)),
                        rule(Evidence.IMAGE_LABEL, () -> label))
                .orElseGet(() -> unknown(facts.name().orElse(container.id()), Evidence.NAME));
    }

    /** CoreLink runs in a container itself, or as a user who may not use the engine. */
    private ProcessUser withoutEngine(ProcessContainer container, LinuxProcess process)
            throws InterruptedException, TimeoutException {
        return first(
                        rule(
                                Evidence.LOGIN,
                                () -> container.program().equals(DOCKER) ? Optional.empty() : login(process)),
                        rule(
                                Evidence.MOUNTED,
                                () -> MountedHomes.owner(
                                        process.mounts(),
                                        LinuxProcess.of(process.proc(), 1).mounts(),
                                        ForeignFile.readOrEmpty(PasswdFile.PATH))))
                .orElseGet(() -> unknown(container.id(), Evidence.ID));
    }

    private static Rule rule(Evidence evidence, Finder finder) {
        return () -> finder.find().map(name -> new ProcessUser(name, evidence));
    }

    private static Optional<ProcessUser> first(Rule... rules) throws InterruptedException, TimeoutException {
        for (Rule rule : rules) {
            Optional<ProcessUser> user = rule.find();
            if (user.isPresent()) {
                return user;
            }
        }
        return Optional.empty();
    }

    private static ProcessUser unknown(String container, Evidence evidence) {
        return new ProcessUser(UserName.ofContainer(container), evidence);
    }

    /**
     * Empty if the engine can't be asked, or doesn't know the container.
     *
     * @throws TimeoutException if the engine does not answer
     */
    private Optional<ContainerFacts> inspect(ProcessContainer container) throws InterruptedException, TimeoutException {
        return query(container, "inspect", "--type=container", "--format", ContainerFacts.FORMAT, container.id())
                .map(ContainerFacts::new);
    }

    /** The settings that a container inherits from its image; empty if they can't be read. */
    private Optional<JsonObject> imageConfig(ProcessContainer container, ContainerFacts facts)
            throws InterruptedException, TimeoutException {
        return query(container, "image", "inspect", "--format", "{{json .Config}}", facts.imageId());
    }

    private Optional<JsonObject> query(ProcessContainer container, String... arguments)
            throws InterruptedException, TimeoutException {
        ProgramResult result = container.ask(runner, arguments);
        if (result instanceof ProgramResult.TimedOut
                || (!result.isSuccess() && result.failure().contains(NO_ENGINE))) {
            throw new TimeoutException(result.failure());
        }
        if (result instanceof ProgramResult.Ended && !result.isSuccess()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Can''t read the name and labels of container {0} ({1}), so its owner may be wrong or unknown. {2}",
                    container.id(),
                    PrintableText.clean(result.failure(), MAX_ERROR_LENGTH),
                    container.isPodman()
                            ? "The service needs Podman's socket: sudo systemctl enable --now podman.socket"
                            : "Check that CoreLink's account can run docker inspect on it.");
        }
        try {
            return result.isSuccess() ? Optional.of(JsonObject.read(result.text())) : Optional.empty();
        } catch (IllegalArgumentException e) {
            // The message could have a secret of the container.
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} returned container details in an unknown format.",
                    container.program());
            return Optional.empty();
        }
    }

    /** A container inherits the labels of its image, and {@code docker commit} copies those of a container to the image. */
    private boolean isOwnLabel(ProcessContainer container, ContainerFacts facts)
            throws InterruptedException, TimeoutException {
        return imageConfig(container, facts)
                .filter(image ->
                        !image.object("Labels").text(LABEL).map(String::strip).equals(facts.label(LABEL)))
                .isPresent();
    }

    private static Optional<String> labelled(ProcessContainer container, ContainerFacts facts) {
        Optional<String> name = facts.label(LABEL);
        if (name.isPresent() && !ProcessAccount.exists(name.get())) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Ignoring the label {0}={1} on container {2}, because this node has no such account.",
                    LABEL,
                    name.get(),
                    container.id());
            return Optional.empty();
        }
        return name;
    }

    /** The person whose {@code docker run} matches the container; empty if one of anybody else matches too, also one of root. */
    private Optional<String> client(ContainerFacts facts, LinuxProcess process)
            throws InterruptedException, TimeoutException {
        Set<Optional<String>> users = new HashSet<>();
        DockerClients clients = new DockerClients(process.proc(), Instant.now().minus(Uptime.now()));
        for (LinuxProcess client : clients.of(facts)) {
            // After sudo or su to root, only the login names the person.
            Optional<String> account = owner(List.of(client.directory().toString()), NO_LOGIN);
            users.add(account.isPresent() ? account : login(client));
        }
        return users.size() == 1 ? users.iterator().next() : Optional.empty();
    }

    /** The person who has signed in and started the process. Containers of Docker are started by its service. */
    private Optional<String> login(LinuxProcess process) throws InterruptedException {
        OptionalLong uid = process.loginUid();
        return uid.isPresent() ? account(uid.getAsLong()) : Optional.empty();
    }

    /** The person in the name of a container: {@code user-1000_ws7}. */
    private Optional<String> ofProject(String container) throws InterruptedException {
        Matcher project = PROJECT_OF_USER.matcher(container);
        return project.matches() ? account(Long.parseLong(project.group(1))) : Optional.empty();
    }

    /** The account of a person with this id. */
    private Optional<String> account(long uid) throws InterruptedException {
        return isPerson(uid)
                ? Optional.of(runner.run(Command.of("id", "-nu", Long.toString(uid)))
                                .text())
                        .filter(name -> !name.isEmpty())
                : Optional.empty();
    }

    /** Whether somebody has chosen the user id for this container, as by {@code docker run --user $(id -u)}, and not the image. */
    private boolean isChosen(ProcessContainer container, ContainerFacts facts, long uid)
            throws InterruptedException, TimeoutException {
        return facts.user().split(":", 2)[0].equals(Long.toString(uid))
                && imageConfig(container, facts)
                        .filter(image -> !image.text("User").orElse("").equals(facts.user()))
                        .isPresent();
    }

    /** Whether a user id can belong to a person, and not to the system. */
    public static boolean isPerson(long uid) {
        return uid >= FIRST_PERSON && uid != NOBODY && uid != NO_LOGIN;
    }

    /**
     * The person who owns these folders; empty for none or several.
     *
     * @param uid of the process. A folder is often given to this id so that the image can write it, whoever has it on the host
     */
    private static Optional<String> owner(List<String> folders, long uid)
            throws InterruptedException, TimeoutException {
        Set<String> owners = new HashSet<>();
        for (String folder : folders) {
            person(folder)
                    .filter(owner ->
                            owner.uid() != uid || List.of(folder.split("/")).contains(owner.name()))
                    .ifPresent(owner -> owners.add(owner.name()));
        }
        return owners.size() == 1 ? owners.stream().findFirst() : Optional.empty();
    }

    private static Optional<FolderOwner> person(String folder) throws InterruptedException, TimeoutException {
        try {
            return Optional.of(FolderOwner.of(Path.of(folder))).filter(FolderOwner::isPerson);
        } catch (IOException | InvalidPathException e) {
            LOG.log(System.Logger.Level.DEBUG, "Can't determine the owner of a mounted directory", e);
            return Optional.empty();
        }
    }
}
