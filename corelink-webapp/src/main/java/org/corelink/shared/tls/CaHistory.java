package org.corelink.shared.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import org.corelink.shared.Impure;
import org.corelink.shared.RegularFile;

/**
 * The file with all versions of a CA's certificate, oldest first. A join or a renewal creates a new version for the same key, and users may
 * have saved the fingerprint of any of them.
 */
@Impure
public record CaHistory(Path file) {
    public static final String FILE = "ca-history.crt";

    /** About 500 versions of the largest size, or several thousand usual ones. */
    private static final int MAX_BYTES = 16 << 20;

    /** The file's content; empty if it doesn't exist. */
    public String text() throws IOException {
        return Files.exists(file) ? new String(RegularFile.read(file, MAX_BYTES), StandardCharsets.ISO_8859_1) : "";
    }

    /** The versions that have the key of {@code ca}. */
    public List<X509Certificate> versionsOf(X509Certificate ca) throws IOException, CertificateException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(text().getBytes(StandardCharsets.ISO_8859_1)))
                .stream()
                .map(X509Certificate.class::cast)
                .filter(version -> version.getPublicKey().equals(ca.getPublicKey()))
                .distinct()
                .toList();
    }
}
