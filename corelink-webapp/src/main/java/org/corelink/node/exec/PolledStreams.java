package org.corelink.node.exec;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.commons.exec.ExecuteStreamHandler;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/**
 * Reads stdout and stderr of a process without blocking. A blocking read would wait until all holders of the pipe close
 * it, and a surviving child process may hold it forever.
 *
 * <p>The setters, {@link #start} and {@link #stop} are called by Commons Exec, on one thread.
 */
@Impure
final class PolledStreams implements ExecuteStreamHandler {
    /** Capacity of a pipe. */
    private static final int CHUNK_BYTES = 64 << 10;

    /** A process can enlarge a pipe to 1 MiB. */
    private static final int MAX_CHUNKS = 16;

    /** Time between two reads; it doubles while there is no output. */
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(1);

    private static final Duration LONGEST_PAUSE = Duration.ofMillis(128);

    private final BoundedOutput output;
    private final BoundedOutput errors;
    private final byte[] chunk = new byte[CHUNK_BYTES];
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final Thread reader;
    private InputStream stdout = InputStream.nullInputStream();
    private InputStream stderr = InputStream.nullInputStream();

    /**
     * Streams of a process that is not started yet.
     *
     * @param maxBytes number of bytes to keep of each output
     * @param lines receives all lines of both outputs
     * @param onExcess called when an output has more than {@code maxBytes}
     */
    PolledStreams(String name, int maxBytes, Consumer<String> lines, Runnable onExcess) {
        output = new BoundedOutput(maxBytes, lines, onExcess);
        errors = new BoundedOutput(maxBytes, lines, onExcess);
        reader = Thread.ofPlatform().daemon().name(name + "-output").unstarted(this::run);
    }

    /** The beginning of stdout; ill-formed UTF-8 becomes U+FFFD. */
    String output() {
        return output.text();
    }

    /** The beginning of stderr. */
    String errors() {
        return errors.text();
    }

    @Override
    public void setProcessInputStream(@Nullable OutputStream stream) throws IOException {
        if (stream != null) {
            stream.close();
        }
    }

    @Override
    public void setProcessOutputStream(InputStream stream) {
        stdout = stream;
    }

    @Override
    public void setProcessErrorStream(InputStream stream) {
        stderr = stream;
    }

    @Override
    public void start() {
        reader.start();
    }

    /** After the end of the process: reads the rest that is in the pipes. */
    @Override
    public void stop() {
        boolean isAbandoned = stopping.getCount() == 0;
        stopping.countDown();
        try {
            reader.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        if (!isAbandoned) {
            int chunks = 0;
            while (chunks < MAX_CHUNKS && readBoth()) {
                chunks++;
            }
            output.finish();
            errors.finish();
        }
    }

    /** Stops reading, because the process was killed. Any thread. */
    void abandon() {
        stopping.countDown();
    }

    private void run() {
        long pause = SHORTEST_PAUSE.toMillis();
        try {
            while (!stopping.await(pause, TimeUnit.MILLISECONDS)) {
                pause = readBoth() ? SHORTEST_PAUSE.toMillis() : Math.min(2 * pause, LONGEST_PAUSE.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether there was any output. */
    private boolean readBoth() {
        boolean hasOutput = read(stdout, output);
        boolean hasErrors = read(stderr, errors);
        return hasOutput || hasErrors;
    }

    private boolean read(InputStream from, BoundedOutput to) {
        try {
            int length = from.read(chunk, 0, Math.min(from.available(), chunk.length));
            to.add(chunk, Math.max(0, length));
            return length > 0;
        } catch (IOException e) {
            // The pipe is closed. The exit code shows whether the process succeeded.
            return false;
        }
    }

    /** An output: keeps its beginning, and passes all lines on. Filled by one thread at a time, read by any. */
    private static final class BoundedOutput {
        /** A longer line is passed on in parts. */
        private static final int MAX_LINE = 64 << 10;

        private final int maxBytes;
        private final Consumer<String> lines;
        private final Runnable onExcess;
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();

        // Guarded by this.
        private final ByteArrayOutputStream kept = new ByteArrayOutputStream();

        BoundedOutput(int maxBytes, Consumer<String> lines, Runnable onExcess) {
            this.maxBytes = maxBytes;
            this.lines = lines;
            this.onExcess = onExcess;
        }

        void add(byte[] bytes, int length) {
            if (!keep(bytes, length)) {
                onExcess.run();
            }
            for (int i = 0; i < length; i++) {
                if (bytes[i] == '\n' || line.size() == MAX_LINE) {
                    passLineOn();
                }
                if (bytes[i] != '\n') {
                    line.write(bytes[i]);
                }
            }
        }

        /** Returns whether all bytes could be kept. */
        private synchronized boolean keep(byte[] bytes, int length) {
            int room = maxBytes - kept.size();
            kept.write(bytes, 0, Math.min(room, length));
            return length <= room;
        }

        /** Passes on a last line without a line feed. */
        void finish() {
            if (line.size() > 0) {
                passLineOn();
            }
        }

        private void passLineOn() {
            lines.accept(line.toString(StandardCharsets.UTF_8).replaceFirst("\r$", ""));
            line.reset();
        }

        synchronized String text() {
            return kept.toString(StandardCharsets.UTF_8);
        }
    }
}
