package org.corelink.job.run;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import org.corelink.shared.Impure;

/** The connection of a client that only listens from now on. Thread-safe, and never waits for the client. */
@Impure
final class LineChannel {
    private static final System.Logger LOG = System.getLogger(LineChannel.class.getName());

    private final SocketChannel socket;

    LineChannel(SocketChannel socket) throws IOException {
        this.socket = socket;
        socket.configureBlocking(false);
    }

    /** Returns whether it was sent. If not, the connection is closed, and the client asks again. */
    synchronized boolean send(String lines) {
        try {
            ByteBuffer bytes = StandardCharsets.UTF_8.encode(lines + "\n");
            socket.write(bytes);
            if (!bytes.hasRemaining()) {
                return true;
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "A client of the queue has disconnected.", e);
        }
        close();
        return false;
    }

    /** The same, and closes the connection. */
    synchronized boolean sendLast(String lines) {
        boolean isSent = send(lines);
        close();
        return isSent;
    }

    /** Whether the client is still there. It sends nothing more, so anything to read is the end of its connection. */
    synchronized boolean poll() {
        try {
            if (socket.isOpen() && socket.read(ByteBuffer.allocate(1)) == 0) {
                return true;
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "A client of the queue has disconnected.", e);
        }
        close();
        return false;
    }

    synchronized void close() {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "Can't close the connection of a client of the queue.", e);
        }
    }
}
