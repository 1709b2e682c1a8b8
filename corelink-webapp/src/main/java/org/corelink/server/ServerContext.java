package org.corelink.server;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.corelink.feature.admin.nodes.ClusterCa;
import org.corelink.server.config.ServerConfig;
import org.corelink.server.signin.LoginService;
import org.corelink.server.tomcat.TomcatConnector;
import org.corelink.shared.StartException;

/**
 * Objects that {@link EmbeddedTomcat} and {@link Wiring} exchange through the servlet context. Tomcat creates the
 * listener itself, and only logs its exceptions.
 */
final class ServerContext {
    static final String ATTRIBUTE = ServerContext.class.getName();

    private final ServerConfig config;
    private final LoginService login;
    private final TomcatConnector connector;
    private final ClusterCa ca;
    private volatile Supplier<List<String>> interfaces = List::of;
    private final AtomicReference<StartException> failure = new AtomicReference<>();

    ServerContext(ServerConfig config, LoginService login, TomcatConnector connector, ClusterCa ca) {
        this.config = config;
        this.login = login;
        this.connector = connector;
        this.ca = ca;
    }

    ServerConfig config() {
        return config;
    }

    LoginService login() {
        return login;
    }

    TomcatConnector connector() {
        return connector;
    }

    ClusterCa ca() {
        return ca;
    }

    /** The application has started; {@code names} gives the interfaces that gossip uses. */
    void onStart(Supplier<List<String>> names) {
        interfaces = names;
    }

    /** Names of the interfaces that gossip uses now; none before the application has started. */
    List<String> interfaces() {
        return interfaces.get();
    }

    void onFailure(StartException e) {
        failure.set(e);
    }

    /** Why the application could not start; empty if it could. */
    Optional<StartException> failure() {
        return Optional.ofNullable(failure.get());
    }
}
