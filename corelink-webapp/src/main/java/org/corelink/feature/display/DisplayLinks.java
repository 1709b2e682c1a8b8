package org.corelink.feature.display;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.corelink.auth.SignInThrottle;
import org.corelink.auth.SignedInSession;
import org.corelink.auth.access.AuditLog;
import org.corelink.auth.access.AuditLog.AuditEvent;
import org.corelink.shared.Impure;
import org.corelink.shared.files.FileErrors;
import org.corelink.shared.files.StateFile;

/** The links of wall displays, kept in a private file that contains only hashes of their keys. Any thread. */
@Impure
public final class DisplayLinks {
    public static final String NAME = "displays";

    /** Far more than a site has displays. */
    static final int MOST = 100;

    private static final System.Logger LOG = System.getLogger(DisplayLinks.class.getName());
    private static final String VERSION = "corelink-displays 1";
    private static final int MAX_BYTES = 1024 * 1024;
    private static final int KEY_BYTES = 32;

    /** An open page uses its link every few seconds. So many writes would wear the disk. */
    private static final Duration STORE_USE = Duration.ofHours(1);

    private final Path path;
    private final StateFile file;
    private final AuditLog audit;
    private final InstantSource clock;
    private final SignInThrottle throttle = new SignInThrottle();
    private final List<DisplayLink> links = new ArrayList<>();
    private Instant stored;

    /** The links of a file, which need not exist. */
    public DisplayLinks(Path path, AuditLog audit, InstantSource clock) {
        this.path = path;
        file = new StateFile(
                path, MAX_BYTES, "wall displays may need new links, which you can create on the Admin page");
        this.audit = audit;
        this.clock = clock;
        stored = clock.instant();
        load();
    }

    public sealed interface Visit {
        /** The page of its link. */
        record Admitted(DisplayLink link) implements Visit {}

        /** The link has expired, was revoked, or never existed. */
        record Refused() implements Visit {}

        /** Too many wrong keys came from this address. */
        record TooMany(Duration retryAfter) implements Visit {}
    }

    /**
     * A display requests its page or an update.
     *
     * @param address of the display, numeric
     * @param isNew whether this browser has not used the link before
     */
    public synchronized Visit visit(String key, String address, boolean isNew) {
        Instant now = clock.instant();
        Optional<DisplayLink> link = find(key);
        // Guesses from the address of a running display must not stop that display.
        if (link.isEmpty() || !link.get().address().equals(address)) {
            Duration wait = throttle.begin(address, address, System.nanoTime());
            if (wait.isPositive()) {
                return new Visit.TooMany(wait);
            }
            if (link.isEmpty()) {
                throttle.failed(address, address, System.nanoTime());
                audit.record(AuditEvent.of("display-refused", address, ""));
                return new Visit.Refused();
            }
            throttle.succeeded(address, address);
        }
        if (link.get().isOver(now)) {
            return new Visit.Refused();
        }
        if (isNew) {
            audit.record(AuditEvent.of("display-opened", address, "")
                    .with("name", link.get().name()));
        }
        return new Visit.Admitted(onUse(link.get(), now, address));
    }

    /** Whether the page of a display may stay open. */
    public synchronized boolean isValid(String key) {
        Instant now = clock.instant();
        Optional<DisplayLink> link = find(key).filter(found -> !found.isOver(now));
        link.ifPresent(found -> onUse(found, now, found.address()));
        return link.isPresent();
    }

    /** Compares with all links, so that the time does not depend on the key. */
    private Optional<DisplayLink> find(String key) {
        String hash = SignedInSession.keyOf(key);
        Optional<DisplayLink> found = Optional.empty();
        for (DisplayLink link : links) {
            if (link.isOpenedBy(hash)) {
                found = Optional.of(link);
            }
        }
        return found;
    }

    private DisplayLink onUse(DisplayLink link, Instant now, String address) {
        DisplayLink used = link.withUse(now, address);
        links.set(links.indexOf(link), used);
        if (Duration.between(stored, now).compareTo(STORE_USE) >= 0) {
            stored = now;
            file.write(text(links));
        }
        return used;
    }

    /** All links, also those that have ended. */
    public synchronized List<DisplayLink> displays() {
        return List.copyOf(links);
    }

    /**
     * Creates a link.
     *
     * @param page address of the page that it shows
     * @return its path with the key, which is stored nowhere
     */
    synchronized String createDisplay(String name, String page, Duration valid) throws RefusedDisplayException {
        Instant now = clock.instant();
        List<DisplayLink> next = new ArrayList<>(links);
        next.removeIf(link -> link.isOver(now));
        if (next.stream().anyMatch(link -> link.name().equals(name))) {
            throw new RefusedDisplayException("A display link named [" + name
                    + "] already exists. Choose another name, or revoke it with undisplay?name=" + name);
        }
        if (next.size() >= MOST) {
            throw new RefusedDisplayException(
                    "The limit of " + MOST + " display links has been reached. Revoke one first with [undisplay]");
        }
        byte[] secret = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(secret);
        String key = Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
        try {
            next.add(new DisplayLink(
                    name, SignedInSession.keyOf(key), DisplayPage.of(page), now, now.plus(valid), now, ""));
            file.replace(text(next));
        } catch (IllegalArgumentException e) {
            throw new RefusedDisplayException(e.getMessage());
        } catch (IOException e) {
            throw new RefusedDisplayException("Can't save the link in " + path + ": " + FileErrors.reason(e));
        }
        links.clear();
        links.addAll(next);
        return DisplayLink.PATH + "?key=" + key;
    }

    /** Revokes a link, which ends its open pages; returns false if there is none of that name. */
    synchronized boolean revokeDisplay(String name) throws RefusedDisplayException {
        if (!links.removeIf(link -> link.name().equals(name))) {
            return false;
        }
        try {
            file.replace(text(links));
            return true;
        } catch (IOException e) {
            throw new RefusedDisplayException(
                    "[" + name + "] is only revoked until CoreLink restarts, because " + path + " can't be written ("
                            + FileErrors.reason(e) + "). Fix that, then create or revoke any link to save the change");
        }
    }

    /** A link cannot be created or revoked. The message states the cause and the next step. */
    static final class RefusedDisplayException extends Exception {
        private static final long serialVersionUID = 1L;

        RefusedDisplayException(String message) {
            super(message);
        }
    }

    private static String text(List<DisplayLink> all) {
        return all.stream().map(link -> link.line() + "\n").collect(Collectors.joining("", VERSION + "\n", ""));
    }

    /** Damaged lines stay in the file that is set aside. */
    private void load() {
        List<String> lines = file.readOwn().stream().flatMap(String::lines).toList();
        if (lines.isEmpty()) {
            return;
        }
        int used = lines.getFirst().equals(VERSION) ? Math.min(lines.size(), MOST + 1) : 0;
        boolean isComplete = used == lines.size();
        for (String line : lines.subList(Math.min(1, used), used)) {
            try {
                links.add(DisplayLink.parse(line));
            } catch (IllegalArgumentException e) {
                LOG.log(System.Logger.Level.DEBUG, "Skipping a corrupt display link", e);
                isComplete = false;
            }
        }
        if (!isComplete) {
            file.setAside("it has corrupt lines or more than " + MOST + " links");
            file.write(text(links));
        }
    }
}
