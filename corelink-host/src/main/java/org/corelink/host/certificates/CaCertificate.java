package org.corelink.host.certificates;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.corelink.shared.Sha256;
import org.corelink.shared.text.TypedText;

/**
 * The certificate of the CA, for browsers.
 *
 * @param file contains it, in PEM
 * @param certificate the certificate
 */
public record CaCertificate(Path file, X509Certificate certificate) {
    /** SHA-256 of the certificate in the format of browsers: {@code "AB:CD:..."}. */
    public String fingerprint() {
        try {
            return Sha256.fingerprint(certificate.getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the certificate cannot be encoded", e);
        }
    }

    /**
     * SHA-256 of a CA's public key (SubjectPublicKeyInfo, as in RFC 7469), by which a joining node identifies the CA. It does
     * not change when the certificate is renewed.
     */
    public static final class CaHash {
        private static final String PREFIX = "sha256:";
        private static final Pattern TEXT = Pattern.compile(PREFIX + "[0-9a-f]{64}");

        private final byte[] digest;

        private CaHash(byte[] digest) {
            this.digest = digest;
        }

        public static CaHash of(X509Certificate ca) {
            return new CaHash(Sha256.of(ca.getPublicKey().getEncoded()));
        }

        /** Parses {@code sha256:} and 64 hexadecimal digits; empty if the text is invalid. */
        public static Optional<CaHash> parse(String text) {
            String lowerCase = TypedText.field(text).toLowerCase(Locale.ROOT);
            return TEXT.matcher(lowerCase).matches()
                    ? Optional.of(new CaHash(HexFormat.of().parseHex(lowerCase.substring(PREFIX.length()))))
                    : Optional.empty();
        }

        public boolean matches(X509Certificate ca) {
            return MessageDigest.isEqual(digest, of(ca).digest);
        }

        /** {@code sha256:} and 64 hexadecimal digits. */
        @Override
        public String toString() {
            return PREFIX + HexFormat.of().formatHex(digest);
        }
    }
}
