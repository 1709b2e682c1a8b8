package org.corelink.server;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.cert.CertificateFactory;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;
import org.corelink.shared.tls.SiteCertificate.PemFiles;

/**
 * A self-signed certificate for tests of the server.
 *
 * @param certificate PEM file
 * @param privateKey PEM file
 */
public record TestCertificate(Path certificate, Path privateKey) {
    /** Makes one for localhost in {@code folder}. */
    public static TestCertificate in(Path folder) throws IOException {
        return in(folder, "127.0.0.1");
    }

    /** The same for another IPv4 address than that of the loopback interface. */
    public static TestCertificate in(Path folder, String address) throws IOException {
        return in(folder, address, 30);
    }

    /** The same for so many days. */
    public static TestCertificate in(Path folder, String address, int days) throws IOException {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            KeyPair keys = generator.generateKeyPair();
            Path certificate = writePem(folder.resolve("node.crt"), "CERTIFICATE", selfSigned(keys, address, days));
            Path key = writePem(
                    folder.resolve("node.key"), "PRIVATE KEY", keys.getPrivate().getEncoded());
            Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
            return new TestCertificate(certificate, key);
        } catch (GeneralSecurityException | OperatorCreationException e) {
            throw new IOException("The test certificate can't be created.", e);
        }
    }

    private static byte[] selfSigned(KeyPair keys, String address, int days)
            throws IOException, OperatorCreationException {
        X500Name name = new X500Name("CN=CoreLink test");
        Instant now = Instant.now();
        GeneralName[] names = {
            new GeneralName(GeneralName.dNSName, "localhost"), new GeneralName(GeneralName.iPAddress, address)
        };
        return new JcaX509v3CertificateBuilder(
                        name,
                        new BigInteger(63, new SecureRandom()),
                        Date.from(now),
                        Date.from(now.plus(Duration.ofDays(days))),
                        name,
                        keys.getPublic())
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
                .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names))
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()))
                .getEncoded();
    }

    private static Path writePem(Path file, String type, byte[] content) throws IOException {
        try (PemWriter out = new PemWriter(Files.newBufferedWriter(file))) {
            out.writeObject(new PemObject(type, content));
        }
        return file;
    }

    /**
     * A certificate that a site has from its own CA, with that CA's. Needs openssl.
     *
     * @param names subject alternative names in the words of openssl
     */
    public static PemFiles ofSite(Path folder, String names) throws IOException {
        String script = """
            cd "$0"
            openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj '/CN=Site CA' \\
                -keyout ca.key -out ca.pem
            openssl req -newkey rsa:2048 -nodes -subj /CN=site -keyout site.key -out site.csr
            printf 'subjectAltName=%s\n' "$1" > names
            openssl x509 -req -days 2 -in site.csr -CA ca.pem -CAkey ca.key -CAcreateserial -extfile names -out site.pem
            cat ca.pem >> site.pem
            """;
        Shell.run("sh", "-e", "-c", script, folder.toString(), names);
        return new PemFiles(folder.resolve("site.pem"), folder.resolve("site.key"));
    }

    /** SHA-256 of its public key, in Base64, as browsers take it. */
    public String publicKeyHash() throws IOException {
        try (InputStream in = Files.newInputStream(certificate)) {
            byte[] key = CertificateFactory.getInstance("X.509")
                    .generateCertificate(in)
                    .getPublicKey()
                    .getEncoded();
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("SHA-256").digest(key));
        } catch (GeneralSecurityException e) {
            throw new IOException("not a certificate: " + certificate, e);
        }
    }
}
