package org.corelink.server;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.FilterRegistration;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletRegistration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.history.EventRecorder;
import org.corelink.cluster.history.ReadingRecorder;
import org.corelink.cluster.history.metric.ReadingStore;
import org.corelink.server.signin.LoginService;
import org.corelink.ui.api.AccessFilter;
import org.corelink.ui.api.Api;
import org.corelink.ui.api.ApiServlet;
import org.corelink.ui.api.Documents;
import org.corelink.ui.api.EventStreams;
import org.corelink.ui.api.HistoryResources;
import org.corelink.ui.api.Route;
import org.corelink.ui.api.Snapshot;
import org.corelink.ui.api.StreamServlet;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.ConsoleFacts;
import org.corelink.ui.context.ConsoleGossip;

/** Joins the interfaces for programs to the container. */
final class ApiWiring {
    private ApiWiring() {}

    static void add(ServletContext context, Console console, LoginService login) {
        EventStreams streams = console.get(EventStreams.class);
        FilterRegistration.Dynamic access =
                context.addFilter("api-access", new AccessFilter(login.passwords(), login.tokens()));
        access.addMappingForUrlPatterns(EnumSet.of(DispatcherType.REQUEST), true, "/api/*", "/metrics");
        access.setAsyncSupported(true);
        Api api = new Api(
                () -> snapshotOf(console, console.view()),
                Documents.ofThisBuild(Version.CURRENT, context.getContextPath()),
                routes(console));
        console.add(Api.class, api);
        context.addServlet("api", new ApiServlet(api)).addMapping("/api/*", "/metrics", "/healthz", "/readyz");
        ServletRegistration.Dynamic stream = context.addServlet("stream", new StreamServlet(api, streams));
        stream.addMapping(Api.STREAM);
        stream.setAsyncSupported(true);
        context.addListener(streams);
    }

    private static List<Route> routes(Console console) {
        return Stream.of(
                        new HistoryResources(
                                        console.get(ReadingRecorder.class)::of,
                                        console.get(ReadingStore.class).stored())
                                .routes(),
                        console.get(Features.class).routes())
                .flatMap(List::stream)
                .toList();
    }

    /** Collects the current data for an API response from this view of the cluster. */
    static Snapshot snapshotOf(Console console, ClusterView view) {
        ConsoleFacts facts = console.get(ConsoleFacts.class);
        ConsoleGossip gossip = console.get(ConsoleGossip.class);
        return new Snapshot(
                new Snapshot.Release(facts.version(), facts.boot()),
                view,
                console.get(EventRecorder.class).log(),
                gossip.counters(),
                gossip.status(),
                gossip.missingNodes(view, System.nanoTime()),
                System.nanoTime(),
                Instant.now());
    }
}
