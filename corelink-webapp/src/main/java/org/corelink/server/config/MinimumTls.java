package org.corelink.server.config;

import java.util.Arrays;
import java.util.Optional;
import org.corelink.shared.text.TypedText;

/** The oldest version of TLS that is spoken. */
public enum MinimumTls {
    /** For browsers and programs of before 2018, with suites of forward secrecy and authenticated encryption only. */
    TLS_1_2("1.2", "TLSv1.2+TLSv1.3"),
    /** As it should be. */
    TLS_1_3("1.3", "TLSv1.3");

    /**
     * The cipher suites of TLS 1.2 in the words of OpenSSL, the preferred ones first. Without the server compiler, which the
     * console's JVM leaves out, ChaCha20 takes half the time of AES.
     */
    public static final String SUITES = "ECDHE+CHACHA20:ECDHE+AESGCM";

    /** The same of TLS 1.3. */
    public static final String SUITES_OF_TLS_1_3 =
            "TLS_CHACHA20_POLY1305_SHA256:TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384";

    private final String word;
    private final String protocols;

    MinimumTls(String word, String protocols) {
        this.word = word;
        this.protocols = protocols;
    }

    /** The one of that number, as {@link #word} has it. */
    public static Optional<MinimumTls> named(String word) {
        return Arrays.stream(values()).filter(each -> each.word.equals(word)).findFirst();
    }

    /** The one in {@code 1.2} or {@code TLSv1.3}. */
    public static MinimumTls parse(String text) {
        return named(TypedText.syntax(text).replaceFirst("(?i)^TLS ?v?", ""))
                .orElseThrow(() -> new IllegalArgumentException("'" + text + "' must be 1.2 or 1.3"));
    }

    /** Its number: {@code 1.2} or {@code 1.3}. */
    public String word() {
        return word;
    }

    @Override
    public String toString() {
        return word;
    }

    /** Everything that is spoken, in Tomcat's words. */
    public String protocols() {
        return protocols;
    }
}
