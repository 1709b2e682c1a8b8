package org.corelink.feature.alert.notify;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.ProxySelector;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.corelink.feature.alert.notify.Response.Verdict;
import org.corelink.shared.Impure;
import org.corelink.shared.files.BlockingThreads;

/**
 * Posts JSON. It follows no redirects, and reads only the beginning of the answer.
 *
 * @param limit time for an answer
 */
@Impure
record WebClient(SSLContext tls, Duration limit) {
    private static final Duration CONNECT = Duration.ofSeconds(10);
    private static final int MOST_BYTES = 4_096;
    private static final Executor ANSWERS = BlockingThreads.upTo(Deliveries.MOST, "alert-answer");
    private static final int REDIRECTION = 3;
    private static final int CLIENT_ERROR = 4;

    /** Connectors of Teams. */
    private static final Pattern FORWARDED = Pattern.compile("returned HTTP error ([345][0-9]{2})");

    /** Slack, Rocket.Chat and others. */
    private static final Pattern NOT_ACCEPTED = Pattern.compile("^\\s*\\{[^{}]*\"(?:ok|success)\"\\s*:\\s*false");

    /** Errors of a client that an administrator or time can remove: sign-in, permission, time-outs, rate limits. */
    private static final Set<Integer> TEMPORARY = Set.of(401, 403, 407, 408, 421, 423, 425, 429);

    /** Posts the requests in their order, until the server fails. A final refusal of a request does not stop the next. */
    Response post(List<WebRequest> requests) throws IOException, InterruptedException {
        Response result = Response.accepted("nothing to send");
        for (WebRequest request : requests) {
            Response response = post(request);
            if (!response.isAccepted() && response.verdict() != Verdict.REFUSED) {
                return response;
            }
            result = result.isAccepted() ? response : result;
        }
        return result;
    }

    private Response post(WebRequest request) throws IOException, InterruptedException {
        Optional<WebProxy> proxy = WebProxy.of(request.address(), System.getenv());
        try {
            return post(request, proxy);
        } catch (ExecutionException e) {
            throw new IOException(
                    proxy.map(used -> "via proxy " + used.name() + ": ").orElse("") + ChannelClient.reason(e), e);
        }
    }

    /** Waits for the whole answer. */
    private Response post(WebRequest request, Optional<WebProxy> proxy)
            throws ExecutionException, InterruptedException {
        HttpRequest post = HttpRequest.newBuilder(request.address())
                .header("Content-Type", "application/json; charset=utf-8")
                .header("User-Agent", "CoreLink")
                .POST(HttpRequest.BodyPublishers.ofString(request.json()))
                .build();
        HttpClient.Builder builder = HttpClient.newBuilder()
                .sslContext(tls)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(CONNECT)
                // By http, Java would ask for HTTP/2 with an upgrade, which some servers refuse and others answer
                // without the content.
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(proxy.<ProxySelector>map(used -> used).orElse(HttpClient.Builder.NO_PROXY));
        proxy.flatMap(WebProxy::authenticator).ifPresent(builder::authenticator);
        HttpClient client = builder.build();
        try {
            return client.sendAsync(post, BodyHandlers.ofInputStream())
                    .thenApplyAsync(WebClient::response, ANSWERS)
                    .get(limit.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            return Response.unanswered(limit);
        } finally {
            client.shutdownNow();
        }
    }

    /** Reads the beginning of the answer. */
    private static Response response(HttpResponse<InputStream> answer) {
        Duration delay = answer.headers()
                .firstValue("Retry-After")
                .map(value -> delay(value, Instant.now()))
                .orElse(Duration.ZERO);
        try (InputStream body = answer.body()) {
            String text = new String(body.readNBytes(MOST_BYTES), StandardCharsets.UTF_8);
            return response(answer.statusCode(), text, delay);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What an answer means. Some services answer 200, and report the failure in the text. */
    static Response response(int answered, String body, Duration delay) {
        Matcher forwarded = FORWARDED.matcher(body);
        int status = answered / 100 == 2 && forwarded.find() ? Integer.parseInt(forwarded.group(1)) : answered;
        String text = "HTTP " + answered + " " + body;
        if (status / 100 == 2) {
            return NOT_ACCEPTED.matcher(body).find() ? Response.refused(text) : Response.accepted(text);
        }
        if (status / 100 == CLIENT_ERROR && !TEMPORARY.contains(status)) {
            return Response.refused(text);
        }
        String advice = status / 100 == REDIRECTION
                ? "The URL has moved, and redirects aren't followed. Enter the new URL. "
                : "";
        return new Response(Verdict.FAILED, advice + text, delay, List.of());
    }

    /** The value of {@code Retry-After}: seconds, for Discord with a fraction, or a date. */
    static Duration delay(String value, Instant now) {
        if (value.matches("[0-9]{1,9}(\\.[0-9]*)?")) {
            return Duration.ofSeconds((long) Math.ceil(Double.parseDouble(value)));
        }
        try {
            Instant end = DateTimeFormatter.RFC_1123_DATE_TIME.parse(value, Instant::from);
            return end.isAfter(now) ? Duration.between(now, end) : Duration.ZERO;
        } catch (DateTimeParseException _) {
            return Duration.ZERO;
        }
    }
}
