package org.corelink.job.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.corelink.job.local.RunRequest;
import org.corelink.job.queue.QueueClient;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcessContext;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.LocalConnection;

/** The runners of this node, and how a submission gets one. Thread-safe. */
@Impure
final class Runners {
    private static final System.Logger LOG = System.getLogger(Runners.class.getName());

    /** The name of the context of those that systemd starts. */
    private static final String OF_SYSTEMD = "";

    private static final Duration START_TIMEOUT = Duration.ofSeconds(20);

    private static final Duration POLL = Duration.ofSeconds(1);
    private static final int MAX_STARTS = 2;

    /** A failed start counts for this long, plus a multiple of the time that it took. So a loop of submissions isn't slowed down much. */
    private static final Duration FAILURE_PAUSE = Duration.ofSeconds(10);

    private static final int FAILURE_FACTOR = 10;

    private final RunnerUnit unit;
    private final List<Runner> runners = new ArrayList<>();

    /** Until when somebody else is starting the runner for a context. */
    private final Map<Context, Long> starting = new HashMap<>();

    private final Map<Long, Failure> failures = new HashMap<>();

    /** The users whose runners a thread is asking systemd for. */
    private final Set<Long> restarting = ConcurrentHashMap.newKeySet();

    private record Context(long uid, String name) {}

    private record Failure(String reason, long untilNanos) {}

    /** {@code obstacle} says why systemd hasn't started it, although this is the service; empty otherwise. */
    record Choice(Runner runner, String obstacle) {}

    Runners(RunnerUnit unit) {
        this.unit = unit;
    }

    synchronized Runner of(QueueClient client) {
        for (Runner runner : runners) {
            if (runner.client.equals(client)) {
                return runner;
            }
        }
        runners.add(new Runner(client));
        return runners.getLast();
    }

    synchronized List<Runner> all() {
        return List.copyOf(runners);
    }

    synchronized QueueClient connect(RunningProcess process, Runner.Connection connection) {
        QueueClient client = QueueClient.runner(process.uid(), connection.name().equals(OF_SYSTEMD) ? null : process);
        if (client.process() == null) {
            failures.remove(client.uid());
        }
        of(client).connect(connection);
        starting.remove(new Context(process.uid(), connection.name()));
        notifyAll();
        return client;
    }

    /** Tells it to exit, unless it was chosen or used a moment ago. */
    synchronized void retireIfUnused(Runner runner) {
        if (runner.isUnused()) {
            runner.send("done");
            runner.disconnect();
            runners.remove(runner);
        }
    }

    /** Whether a process has no restriction that a unit would lift. */
    static boolean isUnconfined(ProcessContext context) {
        return context.sharesSandboxWith(ProcessContext.of(LinuxProcess.of(1)));
    }

    /**
     * A connected runner that gives the client's job what it would inherit from the client. Blocks.
     *
     * @param isPrivate whether the job needs open files or the directory of this very process
     * @param port the value of {@code --port}. A runner that was started with one takes no other jobs
     * @param hasOptions whether the job has a field that runners of 0.03.1 refuse
     */
    Choice choose(
            RunningProcess client,
            String user,
            boolean isPrivate,
            String port,
            boolean hasOptions,
            LocalConnection connection)
            throws IOException, InterruptedException, CommandException {
        ProcessContext context = ProcessContext.of(LinuxProcess.of(client.pid()));
        boolean isKnown =
                connection.isProvenBy(client.pid()) && !context.sandbox().isEmpty();
        String obstacle = "";
        if (unit.isForNewJobs() && (isPrivate || !isKnown || !isUnconfined(context))) {
            obstacle = isPrivate
                    ? "It needs open files or the directory of this command."
                    : "It was submitted from a sandbox, a container or a Slurm job.";
        } else if (unit.isForNewJobs()) {
            Optional<Runner> runner = awaitUnit(client.uid(), user);
            boolean isTooOld = hasOptions
                    && runner.map(Runner::connection)
                            .filter(current -> !current.knowsOptions())
                            .isPresent();
            if (!isTooOld
                    && runner.map(Runner::connection)
                            .filter(current -> current.context().hasGroupsOf(context))
                            .isPresent()) {
                return new Choice(runner.get(), "");
            }
            obstacle = isTooOld
                    ? "The runner of your other jobs is from before the upgrade, and doesn't know --time and --share."
                    : runner.isPresent()
                            ? "It needs other groups than your running jobs have, as after newgrp."
                            : failure(client.uid()).orElse("");
        }
        String name = isPrivate || !isKnown
                ? RunRequest.run(client)
                : UUID.nameUUIDFromBytes(
                                (context + port + (hasOptions ? " options" : "")).getBytes(StandardCharsets.UTF_8))
                        .toString();
        return new Choice(awaitSpawned(new Context(client.uid(), name), connection), obstacle);
    }

    private Runner awaitSpawned(Context context, LocalConnection connection)
            throws IOException, InterruptedException, CommandException {
        Optional<Runner> runner = Optional.empty();
        // The first attempt may be that of another submitter, which was killed.
        for (int attempt = 0; attempt < 2 && runner.isEmpty(); attempt++) {
            if (beginStart(context, START_TIMEOUT)) {
                connection.send("spawn " + context.name);
            }
            runner = await(context, START_TIMEOUT);
        }
        return runner.orElseThrow(() -> new CommandException(
                CommandException.UNAVAILABLE,
                "The process that starts your jobs didn't connect to CoreLink, so nothing was started. Check"
                        + " your limit for processes (ulimit -u), and try again."));
    }

    /** The runner, if it's connected. A job in Slurm has none, so systemd starts one for the next call. */
    Optional<Runner> forReading(QueueClient client, String user) {
        Optional<Runner> runner = all().stream()
                .filter(each -> each.client.equals(client) && each.poll().isPresent())
                .findFirst();
        if (client.process() == null && unit.isForNewJobs()) {
            of(client).keepFor(START_TIMEOUT);
            if (runner.isEmpty()) {
                restart(client.uid(), user);
            }
        }
        return runner;
    }

    /** Has systemd start a runner that queued jobs need. Doesn't block. */
    void restart(long uid, String user) {
        if (failure(uid).isEmpty() && restarting.add(uid)) {
            Thread.ofPlatform().daemon().name("runner-start").start(() -> {
                try {
                    var _ = awaitUnit(uid, user);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                } finally {
                    restarting.remove(uid);
                }
            });
        }
    }

    /** Why systemd hasn't started this user's runner since it was last connected; empty if nothing has failed. */
    synchronized String lastFailure(long uid) {
        return Optional.ofNullable(failures.get(uid)).map(Failure::reason).orElse("");
    }

    /** Has systemd start the user's runner unless it is connected. Empty after a {@link #failure}. Blocks. */
    Optional<Runner> awaitUnit(long uid, String user) throws InterruptedException {
        Context context = new Context(uid, OF_SYSTEMD);
        Optional<Runner> runner = await(context, Duration.ZERO);
        while (runner.isEmpty() && failure(uid).isEmpty()) {
            if (beginStart(context, START_TIMEOUT.multipliedBy(2))) {
                long start = System.nanoTime();
                startUnit(context, user).ifPresent(problem -> fail(uid, user, problem, start));
                endStart(context);
            }
            runner = await(context, failure(uid).isEmpty() ? POLL : Duration.ZERO);
        }
        return runner;
    }

    /** Returns why that has failed. A unit that was still exiting has ignored the start, so that is repeated. */
    private Optional<String> startUnit(Context context, String user) throws InterruptedException {
        for (int attempt = 0; attempt < MAX_STARTS; attempt++) {
            Optional<String> problem = unit.start(context.uid, user);
            if (problem.isPresent() || awaitWhileActive(context)) {
                return problem;
            }
        }
        return Optional.of(
                "It didn't connect to CoreLink. For details: journalctl --unit " + RunnerUnit.name(context.uid));
    }

    private boolean awaitWhileActive(Context context) throws InterruptedException {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (await(context, POLL).isEmpty()) {
            if (System.nanoTime() - deadline > 0 || !RunnerUnit.isActive(context.uid)) {
                return false;
            }
        }
        return true;
    }

    private synchronized void fail(long uid, String user, String reason, long startNanos) {
        long now = System.nanoTime();
        Failure next = new Failure(
                "systemd hasn't started your runner. " + reason,
                now + FAILURE_PAUSE.toNanos() + FAILURE_FACTOR * (now - startNanos));
        Failure last = failures.put(uid, next);
        if (last == null || !last.reason.equals(next.reason)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Can''t start {0} for the jobs of {1}. {2}",
                    RunnerUnit.name(uid),
                    user,
                    reason);
        }
    }

    /** Why systemd hasn't started this user's runner a moment ago. */
    synchronized Optional<String> failure(long uid) {
        return Optional.ofNullable(failures.get(uid))
                .filter(failure -> failure.untilNanos - System.nanoTime() > 0)
                .map(Failure::reason);
    }

    /** Whether the caller has to start the runner, because it is neither connected nor being started. */
    private synchronized boolean beginStart(Context context, Duration timeout) {
        long now = System.nanoTime();
        starting.values().removeIf(until -> until - now <= 0);
        return find(context).isEmpty() && starting.putIfAbsent(context, now + timeout.toNanos()) == null;
    }

    private synchronized void endStart(Context context) {
        starting.remove(context);
    }

    private Optional<Runner> find(Context context) {
        Optional<Runner> found = runners.stream()
                .filter(runner -> runner.client.uid() == context.uid
                        && runner.poll()
                                .filter(current -> current.name().equals(context.name))
                                .isPresent())
                .findFirst();
        found.ifPresent(Runner::use);
        return found;
    }

    private synchronized Optional<Runner> await(Context context, Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        Optional<Runner> runner = find(context);
        while (runner.isEmpty() && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            runner = find(context);
        }
        return runner;
    }
}
