package org.corelink.server.tomcat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.feature.admin.ConnectorControl;
import org.corelink.server.config.ServerConfig;
import org.corelink.shared.TaskThread;
import org.corelink.shared.tls.CaHistory;
import org.corelink.shared.tls.SiteCertificate;

/** Uses renewed certificates for new connections. A renewal replaces the certificate and the key separately. */
public final class CertificateWatch implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(CertificateWatch.class.getName());
    private static final Duration PAUSE = Duration.ofSeconds(5);

    private final List<Path> files;
    private final TaskThread thread = new TaskThread("certificate-watch");
    private String used;
    private String last;

    /** A watch of the present files, which are read afterwards. */
    public CertificateWatch(ServerConfig config) {
        files = Stream.concat(
                        Stream.of(
                                config.certificate(),
                                config.privateKey(),
                                NodeTls.nodeFile(config, SiteCertificate.SHORT_NAME_FILE),
                                NodeTls.nodeFile(config, CaHistory.FILE)),
                        config.settings().access().certificate().stream()
                                .flatMap(site -> Stream.of(site.certificate(), site.privateKey())))
                .toList();
        used = state();
        last = used;
    }

    public void start(ConnectorControl connector) {
        thread.repeat("Checking for new certificates", PAUSE, () -> look(connector));
    }

    /** Reloads the files once they have changed, and do not change any more. */
    private void look(ConnectorControl connector) {
        String state = state();
        boolean isComplete = state.equals(last);
        last = state;
        if (state.equals(used) || !isComplete) {
            return;
        }
        used = state;
        try {
            connector.reloadTls();
            LOG.log(
                    System.Logger.Level.INFO,
                    "Now using the TLS certificates {0}",
                    files.stream().filter(Files::exists).toList());
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Can''t use the renewed certificate, so the previous one is still in use: {0}",
                    e.getMessage());
        }
    }

    private String state() {
        return files.stream().map(CertificateWatch::state).collect(Collectors.joining("\n"));
    }

    private static String state(Path file) {
        try {
            Path real = file.toRealPath();
            return real + " " + Files.getLastModifiedTime(real) + " " + Files.size(real);
        } catch (IOException e) {
            return file + " is missing";
        }
    }

    @Override
    public void close() {
        thread.close();
    }
}
