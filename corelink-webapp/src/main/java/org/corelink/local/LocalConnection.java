package org.corelink.local;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.corelink.linux.LinuxProcess;
import org.corelink.linux.ProcFiles;
import org.corelink.linux.RunningProcess;
import org.corelink.linux.SocketTable;
import org.corelink.shared.Impure;

/** A client's connection. Clients send fields that end with a zero byte, and the server sends lines. */
@Impure
public final class LocalConnection {
    /** The time in which a client must send its whole request. */
    static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    static final int MAX_FIELD_BYTES = 16_384;

    private static final int ESTABLISHED = 1;

    private final Socket socket;
    private final InputStream input;
    private final SocketTable.Row peer;
    private final ArrivalOrder order;
    private final long number;
    private final long deadlineNanos = System.nanoTime() + REQUEST_TIMEOUT.toNanos();

    /** @throws IOException if no process on this node has the other end */
    LocalConnection(Socket socket, ArrivalOrder order, long number) throws IOException {
        this.socket = socket;
        this.order = order;
        this.number = number;
        socket.setTcpNoDelay(true);
        setTimeout(REQUEST_TIMEOUT);
        input = new BufferedInputStream(socket.getInputStream());
        peer = findPeer(socket);
    }

    /** Only an established connection certainly belongs to a process. The kernel shows closed ones as root's. */
    private static SocketTable.Row findPeer(Socket socket) throws IOException {
        String ends = " %s %s "
                .formatted(
                        tableAddress((InetSocketAddress) socket.getRemoteSocketAddress()),
                        tableAddress((InetSocketAddress) socket.getLocalSocketAddress()));
        // The kernel can skip a row if other connections close while the table is being read.
        for (int attempt = 0; attempt < 3; attempt++) {
            Optional<SocketTable.Row> found = ProcFiles.read(LinuxProcess.PROC.resolve("net/tcp"))
                    .lines()
                    .filter(line -> line.contains(ends))
                    .flatMap(line -> SocketTable.parse(line).stream())
                    .filter(row -> row.state() == ESTABLISHED && row.inode() != 0)
                    .findFirst();
            if (found.isPresent()) {
                return found.get();
            }
        }
        throw new IOException("the client has disconnected");
    }

    private static String tableAddress(InetSocketAddress end) {
        byte[] address = end.getAddress().getAddress();
        return "%02X%02X%02X%02X:%04X".formatted(address[3], address[2], address[1], address[0], end.getPort());
    }

    /** The uid of the client's socket. */
    public long uid() {
        return peer.uid();
    }

    /**
     * The process that the client claims to be. Empty if the server can't see it, if it has another uid, or if the server may list its
     * open files and the connection isn't among them.
     */
    public Optional<RunningProcess> process(long pid) {
        List<Path> files = LinuxProcess.of(pid).openFiles().toList();
        boolean mayHaveSocket = files.isEmpty() || files.contains(peer.file());
        return RunningProcess.find(pid).filter(process -> process.uid() == uid() && mayHaveSocket);
    }

    /** The last byte of the loopback address that the client connected to. */
    int serverNumber() {
        return Byte.toUnsignedInt(socket.getLocalAddress().getAddress()[3]);
    }

    /** When the client connected, as time since boot. No two connections have the same. */
    public Duration arrival() {
        return Duration.of(number, ChronoUnit.MICROS);
    }

    /** Waits until all clients that connected earlier have called {@link #letNextProceed}. */
    public void awaitTurn() throws InterruptedException {
        order.await(number);
    }

    public void letNextProceed() {
        order.leave(number);
    }

    /** What the client sends, from its first field on. */
    public InputStream input() {
        return input;
    }

    /** Limits each read from {@link #input}. */
    public void setTimeout(Duration timeout) throws IOException {
        socket.setSoTimeout((int) timeout.toMillis());
    }

    /** The next field, which stays in the input. */
    String peekField() throws IOException {
        input.mark(MAX_FIELD_BYTES + 1);
        String field = readField();
        input.reset();
        return field;
    }

    String readField() throws IOException {
        ByteArrayOutputStream field = new ByteArrayOutputStream();
        for (int next = input.read(); next != 0; next = input.read()) {
            if (next < 0 || field.size() == MAX_FIELD_BYTES || System.nanoTime() - deadlineNanos > 0) {
                throw new IOException("incomplete request");
            }
            field.write(next);
        }
        return field.toString(StandardCharsets.UTF_8);
    }

    long readNumber() throws IOException {
        String field = readField();
        if (!field.matches("[0-9]{1,9}")) {
            throw new IOException("invalid request");
        }
        return Long.parseLong(field);
    }

    /** Sends the text and a line feed. */
    public void send(String lines) throws IOException {
        OutputStream output = socket.getOutputStream();
        output.write((lines + "\n").getBytes(StandardCharsets.UTF_8));
        output.flush();
    }
}
