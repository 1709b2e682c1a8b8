package org.corelink.server;

import jakarta.servlet.ServletContext;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.catalina.Context;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.LifecycleState;
import org.apache.catalina.core.StandardContext;
import org.apache.catalina.core.StandardServer;
import org.apache.catalina.startup.Tomcat;
import org.apache.catalina.valves.ErrorReportValve;
import org.apache.tomcat.util.modeler.Registry;
import org.corelink.feature.admin.nodes.ClusterCa;
import org.corelink.feature.admin.nodes.Installation;
import org.corelink.server.Rehearsal.ClassCache;
import org.corelink.server.config.ServerConfig;
import org.corelink.server.process.EndOnSignal;
import org.corelink.server.signin.DisplayValve;
import org.corelink.server.signin.FormerIdValve;
import org.corelink.server.signin.LoginService;
import org.corelink.server.signin.SessionCookie;
import org.corelink.server.tomcat.AllowedAddressValve;
import org.corelink.server.tomcat.CertificateWatch;
import org.corelink.server.tomcat.ContextValve;
import org.corelink.server.tomcat.HostNameValve;
import org.corelink.server.tomcat.NodeTls;
import org.corelink.server.tomcat.ParametersValve;
import org.corelink.server.tomcat.PathValve;
import org.corelink.server.tomcat.PlainWebSocketValve;
import org.corelink.server.tomcat.SameOriginValve;
import org.corelink.server.tomcat.SecurityHeadersValve;
import org.corelink.server.tomcat.SiteTls;
import org.corelink.server.tomcat.TlsConnector;
import org.corelink.server.tomcat.TlsConnector.TlsFiles;
import org.corelink.server.tomcat.TomcatConnector;
import org.corelink.server.tomcat.TrustedProxies;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.StartException;
import org.corelink.shared.files.FileErrors;
import org.corelink.ui.context.Console;

/** The running web server with the console deployed in it. */
public final class EmbeddedTomcat implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(EmbeddedTomcat.class.getName());

    /** Who starts the server by settings alone has given it the cluster's keys to read. */
    private static final ClusterCa NOT_HERE = new ClusterCa.Unavailable(
            "This server can read the cluster keys but can't create new ones.",
            "To turn on encryption or add a node, run 'corelink invite' on this node's host, outside the container."
                    + " Keep 'corelink agent' running there too, so that the other nodes can renew their keys.",
            Installation.COMMAND);

    private static final int BACKGROUND_SECONDS = 60;

    private final Tomcat tomcat;
    private final CertificateWatch certificates;
    private final LoginService login;
    private final AtomicBoolean closing = new AtomicBoolean();
    private final CountDownLatch closed = new CountDownLatch(1);

    private final Thread onSignal = EndOnSignal.hook(this::close);

    private EmbeddedTomcat(Tomcat tomcat, LoginService login, CertificateWatch certificates) {
        this.tomcat = tomcat;
        this.login = login;
        this.certificates = certificates;
    }

    /**
     * Starts the server with the accounts of this host; when this returns, it answers. SIGTERM and SIGINT end it cleanly from then on.
     *
     * @param ca invites and evicts nodes
     * @throws StartException if the port is taken or not allowed, a file cannot be used, or the application fails;
     *     nothing is left running then
     */
    public static EmbeddedTomcat startOnHost(ServerConfig config, ClusterCa ca) throws StartException {
        warnOfSlowStart();
        return start(config, LoginService.Accounts::ofThisHost, ca, _ -> {});
    }

    /** The same with a different account check and without a CA. */
    static EmbeddedTomcat start(ServerConfig config, LoginService.Accounts accounts) throws StartException {
        warnOfSlowStart();
        return start(config, accounts, _ -> {});
    }

    private static void warnOfSlowStart() {
        if (ClassCache.isUnused()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Startup will be slower because the class cache doesn't match this Java runtime or build. To"
                            + " recreate the cache, reinstall or rebuild CoreLink.");
        }
    }

    /**
     * The same without that warning.
     *
     * @param change what is different from the console that people use; done before anything is bound
     */
    static EmbeddedTomcat start(ServerConfig config, LoginService.Accounts accounts, Consumer<Tomcat> change)
            throws StartException {
        return start(config, accounts, NOT_HERE, change);
    }

    private static EmbeddedTomcat start(
            ServerConfig config, LoginService.Accounts accounts, ClusterCa ca, Consumer<Tomcat> change)
            throws StartException {
        requireReadable(config.webapp(), config.certificate(), config.privateKey(), config.caCertificate());
        // No MBeans: nobody asks for them, and to describe them takes a tenth of a start.
        Registry.disableRegistry();
        Tomcat tomcat = new Tomcat();
        tomcat.setBaseDir(workDirectory(config).toString());
        // Both timers would wake an idle node every 10 s. SessionGuard ends sessions, and no listener needs the event.
        tomcat.getEngine().setBackgroundProcessorDelay(BACKGROUND_SECONDS);
        ((StandardServer) tomcat.getServer()).setPeriodicEventDelay(0);
        CertificateWatch certificates = new CertificateWatch(config);
        TlsFiles tlsFiles = tlsFiles(config);
        tomcat.setConnector(TlsConnector.of(config, tlsFiles));
        NodeTls nodeTls = new NodeTls(tomcat.getConnector(), config);
        nodeTls.extend(tlsFiles);
        tomcat.getHost()
                .getPipeline()
                .addValve(new SecurityHeadersValve(config.settings().access().hsts()));
        tomcat.getHost().getPipeline().addValve(plainErrors());
        TrustedProxies.addTo(
                tomcat.getHost().getPipeline(), config.settings().access().proxies());
        Optional<SiteTls> site = SiteTls.of(tomcat.getConnector(), config);
        tomcat.getHost()
                .getPipeline()
                .addValve(new HostNameValve(config.certificate(), () -> names(config, nodeTls, site)));
        tomcat.getHost()
                .getPipeline()
                .addValve(new PathValve(config.settings().access().path()));
        tomcat.getHost().getPipeline().addValve(new SameOriginValve());
        tomcat.getHost().getPipeline().addValve(new PlainWebSocketValve());
        TomcatConnector connector = new TomcatConnector(tomcat.getConnector(), config, nodeTls, site);
        LoginService login = LoginService.start(config, accounts, connector::isLoopbackOnly);
        tomcat.getHost().getPipeline().addValve(new ContextValve());
        tomcat.getHost().getPipeline().addValve(new SessionCookie());
        tomcat.getHost().getPipeline().addValve(new FormerIdValve());
        // Before the parameters are read, because it replaces them.
        tomcat.getHost().getPipeline().addValve(new DisplayValve(login.displays()));
        tomcat.getHost().getPipeline().addValve(new ParametersValve());
        StandardContext context = ConsoleContext.of(config, tomcat, login);
        tomcat.getHost().addChild(context);
        ServerContext handover = new ServerContext(config, login, connector, ca);
        context.getPipeline().addValve(new AllowedAddressValve(config.data(), handover::interfaces, login.audit()));
        context.getServletContext().setAttribute(ServerContext.ATTRIBUTE, handover);
        certificates.start(handover.connector());
        EmbeddedTomcat server = new EmbeddedTomcat(tomcat, login, certificates);
        if (config.simulation().isDemo()) {
            limitToThisHost(tomcat);
        }
        try {
            change.accept(tomcat);
            tomcat.start();
            requireStarted(context, handover);
            LocalWiring.start(context.getServletContext(), handover, server.port());
        } catch (LifecycleException e) {
            server.close();
            throw StartFailure.of(e, config);
        } catch (StartException e) {
            server.close();
            throw e;
        }
        Runtime.getRuntime().addShutdownHook(server.onSignal);
        return server;
    }

    /** Under which the console answers, besides those in the node's certificate. */
    private static Set<String> names(ServerConfig config, NodeTls nodeTls, Optional<SiteTls> site) {
        Set<String> names = new TreeSet<>(config.settings().access().publicNames());
        names.addAll(List.of("localhost", config.name().toLowerCase(Locale.ROOT)));
        names.addAll(nodeTls.shortNames());
        site.ifPresent(tls -> names.addAll(tls.names()));
        return names;
    }

    /** Accepts connections of local programs only. */
    public static void limitToThisHost(Tomcat tomcat) {
        tomcat.getConnector()
                .setProperty("address", InetAddress.getLoopbackAddress().getHostAddress());
    }

    private static void requireReadable(Path... paths) throws StartException {
        for (Path path : paths) {
            if (!Files.isReadable(path)) {
                throw new StartException(path + " is missing or isn't readable by this user.");
            }
        }
    }

    private static TlsFiles tlsFiles(ServerConfig config) throws StartException {
        try {
            return TlsFiles.of(config);
        } catch (IOException e) {
            throw new StartException("Can't use the certificate: " + FileErrors.describe(e) + ".", e);
        }
    }

    private static Path workDirectory(ServerConfig config) throws StartException {
        try {
            Path folder = Files.createDirectories(config.data()).resolve("tomcat");
            PrivateFile.createFolder(folder);
            return folder;
        } catch (IOException e) {
            throw new StartException(
                    "Can't write to the data directory " + config.data() + " (" + FileErrors.reason(e)
                            + "). Fix its permissions, or choose a different directory.",
                    e);
        }
    }

    private static ErrorReportValve plainErrors() {
        ErrorReportValve errors = new ErrorReportValve();
        errors.setShowReport(false);
        errors.setShowServerInfo(false);
        return errors;
    }

    /** Tomcat only logs when an application fails to start. */
    private static void requireStarted(StandardContext context, ServerContext handover) throws StartException {
        Optional<StartException> failure = handover.failure();
        if (failure.isPresent()) {
            throw failure.get();
        }
        if (context.getState() != LifecycleState.STARTED) {
            throw new StartException("CoreLink failed to start. See the log above for the cause.");
        }
    }

    public int port() {
        return tomcat.getConnector().getLocalPort();
    }

    /** All patterns of paths that a servlet answers, for tests that visit each. */
    Set<String> mappings() {
        return servletContext().getServletRegistrations().values().stream()
                .flatMap(servlet -> servlet.getMappings().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private ServletContext servletContext() {
        return ((Context) tomcat.getHost().findChildren()[0]).getServletContext();
    }

    /** Blocks until {@link #close} has ended, called by a shutdown hook as a rule. */
    public void awaitClose() throws InterruptedException {
        closed.await();
    }

    /** Stops everything and returns when that is done, within five seconds. Idempotent; any thread. */
    @Override
    public void close() {
        if (closing.getAndSet(true)) {
            awaitOtherClose();
            return;
        }
        certificates.close();
        try {
            Wiring.console(servletContext()).ifPresent(Console::onStopping);
            tomcat.stop();
            tomcat.destroy();
        } catch (LifecycleException e) {
            LOG.log(System.Logger.Level.WARNING, "The web server didn't stop cleanly", e);
        } finally {
            login.close();
            closed.countDown();
            forgetSignals();
        }
    }

    private void awaitOtherClose() {
        try {
            closed.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void forgetSignals() {
        try {
            Runtime.getRuntime().removeShutdownHook(onSignal);
        } catch (IllegalStateException e) {
            // The JVM is ending: the hook is what called this.
            LOG.log(System.Logger.Level.DEBUG, "Stopped by a signal", e);
        }
    }
}
