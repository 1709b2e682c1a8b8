package org.corelink.host.terminal;

import java.io.IOException;
import java.util.Map;

/** A client for the API of a console. One thread at a time. */
public interface ConsoleClient extends AutoCloseable {
    @SuppressWarnings("ArrayRecordComponent") // Read once, never compared.
    record Response(int status, byte[] body) {}

    /** A program has accepted the connection, and has not answered in time: a busy host, or a program that hangs. */
    final class LateResponseException extends IOException {
        private static final long serialVersionUID = 1L;

        public LateResponseException(Throwable cause) {
            super("timed out", cause);
        }
    }

    /** The console does not send the requested data. The message states the cause and the next step for the user. */
    final class ConsoleException extends Exception {
        private static final long serialVersionUID = 1L;

        public enum Cause {
            NO_RESPONSE,
            NOT_SIGNED_IN,
            /** The server has refused what the user typed. */
            INVALID_INPUT,
            /** The response is an error, or invalid. */
            ERROR
        }

        private final Cause kind;

        public ConsoleException(Cause kind, String message) {
            super(message);
            this.kind = kind;
        }

        public Cause kind() {
            return kind;
        }
    }

    /**
     * Sends a request, and waits some seconds for the response.
     *
     * @param path begins with a slash
     * @param query parameters, not encoded
     * @param authorization the header of that name; empty = none
     * @throws LateResponseException if there is no response in time
     * @throws IOException if there is no response
     */
    Response get(String path, Map<String, String> query, String authorization) throws IOException, InterruptedException;

    /** The path that returns the rows of a table. */
    default String listingPath() {
        return ClusterSource.ROWS;
    }

    @Override
    void close();
}
