package org.corelink.ui.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.security.Principal;
import java.util.List;
import org.atmosphere.cpr.AtmosphereRequest;
import org.atmosphere.cpr.AtmosphereResource;
import org.atmosphere.cpr.AtmosphereResource.TRANSPORT;
import org.atmosphere.cpr.BroadcastFilter.BroadcastAction;
import org.corelink.auth.SecureCookie;
import org.corelink.ui.live.LiveForms.Part;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LiveFormsTest {
    private static final String DISPLAY = "wall display";

    private final LiveForms forms = new LiveForms();
    private final LiveMessage message = new LiveMessage(isOfNodes -> (isOfNodes ? "[]" : "{}").getBytes(UTF_8));

    @Test
    void everyWebSocketGetsTheVeryBytesAndAllElseTheVeryText() {
        AtmosphereResource one = page("one", TRANSPORT.WEBSOCKET);
        AtmosphereResource two = page("two", TRANSPORT.WEBSOCKET);
        assertThat(given(one).message())
                .isSameAs(message.form(false).bytes())
                .isSameAs(given(two).message());
        Object text = given(page("three", TRANSPORT.SSE)).message();
        assertThat(text)
                .isEqualTo("q64FAA==")
                .isSameAs(given(page("four", TRANSPORT.LONG_POLLING)).message());
    }

    @Test
    void pageWithTheListOfNodesGetsOnlyItsCells() {
        AtmosphereResource page = page("page", TRANSPORT.WEBSOCKET, "nodes");
        open(page);
        assertThat(given(page).message()).isSameAs(message.form(true).bytes());
        forms.retain(List::of);
        assertThat(given(page).message()).isSameAs(message.form(false).bytes());
    }

    @Test
    void onlyJobsPagesGetJobsAndNothingElse() {
        LiveMessage.Form jobs = new LiveMessage.Form(() -> "{}".getBytes(UTF_8));
        AtmosphereResource jobsPage = page("jobs", TRANSPORT.WEBSOCKET, "jobs");
        open(jobsPage);
        assertThat(isGiven(jobsPage)).isFalse();
        assertThat(forms.filter("channel", jobsPage, jobs, jobs).message()).isSameAs(jobs.bytes());
        for (AtmosphereResource other : List.of(
                page("cluster", TRANSPORT.WEBSOCKET),
                page("count", TRANSPORT.WEBSOCKET, "alerts"),
                page(DISPLAY, TRANSPORT.WEBSOCKET, "jobs"))) {
            open(other);
            assertThat(forms.filter("channel", other, jobs, jobs).action()).isEqualTo(BroadcastAction.ACTION.ABORT);
        }
    }

    @Test
    void pageThatDoesNotReadGetsNoMoreThanItsBoundAndOthersGetAll() {
        AtmosphereResource slow = page("slow", TRANSPORT.WEBSOCKET);
        AtmosphereResource quick = page("quick", TRANSPORT.WEBSOCKET);
        open(slow);
        open(quick);
        for (int i = 0; i < LiveForms.MAX_WAITING; i++) {
            assertThat(isGiven(slow)).isTrue();
            assertThat(isGiven(quick)).isTrue();
            forms.onWritten(quick);
        }
        assertThat(isGiven(slow)).isFalse();
        assertThat(isGiven(quick)).isTrue();
    }

    @Test
    void pageThatReadsAgainGetsTheNextMessage() {
        AtmosphereResource page = page("page", TRANSPORT.SSE);
        open(page);
        for (int i = 0; i < 3 * LiveForms.MAX_WAITING; i++) {
            given(page);
        }
        forms.onWritten(page);
        assertThat(isGiven(page)).isTrue();
        assertThat(isGiven(page)).isFalse();
    }

    @Test
    void pageGetsNothingBeforeTheLibraryHasGreetedIt() {
        AtmosphereResource page = page("page", TRANSPORT.WEBSOCKET);
        forms.onOpen(page);
        assertThat(isGiven(page)).isFalse();
        forms.onGreeted(page);
        assertThat(isGiven(page)).isTrue();
    }

    @Test
    void pagesThatLeftUnreportedAreForgotten() {
        AtmosphereResource staying = page("staying", TRANSPORT.WEBSOCKET, "jobs");
        AtmosphereResource stream = page("stream", TRANSPORT.SSE, "nodes");
        AtmosphereResource poll = page("poll", TRANSPORT.LONG_POLLING, "alerts");
        List.of(staying, stream, poll).forEach(this::open);

        forms.retain(() -> List.of(staying));

        assertThat(List.of(staying, stream, poll))
                .map(forms::partOf)
                .containsExactly(Part.JOBS, Part.EVERYTHING, Part.EVERYTHING);
        assertThat(forms.isStream("stream")).isFalse();
    }

    @Test
    void pageWhoseConnectionFailsBeforeTheGreetingIsForgotten() {
        LiveHandler handler = new LiveHandler(forms, new SecureCookie("display", "display", "/"), _ -> false, () -> {});
        assertThatThrownBy(() -> handler.onRequest(page("failed", TRANSPORT.SSE)))
                .hasMessage("connection reset");
        assertThat(forms.isStream("failed")).isTrue();

        forms.retain(List::of);

        assertThat(forms.isStream("failed")).isFalse();
    }

    @Test
    void pagesThatConnectDuringTheCleanupAreKept() {
        AtmosphereResource notYetListed = page("early", TRANSPORT.WEBSOCKET, "jobs");
        AtmosphereResource late = page("late", TRANSPORT.SSE, "jobs");
        AtmosphereResource pollingAgain = page("poll", TRANSPORT.LONG_POLLING, "jobs");
        open(pollingAgain);
        forms.onOpen(notYetListed);

        forms.retain(() -> {
            forms.onGreeted(notYetListed);
            open(late);
            open(pollingAgain);
            return List.of();
        });

        assertThat(List.of(notYetListed, late, pollingAgain)).map(forms::partOf).containsOnly(Part.JOBS);
    }

    @Test
    void foreignMessagePassesUnchanged() {
        assertThat(forms.filter("channel", page("page", TRANSPORT.WEBSOCKET), "X", "X")
                        .message())
                .isEqualTo("X");
    }

    private void open(AtmosphereResource page) {
        forms.onOpen(page);
        forms.onGreeted(page);
    }

    private BroadcastAction given(AtmosphereResource page) {
        return forms.filter("channel", page, message, message);
    }

    private boolean isGiven(AtmosphereResource page) {
        return given(page).action() == BroadcastAction.ACTION.CONTINUE;
    }

    /** A page of which nothing is asked but its id, its transport and whether it is still there. */
    private static AtmosphereResource page(String uuid, TRANSPORT transport) {
        return page(uuid, transport, null);
    }

    /** The same, with the part of the cluster that it shows. */
    private static AtmosphereResource page(String uuid, TRANSPORT transport, @Nullable String part) {
        Principal user = uuid.equals(DISPLAY) ? null : () -> "anna";
        AtmosphereRequest request = (AtmosphereRequest) Proxy.newProxyInstance(
                LiveFormsTest.class.getClassLoader(),
                new Class<?>[] {AtmosphereRequest.class},
                (_, method, _) -> switch (method.getName()) {
                    case "getUserPrincipal" -> user;
                    case "getMethod" -> "GET";
                    case "getParameter" -> part;
                    default -> null;
                });
        return (AtmosphereResource) Proxy.newProxyInstance(
                LiveFormsTest.class.getClassLoader(),
                new Class<?>[] {AtmosphereResource.class},
                (self, method, _) -> switch (method.getName()) {
                    case "uuid" -> uuid;
                    case "transport" -> transport;
                    case "getRequest" -> request;
                    case "forceBinaryWrite" -> self;
                    case "suspend" -> throw new IllegalStateException("connection reset");
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }
}
