package org.corelink.feature.alert.notify;

import jakarta.mail.Address;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.Message.RecipientType;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.corelink.feature.alert.notify.Response.Verdict;
import org.corelink.shared.Impure;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.text.TypedText;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.util.MailConnectException;
import org.jspecify.annotations.Nullable;

/**
 * Sends mail by SMTP. Port 465 speaks TLS from the start. On other ports, STARTTLS is used if the server offers it, and required
 * before a password is sent.
 *
 * @param limit time for each answer
 */
@Impure
record MailClient(Path data, SSLContext tls, Duration limit) {
    private static final System.Logger LOG = System.getLogger(MailClient.class.getName());
    private static final String SECURE_PORT = "465";
    private static final String USUAL_PORT = "25";
    private static final Duration CONNECT = Duration.ofSeconds(10);
    private static final int LONGEST_PASSWORD = 1_024;

    /** Servers lock accounts after a few wrong passwords. */
    private static final Duration LOCKOUT = Duration.ofMinutes(15);

    private static final int PERMANENT = 500;

    /** Sign-in failed or is needed, which an administrator can correct. */
    private static final Set<Integer> SIGN_IN = Set.of(530, 534, 535, 538);

    Response send(Channel channel, Notification notification) throws IOException {
        String[] server = channel.options().getOrDefault("smtp", "").split(":", 2);
        String port = server.length == 1 ? USUAL_PORT : server[1];
        String user = channel.options().get("user");
        Properties properties = properties(server[0], port, user != null);
        String name = ownName(notification.source().console(), channel.from());
        properties.put("mail.smtp.localhost", name);
        properties.put("mail.smtps.localhost", name);
        Session session = Session.getInstance(properties);
        Transport transport = null;
        try {
            transport = session.getTransport(port.equals(SECURE_PORT) ? "smtps" : "smtp");
            MimeMessage message = new MimeMessage(session);
            message.setFrom(new InternetAddress(channel.from()));
            for (String recipient : channel.arguments()) {
                message.addRecipient(RecipientType.TO, new InternetAddress(recipient));
            }
            message.setSubject(notification.title(), "UTF-8");
            String own = notification.source().address();
            message.setText(Markup.NONE.format(notification.text(), own), "UTF-8");
            message.setHeader(
                    "Date", DateTimeFormatter.RFC_1123_DATE_TIME.format(OffsetDateTime.now(ZoneId.systemDefault())));
            // No replies from people who are out of office. Exchange has a header of its own.
            message.setHeader("Auto-Submitted", "auto-generated");
            message.setHeader("X-Auto-Response-Suppress", "All");
            message.saveChanges();
            if (user == null) {
                transport.connect();
            } else {
                transport.connect(user, password(channel.options().getOrDefault("password-file", "")));
            }
            transport.sendMessage(message, message.getAllRecipients());
            return Response.accepted("accepted by " + server[0]);
        } catch (SendFailedException e) {
            return response(e, server[0]);
        } catch (MailConnectException e) {
            throw new IOException(e);
        } catch (AuthenticationFailedException e) {
            return new Response(Verdict.FAILED, ChannelClient.reason(e), LOCKOUT, List.of());
        } catch (MessagingException e) {
            if (e.getNextException() instanceof SocketTimeoutException) {
                return Response.unanswered(limit);
            }
            throw new IOException(e);
        } finally {
            close(transport);
        }
    }

    /** With which this node greets the server. Many servers refuse a name without a domain. */
    static String ownName(String node, String from) {
        String name = node.replaceAll("[^A-Za-z0-9.-]+", "-")
                .replaceAll("^[.-]+|[.-]+$", "")
                .replaceFirst("^$", "corelink");
        String domain = from.substring(from.indexOf('@') + 1).replaceAll("[^A-Za-z0-9.-]", "");
        return name.contains(".") || domain.equals(from) ? name : name + "." + domain;
    }

    /** The server has answered already, so a failure changes nothing. */
    private static void close(@Nullable Transport transport) {
        try {
            if (transport != null) {
                transport.close();
            }
        } catch (MessagingException e) {
            LOG.log(System.Logger.Level.DEBUG, "The SMTP server closed the connection", e);
        }
    }

    /** The server has refused the message, or some of its recipients. */
    private static Response response(SendFailedException failure, String server) {
        List<String> reasons = new ArrayList<>();
        for (Exception each = failure; each instanceof MessagingException next; each = next.getNextException()) {
            if (each instanceof SMTPAddressFailedException address) {
                reasons.add(address.getAddress() + ": " + address.getMessage());
            }
        }
        String refused = reasons.isEmpty() ? ChannelClient.reason(failure) : String.join(", ", reasons);
        List<String> missing = addresses(failure.getValidUnsentAddresses());
        if (!addresses(failure.getValidSentAddresses()).isEmpty()) {
            String text = "accepted by " + server + ", but not for " + refused;
            return new Response(Verdict.PARTLY_ACCEPTED, text, Duration.ZERO, missing);
        }
        boolean isFinal = failure instanceof SMTPSendFailedException whole
                ? whole.getReturnCode() >= PERMANENT && !SIGN_IN.contains(whole.getReturnCode())
                : missing.isEmpty();
        return isFinal ? Response.refused(refused) : Response.failed(refused);
    }

    private static List<String> addresses(Address @Nullable [] addresses) {
        return addresses == null
                ? List.of()
                : Arrays.stream(addresses).map(Address::toString).toList();
    }

    private Properties properties(String host, String port, boolean hasPassword) {
        Properties properties = new Properties();
        String timeout = Long.toString(limit.toMillis());
        for (String protocol : new String[] {"mail.smtp.", "mail.smtps."}) {
            properties.put(protocol + "host", host);
            properties.put(protocol + "port", port);
            properties.put(protocol + "connectiontimeout", Long.toString(CONNECT.toMillis()));
            properties.put(protocol + "timeout", timeout);
            properties.put(protocol + "writetimeout", timeout);
            properties.put(protocol + "quitwait", "false");
            properties.put(protocol + "ssl.socketFactory", tls.getSocketFactory());
            properties.put(protocol + "ssl.checkserveridentity", "true");
            properties.put(protocol + "starttls.enable", "true");
            properties.put(protocol + "starttls.required", Boolean.toString(hasPassword));
            // An unknown recipient does not stop the mail to the others.
            properties.put(protocol + "sendpartial", "true");
            properties.put(protocol + "auth", Boolean.toString(hasPassword));
        }
        return properties;
    }

    private String password(String file) throws IOException {
        byte[] content = PrivateFile.read(data.resolve(file), LONGEST_PASSWORD)
                .orElseThrow(() -> new IOException("The password file " + data.resolve(file) + " doesn't exist."));
        try {
            return TypedText.secret(content);
        } catch (IllegalArgumentException e) {
            throw new IOException(data.resolve(file) + ": " + e.getMessage(), e);
        }
    }
}
