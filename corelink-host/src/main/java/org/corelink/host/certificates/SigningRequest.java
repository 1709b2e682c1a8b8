package org.corelink.host.certificates;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x500.style.IETFUtils;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.corelink.host.certificates.RequestRules.RejectedException;
import org.corelink.shared.tls.PairedKeys;
import org.jspecify.annotations.Nullable;

/**
 * A certificate signing request of a node (PKCS #10, RFC 2986), signed with the node's own key.
 *
 * @param names the names and addresses for the certificate
 * @param key the node's public key, EC P-256
 */
public record SigningRequest(CertificateNames names, PublicKey key) {
    /** Far more names and addresses than a node has. */
    private static final int MAX_NAMES = 128;

    /** The request in DER. */
    public static byte[] encode(CertificateNames names, KeyPair keys) {
        try {
            ExtensionsGenerator extensions = new ExtensionsGenerator();
            extensions.addExtension(Extension.subjectAlternativeName, false, names.toExtension());
            return new JcaPKCS10CertificationRequestBuilder(
                            CertificateAuthority.name(names.commonName()), keys.getPublic())
                    .addAttribute(PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, extensions.generate())
                    .build(new JcaContentSignerBuilder(PairedKeys.signatureAlgorithm(keys.getPrivate()))
                            .build(keys.getPrivate()))
                    .getEncoded();
        } catch (IOException | OperatorCreationException e) {
            throw new IllegalStateException("this Java runtime cannot sign with this key", e);
        }
    }

    /**
     * Reads a request. The content is not trusted.
     *
     * @throws RejectedException if the key is not EC P-256, the signature is wrong, or the request contains an extension
     *     other than names and addresses, such as that of a CA
     */
    public static SigningRequest read(byte[] der) throws RejectedException {
        try {
            PKCS10CertificationRequest request = new PKCS10CertificationRequest(der);
            PublicKey key = key(request.getSubjectPublicKeyInfo());
            if (!request.getSignatureAlgorithm().getAlgorithm().equals(X9ObjectIdentifiers.ecdsa_with_SHA256)
                    || !request.isSignatureValid(new JcaContentVerifierProviderBuilder().build(key))) {
                throw new RejectedException("The signing request isn't signed with its own key.");
            }
            return new SigningRequest(names(request), key);
        } catch (IOException
                | GeneralSecurityException
                | OperatorCreationException
                | PKCSException
                | RuntimeException e) {
            // Bouncy Castle's decoders throw unchecked exceptions for damaged structures.
            throw new RejectedException("The signing request is corrupt.", e);
        }
    }

    private static PublicKey key(SubjectPublicKeyInfo info)
            throws RejectedException, GeneralSecurityException, IOException {
        if (!info.getAlgorithm().getAlgorithm().equals(X9ObjectIdentifiers.id_ecPublicKey)
                || !X9ObjectIdentifiers.prime256v1.equals(info.getAlgorithm().getParameters())) {
            throw new RejectedException("The signing request's key isn't EC P-256.");
        }
        return KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(info.getEncoded()));
    }

    private static CertificateNames names(PKCS10CertificationRequest request)
            throws RejectedException, UnknownHostException {
        RDN[] names = request.getSubject().getRDNs(BCStyle.CN);
        if (names.length != 1) {
            throw new RejectedException("The signing request has " + names.length + " node names instead of one.");
        }
        GeneralNames alternatives = alternatives(request.getRequestedExtensions());
        List<String> dnsNames = new ArrayList<>();
        List<InetAddress> addresses = new ArrayList<>();
        for (GeneralName name : alternatives.getNames()) {
            switch (name.getTagNo()) {
                case GeneralName.dNSName -> dnsNames.add(name.getName().toString());
                case GeneralName.iPAddress ->
                    addresses.add(InetAddress.getByAddress(
                            ASN1OctetString.getInstance(name.getName()).getOctets()));
                default ->
                    throw new RejectedException(
                            "The signing request has a name that is neither a DNS name nor an IP address.");
            }
        }
        return new CertificateNames(IETFUtils.valueToString(names[0].getFirst().getValue()), dnsNames, addresses);
    }

    private static GeneralNames alternatives(@Nullable Extensions requested) throws RejectedException {
        if (requested == null) {
            throw new RejectedException("The signing request has no names.");
        }
        if (requested.getExtension(Extension.basicConstraints) != null
                && BasicConstraints.fromExtensions(requested).isCA()) {
            throw new RejectedException("The signing request is for a CA.");
        }
        for (ASN1ObjectIdentifier id : requested.getExtensionOIDs()) {
            if (!id.equals(Extension.subjectAlternativeName)) {
                throw new RejectedException(
                        "The signing request has an extension other than names and addresses (" + id + ").");
            }
        }
        GeneralNames names = GeneralNames.fromExtensions(requested, Extension.subjectAlternativeName);
        if (names.getNames().length > MAX_NAMES) {
            throw new RejectedException("The signing request has more than " + MAX_NAMES + " names and addresses.");
        }
        return names;
    }
}
