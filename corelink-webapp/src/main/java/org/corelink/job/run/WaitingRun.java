package org.corelink.job.run;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.corelink.job.local.RunRequest;
import org.corelink.job.queue.GpuRequest;
import org.corelink.job.queue.GpuSearch;
import org.corelink.shared.Impure;

/** A {@code corelink run} that is connected to the queue. Thread-safe, and never waits for the command. */
@Impure
final class WaitingRun {
    private static final System.Logger LOG = System.getLogger(WaitingRun.class.getName());

    final RunQuestion question;
    final RunRequest job;
    final GpuRequest request;
    final GpuSearch search;
    final SocketChannel channel;

    private boolean hasId;
    private int position;
    private String delay = "";

    WaitingRun(RunQuestion question, RunRequest job, GpuSearch search, SocketChannel channel) throws IOException {
        this.question = question;
        this.job = job;
        this.search = search;
        this.channel = channel;
        request = new GpuRequest(
                job.process(), job.user(), job.name(), job.gpus(), search, question.end(), job.since(), job.wrapper());
        channel.configureBlocking(false);
    }

    boolean isDetached() {
        return job.wrapper() != null;
    }

    /** Whether it was told that it has to wait. */
    synchronized boolean hasWaited() {
        return position > 0;
    }

    /** Notes its position, and returns whether that is news. */
    synchronized boolean moveTo(int next, String nextDelay) {
        boolean isNews = next != position || !nextDelay.equals(delay);
        position = next;
        delay = nextDelay;
        return isNews;
    }

    /** Tells a detached command that its job is accepted, once. */
    synchronized void sendId(String id) {
        if (isDetached() && !hasId) {
            hasId = true;
            send("id " + id);
        }
    }

    void say(List<String> lines) {
        lines.stream().filter(line -> !line.isEmpty()).forEach(line -> send("say " + line));
    }

    /** Returns whether the command was told. */
    boolean refuse(int code, String reason) {
        boolean isSent = send("end " + code + " " + reason);
        close();
        return isSent;
    }

    /** Returns whether it was sent. A command that has lost its connection asks again. */
    synchronized boolean send(String lines) {
        try {
            ByteBuffer bytes = StandardCharsets.UTF_8.encode(lines + "\n");
            channel.write(bytes);
            if (!bytes.hasRemaining()) {
                return true;
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "A queued command has disconnected.", e);
        }
        close();
        return false;
    }

    synchronized void close() {
        try {
            channel.close();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "Can't close the connection of a queued command.", e);
        }
    }
}
