package org.corelink.node.exec;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.exec.CommandLine;
import org.apache.commons.exec.DefaultExecutor;
import org.apache.commons.exec.ExecuteException;
import org.apache.commons.exec.ExecuteResultHandler;
import org.apache.commons.exec.ProcessDestroyer;
import org.corelink.node.exec.ProgramResult.NotStarted;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/**
 * A child process from start to end.
 *
 * <p>Commons Exec starts it and waits for it, on a thread that may exist for as long as the kernel keeps the process. Its
 * watchdog is not used, because it sends SIGTERM, which a hanging process may ignore. Instead, this class receives the
 * process as a {@link ProcessDestroyer} and kills it. Any thread.
 */
@Impure
public final class ChildProcess implements ProcessDestroyer, ExecuteResultHandler {
    /** The JDK's message about a failed start: "error=2, No such file or directory", since 24 "error: 2 (...)". */
    private static final Pattern ERRNO = Pattern.compile("error(?:=|: )([0-9]+)");

    private static final String NO_SUCH_FILE = "2";
    private static final String PERMISSION_DENIED = "13";

    private final Command command;
    private final PolledStreams streams;
    private final CompletableFuture<ProgramResult> result = new CompletableFuture<>();
    private final CountDownLatch ended = new CountDownLatch(1);

    // Guarded by this.
    private @Nullable Process process;
    private boolean killed;

    private ChildProcess(Command command, int maxBytes, Consumer<String> lines, Consumer<ChildProcess> onExcess) {
        this.command = command;
        this.streams = new PolledStreams(threadName(command), maxBytes, lines, () -> onExcess.accept(this));
    }

    /** Runs a program and waits for its end: see {@link ProgramRunner#run(Command, Consumer)}. */
    public static ProgramResult run(Command command, Consumer<String> lines) throws InterruptedException {
        ChildProcess child = new ChildProcess(command, ProgramRunner.MAX_OUTPUT, lines, _ -> {});
        child.start();
        return child.await();
    }

    /** Starts a program that is killed if one of its outputs has more than {@code maxBytes}. */
    public static ChildProcess start(Command command, int maxBytes) {
        ChildProcess child = new ChildProcess(command, maxBytes, _ -> {}, flooding -> {
            flooding.result.complete(new ProgramResult.TooMuchOutput(command, maxBytes));
            flooding.kill();
        });
        child.start();
        return child;
    }

    private void start() {
        // After "sudo -u", the current directory is often one that this user can't access. Commons Exec would refuse to
        // start there.
        File directory = new File(new File(".").exists() ? "." : "/");
        DefaultExecutor executor = DefaultExecutor.builder()
                .setWorkingDirectory(directory)
                .setExecuteStreamHandler(streams)
                .setThreadFactory(task ->
                        Thread.ofPlatform().daemon().name(threadName(command)).unstarted(task))
                .get();
        executor.setExitValues(null);
        executor.setProcessDestroyer(this);
        CommandLine line = new CommandLine(command.program());
        command.argv().stream().skip(1).forEach(argument -> line.addArgument(argument, false));
        try {
            executor.execute(line, environment(System.getenv()), this);
        } catch (IOException e) {
            onProcessFailed(new ExecuteException("start", -1, e));
        }
    }

    private static String threadName(Command command) {
        return "corelink-" + Path.of(command.program()).getFileName();
    }

    /** The same with English messages, and numbers with a point. */
    static Map<String, String> environment(Map<String, String> own) {
        Map<String, String> environment = new HashMap<>(own);
        environment.put("LC_ALL", "C.UTF-8");
        environment.put("LANG", "C.UTF-8");
        // Before glibc 2.39, it counts more than LC_ALL.
        environment.remove("LANGUAGE");
        return environment;
    }

    /**
     * Waits for the end, and kills the program at the end of its time limit.
     *
     * @throws InterruptedException if the calling thread is interrupted; the program is then killed
     */
    public ProgramResult await() throws InterruptedException {
        try {
            return result.get(command.timeout().toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            kill();
            return new ProgramResult.TimedOut(command, streams.errors());
        } catch (InterruptedException e) {
            kill();
            throw e;
        } catch (ExecutionException e) {
            throw new AssertionError("the result is only ever completed with a value", e);
        }
    }

    /** Whether the process ends within {@code time}. The kernel may keep a killed process that waits for a driver. */
    public boolean endsWithin(Duration time) throws InterruptedException {
        return ended.await(time.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Called by Commons Exec with the started process. */
    @Override
    public synchronized boolean add(Process started) {
        process = started;
        if (killed) {
            killTree(started);
        }
        return true;
    }

    /** Called by Commons Exec after the end of the process. */
    @Override
    public synchronized boolean remove(Process finished) {
        process = null;
        return true;
    }

    @Override
    public synchronized int size() {
        return process == null ? 0 : 1;
    }

    @Override
    public void onProcessComplete(int exitCode) {
        result.complete(new ProgramResult.Ended(command, exitCode, streams.output(), streams.errors()));
        ended.countDown();
    }

    @Override
    public void onProcessFailed(ExecuteException failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        String message = String.valueOf(cause.getMessage());
        Matcher errno = ERRNO.matcher(message);
        result.complete(
                switch (errno.find() ? errno.group(1) : "") {
                    case NO_SUCH_FILE -> new ProgramResult.NotInstalled(command);
                    case PERMISSION_DENIED ->
                        isMissingFromPath()
                                ? new ProgramResult.NotInstalled(command)
                                : new NotStarted(command, NotStarted.PERMISSION_DENIED);
                    default -> new NotStarted(command, message);
                });
        ended.countDown();
    }

    /** A PATH directory that this user can't enter, as after su or runuser, turns "not found" into "permission denied". */
    private boolean isMissingFromPath() {
        String program = command.program();
        return !program.contains("/")
                && Stream.of(System.getenv().getOrDefault("PATH", "").split(":", -1))
                        .noneMatch(directory -> Files.exists(Path.of(directory, program)));
    }

    private synchronized void kill() {
        killed = true;
        streams.abandon();
        if (process != null) {
            killTree(process);
        }
    }

    private static void killTree(Process process) {
        // Listed before the kill, because init adopts them afterwards. A process that is forked between the two lines
        // survives.
        List<ProcessHandle> descendants = process.descendants().toList();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }
}
