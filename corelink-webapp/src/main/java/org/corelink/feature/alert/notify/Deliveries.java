package org.corelink.feature.alert.notify;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.corelink.feature.alert.notify.AlertStatus.LastResponse;
import org.corelink.feature.alert.notify.AlertStatus.Refusal;
import org.corelink.feature.alert.notify.Response.Verdict;
import org.corelink.shared.Impure;
import org.corelink.shared.files.BlockingThreads;
import org.corelink.shared.tls.TrustedServers;

/** Delivers messages, each in a thread of its own, and remembers the last response of each channel. Any thread. */
@Impure
public final class Deliveries implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Deliveries.class.getName());

    /** Time for an answer. Some receivers do their work before they answer. */
    private static final Duration ANSWER = Duration.ofMinutes(1);

    /** Mail servers may check the content of a message for minutes before they accept it. */
    public static final Duration MAIL_ANSWER = Duration.ofMinutes(5);

    private static final Duration LAST_ANSWER = Duration.ofSeconds(1);

    /** At the same time. A channel that does not answer takes one place for each message. */
    static final int MOST = 64;

    private final Path data;
    private final Map<Channel, LastResponse> responses = new ConcurrentHashMap<>();
    private final Map<Channel, Refusal> refusals = new ConcurrentHashMap<>();
    private final ExecutorService threads = BlockingThreads.upTo(MOST, "alert-delivery");

    /** @param data folder with the files of passwords */
    public Deliveries(Path data) {
        this.data = data;
    }

    @FunctionalInterface
    public interface Call {
        Response run(ChannelClient client) throws IOException, InterruptedException;
    }

    public void start(Runnable delivery) {
        threads.execute(delivery);
    }

    /**
     * Calls a channel, and blocks until it has answered.
     *
     * @param message its title
     */
    public Response call(Channel channel, String message, Call call) {
        boolean isMail = channel.type() == Channel.Type.MAIL || channel.type() == Channel.Type.USER_MAIL;
        return call(channel, message, isMail ? MAIL_ANSWER : ANSWER, call);
    }

    public Response call(Channel channel, String message, Duration limit, Call call) {
        Response response = call(call, limit);
        if (response.verdict() != Verdict.ACCEPTED) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Notification \"{2}\" to {0} {1}: {3}",
                    channel.label(),
                    response.verdict().describe(),
                    message,
                    response.text());
        }
        LastResponse last = new LastResponse(Instant.now(), response.verdict() == Verdict.ACCEPTED, response.text());
        responses.put(channel, last);
        if (response.verdict() == Verdict.REFUSED) {
            refusals.put(channel, new Refusal(last, message));
        }
        return response;
    }

    private Response call(Call call, Duration limit) {
        try {
            return call.run(new ChannelClient(data, TrustedServers.ofThisHost(), limit));
        } catch (IOException | RuntimeException e) {
            return Response.failed(ChannelClient.reason(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Response.failed("CoreLink is shutting down.");
        }
    }

    public Optional<LastResponse> lastResponse(Channel channel) {
        return Optional.ofNullable(responses.get(channel));
    }

    /** The last message that the channel has refused for good. */
    public Optional<Refusal> lastRefusal(Channel channel) {
        return Optional.ofNullable(refusals.get(channel));
    }

    /** Waits a moment for the channels that are answering, so that the next start does not repeat their messages. */
    @Override
    public void close() {
        threads.shutdown();
        try {
            if (!threads.awaitTermination(LAST_ANSWER.toMillis(), TimeUnit.MILLISECONDS)) {
                threads.shutdownNow();
            }
        } catch (InterruptedException e) {
            threads.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}
