package org.corelink.feature.alert.notify;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.corelink.node.exec.ChildProcess;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramResult;
import org.corelink.shared.Impure;

/** Delivers messages to channels. */
@Impure
public final class ChannelClient {
    private final Path data;
    private final SSLContext tls;
    private final Duration limit;

    /**
     * A client of this node.
     *
     * @param data folder with the files of passwords
     * @param tls decides which servers are trusted
     * @param limit time for an answer
     */
    ChannelClient(Path data, SSLContext tls, Duration limit) {
        this.data = data;
        this.tls = tls;
        this.limit = limit;
    }

    /** Delivers a message. Blocks until the channel has answered. */
    public Response send(Channel channel, Notification message) throws InterruptedException {
        try {
            return switch (channel.type()) {
                case MAIL, USER_MAIL -> new MailClient(data, tls, limit).send(channel, message);
                case COMMAND -> run(channel, message);
                default -> new WebClient(tls, limit).post(List.of(WebRequest.of(channel, message)));
            };
        } catch (IOException e) {
            return Response.failed(reason(e));
        }
    }

    /** Posts requests that are no messages. */
    public Response post(List<WebRequest> requests) throws InterruptedException {
        try {
            return new WebClient(tls, limit).post(requests);
        } catch (IOException e) {
            return Response.failed(reason(e));
        }
    }

    /** The first message in a chain of causes that says more than the name of the next cause. */
    static String reason(Throwable failure) {
        List<Throwable> causes =
                Stream.iterate(failure, Objects::nonNull, Throwable::getCause).toList();
        return causes.stream()
                .filter(each -> each.getMessage() != null
                        && !each.getMessage().isBlank()
                        && (each.getCause() == null
                                || !each.getMessage().equals(each.getCause().toString())))
                .map(Throwable::getMessage)
                .findFirst()
                .orElseGet(() -> withoutMessage(causes));
    }

    /** Java gives no message if it cannot connect. */
    private static String withoutMessage(List<Throwable> causes) {
        if (causes.stream().anyMatch(UnresolvedAddressException.class::isInstance)) {
            return "Host not found. Check the host name.";
        }
        return causes.stream().anyMatch(ConnectException.class::isInstance)
                ? "Connection refused. Check the host and port, and that the server is running."
                : "The connection failed without an error message. Check the server's log.";
    }

    /** The program gets title and text as its last arguments. No shell interprets them. */
    private Response run(Channel channel, Notification message) throws InterruptedException {
        List<String> argv = Stream.concat(channel.arguments().stream(), Stream.of(message.title(), message.text()))
                .toList();
        ProgramResult result = ChildProcess.run(new Command(argv, limit), _ -> {});
        return switch (result) {
            case ProgramResult.Ended ended
            when ended.exitCode() == 0 -> Response.accepted("exit code 0 " + ended.output());
            case ProgramResult.Ended ended -> Response.failed("exit code " + ended.exitCode() + " " + ended.errors());
            case ProgramResult.TimedOut _ ->
                new Response(Response.Verdict.UNANSWERED, "The command timed out after " + limit.toSeconds() + " s.");
            case ProgramResult.TooMuchOutput _ -> Response.failed("The command printed too much output.");
            case ProgramResult.NotInstalled _ -> Response.failed("Command not found: " + channel.target());
            case ProgramResult.NotStarted failed -> Response.failed(failed.reason());
        };
    }
}
