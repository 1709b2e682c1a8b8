package org.corelink.auth.pam;

import java.io.IOException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.corelink.auth.pam.AccountCheck.PamAnswer;
import org.corelink.auth.pam.AccountCheck.PamQuestion;
import org.corelink.auth.pam.PamFrame.EndRequest;
import org.corelink.auth.pam.PamPrompt.Prompter;
import org.corelink.auth.pam.PamSupervisor.PamProcess;
import org.corelink.auth.pam.ProcessEnder.EndResult;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;

/**
 * Asks the {@link PamServer} behind a socket, which somebody keeps alive: {@link PamSupervisor}, or the entry point of
 * the container.
 *
 * <p>If the PAM process crashes, any of its pending requests may be the cause. Each is repeated once, alone: the
 * request that causes the crash fails, and the rest succeed.
 */
@Impure
public final class PamClient implements AccountCheck {
    private static final System.Logger LOG = System.getLogger(PamProcess.class.getName());
    private static final Duration RETRY = Duration.ofMillis(50);
    private static final int MAX_DELIVERY_ATTEMPTS = 3;

    private final Path socket;
    private final Semaphore signIns = new Semaphore(PamPool.THREADS + PamPool.QUEUE);
    private final Semaphore reviews = new Semaphore(PamPool.QUEUE);

    /** Read: beside others; write: alone. Fair, so that sign-ins without end do not keep who must be alone waiting. */
    private final ReentrantReadWriteLock company = new ReentrantReadWriteLock(true);

    private final ScheduledExecutorService deadlines = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("pam-deadline").daemon().factory());

    /** Asks nothing yet; the first questions wait for the process where it is just starting. */
    public PamClient(Path socket) {
        this.socket = socket;
    }

    /** The question could not be brought to its end because the process ended. */
    private static final class ProcessEnded extends IOException {
        private static final long serialVersionUID = 1L;

        private final boolean wasUnread;

        ProcessEnded(IOException cause, boolean wasUnread) {
            super("it exited during the request", cause);
            this.wasUnread = wasUnread;
        }
    }

    @Override
    public PamAnswer ask(PamQuestion question) throws InterruptedException {
        Semaphore places = question.password().isPresent() ? signIns : reviews;
        if (!places.tryAcquire()) {
            return new PamAnswer.Busy();
        }
        try {
            return askTwice(question, System.nanoTime() + PamPool.DEADLINE.toNanos());
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "The PAM process did not respond: {0}", e.getMessage());
            return new PamAnswer.Failed("The PAM process is not responding");
        } finally {
            places.release();
        }
    }

    private PamAnswer askTwice(PamQuestion question, long deadline) throws IOException, InterruptedException {
        try {
            return ask(question, company.readLock(), deadline);
        } catch (ProcessEnded e) {
            if (!question.prompter().equals(Prompter.NOBODY)) {
                // Others must not wait for a person.
                throw e;
            }
            LOG.log(System.Logger.Level.DEBUG, "asking again, alone", e);
            return askAlone(question, deadline);
        }
    }

    /** A crashed process loses its connections before its listener, so a request can still reach the listener. That try doesn't count. */
    private PamAnswer askAlone(PamQuestion question, long deadline) throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return ask(question, company.writeLock(), deadline);
            } catch (ProcessEnded e) {
                if (!e.wasUnread || attempt == MAX_DELIVERY_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private PamAnswer ask(PamQuestion question, Lock lock, long deadline) throws IOException, InterruptedException {
        if (!lock.tryLock(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
            throw new IOException("timed out behind other requests");
        }
        try (PamSocket socket = connect(deadline)) {
            byte[] frame = exchange(socket, PamFrame.encode(question), deadline);
            while (PamFrame.isPrompt(frame)) {
                Optional<String> reply = reply(question, PamFrame.decodePrompt(frame), lock);
                frame = exchange(socket, PamFrame.encode(reply), System.nanoTime() + PamPool.DEADLINE.toNanos());
            }
            return PamFrame.decodeAnswer(frame);
        } finally {
            lock.unlock();
        }
    }

    /** Gives up lock and place while the person thinks. */
    private Optional<String> reply(PamQuestion question, PamPrompt prompt, Lock lock) throws InterruptedException {
        lock.unlock();
        signIns.release();
        try {
            return question.prompter().ask(prompt);
        } finally {
            signIns.acquireUninterruptibly();
            lock.lock();
        }
    }

    /** Ends a process, see {@link ProcessEnder}. */
    EndResult end(RunningProcess process, boolean kill) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + PamPool.DEADLINE.toNanos();
        try (PamSocket connection = connect(deadline)) {
            return PamFrame.decodeEndResult(
                    exchange(connection, PamFrame.encode(new EndRequest(process, kill)), deadline));
        }
    }

    /** Waits for the process where it is just starting. */
    private PamSocket connect(long deadline) throws IOException, InterruptedException {
        while (true) {
            try {
                return PamSocket.connect(socket);
            } catch (IOException e) {
                if (System.nanoTime() - deadline > 0) {
                    throw new IOException("it is not running", e);
                }
                Thread.sleep(RETRY);
            }
        }
    }

    private byte[] exchange(PamSocket socket, ByteBuffer frame, long deadline) throws IOException {
        // Later than the server's own deadline: its words about a hanging module are better than silence.
        long patience = deadline - System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
        var tooLate = socket.closeAfter(Duration.ofNanos(patience), deadlines);
        try {
            socket.send(frame);
            return socket.receive();
        } catch (ClosedChannelException e) {
            throw e;
        } catch (IOException e) {
            // Linux resets a connection that is closed with unread data.
            throw new ProcessEnded(e, frame.hasRemaining() || e instanceof SocketException);
        } finally {
            tooLate.cancel(false);
        }
    }

    @Override
    public void close() {
        deadlines.shutdownNow();
    }
}
