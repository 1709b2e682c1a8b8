package org.corelink.feature.admin;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.corelink.shared.Sha256;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.manager.AdminCommand.CommandResult;
import org.corelink.ui.manager.AdminCommand.Effect;

/** The commands that are about the way in. */
final class ConnectorCommands {
    private final ConnectorControl connector;

    private ConnectorCommands(ConnectorControl connector) {
        this.connector = connector;
    }

    static List<AdminCommand> of(ConnectorControl connector) {
        ConnectorCommands commands = new ConnectorCommands(connector);
        return List.of(
                AdminCommand.plain(
                        "sslConnectorCerts",
                        Effect.READS,
                        "Shows the server's certificate chain.",
                        _ -> commands.certificates()),
                AdminCommand.plain(
                        "sslConnectorCiphers",
                        Effect.READS,
                        "Shows the enabled TLS versions and cipher suites.",
                        _ -> commands.ciphers()),
                AdminCommand.plain(
                        "sslReload",
                        Effect.CHANGES,
                        "Reloads the certificate and key. Open connections aren't affected.",
                        _ -> commands.reload()));
    }

    private CommandResult certificates() {
        List<String> lines = new ArrayList<>();
        lines.add(connector.name());
        for (X509Certificate certificate : connector.certificates()) {
            lines.add("Subject: [" + certificate.getSubjectX500Principal() + "]");
            lines.add("  Issuer: [" + certificate.getIssuerX500Principal() + "]");
            lines.add("  Serial number: [" + certificate.getSerialNumber().toString(16) + "]");
            lines.add("  Valid from: [" + certificate.getNotBefore().toInstant() + "]");
            lines.add("  Valid until: [" + certificate.getNotAfter().toInstant() + "]");
            lines.add("  SHA-256: [" + fingerprint(certificate) + "]");
        }
        return CommandResult.ok("Connector / Certificate Chain information", lines);
    }

    private static String fingerprint(X509Certificate certificate) {
        try {
            return Sha256.fingerprint(certificate.getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a certificate in use can be encoded", e);
        }
    }

    private CommandResult ciphers() {
        List<String> lines = new ArrayList<>();
        lines.add(connector.name());
        connector.protocols().forEach(protocol -> lines.add("Protocol: [" + protocol + "]"));
        connector.ciphers().forEach(cipher -> lines.add("  " + cipher));
        return CommandResult.ok("Connector / SSL Cipher information", lines);
    }

    private CommandResult reload() {
        try {
            connector.reloadTls();
            return CommandResult.ok("Reloaded the certificate and key");
        } catch (IOException e) {
            return CommandResult.failed(
                    "The new certificate files are invalid, so the old certificate is still in use: " + e.getMessage());
        }
    }
}
