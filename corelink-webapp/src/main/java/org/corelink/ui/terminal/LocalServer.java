package org.corelink.ui.terminal;

import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.corelink.auth.AccessDecision;
import org.corelink.cluster.simulation.Demo;
import org.corelink.node.linux.SocketTable;
import org.corelink.node.syscall.TcpConnections;
import org.corelink.shared.Impure;
import org.corelink.shared.text.CommandStyle;

/**
 * Listens for local commands. It uses TCP on the loopback interface because Bash can connect to that without starting another program, and
 * because it also reaches a server in a container.
 *
 * <p>Each server on a node takes the first free address from 127.0.0.1 up, always with the same port, and clients find them all in
 * {@code /proc/net/tcp}. A server with a GPU queue moves to 127.0.0.1 when that is free. Any user can take that address, so
 * {@code corelink run} prefers root's queue on any other.
 *
 * <p>A demo takes the next port, where commands of earlier releases don't look. Beside another server, its addresses start at 127.0.0.128.
 */
@Impure
public final class LocalServer implements Closeable {
    /** {@code lib/local} and {@code lib/run} have it too. It's below the kernel's range for outgoing connections. */
    public static final int PORT = 27_104;

    private static final System.Logger LOG = System.getLogger(LocalServer.class.getName());

    private static final int QUEUE_ADDRESS = 1;
    private static final String QUEUE_QUESTION = "corelink-has-queue-1";
    private static final int HIDDEN_DEMO_ADDRESS = 128;
    private static final int LAST_ADDRESS = 254;
    private static final int BACKLOG = 4_096;
    private static final Duration RETRY = Duration.ofSeconds(5);

    private final Map<String, LocalCommand> commands;
    private final CommandProtocol protocol;
    private final boolean hasQueue;
    private final Demo demo;

    private final Set<Closeable> open = ConcurrentHashMap.newKeySet();
    private final UserThreads clients = new UserThreads();
    private final Thread listener;
    private volatile boolean isClosed;

    /**
     * What clients learn about this server, and how it finds their roles.
     *
     * @param data the node's data directory, as a path on the host
     * @param accessLimit explains why an account has no role
     */
    public record Settings(
            int httpsPort,
            Path data,
            boolean isInContainer,
            Accounts accounts,
            Supplier<List<String>> accessLimit,
            CommandStyle style) {}

    /** Looks up roles; may block. */
    @FunctionalInterface
    public interface Accounts {
        AccessDecision decide(String user) throws InterruptedException;
    }

    private LocalServer(Settings settings, List<LocalCommand> all, Demo demo) {
        this.demo = demo;
        commands = all.stream().collect(Collectors.toUnmodifiableMap(LocalCommand::name, command -> command));
        protocol = new CommandProtocol(settings, commands);
        hasQueue = all.stream().anyMatch(LocalCommand.Queued.class::isInstance);
        Optional<ServerSocket> first = bindFirstFree();
        if (first.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Another program is using TCP port " + PORT + " on the loopback interface. Commands such as"
                            + " corelink run and corelink login won't work until it's free.");
        } else if (waitsForQueue(first.get())) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "Another server on this node is listening on 127.0.0.1:" + PORT
                            + ". corelink run prefers root's server, and then the one on that address.");
        }
        listener = Thread.ofPlatform().daemon().name("local-listener").unstarted(() -> listen(first));
    }

    /** Clients can connect as soon as this returns, unless the port is taken on all addresses. */
    public static LocalServer start(Settings settings, List<LocalCommand> commands) {
        return start(settings, commands, Demo.NONE);
    }

    public static LocalServer start(Settings settings, List<LocalCommand> commands, Demo demo) {
        LocalServer server = new LocalServer(settings, commands, demo);
        server.listener.start();
        return server;
    }

    private Optional<ServerSocket> bindFirstFree() {
        Optional<ServerSocket> socket = Optional.empty();
        for (int last = demo == Demo.BESIDE ? HIDDEN_DEMO_ADDRESS : hasQueue ? QUEUE_ADDRESS : QUEUE_ADDRESS + 1;
                last <= LAST_ADDRESS && socket.isEmpty();
                last++) {
            socket = bind(last);
        }
        return socket;
    }

    private Optional<ServerSocket> bind(int lastByte) {
        try {
            // A dual-stack socket would be listed in /proc/net/tcp6.
            ServerSocket socket =
                    ServerSocketChannel.open(StandardProtocolFamily.INET).socket();
            open.add(socket);
            try {
                socket.bind(
                        new InetSocketAddress(
                                InetAddress.ofLiteral("127.0.0." + lastByte), demo == Demo.NONE ? PORT : PORT + 1),
                        BACKLOG);
                return Optional.of(socket);
            } catch (IOException e) {
                release(socket);
                throw e;
            }
        } catch (BindException e) {
            return Optional.empty();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "Can't listen for local commands.", e);
            return Optional.empty();
        }
    }

    private boolean waitsForQueue(ServerSocket socket) {
        return hasQueue && demo != Demo.BESIDE && socket.getInetAddress().getAddress()[3] != QUEUE_ADDRESS;
    }

    private void listen(Optional<ServerSocket> first) {
        Optional<ServerSocket> socket = first;
        try {
            while (!isClosed) {
                if (socket.isPresent()) {
                    socket = acceptOn(socket.get());
                } else {
                    Thread.sleep(RETRY);
                    socket = bindFirstFree();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            socket.ifPresent(this::release);
        }
    }

    /** Accepts clients until the queue's address is free, and returns the socket for that; empty after an error. */
    private Optional<ServerSocket> acceptOn(ServerSocket socket) {
        try {
            boolean waits = waitsForQueue(socket);
            socket.setSoTimeout(waits ? (int) RETRY.toMillis() : 0);
            Optional<ServerSocket> queue = Optional.empty();
            while (queue.isEmpty()) {
                acceptOne(socket);
                queue = waits ? bind(QUEUE_ADDRESS) : Optional.empty();
            }
            // The client that was just accepted stays connected.
            return queue;
        } catch (IOException e) {
            if (!isClosed) {
                LOG.log(System.Logger.Level.WARNING, "Can't accept local commands (" + e.getMessage() + "). Retrying.");
            }
            return Optional.empty();
        } finally {
            release(socket);
        }
    }

    private void acceptOne(ServerSocket socket) throws IOException {
        Socket client;
        try {
            client = socket.accept();
        } catch (SocketTimeoutException e) {
            return;
        }
        open.add(client);
        Optional<SocketTable.Row> peer =
                TcpConnections.find((InetSocketAddress) client.getRemoteSocketAddress(), (InetSocketAddress)
                        client.getLocalSocketAddress());
        if (isClosed || peer.isEmpty() || !clients.execute(peer.get().uid(), () -> serve(client, peer.get()))) {
            release(client);
        }
    }

    private void serve(Socket client, SocketTable.Row peer) {
        LocalConnection connection = null;
        try {
            connection = new LocalConnection(client, peer);
            String greeting = connection.peekField();
            if (greeting.equals(CommandProtocol.GREETING)) {

                protocol.serve(connection);
            } else if (greeting.equals(QUEUE_QUESTION)) {
                connection.send(hasQueue ? "yes" : "no");
            } else if (commands.get(greeting) instanceof LocalCommand.Queued queued) {
                queued.handler().serve(connection);
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "A local client disconnected.", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (connection != null && connection.isHandedOver()) {
                open.remove(client);
            } else {
                release(client);
            }
        }
    }

    private void release(Closeable socket) {
        open.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "Can't close a local socket.", e);
        }
    }

    @Override
    public void close() {
        isClosed = true;
        listener.interrupt();

        open.forEach(this::release);
    }
}
