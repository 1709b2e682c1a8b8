package org.corelink.host.enrolment;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.corelink.shared.Impure;
import org.corelink.shared.TaskThread;
import org.corelink.shared.files.BlockingThreads;
import org.corelink.shared.files.ErrorText;
import org.corelink.shared.files.FileErrors;

/**
 * Listens on a port of all interfaces. Each connection has its own thread and a time limit, and their number is limited.
 */
@Impure
final class TlsListener implements AutoCloseable {
    /** Time for open connections when the listener is closed. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private static final int DRAINED_BYTES = 64 * 1024;

    private final ServerSocket listener;
    private final Limits limits;
    private final Supplier<SSLContext> context;
    private final ConnectionHandler handler;
    private final RejectionListener rejections;
    private final Consumer<Exception> onFailure;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final Map<InetAddress, Integer> perAddress = new ConcurrentHashMap<>();
    private final ExecutorService connections;
    private final Thread listening =
            Thread.ofPlatform().daemon().name("tls-listener").unstarted(this::listen);
    private final TaskThread timer = new TaskThread("tls-deadlines");

    private TlsListener(
            ServerSocket listener,
            Limits limits,
            Supplier<SSLContext> context,
            ConnectionHandler handler,
            RejectionListener rejections,
            Consumer<Exception> onFailure) {
        this.listener = listener;
        this.limits = limits;
        connections = BlockingThreads.upTo(limits.total(), "tls-connection");
        this.context = context;
        this.handler = handler;
        this.rejections = rejections;
        this.onFailure = onFailure;
    }

    /**
     * Maximum number of simultaneous connections; further ones are closed.
     *
     * @param total of all addresses
     * @param perAddress of one address
     */
    record Limits(int total, int perAddress) {}

    interface ConnectionHandler {
        void handle(SSLSocket socket, Tls.Deadline deadline) throws IOException;
    }

    /**
     * Starts to listen.
     *
     * @param port 0 = any free one
     * @param option the option that sets a different port, for the error message
     * @param context called for each connection
     * @param onFailure called if listening fails later
     * @throws JoinException if the port cannot be opened
     */
    static TlsListener open(
            int port,
            String option,
            Limits limits,
            Supplier<SSLContext> context,
            ConnectionHandler handler,
            RejectionListener rejections,
            Consumer<Exception> onFailure)
            throws JoinException {
        try {
            TlsListener server =
                    new TlsListener(new ServerSocket(port), limits, context, handler, rejections, onFailure);
            server.listening.start();
            return server;
        } catch (BindException e) {
            throw new JoinException(
                    "Can't listen on port " + port + " (" + ErrorText.of(e) + "). Choose another port with " + option
                            + " N.",
                    e);
        } catch (IOException e) {
            throw new JoinException("Can't listen on port " + port + ": " + FileErrors.describe(e), e);
        }
    }

    int port() {
        return listener.getLocalPort();
    }

    private void listen() {
        try {
            while (!listener.isClosed()) {
                accept(listener.accept());
            }
        } catch (IOException | RuntimeException e) {
            if (!listener.isClosed()) {
                onFailure.accept(e);
            }
        }
    }

    private void accept(Socket socket) throws IOException {
        InetAddress from = socket.getInetAddress();
        if (open.size() >= limits.total() || perAddress.getOrDefault(from, 0) >= limits.perAddress()) {
            socket.close();
            return;
        }
        open.add(socket);
        perAddress.merge(from, 1, Integer::sum);
        try {
            connections.execute(() -> handle(socket, from));
        } catch (RejectedExecutionException e) {
            // This listener was closed just now. The client need not wait for its time limit.
            socket.close();
        }
    }

    private void handle(Socket socket, InetAddress from) {
        Tls.Deadline deadline = Tls.closeAtDeadline(socket, timer);
        try (socket;
                deadline) {
            SSLSocket tls = (SSLSocket) context.get().getSocketFactory().createSocket(socket, null, true);
            tls.setUseClientMode(false);
            handler.handle(tls, deadline);
        } catch (IOException | RuntimeException e) {
            rejections.onRejection(
                    from.getHostAddress(),
                    deadline.isReached()
                            ? "The connection timed out after "
                                    + deadline.limit().toSeconds() + " seconds."
                            : ErrorText.of(e));
        } finally {
            open.remove(socket);
            perAddress.computeIfPresent(from, (_, count) -> count > 1 ? count - 1 : null);
        }
    }

    /** Waits until the client has read everything. Closing the socket earlier could discard data on its way. */
    static void finish(SSLSocket socket) throws IOException {
        socket.shutdownOutput();
        var _ = socket.getInputStream().readNBytes(DRAINED_BYTES);
    }

    /** Stops listening. Open connections have two more seconds. */
    @Override
    public void close() {
        Tls.close(listener);
        try {
            // The system keeps the port open until accept() returns.
            var _ = listening.join(GRACE);
            connections.shutdown();
            if (!connections.awaitTermination(GRACE.toMillis(), TimeUnit.MILLISECONDS)) {
                open.forEach(Tls::close);
            }
        } catch (InterruptedException e) {
            connections.shutdown();
            open.forEach(Tls::close);
            Thread.currentThread().interrupt();
        }
        timer.close();
    }
}
