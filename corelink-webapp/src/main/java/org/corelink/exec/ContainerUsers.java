package org.corelink.exec;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.exec.ContainerUser.Evidence;
import org.corelink.files.BlockingThreads;

/**
 * Finds the user of a container. Its user ids are not those of the host: id 1000 of an image is not the first account here. So only what is
 * known about the container itself counts. Asks Docker or Podman in the background. Any thread.
 */
public final class ContainerUsers {
    /** Names the user of a container: {@code docker run --label corelink.user=anna}. */
    public static final String LABEL = "corelink.user";

    private static final int MOST = 1_024;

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
    private record Answer(Optional<ContainerUser> user, long asked) {
        boolean isDue(long now) {
            return user.isEmpty() && now - asked >= UNTIL_ASKED_AGAIN.toNanos();
        }
    }

    /** A way to find the user. */
    private record Rule(Evidence evidence, Finder finder) {}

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

    /**
     * The user of a process in a container; empty while that is unknown.
     *
     * @param process its folder in {@code /proc}
     */
    public Optional<ContainerUser> of(ProcessContainer container, Path process) {
        if (known.size() >= MOST) {
            known.clear();
        }
        try {
            Question question = new Question(container, RunningProcess.ownerOf(process));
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

    private void ask(Question question, Path process) {
        try {
            known.put(question, new Answer(Optional.of(find(question, process)), nanoTime.getAsLong()));
        } catch (TimeoutException e) {
            LOG.log(System.Logger.Level.DEBUG, "Docker or a folder of the container does not answer", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private ContainerUser find(Question question, Path process) throws InterruptedException, TimeoutException {
        ProcessContainer container = question.container;
        long uid = question.uid;
        Optional<ContainerUser> byKernel = first(List.of(
                new Rule(Evidence.POD, () -> pods.of(process)),
                new Rule(Evidence.STARTED, () -> ProcessAccount.ofEngine(container, process))));
        if (byKernel.isPresent()) {
            return byKernel.get();
        }
        if (container.isMachine()) {
            return first(List.of(
                            new Rule(Evidence.STARTED, () -> ofProject(container.id())),
                            new Rule(
                                    Evidence.STARTED,
                                    () -> IdMap.of(process).isGiven(uid) ? account(uid) : Optional.empty())))
                    .orElseGet(() -> unknown(container.id()));
        }
        ContainerFacts facts = inspect(container);
        return first(List.of(
                        new Rule(Evidence.LABEL, () -> labelled(container, facts)),
                        new Rule(Evidence.JUPYTERHUB, () -> facts.hubUser().map(JupyterHub::user)),
                        new Rule(
                                Evidence.STARTED,
                                () -> container.program().equals(DOCKER) ? client(facts) : login(process)),
                        new Rule(
                                Evidence.STARTED,
                                () -> isChosen(container, facts, uid) ? account(uid) : Optional.empty()),
                        new Rule(Evidence.STARTED, () -> owner(facts.startedIn(), NO_LOGIN)),
                        new Rule(Evidence.MOUNTED, () -> owner(facts.mounted(), uid))))
                .orElseGet(() -> unknown(facts.name().orElse(container.id())));
    }

    private static Optional<ContainerUser> first(List<Rule> rules) throws InterruptedException, TimeoutException {
        for (Rule rule : rules) {
            Optional<String> user = rule.finder.find();
            if (user.isPresent()) {
                return user.map(name -> new ContainerUser(name, rule.evidence));
            }
        }
        return Optional.empty();
    }

    private static ContainerUser unknown(String container) {
        return new ContainerUser(UserName.ofContainer(container), Evidence.NAME);
    }

    /** @throws TimeoutException if the engine does not answer */
    private ContainerFacts inspect(ProcessContainer container) throws InterruptedException, TimeoutException {
        ProgramResult result = runner.run(Command.of(
                container.program(), "inspect", "--type=container", "--format", ContainerFacts.FORMAT, container.id()));
        if (result instanceof ProgramResult.TimedOut
                || (!result.isSuccess() && result.failure().contains(NO_ENGINE))) {
            throw new TimeoutException(result.failure());
        }
        try {
            // In the container of CoreLink, there is no such program.
            return result.isSuccess() ? ContainerFacts.parse(result.text()) : ContainerFacts.NONE;
        } catch (IllegalArgumentException e) {
            // The message could have a secret of the container.
            LOG.log(System.Logger.Level.WARNING, "{0} describes containers in an unknown form", container.program());
            return ContainerFacts.NONE;
        }
    }

    private static Optional<String> labelled(ProcessContainer container, ContainerFacts facts) {
        Optional<String> name = facts.label(LABEL);
        if (name.isPresent() && !ProcessAccount.exists(name.get())) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The label {0}={1} of container {2} is ignored: this host has no such account.",
                    LABEL,
                    name.get(),
                    container.id());
            return Optional.empty();
        }
        return name;
    }

    private Optional<String> client(ContainerFacts facts) throws InterruptedException, TimeoutException {
        Set<String> users = new HashSet<>();
        for (ProcessHandle process : DockerClients.of(facts).toList()) {
            Path folder = ProcFiles.PROC.resolve(Long.toString(process.pid()));
            Optional<String> login = login(folder);
            (login.isPresent() ? login : owner(List.of(folder.toString()), NO_LOGIN)).ifPresent(users::add);
        }
        return users.size() == 1 ? users.stream().findFirst() : Optional.empty();
    }

    /** The person who has signed in and started the process. Containers of Docker are started by its service. */
    private Optional<String> login(Path process) throws InterruptedException {
        String uid = ProcFiles.read(process.resolve("loginuid")).strip();
        return uid.matches("[0-9]{1,10}") ? account(Long.parseLong(uid)) : Optional.empty();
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
    private boolean isChosen(ProcessContainer container, ContainerFacts facts, long uid) throws InterruptedException {
        return facts.user().split(":", 2)[0].equals(Long.toString(uid))
                && runner.run(Command.of(
                                container.program(), "image", "inspect", "--format", "{{.Config.User}}", facts.image()))
                        instanceof ProgramResult.Ended image
                && image.isSuccess()
                && !image.text().equals(facts.user());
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
            LOG.log(System.Logger.Level.DEBUG, "a mounted folder has no owner", e);
            return Optional.empty();
        }
    }
}
