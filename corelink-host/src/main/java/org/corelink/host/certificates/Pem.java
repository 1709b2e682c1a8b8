package org.corelink.host.certificates;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.bouncycastle.util.io.pem.PemWriter;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.shared.files.ErrorText;
import org.corelink.shared.tls.PairedKeys;

/** Keys and certificates as text (RFC 7468). */
public final class Pem {
    private static final String CERTIFICATE = "CERTIFICATE";
    private static final String PRIVATE_KEY = "PRIVATE KEY";

    /** The JDK's names of key types, by the identifiers of RFC 5480 and RFC 8017. */
    private static final Map<ASN1ObjectIdentifier, String> KEY_TYPES =
            Map.of(X9ObjectIdentifiers.id_ecPublicKey, "EC", PKCSObjectIdentifiers.rsaEncryption, "RSA");

    private Pem() {}

    /** Certificates for the network. */
    public static byte[] encode(List<X509Certificate> certificates) {
        try {
            return ofCertificates(certificates).getBytes(StandardCharsets.US_ASCII);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the certificate cannot be encoded", e);
        }
    }

    static String ofCertificates(List<X509Certificate> certificates) throws GeneralSecurityException {
        List<PemObject> objects = new ArrayList<>();
        for (Certificate certificate : certificates) {
            objects.add(new PemObject(CERTIFICATE, certificate.getEncoded()));
        }
        return write(objects);
    }

    /** A key in PKCS #8. */
    static String ofKey(PrivateKey key) {
        return write(List.of(new PemObject(PRIVATE_KEY, key.getEncoded())));
    }

    /**
     * The certificates in the text of {@code file}.
     *
     * @throws StoreException with {@code advice} if there is none, or the text is damaged
     */
    static List<X509Certificate> certificates(Path file, String text, String advice) throws StoreException {
        try {
            return certificates(text);
        } catch (GeneralSecurityException e) {
            throw damaged(file, advice, e);
        }
    }

    /**
     * A certificate chain with its key.
     *
     * @throws StoreException with {@code advice} if the key is damaged or belongs to a different certificate
     */
    static KeyedCertificate withKey(List<X509Certificate> chain, Path keyFile, GuardedFiles files, String advice)
            throws StoreException {
        String text = files.readSecret(keyFile);
        try {
            PrivateKey key = key(text);
            if (!PairedKeys.isPair(key, chain.getFirst().getPublicKey())) {
                throw StoreException.unusable(keyFile, "it doesn't match the certificate next to it", advice, null);
            }
            return new KeyedCertificate(key, chain);
        } catch (GeneralSecurityException e) {
            throw damaged(keyFile, advice, e);
        }
    }

    private static StoreException damaged(Path file, String advice, GeneralSecurityException e) {
        return StoreException.unusable(file, "it's truncated or corrupt (" + ErrorText.of(e) + ")", advice, e);
    }

    /**
     * The certificates in {@code text}.
     *
     * @throws GeneralSecurityException if there is none, or the text contains anything else
     */
    static List<X509Certificate> certificates(String text) throws GeneralSecurityException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<X509Certificate> certificates = new ArrayList<>();
        for (PemObject object : read(text, CERTIFICATE)) {
            certificates.add(
                    (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(object.getContent())));
        }
        return certificates;
    }

    /** The only key in {@code text}, in PKCS #8 or in an older format (RFC 5915, PKCS #1). */
    private static PrivateKey key(String text) throws GeneralSecurityException {
        List<PrivateKeyInfo> keys = new ArrayList<>();
        try (PEMParser parser = new PEMParser(new StringReader(text))) {
            for (Object object = parser.readObject(); object != null; object = parser.readObject()) {
                switch (object) {
                    case PrivateKeyInfo plain -> keys.add(plain);
                    case PEMKeyPair pair -> keys.add(pair.getPrivateKeyInfo());
                    // openssl writes "EC PARAMETERS" before an EC key, which contains them too.
                    case ASN1ObjectIdentifier _ -> {}
                    default -> throw new GeneralSecurityException("it contains more than a private key");
                }
            }
        } catch (IOException | RuntimeException e) {
            // Bouncy Castle's decoder throws unchecked exceptions for invalid Base64.
            throw new GeneralSecurityException("the private key is incomplete", e);
        }
        if (keys.size() != 1) {
            throw new GeneralSecurityException("it contains " + keys.size() + " private keys instead of one");
        }
        return privateKey(keys.getFirst());
    }

    /** Uses the JDK, because Bouncy Castle's converter would load its whole provider, hundreds of classes, at each start. */
    private static PrivateKey privateKey(PrivateKeyInfo key) throws GeneralSecurityException {
        ASN1ObjectIdentifier type = key.getPrivateKeyAlgorithm().getAlgorithm();
        String algorithm = KEY_TYPES.get(type);
        if (algorithm == null) {
            throw new GeneralSecurityException("the key type " + type + " is neither EC nor RSA");
        }
        try {
            return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(key.getEncoded()));
        } catch (IOException e) {
            throw new GeneralSecurityException("the private key can't be encoded", e);
        }
    }

    private static List<PemObject> read(String text, String type) throws GeneralSecurityException {
        List<PemObject> objects = new ArrayList<>();
        try (PemReader reader = new PemReader(new StringReader(text))) {
            for (PemObject object = reader.readPemObject(); object != null; object = reader.readPemObject()) {
                if (!object.getType().equals(type)) {
                    throw new GeneralSecurityException("it contains " + object.getType() + " instead of " + type);
                }
                objects.add(object);
            }
        } catch (IOException | RuntimeException e) {
            // Bouncy Castle's decoder throws unchecked exceptions for invalid Base64.
            throw new GeneralSecurityException("the " + type + " block is incomplete", e);
        }
        if (objects.isEmpty()) {
            throw new GeneralSecurityException("it has no " + type + " block");
        }
        return objects;
    }

    private static String write(List<PemObject> objects) {
        StringWriter text = new StringWriter();
        try (PemWriter writer = new PemWriter(text)) {
            for (PemObject object : objects) {
                writer.writeObject(object);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory failed", e);
        }
        return text.toString();
    }
}
