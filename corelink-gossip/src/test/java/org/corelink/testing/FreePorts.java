package org.corelink.testing;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;

/** Ports for the servers of a test, also for one that starts a second time. */
public final class FreePorts {
    /**
     * Above 10080, the highest port that browsers refuse, and below the ports that the kernel gives to connections at any time.
     * Test runs at the same time start at different ones.
     */
    private static final int FIRST = 10_100;

    private static final int PAIRS = 10_000;

    private static final AtomicInteger NEXT =
            new AtomicInteger((int) (ProcessHandle.current().pid() * 97 % PAIRS));

    private FreePorts() {}

    /** A port that is free for TCP and UDP, as is the next port. */
    public static int pair() {
        while (true) {
            int port = FIRST + 2 * (NEXT.getAndIncrement() % PAIRS);
            try (ServerSocket _ = new ServerSocket(port);
                    DatagramSocket _ = new DatagramSocket(port);
                    DatagramSocket _ = new DatagramSocket(port + 1)) {
                return port;
            } catch (IOException e) {
                // Taken: the next pair is tried.
            }
        }
    }
}
