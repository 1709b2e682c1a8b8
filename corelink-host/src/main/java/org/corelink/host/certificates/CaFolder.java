package org.corelink.host.certificates;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.corelink.host.certificates.CertificateAuthority.Validity;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.shared.Impure;
import org.corelink.shared.files.ErrorText;
import org.jspecify.annotations.Nullable;

/** The folder {@code ca}: certificate and key of the cluster's CA. Under the lock of the store. */
@Impure
final class CaFolder {
    private static final String CERTIFICATE = "ca.crt";
    private static final String KEY = "ca.key";
    private static final String LEGACY_CERTIFICATE = "ca.pem";

    /** The certificate before the last renewal, which browsers may still have. */
    private static final String FORMER = "former.crt";

    private static final String ADVICE =
            "Restore the CA from a backup, or move the directory aside. CoreLink will then create a new CA, which"
                    + " you'll need to install in every browser. In a cluster, run 'corelink setup --new-ca' with the"
                    + " names of all nodes instead.";

    private final Path folder;
    private final GuardedFiles files;

    CaFolder(Path folder, GuardedFiles files) {
        this.folder = folder;
        this.files = files;
    }

    boolean exists() {
        return Files.exists(folder, LinkOption.NOFOLLOW_LINKS) && !hasOnlyLegacyCa(folder);
    }

    /** Whether only 0.01.x has used this directory. Its CA isn't taken over, because it could certify any site on the internet. */
    static boolean hasOnlyLegacyCa(Path directory) {
        return Stream.of(LEGACY_CERTIFICATE, "ca-key.pem")
                        .map(directory::resolve)
                        .anyMatch(Files::exists)
                && Stream.of(CERTIFICATE, "ca-history.crt")
                        .map(directory::resolve)
                        .allMatch(Files::notExists);
    }

    CaCertificate certificate(KeyedCertificate ca) {
        return new CaCertificate(certificateFile(), ca.certificate());
    }

    private Path certificateFile() {
        return folder.resolve(CERTIFICATE);
    }

    void save(KeyedCertificate ca) throws IOException, GeneralSecurityException {
        if (hasOnlyLegacyCa(folder)) {
            files.makePrivate(folder);
            // The certificate comes last, because it marks the CA as complete.
            files.replace(folder.resolve(KEY), Pem.ofKey(ca.key()));
            replaceCertificate(ca);
            return;
        }
        files.publish(folder, Map.of(CERTIFICATE, Pem.ofCertificates(ca.chain()), KEY, Pem.ofKey(ca.key())));
    }

    KeyedCertificate load(Instant now) throws StoreException {
        KeyedCertificate ca = read();
        Instant end = ca.certificate().getNotAfter().toInstant();
        if (now.isAfter(end)) {
            throw StoreException.unusable(
                    certificateFile(), "it expired at " + end, "To renew it, run: corelink regen-cert", null);
        }
        return ca;
    }

    private KeyedCertificate read() throws StoreException {
        files.requirePrivate(folder);
        List<X509Certificate> certificates = parse(certificateFile());
        if (certificates.size() != 1 || certificates.getFirst().getBasicConstraints() < 0) {
            throw StoreException.unusable(
                    certificateFile(), "it must contain exactly one CA certificate", ADVICE, null);
        }
        KeyedCertificate ca = Pem.withKey(certificates, folder.resolve(KEY), files, ADVICE);
        constraints(ca);
        return ca;
    }

    /** Issues a new certificate for the same key, if the present one expires soon or has expired. */
    void renewIfDue(CertificateAuthority authority, Instant now)
            throws StoreException, IOException, GeneralSecurityException {
        KeyedCertificate ca = read();
        Instant end = ca.certificate().getNotAfter().toInstant();
        if (now.isAfter(end.minus(Validity.CA_RENEWAL))) {
            files.replace(folder.resolve(FORMER), Pem.ofCertificates(ca.chain()));
            files.replace(
                    certificateFile(),
                    Pem.ofCertificates(authority.renew(ca, now).chain()));
        }
    }

    CaHistoryStore history() {
        return new CaHistoryStore(folder, files);
    }

    /** Adds the present certificate to the history, with any earlier ones that a release without a history has left behind. */
    void updateHistory(X509Certificate ca, NodeFolder node)
            throws StoreException, IOException, GeneralSecurityException {
        if (history().contains(ca)) {
            return;
        }
        List<X509Certificate> versions = new ArrayList<>();
        if (Files.exists(folder.resolve(FORMER))) {
            versions.addAll(parse(folder.resolve(FORMER)));
        }
        versions.addAll(node.caCopies());
        versions.add(ca);
        history().add(ca, versions);
    }

    /** Replaces the certificate by another one for the same key. */
    void replaceCertificate(KeyedCertificate ca) throws IOException, GeneralSecurityException {
        files.replace(certificateFile(), Pem.ofCertificates(ca.chain()));
    }

    /** A reminder to install a certificate that replaces an earlier one; null if there is no need. */
    @Nullable
    String reminder(X509Certificate ca, Instant now) throws StoreException {
        Path legacy = folder.resolve(LEGACY_CERTIFICATE);
        if (Files.exists(legacy) && now.isBefore(ca.getNotBefore().toInstant().plus(Validity.REMINDER))) {
            return "The CA of CoreLink 0.01 (" + legacy
                    + ") is unchanged, but no longer used. Browsers need the new CA certificate. To install it, run:"
                    + " corelink get-ca";
        }
        Path former = folder.resolve(FORMER);
        if (!Files.exists(former)) {
            return null;
        }
        Instant end = parse(former).getFirst().getNotAfter().toInstant();
        boolean isNear = now.isAfter(end.minus(Validity.REMINDER)) && now.isBefore(end.plus(Validity.REMINDER));
        return isNear
                ? "The CA certificate was renewed. Browsers that only have the old one will trust CoreLink until " + end
                        + ". To install the new one, run: corelink get-ca"
                : null;
    }

    NameConstraints constraints(KeyedCertificate ca) throws StoreException {
        try {
            return NameConstraints.of(ca.certificate());
        } catch (IllegalArgumentException e) {
            throw StoreException.unusable(
                    certificateFile(), "its name constraints are invalid (" + ErrorText.of(e) + ")", ADVICE, e);
        }
    }

    private List<X509Certificate> parse(Path file) throws StoreException {
        return Pem.certificates(file, files.readPublic(file), ADVICE);
    }
}
