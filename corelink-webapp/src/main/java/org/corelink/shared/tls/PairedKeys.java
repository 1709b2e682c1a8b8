package org.corelink.shared.tls;

import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Map;
import org.corelink.shared.NewestMap;

/** Whether two keys belong together. */
public final class PairedKeys {
    private static final int MOST_KNOWN = 8;

    /** Hashes of the pairs that were checked last. The same files are read every 15 s, and a signature takes milliseconds. */
    private static final Map<String, Boolean> KNOWN = Collections.synchronizedMap(new NewestMap<>(MOST_KNOWN));

    private PairedKeys() {}

    /** The JDK's name of the algorithm for signatures by {@code key}. */
    public static String signatureAlgorithm(Key key) {
        return switch (key.getAlgorithm()) {
            case "EC" -> "SHA256withECDSA";
            case "RSA" -> "SHA256withRSA";
            default ->
                throw new IllegalArgumentException(
                        "the key type " + key.getAlgorithm() + " isn't supported. Use EC or RSA");
        };
    }

    public static boolean isPair(PrivateKey key, PublicKey publicKey) throws GeneralSecurityException {
        if (!key.getAlgorithm().equals(publicKey.getAlgorithm())) {
            return false;
        }
        MessageDigest hash = MessageDigest.getInstance("SHA-256");
        hash.update(key.getEncoded());
        String pair = HexFormat.of().formatHex(hash.digest(publicKey.getEncoded()));
        Boolean isPair = KNOWN.get(pair);
        if (isPair == null) {
            isPair = verifies(key, publicKey);
            KNOWN.put(pair, isPair);
        }
        return isPair;
    }

    private static boolean verifies(PrivateKey key, PublicKey publicKey) throws GeneralSecurityException {
        byte[] message = {1};
        Signature signature = Signature.getInstance(signatureAlgorithm(key));
        signature.initSign(key);
        signature.update(message);
        byte[] signed = signature.sign();
        signature.initVerify(publicKey);
        signature.update(message);
        return signature.verify(signed);
    }
}
