package org.corelink.shared.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.tomcat.util.net.jsse.PEMFile;
import org.corelink.shared.Impure;
import org.corelink.shared.RegularFile;
import org.corelink.shared.StartException;
import org.corelink.shared.text.ShellWord;
import org.corelink.shared.text.TypedText;

/**
 * The certificate of a site for browsers, from a CA that they trust already.
 *
 * @param key EC or RSA
 * @param chain the certificate of the key, followed by those of its CAs
 */
@Impure
public record SiteCertificate(PrivateKey key, List<X509Certificate> chain) {
    /** The name of the certificate for connections to an IP address. No host can have this name. */
    public static final String FOR_ADDRESSES = "address.invalid";

    /** The file in a joined node's directory with the certificate and key for its short name. */
    public static final String SHORT_NAME_FILE = "short-name.pem";

    private static final Integer DNS_NAME = 2;
    private static final Integer IP_ADDRESS = 7;
    private static final int MAX_BYTES = 1024 * 1024;

    /** Of PKCS #8, and of the older formats of openssl. */
    private static final Pattern ENCRYPTED = Pattern.compile("(?m)^(-----BEGIN ENCRYPTED |Proc-Type: .*ENCRYPTED)");

    public SiteCertificate {
        chain = List.copyOf(chain);
    }

    /**
     * Where an administrator has them.
     *
     * @param certificate PEM file with the certificate and those of its CAs
     * @param privateKey PEM file: PKCS #8, PKCS #1 or SEC 1
     */
    public record PemFiles(Path certificate, Path privateKey) {
        /** Makes the paths absolute. */
        public PemFiles {
            certificate = certificate.toAbsolutePath();
            privateKey = privateKey.toAbsolutePath();
        }
    }

    /**
     * Reads both files. The certificates can be in any order, and other text around them is ignored.
     *
     * @throws StartException if they cannot be used; the message states the cause and the next step
     */
    public static SiteCertificate read(PemFiles files) throws StartException {
        List<X509Certificate> certificates = parse(files.certificate()).getCertificates();
        if (certificates.isEmpty()) {
            String program = text(files.certificate()).contains("BEGIN PKCS7") ? "pkcs7 -print_certs" : "x509";
            throw new StartException(files.certificate()
                    + " doesn't contain a complete PEM certificate (BEGIN CERTIFICATE). To convert it, run: openssl "
                    + program + " -in " + ShellWord.of(files.certificate()) + " -out certificate.pem");
        }
        PrivateKey key = parse(files.privateKey()).getPrivateKey();
        if (key == null) {
            throw new StartException(files.privateKey()
                    + " doesn't contain a complete PEM private key (BEGIN PRIVATE KEY). To convert it, run: openssl"
                    + " pkey -in "
                    + ShellWord.of(files.privateKey()) + " -out key.pem");
        }
        SiteCertificate site = new SiteCertificate(key, chain(key, certificates, files));
        if (site.servedNames().isEmpty()) {
            throw new StartException(files.certificate()
                    + " has no DNS name or IP address, so browsers will reject it. Request a certificate with"
                    + " this node's host name as a subjectAltName.");
        }
        return site;
    }

    private static PEMFile parse(Path file) throws StartException {
        String text = text(file);
        if (ENCRYPTED.matcher(text).find()) {
            throw new StartException("The private key in " + file
                    + " is protected by a passphrase, which a service can't enter. To remove the passphrase, run:"
                    + " openssl pkey -in "
                    + ShellWord.of(file) + " -out key.pem");
        }
        try {
            byte[] ascii = complete(text).getBytes(StandardCharsets.US_ASCII);
            return new PEMFile(file.toString(), new ByteArrayInputStream(ascii), null, null);
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            // Invalid Base64 and invalid ASN.1 are unchecked exceptions.
            throw new StartException(
                    file + " is corrupt, or its key is neither RSA nor EC (" + e.getMessage() + "). Copy it again.", e);
        }
    }

    /** Without a last part that has no end, which Tomcat refuses with all others. */
    private static String complete(String text) {
        int last = text.lastIndexOf("-----BEGIN ");
        return last >= 0 && text.indexOf("-----END ", last) < 0 ? text.substring(0, last) : text;
    }

    private static String text(Path file) throws StartException {
        try {
            if (Files.size(file) > MAX_BYTES) {
                throw new StartException(file + " is too large to be a certificate or key. Check the path.");
            }
            return TypedText.decode(RegularFile.read(file, MAX_BYTES))
                    .lines()
                    .map(String::strip)
                    .collect(Collectors.joining("\n"));
        } catch (NoSuchFileException e) {
            throw new StartException(file + " doesn't exist. Check the path.", e);
        } catch (AccessDeniedException e) {
            throw new StartException(
                    System.getProperty("user.name") + " can't read " + file
                            + ". Start CoreLink with sudo, or copy the certificate and key to a directory that this"
                            + " user can read.",
                    e);
        } catch (IOException e) {
            throw new StartException("Can't read " + file + " (" + e.getMessage() + "). Check the path.", e);
        }
    }

    private static List<X509Certificate> chain(PrivateKey key, List<X509Certificate> certificates, PemFiles files)
            throws StartException {
        List<X509Certificate> chain = new ArrayList<>();
        // Some people add a renewed certificate to the file of the former one.
        Optional<X509Certificate> next = certificates.stream()
                .filter(each -> isOf(key, each))
                .max(Comparator.comparing(X509Certificate::getNotAfter));
        if (next.isEmpty()) {
            throw new StartException("The private key in " + files.privateKey() + " doesn't match the certificate in "
                    + files.certificate() + ". Use the key that the certificate was requested with.");
        }
        while (next.isPresent()) {
            X509Certificate last = next.get();
            chain.add(last);
            next = certificates.stream()
                    .filter(each -> !chain.contains(each)
                            && each.getSubjectX500Principal().equals(last.getIssuerX500Principal()))
                    .findFirst();
        }
        return chain;
    }

    private static boolean isOf(PrivateKey key, X509Certificate certificate) {
        try {
            return PairedKeys.isPair(key, certificate.getPublicKey());
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** The DNS names for which it is valid, in lower case. */
    public Set<String> names() {
        return namesOf(chain.getFirst());
    }

    /** The IP addresses for which it is valid. */
    public Set<String> addresses() {
        return addressesOf(chain.getFirst());
    }

    /** The names under which it is kept for connections: {@link #FOR_ADDRESSES} stands for its IP addresses. */
    public Set<String> servedNames() {
        Set<String> served = new HashSet<>(names());
        if (!addresses().isEmpty()) {
            served.add(FOR_ADDRESSES);
        }
        return served;
    }

    /** Its DNS names in lower case, in their order. */
    public static Set<String> namesOf(X509Certificate certificate) {
        return alternatives(certificate, DNS_NAME);
    }

    /** Its IP addresses, in their order. */
    public static Set<String> addressesOf(X509Certificate certificate) {
        return alternatives(certificate, IP_ADDRESS);
    }

    private static Set<String> alternatives(X509Certificate certificate, Integer type) {
        try {
            Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
            return (alternatives == null ? List.<List<?>>of() : alternatives)
                    .stream()
                            .filter(alternative -> type.equals(alternative.getFirst()))
                            .map(alternative -> alternative.get(1).toString().toLowerCase(Locale.ROOT))
                            .collect(Collectors.toCollection(LinkedHashSet::new));
        } catch (CertificateParsingException e) {
            return Set.of();
        }
    }

    /** Whether browsers accept it for a name in lower case. */
    public boolean covers(String name) {
        return covers(names(), name);
    }

    /** Whether one of {@code names} is {@code name}, or stands for it, as {@code *.example.org} does for {@code ws1.example.org}. */
    public static boolean covers(Set<String> names, String name) {
        int dot = name.indexOf('.');
        return names.contains(name) || (dot > 0 && names.contains("*" + name.substring(dot)));
    }

    public Instant end() {
        return chain.getFirst().getNotAfter().toInstant();
    }

    /** Without the key. */
    @Override
    public String toString() {
        return "SiteCertificate" + names();
    }
}
