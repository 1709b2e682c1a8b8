package org.corelink.ui.api;

import jakarta.servlet.AsyncContext;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.corelink.shared.Impure;
import org.corelink.shared.files.BlockingThreads;
import org.corelink.ui.api.AccessFilter.Grant;
import org.corelink.ui.api.ApiResponse.Problem;
import org.corelink.ui.api.ApiServlet.HttpTransfer;
import org.corelink.ui.api.StreamClient.StreamKind;

/** Opens a stream, and writes it from a thread of its own. */
@Impure
public final class StreamServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;
    private static final System.Logger LOG = System.getLogger(StreamServlet.class.getName());

    private final transient Api api;
    private final transient EventStreams streams;
    private final transient Executor threads = BlockingThreads.upTo(EventStreams.MAX_CLIENTS, "api-stream");

    public StreamServlet(Api api, EventStreams streams) {
        this.api = api;
        this.streams = streams;
    }

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        ApiRequest call = HttpTransfer.call(request);
        ApiResponse beginning = api.answer(call);
        if (beginning.status() != HttpServletResponse.SC_OK
                || request.getMethod().equals("HEAD")) {
            HttpTransfer.write(beginning, response);
            return;
        }
        Grant grant = (Grant)
                Objects.requireNonNull(request.getAttribute(Grant.ATTRIBUTE), "the request was not authenticated");
        Optional<EventStreams.Opened> opened =
                streams.open(Api.isOfEventsOnly(call) ? StreamKind.EVENTS : StreamKind.CLUSTER, grant);
        if (opened.isEmpty()) {
            HttpTransfer.write(
                    Problem.TOO_MANY_STREAMS
                            .answer("Too many streams are open on this node. Close one, or try again later.")
                            .with("Retry-After", "10"),
                    response);
            return;
        }
        if (grant.session().isPresent() && request.getSession(false) == null) {
            // It ended before the stream could be informed.
            opened.get().client().cut();
        }
        HttpTransfer.start(beginning, response);
        OutputStream out = response.getOutputStream();
        AsyncContext async = request.startAsync();
        async.setTimeout(0);
        async.addListener(new CutAtEnd(opened.get().client()));
        threads.execute(() -> serve(opened.get(), out, async));
    }

    private void serve(EventStreams.Opened opened, OutputStream out, AsyncContext async) {
        try {
            opened.client().serve(opened.first(), out);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "a stream client disconnected", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            streams.onGone(opened.client());
            end(async);
        }
    }

    private static void end(AsyncContext async) {
        try {
            async.complete();
        } catch (IllegalStateException e) {
            LOG.log(System.Logger.Level.DEBUG, "the container had ended the stream already", e);
        }
    }

    /** The container ends the request when the reader is gone: nothing may be written after that. */
    private record CutAtEnd(StreamClient client) implements AsyncListener {
        @Override
        public void onComplete(AsyncEvent event) {
            client.cut();
        }

        @Override
        public void onTimeout(AsyncEvent event) {
            client.cutAndWait();
        }

        @Override
        public void onError(AsyncEvent event) {
            client.cutAndWait();
            // Otherwise the container renders the error page for a reader that has gone.
            end(event.getAsyncContext());
        }

        @Override
        public void onStartAsync(AsyncEvent event) {
            // It is started once.
        }
    }
}
