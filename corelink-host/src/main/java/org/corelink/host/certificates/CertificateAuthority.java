package org.corelink.host.certificates;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.corelink.shared.tls.PairedKeys;

/**
 * Issues certificates: EC P-256 keys, signatures with SHA-256, profiles of RFC 5280.
 *
 * <p>Pure, except for the given source of randomness.
 */
public final class CertificateAuthority {
    private static final int SERIAL_BITS = 127;

    /** Longest common name of RFC 5280, appendix A. */
    private static final int COMMON_NAME_LENGTH = 64;

    private final SecureRandom random;

    /** {@code random} is for keys and serial numbers. */
    public CertificateAuthority(SecureRandom random) {
        this.random = random;
    }

    /**
     * A new CA that issues certificates for nodes only (path length 0), valid for ten years.
     *
     * @param host name of this node, which becomes a part of the CA's name
     */
    public KeyedCertificate create(String host, NameConstraints constraints, Instant now) {
        KeyPair keys = newKeys();
        X500Name name = name("CoreLink CA " + fingerprintStart(keys.getPublic()) + " " + host);
        Request request = new Request(name, keys.getPublic(), now, now.plus(Validity.CA));
        X509Certificate certificate = sign(name, keys.getPrivate(), request, builder -> {
            add(builder, Extension.basicConstraints, true, new BasicConstraints(0));
            add(builder, Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            add(builder, Extension.nameConstraints, true, constraints.toExtension());
            add(
                    builder,
                    Extension.subjectKeyIdentifier,
                    false,
                    extensions().createSubjectKeyIdentifier(keys.getPublic()));
        });
        return new KeyedCertificate(keys.getPrivate(), List.of(certificate));
    }

    /**
     * The same CA with a later end. Programs with the former CA certificate accept certificates of this one until the former
     * expires.
     */
    public KeyedCertificate renew(KeyedCertificate ca, Instant now) {
        return reissue(ca, now.plus(Validity.CA), Map.of());
    }

    /**
     * The same CA with other name constraints. Programs with the former CA certificate still accept all certificates for names that it
     * permitted.
     */
    KeyedCertificate withConstraints(KeyedCertificate ca, NameConstraints constraints) {
        return reissue(
                ca,
                ca.certificate().getNotAfter().toInstant(),
                Map.of(Extension.nameConstraints, constraints.toExtension()));
    }

    private KeyedCertificate reissue(
            KeyedCertificate ca, Instant until, Map<ASN1ObjectIdentifier, ASN1Encodable> replaced) {
        X500Name name = nameOf(ca.certificate());
        Instant from = ca.certificate().getNotBefore().toInstant().plus(Validity.BACKDATED);
        Request request = new Request(name, ca.certificate().getPublicKey(), from, until);
        X509Certificate renewed = sign(name, ca.key(), request, builder -> {
            X509CertificateHolder former = holder(ca.certificate());
            for (Object id : former.getExtensionOIDs()) {
                Extension extension = former.getExtension((ASN1ObjectIdentifier) id);
                ASN1Encodable value = replaced.getOrDefault(extension.getExtnId(), extension.getParsedValue());
                add(builder, extension.getExtnId(), extension.isCritical(), value);
            }
        });
        return new KeyedCertificate(ca.key(), List.of(renewed));
    }

    /** A new key with a certificate for a node, valid for 90 days for TLS servers and clients. */
    public KeyedCertificate issue(KeyedCertificate ca, CertificateNames names, Instant now) {
        return issue(ca, names, now, Validity.NODE);
    }

    KeyedCertificate issue(KeyedCertificate ca, CertificateNames names, Instant now, Duration lifetime) {
        KeyPair keys = newKeys();
        X509Certificate certificate = certify(ca, names, keys.getPublic(), now, lifetime);
        return new KeyedCertificate(keys.getPrivate(), List.of(certificate, ca.certificate()));
    }

    /** A certificate as in {@link #issue}, for a key that the node has created. */
    public X509Certificate certify(KeyedCertificate ca, CertificateNames names, PublicKey key, Instant now) {
        return certify(ca, names, key, now, Validity.NODE);
    }

    private X509Certificate certify(
            KeyedCertificate ca, CertificateNames names, PublicKey key, Instant now, Duration lifetime) {
        Request request = new Request(name(names.commonName()), key, now, now.plus(lifetime));
        return sign(nameOf(ca.certificate()), ca.key(), request, builder -> {
            add(builder, Extension.basicConstraints, true, new BasicConstraints(false));
            add(builder, Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
            add(builder, Extension.extendedKeyUsage, false, new ExtendedKeyUsage(new KeyPurposeId[] {
                KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
            }));
            add(builder, Extension.subjectAlternativeName, false, names.toExtension());
            add(builder, Extension.subjectKeyIdentifier, false, extensions().createSubjectKeyIdentifier(key));
            add(
                    builder,
                    Extension.authorityKeyIdentifier,
                    false,
                    extensions().createAuthorityKeyIdentifier(ca.certificate().getPublicKey()));
        });
    }

    SecureRandom random() {
        return random;
    }

    private record Request(X500Name subject, PublicKey key, Instant from, Instant until) {}

    private interface Extensions {
        void addTo(X509v3CertificateBuilder builder) throws CertIOException;
    }

    private X509Certificate sign(X500Name issuer, PrivateKey key, Request request, Extensions extensions) {
        try {
            X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                    issuer,
                    new BigInteger(SERIAL_BITS, random).setBit(SERIAL_BITS - 1),
                    Date.from(request.from().minus(Validity.BACKDATED)),
                    Date.from(request.until()),
                    request.subject(),
                    request.key());
            extensions.addTo(builder);
            return new JcaX509CertificateConverter()
                    .getCertificate(builder.build(new JcaContentSignerBuilder(PairedKeys.signatureAlgorithm(key))
                            .setSecureRandom(random)
                            .build(key)));
        } catch (GeneralSecurityException | OperatorCreationException | CertIOException e) {
            throw new IllegalStateException("this Java runtime cannot sign with this key", e);
        }
    }

    private static void add(X509v3CertificateBuilder to, ASN1ObjectIdentifier id, boolean critical, ASN1Encodable value)
            throws CertIOException {
        to.addExtension(id, critical, value);
    }

    /** A new EC key pair (P-256). */
    public KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"), random);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime has no EC keys on P-256", e);
        }
    }

    private static JcaX509ExtensionUtils extensions() {
        try {
            return new JcaX509ExtensionUtils();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime has no SHA-1 for key identifiers", e);
        }
    }

    private static String fingerprintStart(PublicKey key) {
        return HexFormat.of()
                .formatHex(extensions().createSubjectKeyIdentifier(key).getKeyIdentifier(), 0, 4);
    }

    /** A subject with this name, cut to the permitted length. */
    static X500Name name(String commonName) {
        String fitting = commonName.substring(0, Math.min(commonName.length(), COMMON_NAME_LENGTH));
        return new X500NameBuilder(BCStyle.INSTANCE)
                .addRDN(BCStyle.O, "CoreLink")
                .addRDN(BCStyle.CN, fitting)
                .build();
    }

    private static X500Name nameOf(X509Certificate certificate) {
        return holder(certificate).getSubject();
    }

    private static X509CertificateHolder holder(X509Certificate certificate) {
        try {
            return new JcaX509CertificateHolder(certificate);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("certificate cannot be encoded", e);
        }
    }

    /** How long certificates are valid, and when they are renewed. */
    public static final class Validity {
        static final Duration CA = Duration.ofDays(3_650);

        static final Duration NODE = Duration.ofDays(90);

        /** How long a container's certificate lasts after each start. The container can't renew it, because it has no CA key. */
        public static final Duration UNATTENDED = Duration.ofDays(731);

        /** Apple's systems reject certificates that are valid for more than 825 days, even those of a private CA. */
        static final Duration CONTAINER = Duration.ofDays(820);

        /** Certificates are valid from this long before their creation, for nodes with a slow clock. */
        static final Duration BACKDATED = Duration.ofHours(1);

        /**
         * How long a node can still renew an expired certificate. So a node that was off for months returns automatically,
         * unless it was evicted.
         */
        static final Duration GRACE = Duration.ofDays(365);

        /** The CA certificate is renewed this long before its end, so that it outlives the certificates of all nodes. */
        static final Duration CA_RENEWAL = NODE;

        /** The user is reminded to install a new CA certificate this long before the end of the old one. */
        static final Duration REMINDER = Duration.ofDays(30);

        private Validity() {}

        /** Whether less than a third of the validity is left. */
        public static boolean isRenewalDue(Instant notBefore, Instant notAfter, Instant now) {
            Duration third = Duration.between(notBefore, notAfter).dividedBy(3);
            return now.isAfter(notAfter.minus(third));
        }
    }
}
