package org.corelink.job.run;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.LocalConnection;

/** Serves the greeting {@code corelink-queue}, with which {@code lib/queue} sends all requests. {@code JOB-FORMATS.md} describes them. */
@Impure
final class QueueProtocol {
    static final String GREETING = "corelink-queue";

    /** Raise it for each new request or field. A client that needs one then knows why it's missing. */
    static final int VERSION = 6;

    private final Map<String, Request> requests;

    /** Sends the response, or hands the connection over. */
    @FunctionalInterface
    interface Handler {
        void serve(QueueMessage message, RunningProcess client, LocalConnection connection)
                throws IOException, InterruptedException, CommandException;
    }

    /** A part of a conversation, which can end with a refusal. */
    @FunctionalInterface
    interface Exchange {
        void run() throws IOException, InterruptedException, CommandException;
    }

    /** {@code fields} are the allowed ones. */
    record Request(String name, Set<String> fields, Handler handler) {
        /** {@code fields} has their names, separated by spaces, without those that every request has. */
        static Request of(String name, String fields, Handler handler) {
            return new Request(name, Set.of(("request pid " + fields).split(" ", -1)), handler);
        }
    }

    QueueProtocol(List<Request> requests) {
        this.requests = requests.stream().collect(Collectors.toUnmodifiableMap(Request::name, request -> request));
    }

    void serve(LocalConnection connection) throws IOException, InterruptedException {
        String _ = connection.readField();
        connection.send("server " + VERSION + " " + connection.challenge());
        reportRefusal(connection, () -> {
            QueueMessage message = QueueMessage.read(connection.input());
            Request request = requests.get(message.text("request"));
            if (request == null) {
                throw QueueMessage.unknown("request", message.text("request"));
            }
            message.allowOnly(request.fields);
            request.handler.serve(message, client(message.number("pid"), connection), connection);
        });
    }

    /** An {@link IllegalArgumentException} counts as invalid input. */
    static void reportRefusal(LocalConnection connection, Exchange exchange) throws IOException, InterruptedException {
        try {
            exchange.run();
        } catch (CommandException e) {
            connection.send(line("end " + e.code() + " " + e.getMessage()));
        } catch (IllegalArgumentException e) {
            connection.send(line("end " + CommandException.USAGE + " " + e.getMessage()));
        }
    }

    /** Users' text must not start another line. */
    static String line(String text) {
        return text.replace('\n', ' ');
    }

    static RunningProcess client(long pid, LocalConnection connection) throws CommandException {
        return connection
                .process(pid)
                .orElseThrow(() -> new CommandException(
                        CommandException.FAILED,
                        "CoreLink can't see this process. Run CoreLink as root, or mount /proc without hidepid. In a"
                                + " container, run this command on the host."));
    }
}
