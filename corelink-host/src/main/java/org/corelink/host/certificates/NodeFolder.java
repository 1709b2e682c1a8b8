package org.corelink.host.certificates;

import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.corelink.host.certificates.CaCertificate.CaHash;
import org.corelink.host.certificates.CertificateAuthority.Validity;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.shared.Impure;
import org.corelink.shared.files.ErrorText;
import org.corelink.shared.tls.CaTrust.PemCertificate;
import org.corelink.shared.tls.SiteCertificate;
import org.jspecify.annotations.Nullable;

/**
 * The folder of a node. Certificate and key change together: each pair has its own folder, and the link {@code current}
 * points to the newest. Under the lock of the store.
 */
@Impure
final class NodeFolder {
    private static final String CERTIFICATE = "node.crt";
    private static final String KEY = "node.key";

    /** A copy of the CA certificate, because a container sees this folder but not that of the CA. */
    private static final String CA = "ca.crt";

    /** Name of the node whose CA has issued the certificate, if this is not the local CA. */
    private static final String ISSUER = "issuer";

    /**
     * Address of that CA; beside the pairs, since it applies to all of them. The modification time of the file is that of the
     * last response.
     */
    private static final String CA_SERVER = "ca-server";

    /** Has the CA's hash while a join writes its files. */
    private static final String JOINING = "joining";

    private static final System.Logger LOG = System.getLogger(NodeFolder.class.getName());
    private static final String CURRENT = "current";
    private static final String ADVICE = "To create a new certificate, run: corelink regen-cert";
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Path folder;
    private final GuardedFiles files;

    NodeFolder(Path folder, GuardedFiles files) {
        this.folder = folder;
        this.files = files;
    }

    /** The certificate file in the present folder, which remains complete while a newer pair is written. */
    Path certificate() throws IOException {
        return current().toRealPath().resolve(CERTIFICATE);
    }

    Path key() throws IOException {
        return current().toRealPath().resolve(KEY);
    }

    /** The copy of the CA certificate beside the newest pair. */
    Path caCertificate() {
        return current().resolve(CA);
    }

    /** The link to the newest pair. */
    Path current() {
        return folder.resolve(CURRENT);
    }

    /** Why a new certificate is due; null if it is not. */
    @Nullable
    String reasonToIssue(KeyedCertificate ca, CertificateNames names, Instant now) throws StoreException, IOException {
        if (!Files.exists(current(), LinkOption.NOFOLLOW_LINKS)) {
            return "first start";
        }
        KeyedCertificate present = read();
        if (CertificateValidation.isRenewal(present.chain().getLast(), ca.certificate())) {
            return "the CA certificate was renewed";
        }
        requireIssuedBy(ca.certificate(), present);
        String reason = reasonToIssue(present.certificate(), names, now);
        if (reason == null && !Files.exists(caCertificate())) {
            return "the previous one has no copy of the CA certificate";
        }
        return reason;
    }

    /** Empty if there is none, or it's damaged, which must not prevent its replacement. */
    Optional<X509Certificate> presentCertificate() {
        try {
            return Optional.of(PemCertificate.read(certificate()));
        } catch (IOException | CertificateException e) {
            LOG.log(System.Logger.Level.DEBUG, "No usable certificate in " + folder, e);
            return Optional.empty();
        }
    }

    /** A container's certificate is always replaced by one that lasts as long, whichever command does so. */
    Duration nextLifetime() {
        return presentCertificate()
                        .filter(found -> found.getNotBefore()
                                .toInstant()
                                .plus(Validity.UNATTENDED)
                                .isBefore(found.getNotAfter().toInstant()))
                        .isPresent()
                ? Validity.CONTAINER
                : Validity.NODE;
    }

    /** Why {@code certificate} must be replaced; null if it need not. */
    static @Nullable String reasonToIssue(X509Certificate certificate, CertificateNames names, Instant now) {
        Instant notBefore = certificate.getNotBefore().toInstant();
        Instant notAfter = certificate.getNotAfter().toInstant();
        if (Validity.isRenewalDue(notBefore, notAfter, now)) {
            return "the previous one expires at " + notAfter;
        }
        Set<String> missing = new TreeSet<>(names.names());
        missing.removeAll(CertificateNames.namesOf(certificate));
        return missing.isEmpty() ? null : "new names or addresses: " + String.join(", ", missing);
    }

    /** Stores a pair that the local CA has issued. */
    void save(KeyedCertificate node, Instant now) throws IOException, GeneralSecurityException {
        save(node, now, Map.of());
    }

    /**
     * Stores a pair that the CA of the node {@code issuer} has issued. The local CA remains, because browsers may trust
     * it.
     */
    void saveJoined(String issuer, KeyedCertificate node, Instant now)
            throws StoreException, IOException, GeneralSecurityException {
        rememberCaCopies(node.chain().getLast());
        save(node, now, Map.of(ISSUER, URLEncoder.encode(issuer, StandardCharsets.UTF_8) + "\n"));
    }

    CaHistoryStore history() {
        return new CaHistoryStore(folder, files);
    }

    /** Keeps a joined node's copies of earlier CA certificates. The present one is only added with the CA node's complete history. */
    void rememberCaCopies(X509Certificate ca) throws StoreException, IOException, GeneralSecurityException {
        history().add(ca, caCopies().stream().filter(copy -> !copy.equals(ca)).toList());
    }

    /** The CA certificates of the present and the previous pair. A damaged one must not prevent the pair's replacement. */
    List<X509Certificate> caCopies() throws IOException {
        List<X509Certificate> copies = new ArrayList<>();
        for (Path pair : Files.isDirectory(folder) ? entries() : List.<Path>of()) {
            try {
                if (Files.isRegularFile(pair.resolve(CA))) {
                    copies.add(PemCertificate.read(pair.resolve(CA)));
                }
            } catch (CertificateException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Skipping the corrupt file {0}: {1}",
                        pair.resolve(CA),
                        ErrorText.of(e));
            }
        }
        return copies;
    }

    /** Stores the certificate for a joined node's short name. It shares a file with its key, so both change together. */
    void saveShortName(KeyedCertificate pair) throws IOException, GeneralSecurityException {
        files.createFolder(folder);
        files.update(
                folder.resolve(SiteCertificate.SHORT_NAME_FILE),
                Pem.ofCertificates(pair.chain()) + Pem.ofKey(pair.key()));
    }

    /** The certificate for the short name, if {@code ca} has issued one. */
    Optional<X509Certificate> shortNameCertificate(X509Certificate ca) throws StoreException {
        Path file = folder.resolve(SiteCertificate.SHORT_NAME_FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(PemCertificate.parse(files.readSecret(file).getBytes(StandardCharsets.ISO_8859_1)))
                    .filter(found -> found.getIssuerX500Principal().equals(ca.getSubjectX500Principal()));
        } catch (CertificateException e) {
            throw StoreException.unusable(
                    file, "it's truncated or corrupt", "Delete it, and CoreLink will request a new one.", e);
        }
    }

    void beginJoin(CaHash ca) throws IOException {
        files.createFolder(folder);
        files.replace(folder.resolve(JOINING), ca + "\n");
    }

    boolean isJoining(CaHash ca) throws StoreException {
        Path file = folder.resolve(JOINING);
        return Files.exists(file) && files.readPublic(file).strip().equals(ca.toString());
    }

    void finishJoin() throws IOException {
        Files.deleteIfExists(folder.resolve(JOINING));
    }

    /** The node whose CA has issued the certificate; empty if it is the local CA, or there is no certificate. */
    Optional<String> issuer() throws StoreException {
        Path file = current().resolve(ISSUER);
        return Files.exists(file)
                ? Optional.of(URLDecoder.decode(files.readPublic(file).strip(), StandardCharsets.UTF_8))
                : Optional.empty();
    }

    /** The address of the CA that this node has joined; empty if it is unknown. */
    Optional<String> caServer() throws StoreException {
        Path file = folder.resolve(CA_SERVER);
        return Files.exists(file) ? Optional.of(files.readPublic(file).strip()) : Optional.empty();
    }

    /** When this node has received keys from that CA last; empty if it never has. */
    Optional<Instant> lastCaResponse() throws IOException {
        Path file = folder.resolve(CA_SERVER);
        return Files.exists(file) ? Optional.of(Files.getLastModifiedTime(file).toInstant()) : Optional.empty();
    }

    /** Stores the address of that CA, which has answered just now. */
    void recordCaResponse(String address, Instant now) throws StoreException, IOException {
        if (!caServer().equals(Optional.of(address))) {
            saveCaServer(address);
        }
        Files.setLastModifiedTime(folder.resolve(CA_SERVER), FileTime.from(now));
    }

    /** Removes what only a joined node has, beside its pair. */
    void leaveCa() throws IOException {
        Files.deleteIfExists(folder.resolve(CA_SERVER));
        Files.deleteIfExists(folder.resolve(SiteCertificate.SHORT_NAME_FILE));
        finishJoin();
    }

    void saveCaServer(String address) throws IOException {
        files.createFolder(folder);
        files.replace(folder.resolve(CA_SERVER), address + "\n");
    }

    private void save(KeyedCertificate node, Instant now, Map<String, String> more)
            throws IOException, GeneralSecurityException {
        files.createFolder(folder);
        // Two pairs can differ in the CA certificate alone.
        String version = STAMP.format(now) + "-"
                + HexFormat.of().toHexDigits(node.chain().hashCode());
        @Nullable Path before = currentOrNull();
        Map<String, String> pair = new HashMap<>(more);
        pair.put(CERTIFICATE, Pem.ofCertificates(node.chain()));
        pair.put(KEY, Pem.ofKey(node.key()));
        pair.put(CA, Pem.ofCertificates(List.of(node.chain().getLast())));
        files.publish(folder.resolve(version), pair);
        files.relink(current(), version);
        for (Path old : entries()) {
            String name = old.getFileName().toString();
            if (Files.isDirectory(old, LinkOption.NOFOLLOW_LINKS) && !name.equals(version) && !old.equals(before)) {
                files.deleteTree(old);
            }
        }
    }

    /** The present pair, issued by {@code ca}. */
    KeyedCertificate load(KeyedCertificate ca) throws StoreException, IOException {
        KeyedCertificate node = read();
        requireIssuedBy(ca.certificate(), node);
        return node;
    }

    /** The present pair with the certificate of the remote CA that has issued it. */
    KeyedCertificate loadJoined() throws StoreException, IOException {
        KeyedCertificate node = read();
        requireIssuedBy(node.chain().getLast(), node);
        return node;
    }

    private void requireIssuedBy(X509Certificate ca, KeyedCertificate node) throws StoreException, IOException {
        try {
            node.certificate().verify(ca.getPublicKey());
        } catch (GeneralSecurityException e) {
            throw StoreException.unusable(certificate(), "it was issued by another CA", advice(), e);
        }
        if (node.chain().size() != 2 || !node.chain().getLast().equals(ca)) {
            throw StoreException.unusable(certificate(), "it doesn't include the CA certificate", advice(), null);
        }
    }

    /** The next step if the pair cannot be used. */
    private String advice() throws StoreException {
        return issuer().isPresent()
                ? "To rejoin, run 'corelink invite' on " + issuer().get() + " and paste its join command here."
                : ADVICE;
    }

    private KeyedCertificate read() throws StoreException, IOException {
        Path present = currentOrNull();
        if (present == null) {
            throw StoreException.unusable(current(), "it's a broken symlink", advice(), null);
        }
        files.requirePrivate(present);
        Path file = present.resolve(CERTIFICATE);
        List<X509Certificate> chain = Pem.certificates(file, files.readPublic(file), advice());
        return Pem.withKey(chain, present.resolve(KEY), files, advice());
    }

    private @Nullable Path currentOrNull() throws IOException {
        return Files.exists(current()) ? current().toRealPath() : null;
    }

    private List<Path> entries() throws IOException {
        try (Stream<Path> entries = Files.list(folder.toRealPath())) {
            return entries.toList();
        }
    }
}
