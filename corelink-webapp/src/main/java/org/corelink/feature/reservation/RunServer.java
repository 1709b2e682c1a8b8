package org.corelink.feature.reservation;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.corelink.exec.ProcFiles;
import org.corelink.files.BlockingThreads;

/**
 * Serves {@code corelink --run} on a port of the loopback interface, which {@code lib/run} can use without Java. The kernel reports the
 * user of each connection, so nobody enters a password. This also works if the console is in a container.
 *
 * <p>A host has one line for its GPUs: of several consoles, the one with the port keeps it.
 */
final class RunServer implements Closeable {
    /**
     * The port; {@code lib/run} has it too. The kernel gives greater numbers to outgoing connections, which could then connect to
     * themselves.
     */
    static final int PORT = 27_104;

    private static final System.Logger LOG = System.getLogger(RunServer.class.getName());
    /** Time in which a command sends its question. */
    static final Duration QUESTION = Duration.ofSeconds(3);

    private static final Duration PORT_TAKEN = Duration.ofSeconds(5);
    private static final int CONNECTIONS = 1_000;

    private final Handler handler;
    private final ArrivalOrder order;
    private final Set<Closeable> open = ConcurrentHashMap.newKeySet();
    private final Thread listener =
            Thread.ofPlatform().daemon().name("run-listener").unstarted(this::listen);
    private final Executor commands = BlockingThreads.upTo(CONNECTIONS, "run-command");
    private volatile boolean isClosed;

    /** Serves a command. */
    @FunctionalInterface
    interface Handler {
        /**
         * Serves until the command has its GPUs or has ended.
         *
         * @param uid user id of the command
         * @param number in the {@link ArrivalOrder}, its arrival in microseconds
         */
        void serve(Socket socket, long uid, long number) throws IOException, InterruptedException;
    }

    private RunServer(Handler handler, ArrivalOrder order) {
        this.handler = handler;
        this.order = order;
    }

    static RunServer start(Handler handler, ArrivalOrder order) {
        RunServer server = new RunServer(handler, order);
        server.listener.start();
        return server;
    }

    private void listen() {
        boolean isReported = false;
        while (!isClosed) {
            try (ServerSocket socket = new ServerSocket(PORT, CONNECTIONS, InetAddress.ofLiteral("127.0.0.1"))) {
                isReported = false;
                accept(socket);
            } catch (IOException e) {
                if (!isClosed && !isReported) {
                    LOG.log(
                            System.Logger.Level.INFO,
                            "corelink --run uses another console of this host, which has port {0}: {1}",
                            Integer.toString(PORT),
                            e.getMessage());
                    isReported = true;
                }
                pause();
            }
        }
    }

    private void pause() {
        try {
            Thread.sleep(PORT_TAKEN);
        } catch (InterruptedException e) {
            // The console ends.
            Thread.currentThread().interrupt();
        }
    }

    private void accept(ServerSocket socket) throws IOException {
        open.add(socket);
        try {
            while (!isClosed) {
                Socket command = socket.accept();
                if (isClosed || open.size() > CONNECTIONS) {
                    command.close();
                } else {
                    open.add(command);
                    long number = order.arrive();
                    commands.execute(() -> serve(command, number));
                }
            }
        } finally {
            open.remove(socket);
        }
    }

    private void serve(Socket command, long number) {
        try (command) {
            command.setSoTimeout((int) QUESTION.toMillis());
            handler.serve(command, uid(command), number);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "a command has ended", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            order.leave(number);
            open.remove(command);
        }
    }

    /** The user id of the other end, from the kernel's table of connections. */
    private static long uid(Socket command) throws IOException {
        // Both addresses are 127.0.0.1. Only an established connection certainly belongs to a process.
        String ends = " 0100007F:%04X 0100007F:%04X 01 ".formatted(command.getPort(), command.getLocalPort());
        return ProcFiles.read(ProcFiles.PROC.resolve("net/tcp"))
                .lines()
                .filter(line -> line.contains(ends))
                .map(line -> Long.valueOf(line.strip().split("\\s+", -1)[7]))
                .findFirst()
                .orElseThrow(() -> new IOException("the command has ended"));
    }

    @Override
    public void close() throws IOException {
        isClosed = true;
        listener.interrupt();
        for (Closeable each : open) {
            each.close();
        }
    }
}
