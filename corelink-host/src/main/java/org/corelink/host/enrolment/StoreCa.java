package org.corelink.host.enrolment;

import java.io.IOException;
import java.net.BindException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.corelink.feature.admin.nodes.ClusterCa;
import org.corelink.feature.admin.nodes.Installation;
import org.corelink.gossip.Mode;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.GroupKeyStore;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.enrolment.InviteServer.Outcome;
import org.corelink.shared.Impure;
import org.corelink.shared.files.ErrorText;

/** Gives the server of {@code corelink serve} the CA in its data directory. */
@Impure
public final class StoreCa implements ClusterCa {
    private final CertificateStore store;
    private final HostNames names;
    private final RenewalAgent.Addresses addresses;
    private final InstantSource clock;
    private final Setup setup;
    private volatile Optional<OpenInvitation> latest = Optional.empty();

    /**
     * How this node is set up.
     *
     * @param invitePort for invitations
     * @param caPort for renewals
     */
    public record Setup(int invitePort, int caPort, Installation installation) {}

    public StoreCa(
            CertificateStore store,
            HostNames names,
            RenewalAgent.Addresses addresses,
            InstantSource clock,
            Setup setup) {
        this.store = store;
        this.names = names;
        this.addresses = addresses;
        this.clock = clock;
        this.setup = setup;
    }

    @Override
    public Evicted evict(String node) throws RefusedEvictionException {
        Optional<OpenInvitation> known = latest;
        Evicted evicted = new StoreEviction(store, names).evict(node);
        // It has stopped admitting nodes already, because the keys were replaced.
        known.ifPresent(OpenInvitation::close);
        return evicted;
    }

    @Override
    public Optional<String> whyUnavailable() {
        return Optional.empty();
    }

    @Override
    public Installation installation() {
        return setup.installation();
    }

    @Override
    public OpenInvitation invite(int uses, Duration ttl, JoinListener listener) throws InviteException {
        try {
            HostNames present = names.attachedTo(addresses.read());
            store.enrolment(present).requireOwnCa();
            GroupKeyStore keys = store.groupKeys(present);
            if (keys.seal(null).mode() == Mode.OPEN) {
                keys.seal(Mode.MIXED);
            }
            InviteSession.Terms terms = new InviteSession.Terms(setup.invitePort(), setup.caPort(), uses, ttl);
            OpenInvitation opened =
                    Running.start(new InviteSession(store, present, terms, clock, listener::onRejected), listener);
            latest = Optional.of(opened);
            return opened;
        } catch (JoinException e) {
            throw new InviteException(e.getCause() instanceof BindException ? portTaken() : ErrorText.of(e), e);
        } catch (StoreException e) {
            throw new InviteException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new InviteException("Can't list this node's IP addresses: " + ErrorText.of(e), e);
        }
    }

    private String portTaken() {
        return "Can't create an invitation, because TCP port " + setup.invitePort()
                + " is in use. If 'corelink invite' is running on this node, use its command or stop it. Otherwise,"
                + " set another invite-port in corelink.conf and restart CoreLink.";
    }

    /** A thread reports the attempts, and closes the port when the invitation expires or is revoked. */
    private record Running(InviteSession session, Thread thread) implements OpenInvitation {
        /** More than open connections get when the port closes. */
        private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

        static Running start(InviteSession session, JoinListener listener) {
            return new Running(
                    session, Thread.ofPlatform().daemon().name("invitation").start(() -> run(session, listener)));
        }

        private static void run(InviteSession session, JoinListener listener) {
            try {
                try (session) {
                    report(session::next, listener);
                } catch (InterruptedException _) {
                    // Revoked. A node that was admitted before the port closed is still reported below.
                }
                report(session::poll, listener);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private interface Outcomes {
            Optional<Outcome> next() throws InterruptedException;
        }

        private static void report(Outcomes outcomes, JoinListener listener) throws InterruptedException {
            for (Optional<Outcome> next = outcomes.next(); next.isPresent(); next = outcomes.next()) {
                switch (next.get()) {
                    case Outcome.Joined joined -> listener.onJoined(joined.name(), joined.address());
                    case Outcome.Interrupted lost -> listener.onInterrupted(lost.name(), lost.address());
                    case Outcome.Failed failed ->
                        listener.onFailure(String.valueOf(failed.cause().getMessage()));
                }
            }
        }

        @Override
        public String command(Installation installation) {
            return session.command(installation.program());
        }

        @Override
        public List<String> endpoints() {
            return session.endpoints();
        }

        @Override
        public Instant end() {
            return session.end();
        }

        @Override
        public boolean isOpen() {
            return thread.isAlive();
        }

        @Override
        public void close() {
            thread.interrupt();
            try {
                var _ = thread.join(CLOSE_TIMEOUT);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
