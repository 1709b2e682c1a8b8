package org.corelink.feature.alert;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.feature.alert.notify.AlertDispatcher;
import org.corelink.feature.alert.notify.RecordFile;
import org.corelink.feature.alert.rule.AlertSubject;
import org.corelink.node.alert.AlertCopy;
import org.corelink.node.alert.AlertReading;
import org.jspecify.annotations.Nullable;

/** Stores alerts and records for the next start, and publishes new records. For one thread. */
final class AlertPublisher {
    /** The alerts that hold are stored once in this time. */
    private static final long STORE = Duration.ofMinutes(1).toNanos();

    /** The age of the file shows how long the console was off, also after a crash. */
    private static final long REFRESH = Duration.ofMinutes(10).toNanos();

    private static final long CERTIFICATE = Duration.ofMinutes(10).toNanos();

    private final AlertDispatcher dispatcher;
    private final RecordFile file;
    private final AlertService.Options options;
    private final Runnable publish;
    private volatile OwnCertificate certificate;
    private long certificateNanos;
    private int storedChanges;
    private long storedNanos;
    private Set<AlertSubject> storedActive = Set.of();
    private int publishedChanges;
    private volatile boolean isRead = true;
    private volatile AlertReading reading = AlertReading.NONE;

    /** @param publish makes this node publish {@link #reading} soon */
    AlertPublisher(
            AlertDispatcher dispatcher, RecordFile file, AlertService.Options options, Runnable publish, Moment now) {
        this.dispatcher = dispatcher;
        this.file = file;
        this.options = options;
        this.publish = publish;
        certificate = new OwnCertificate(null, options.address());
        certificateNanos = now.nanos() - CERTIFICATE;
        storedChanges = dispatcher.changes();
        storedNanos = now.nanos();
    }

    /** What this node publishes. Any thread. */
    AlertReading reading() {
        isRead = true;
        return reading;
    }

    /** Address of the console with a name that its certificate has. Any thread. */
    String address() {
        return certificate.address();
    }

    /**
     * Stores what has changed. Publishes new records at once, and the others in turns.
     *
     * @param copy of the file of alerts; null if there is none, or the console has just started
     * @param hasFile whether there is a valid file
     */
    void look(@Nullable AlertCopy copy, boolean hasFile, Moment now) {
        if (now.nanos() - certificateNanos >= CERTIFICATE) {
            certificateNanos = now.nanos();
            certificate = OwnCertificate.read(
                    options.certificate(), options.site(), options.node(), options.address(), now.time());
        }
        long age = now.nanos() - storedNanos;
        if ((hasFile && dispatcher.changes() != storedChanges)
                || (age > STORE && !dispatcher.active().equals(storedActive))
                || (age > REFRESH && !storedActive.isEmpty())) {
            store(now);
        }
        int changes = dispatcher.records().changes();
        boolean isChanged = changes != publishedChanges;
        if (isChanged || isRead) {
            reading = new AlertReading(
                    certificate.end(), copy, hasFile ? dispatcher.records().toPublish(now) : List.of());
            isRead = false;
            publishedChanges = changes;
        }
        if (isChanged && hasFile) {
            publish.run();
        }
    }

    void store(Moment now) {
        file.save(dispatcher.content());
        storedNanos = now.nanos();
        storedChanges = dispatcher.changes();
        storedActive = dispatcher.active();
    }

    /** Stores the alerts that hold now, if the file has others. */
    void close(Moment now) {
        if (!dispatcher.active().equals(storedActive)) {
            store(now);
        }
    }
}
