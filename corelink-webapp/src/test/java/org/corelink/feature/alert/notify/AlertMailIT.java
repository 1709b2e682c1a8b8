package org.corelink.feature.alert.notify;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.corelink.feature.alert.notify.Notification.Block;
import org.corelink.feature.alert.notify.Notification.Source;
import org.corelink.feature.alert.rule.Alert;
import org.corelink.server.TestCertificate;
import org.corelink.shared.tls.TrustedServers;
import org.corelink.testing.Eventually;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.subethamail.smtp.MessageHandler;
import org.subethamail.smtp.RejectException;
import org.subethamail.smtp.auth.EasyAuthenticationHandlerFactory;
import org.subethamail.smtp.auth.LoginFailedException;
import org.subethamail.smtp.server.SMTPServer;

/** Mail to a real SMTP server on this host. */
class AlertMailIT {
    private static final Duration LIMIT = Eventually.PATIENCE;
    private static final Notification MESSAGE = new Notification(
            "[lab] ws7: 95 °C",
            List.of(new Block(Alert.Phase.ACTIVE, "", List.of("日本語", "second line"), List.of())),
            1,
            new Source("lab", "ws1", "https://ws1:8443/"));

    private final BlockingQueue<MimeMessage> received = new LinkedBlockingQueue<>();

    @TempDir
    Path folder;

    private SMTPServer.Builder server() {
        return SMTPServer.port(0).bindAddress(InetAddress.getLoopbackAddress()).messageHandler((_, _, _, data) -> {
            try {
                received.add(new MimeMessage(Session.getInstance(new Properties()), new ByteArrayInputStream(data)));
            } catch (MessagingException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    private Response send(SMTPServer server, SSLContext trust, String... options) throws InterruptedException {
        Map<String, String> all = new LinkedHashMap<>(Map.of("smtp", "localhost:" + server.getPortAllocated()));
        for (String option : options) {
            all.put(option.substring(0, option.indexOf('=')), option.substring(option.indexOf('=') + 1));
        }
        Channel channel = new Channel(Channel.Type.MAIL, List.of("ops@lab.example", "boss@lab.example"), all);
        return new ChannelClient(folder, trust, LIMIT).send(channel, MESSAGE);
    }

    private SSLContext tls(TestCertificate files) throws Exception {
        String pem = Files.readString(files.privateKey()).replaceAll("-----[^-]+-----|\\s", "");
        PrivateKey key = KeyFactory.getInstance("EC")
                .generatePrivate(new PKCS8EncodedKeySpec(Base64.getDecoder().decode(pem)));
        Certificate certificate = CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(Files.readAllBytes(files.certificate())));
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("server", key, new char[0], new Certificate[] {certificate});
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    @Test
    void mailArrivesWithoutTlsIfTheServerHasNone() throws Exception {
        SMTPServer server = server().build();
        server.start();
        try {
            assertThat(send(server, SSLContext.getDefault())).isEqualTo(Response.accepted("accepted by localhost"));
            MimeMessage message = received.remove();
            assertThat(message.getSubject()).isEqualTo("[lab] ws7: 95 °C");
            assertThat(message.getContent().toString()).startsWith("日本語");
            assertThat(message.getAllRecipients()).hasSize(2);
            assertThat(message.getFrom()[0]).hasToString("corelink@lab.example");
            // No password without TLS.
            Files.writeString(folder.resolve("smtp-password"), "secret\n");
            assertThat(send(server, SSLContext.getDefault(), "user=anna", "password-file=smtp-password")
                            .isAccepted())
                    .isFalse();
        } finally {
            server.stop();
        }
    }

    @Test
    void thePasswordIsSentOverTlsToATrustedServerOnly() throws Exception {
        TestCertificate files = TestCertificate.in(folder);
        BlockingQueue<String> passwords = new LinkedBlockingQueue<>();
        SMTPServer server = server().startTlsSocketFactory(tls(files))
                .requireTLS()
                .requireAuth()
                .authenticationHandlerFactory(new EasyAuthenticationHandlerFactory((user, password, _) -> {
                    passwords.add(user + " " + password);
                    if (!password.equals("secret")) {
                        throw new LoginFailedException("wrong password");
                    }
                }))
                .build();
        server.start();
        try {
            String[] options = {"user=anna", "password-file=smtp-password"};
            SSLContext trust = TrustedServers.of(files.certificate());
            assertThat(send(server, trust, options).text()).contains("The password file");
            Files.writeString(folder.resolve("smtp-password"), "secret\n");
            assertThat(send(server, SSLContext.getDefault(), options).isAccepted())
                    .isFalse();
            assertThat(passwords).isEmpty();
            assertThat(send(server, trust, options)).isEqualTo(Response.accepted("accepted by localhost"));
            assertThat(passwords).containsExactly("anna secret");
            Files.writeString(folder.resolve("smtp-password"), "wrong");
            Response wrong = send(server, trust, options);
            assertThat(wrong.isAccepted()).isFalse();
            assertThat(wrong.delay()).as("the server may lock the account").isEqualTo(Duration.ofMinutes(15));
            assertThat(received).hasSize(1);
        } finally {
            server.stop();
        }
    }

    /** An address that no longer exists, and one that the server accepts later (greylisting). */
    @Test
    void theOthersGetTheMailAndTheRejectedAddressIsNamed() throws Exception {
        SMTPServer server = SMTPServer.port(0)
                .bindAddress(InetAddress.getLoopbackAddress())
                .messageHandlerFactory(_ -> new RejectingHandler())
                .build();
        server.start();
        try {
            Response some = send(server, "ops@lab.example", "gone@lab.example", "boss@lab.example", "grey@lab.example");
            assertThat(some.verdict()).isEqualTo(Response.Verdict.PARTLY_ACCEPTED);
            assertThat(some.text())
                    .startsWith("accepted by localhost, but not for gone@lab.example: 550")
                    .doesNotContain("ops@");
            assertThat(some.missing()).containsExactly("grey@lab.example");
            assertThat(send(server, "gone@lab.example").verdict()).isEqualTo(Response.Verdict.REFUSED);
            assertThat(send(server, "grey@lab.example").verdict()).isEqualTo(Response.Verdict.FAILED);
            MimeMessage message = received.remove();
            assertThat(message.getHeader("Auto-Submitted")).containsExactly("auto-generated");
            assertThat(message.getHeader("X-Auto-Response-Suppress")).containsExactly("All");
            assertThat(received).isEmpty();
        } finally {
            server.stop();
        }
    }

    private Response send(SMTPServer server, String... recipients) throws Exception {
        Map<String, String> options = Map.of("smtp", "localhost:" + server.getPortAllocated());
        Channel channel = new Channel(Channel.Type.MAIL, List.of(recipients), options);
        return new ChannelClient(folder, SSLContext.getDefault(), LIMIT).send(channel, MESSAGE);
    }

    private final class RejectingHandler implements MessageHandler {
        @Override
        public void from(String from) {}

        @Override
        public void recipient(String recipient) throws RejectException {
            if (recipient.startsWith("gone@")) {
                throw new RejectException(550, "5.1.1 User unknown");
            }
            if (recipient.startsWith("grey@")) {
                throw new RejectException(451, "4.7.1 Try again later");
            }
        }

        @Override
        public @Nullable String data(InputStream data) throws IOException {
            try {
                received.add(new MimeMessage(Session.getInstance(new Properties()), data));
                return null;
            } catch (MessagingException e) {
                throw new IOException(e);
            }
        }

        @Override
        public void done() {}
    }
}
