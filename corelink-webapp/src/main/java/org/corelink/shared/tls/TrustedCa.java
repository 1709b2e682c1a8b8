package org.corelink.shared.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import org.corelink.shared.Sha256;
import org.corelink.shared.StartException;
import org.corelink.shared.tls.CaTrust.PemCertificate;

/**
 * The certificate authority as people know it.
 *
 * @param name its common name; all of its name if there is none
 * @param fingerprint SHA-256 of its certificate as people compare it: colon-separated hexadecimal
 */
public record TrustedCa(String name, String fingerprint) {
    /**
     * The first certificate in a PEM file.
     *
     * @throws StartException if the file is no certificate
     */
    public static TrustedCa of(Path pem) throws StartException {
        try {
            X509Certificate certificate = PemCertificate.read(pem);
            return new TrustedCa(
                    commonName(certificate.getSubjectX500Principal().getName()),
                    Sha256.fingerprint(certificate.getEncoded()));
        } catch (IOException | GeneralSecurityException e) {
            throw new StartException(pem + " isn't a PEM certificate: " + e.getMessage(), e);
        }
    }

    private static String commonName(String distinguishedName) {
        try {
            return new LdapName(distinguishedName)
                    .getRdns().stream()
                            .filter(part -> part.getType().equalsIgnoreCase("CN"))
                            .map(part -> part.getValue().toString())
                            .findFirst()
                            .orElse(distinguishedName);
        } catch (InvalidNameException e) {
            // Names that the JDK wrote are valid; a foreign CA's name may not be.
            return distinguishedName;
        }
    }
}
