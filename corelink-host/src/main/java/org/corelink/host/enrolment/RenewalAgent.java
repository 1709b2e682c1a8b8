package org.corelink.host.enrolment;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.Enrolment;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.certificates.HostNames.Attachment;
import org.corelink.host.certificates.JoinedNodes;
import org.corelink.shared.Impure;
import org.corelink.shared.TaskThread;
import org.corelink.shared.files.ErrorText;
import org.jspecify.annotations.Nullable;

/**
 * Renews this node's certificate and the cluster's keys while the console runs, with the local CA or that of the
 * cluster. The console detects new files itself. With the local CA, it also serves joined nodes. One thread.
 */
@Impure
public final class RenewalAgent implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(RenewalAgent.class.getName());

    /** Time between two checks of certificate, addresses and keys. A check reads a few small files. */
    private static final Duration INTERVAL = Duration.ofSeconds(15);

    /** More than writing a pair of files takes. An interrupted network request changes nothing. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private final CertificateStore store;
    private final HostNames names;
    private final Addresses addresses;
    private final InstantSource clock;
    private final CaPort caPort;
    private final RepeatFilter warnings = new RepeatFilter();
    private final TaskThread timer = new TaskThread("agent");

    /** Whether the timer's previous renewal failed. */
    private boolean lastRenewalFailed;

    /**
     * Does nothing before {@link #start} or {@link #renew}.
     *
     * @param names names of this node
     * @param addresses its present addresses
     * @param port for requests of joined nodes
     */
    public RenewalAgent(CertificateStore store, HostNames names, Addresses addresses, InstantSource clock, int port) {
        this.store = store;
        this.names = names;
        this.addresses = addresses;
        this.clock = clock;
        this.caPort = new CaPort(store, clock, port);
    }

    public interface Addresses {
        List<Attachment> read() throws IOException;
    }

    public void start() {
        timer.repeat("renewing certificate and keys", INTERVAL, this::renewOrLog);
    }

    /** Whether it serves joined nodes. */
    public boolean isServing() {
        return caPort.isOpen();
    }

    /**
     * Renews certificate and keys if they are due.
     *
     * @throws StoreException if the files must not be used
     * @throws JoinException if the CA does not answer or rejects the request, or the port for joined nodes cannot be opened
     */
    public void renew() throws IOException, StoreException, JoinException {
        HostNames now = names.attachedTo(addresses.read());
        store.groupKeys(now).saveOrderedMode();
        if (caPort.isOpen() && store.enrolment(now).membership().isPresent()) {
            // This node's cluster was merged into another one.
            caPort.close();
        }
        Optional<Reenrolment.Renewed> renewed = new Reenrolment(store, clock).renew(now, null);
        if (renewed.isPresent()) {
            log(renewed.get());
        } else {
            Optional.ofNullable(store.ensure(now).reason()).ifPresent(RenewalAgent::logCertificate);
            caPort.update(now);
        }
        warnings.reset();
    }

    private static void log(Reenrolment.Renewed renewed) {
        renewed.newAddress()
                .ifPresent(address -> LOG.log(
                        System.Logger.Level.INFO,
                        "Found the CA node {0} at its new address {1}",
                        renewed.issuer(),
                        address));
        renewed.reason().ifPresent(RenewalAgent::logCertificate);
        renewed.newEpoch()
                .ifPresent(epoch -> LOG.log(
                        System.Logger.Level.INFO,
                        "Received new cluster keys from {0} (epoch {1})",
                        renewed.issuer(),
                        epoch));
    }

    private static void logCertificate(String reason) {
        LOG.log(System.Logger.Level.INFO, "Issued a new certificate for this node ({0})", reason);
    }

    void renewOrLog() {
        try {
            renew();
            lastRenewalFailed = false;
        } catch (StoreException | JoinException | IOException e) {
            String message = ErrorText.of(e);
            // The CA node opens its port up to one interval after the first join, and closes it while it restarts.
            boolean mayRecover = !lastRenewalFailed && e instanceof JoinException failure && !failure.isRejection();
            lastRenewalFailed = true;
            if (mayRecover) {
                LOG.log(System.Logger.Level.DEBUG, "Certificate and key renewal will be retried: {0}", message);
            } else if (!timer.isEnding() && warnings.isNew(message)) {
                LOG.log(System.Logger.Level.WARNING, "Certificate and key renewal failed: {0}", message);
            }
        }
    }

    /** Interrupts a renewal and waits for its end, so that nothing is opened or written afterwards. */
    @Override
    public void close() {
        timer.close();
        var _ = timer.finish(GRACE);
        caPort.close();
    }

    /** The port of the local CA. It is open as soon as there is a joined node. Calls are sequential. */
    private static final class CaPort implements AutoCloseable {
        private final CertificateStore store;
        private final InstantSource clock;
        private final int port;
        private final RepeatFilter rejections = new RepeatFilter();
        private volatile @Nullable RenewalServer server;
        private volatile boolean hasFailed;

        CaPort(CertificateStore store, InstantSource clock, int port) {
            this.store = store;
            this.clock = clock;
            this.port = port;
        }

        boolean isOpen() {
            return server != null;
        }

        /** Opens the port if there are joined nodes, and uses the present names and certificate of this node. */
        void update(HostNames self) throws StoreException, JoinException {
            JoinedNodes joined = store.joinedNodes(self);
            if (hasFailed) {
                close();
            }
            RenewalServer running = server;
            if (running == null && joined.names().isEmpty()) {
                return;
            }
            Enrolment enrolment = store.enrolment(self);
            RenewalServer.Identity identity = new RenewalServer.Identity(enrolment.identity(), enrolment.rules(self));
            if (running != null) {
                running.update(identity);
                return;
            }
            server = RenewalServer.open(port, identity, joined, clock, new LoggedEvents());
            LOG.log(System.Logger.Level.INFO, "Serving key and certificate renewals on port {0,number,#}", port);
        }

        private final class LoggedEvents implements RenewalServer.Events {
            @Override
            public void onRejection(String address, String reason) {
                if (rejections.isNew(address + " " + reason)) {
                    LOG.log(System.Logger.Level.WARNING, "Rejected a request from {0}: {1}", address, reason);
                }
            }

            @Override
            public void onFailure(Exception cause) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Reopening the renewal port after an error: {0}",
                        ErrorText.of(cause));
                hasFailed = true;
            }
        }

        @Override
        public void close() {
            RenewalServer running = server;
            if (running != null) {
                running.close();
            }
            server = null;
            hasFailed = false;
        }
    }

    /** Detects repeated messages among the last 256, so that the log has each once. Any thread. */
    private static final class RepeatFilter {
        private static final int REMEMBERED = 256;

        private final Map<String, Boolean> messages = new LinkedHashMap<>() {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<String, Boolean> eldest) {
                return size() > REMEMBERED;
            }
        };

        synchronized boolean isNew(String message) {
            return messages.put(message, true) == null;
        }

        synchronized void reset() {
            messages.clear();
        }
    }
}
