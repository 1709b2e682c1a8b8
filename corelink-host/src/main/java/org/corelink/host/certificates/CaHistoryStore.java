package org.corelink.host.certificates;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.shared.Impure;
import org.corelink.shared.files.ErrorText;
import org.corelink.shared.tls.CaHistory;

/** Writes the {@link CaHistory} of a directory. Under the lock of the store. */
@Impure
final class CaHistoryStore {
    private final CaHistory history;
    private final GuardedFiles files;

    CaHistoryStore(Path directory, GuardedFiles files) {
        this.history = new CaHistory(directory.resolve(CaHistory.FILE));
        this.files = files;
    }

    /** Compares text, because this is asked at every renewal check. */
    boolean contains(X509Certificate version) throws IOException, GeneralSecurityException {
        return history.text().contains(Pem.ofCertificates(List.of(version)));
    }

    List<X509Certificate> versionsOf(X509Certificate ca) throws StoreException, IOException {
        try {
            return history.versionsOf(ca);
        } catch (CertificateException e) {
            throw StoreException.unusable(
                    history.file(),
                    "it's truncated or corrupt (" + ErrorText.of(e) + ")",
                    "Restore it from a backup or from another node. If you delete it instead, earlier CA fingerprints"
                            + " may stop working.",
                    e);
        }
    }

    /** Adds those of the candidates that are versions of {@code ca}. */
    void add(X509Certificate ca, List<X509Certificate> candidates)
            throws StoreException, IOException, GeneralSecurityException {
        List<X509Certificate> known = versionsOf(ca);
        List<X509Certificate> added = candidates.stream()
                .distinct()
                .filter(each -> !known.contains(each) && (each.equals(ca) || CertificateValidation.isRenewal(ca, each)))
                .toList();
        if (!added.isEmpty()) {
            files.replace(
                    history.file(),
                    Pem.ofCertificates(Stream.concat(known.stream(), added.stream())
                            .sorted(Comparator.comparingInt(each ->
                                    NameConstraints.of(each).shortNames().size()))
                            .toList()));
        }
    }

    void copyFrom(CaHistoryStore source) throws IOException {
        files.update(history.file(), source.history.text());
    }
}
