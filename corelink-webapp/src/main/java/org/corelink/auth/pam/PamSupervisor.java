package org.corelink.auth.pam;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.corelink.auth.pam.AccountCheck.PamAnswer;
import org.corelink.auth.pam.AccountCheck.PamQuestion;
import org.corelink.shared.Impure;
import org.corelink.shared.files.ErrorText;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a {@link PamServer} running in a private folder, and restarts it after a crash with growing delays. PAM modules
 * are native code that can block or crash, so they run outside the console. All sign-ins share one process, because
 * each needs a JVM; {@link PamClient} repeats the requests that a crash has interrupted.
 */
@Impure
final class PamSupervisor implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(PamSupervisor.class.getName());

    /** Of root alone, and not swept by age as /tmp is. */
    private static final Path RUN = Path.of("/run");

    /** Exit codes of processes that a signal ended. */
    private static final int SIGNALLED = 128;

    private final Path folder;
    private final List<String> command;
    private final RestartDelay delay = new RestartDelay();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread =
            Thread.ofPlatform().name("pam-supervisor").daemon().unstarted(this::supervise);
    private volatile @Nullable Process process;

    private PamSupervisor(Path folder, List<String> command) {
        this.folder = folder;
        this.command = command;
    }

    /**
     * Starts the first process without waiting for it.
     *
     * @throws IOException if there is no place for its socket
     */
    static PamSupervisor start(PamCommand command) throws IOException {
        String prefix = "corelink-pam-";
        // Files.createTempDirectory makes it 0700.
        Path folder =
                Files.isWritable(RUN) ? Files.createTempDirectory(RUN, prefix) : Files.createTempDirectory(prefix);
        PamSupervisor supervisor = new PamSupervisor(folder, command.arguments(folder));
        supervisor.thread.start();
        return supervisor;
    }

    /** Where the process takes questions. */
    Path socket() {
        return folder.resolve(PamServer.SOCKET);
    }

    /** The process that runs now. */
    Optional<ProcessHandle> process() {
        return Optional.ofNullable(process).filter(Process::isAlive).map(Process::toHandle);
    }

    private void supervise() {
        try {
            Duration wait = Duration.ZERO;
            while (!closed.await(wait.toNanos(), TimeUnit.NANOSECONDS)) {
                wait = delay.after(runOnce());
            }
        } catch (InterruptedException e) {
            LOG.log(System.Logger.Level.DEBUG, "the supervisor of PAM was interrupted", e);
        }
    }

    /** How long it lived. */
    private Duration runOnce() throws InterruptedException {
        long start = System.nanoTime();
        try {
            Process started = start();
            process = started;
            int exit = started.waitFor();
            // Ctrl-C reaches this process and that one at the same time.
            boolean ending = closed.await(exit > SIGNALLED ? 1 : 0, TimeUnit.SECONDS);
            if (!ending) {
                LOG.log(System.Logger.Level.WARNING, "The PAM process exited with code {0}. Restarting it.", exit);
            }
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "Could not start the PAM process, so nobody can sign in. {0}",
                    ErrorText.of(e));
        }
        return Duration.ofNanos(System.nanoTime() - start);
    }

    private Process start() throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.directory(folder.toFile());
        // PAM modules get nothing of the console's settings.
        builder.environment().clear();
        builder.environment().put("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");
        builder.environment().put("MALLOC_ARENA_MAX", "1");
        // Otherwise Java cannot open files with non-ASCII paths.
        builder.environment().put("LC_ALL", "C.UTF-8");
        builder.redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.redirectError(ProcessBuilder.Redirect.INHERIT);
        return builder.start();
    }

    @Override
    public void close() {
        closed.countDown();
        thread.interrupt();
        Process running = process;
        if (running != null) {
            end(running);
        }
        try {
            PamServer.remove(folder);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "Could not remove {0}. {1}", folder, ErrorText.of(e));
        }
    }

    /** Also waits: it shares this process's error stream, which must not outlive it. */
    private static void end(Process running) {
        try {
            var _ = running.destroyForcibly().waitFor(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** How long a process that ends again and again stays down: not at all the first time, then 1, 2, 4 … 60 s. */
    static final class RestartDelay {
        /** The longest. */
        static final Duration MAX = Duration.ofSeconds(60);

        /** A process that has lived so long starts the count anew. */
        static final Duration PROVEN = Duration.ofSeconds(60);

        private int ends;

        /** The process ended after {@code life}; how long to wait before the next is started. */
        Duration after(Duration life) {
            ends = life.compareTo(PROVEN) >= 0 ? 1 : ends + 1;
            if (ends == 1) {
                return Duration.ZERO;
            }
            long seconds = 1L << Math.min(ends - 2, 6);
            return seconds > MAX.toSeconds() ? MAX : Duration.ofSeconds(seconds);
        }
    }

    /** A PAM process of this console's own, started and ended with it. Any thread. */
    static final class PamProcess implements AccountCheck {
        private final PamSupervisor supervisor;
        private final PamClient client;

        private PamProcess(PamSupervisor supervisor) {
            this.supervisor = supervisor;
            this.client = new PamClient(supervisor.socket());
        }

        /**
         * Starts the process; the first questions wait for it.
         *
         * @throws IOException if there is no place for its socket
         */
        static PamProcess start(PamCommand command) throws IOException {
            return new PamProcess(PamSupervisor.start(command));
        }

        @Override
        public PamAnswer ask(PamQuestion question) throws InterruptedException {
            return client.ask(question);
        }

        @Override
        public Optional<ProcessEnder> processEnder() {
            return Optional.of(client::end);
        }

        /** The process that answers now; empty between two. */
        Optional<ProcessHandle> process() {
            return supervisor.process();
        }

        /** Where it takes questions. */
        Path socket() {
            return supervisor.socket();
        }

        @Override
        public void close() {
            client.close();
            supervisor.close();
        }
    }
}
