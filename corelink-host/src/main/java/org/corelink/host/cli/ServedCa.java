package org.corelink.host.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.corelink.host.certificates.CaCertificate;
import org.corelink.host.certificates.Pem;
import org.corelink.host.terminal.ConsoleClient;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.tls.CaTrust.PemCertificate;

/**
 * The CA certificate that the console on a port of this host gives to everybody.
 *
 * @param port HTTPS port
 * @param user the user whose process listens there
 * @param certificate the certificate
 */
record ServedCa(int port, String user, X509Certificate certificate) {
    private static final String PATH = "/ca.pem";

    /** Asks the port; empty if no console answers there. */
    static Optional<ServedCa> at(int port, Host host) throws InterruptedException {
        Optional<String> user = host.portUser(port);
        if (user.isEmpty()) {
            return Optional.empty();
        }
        try (ConsoleClient client = host.anyConsole(port)) {
            X509Certificate certificate =
                    PemCertificate.parse(client.get(PATH, Map.of(), "").body());
            return Optional.of(new ServedCa(port, user.get(), certificate))
                    .filter(_ -> certificate.getBasicConstraints() >= 0);
        } catch (IOException | GeneralSecurityException e) {
            System.getLogger(ServedCa.class.getName())
                    .log(System.Logger.Level.DEBUG, "The server on port " + port + " has no CoreLink CA", e);
            return Optional.empty();
        }
    }

    /** Stores it in a folder, because this user may not be able to read the file of the console. */
    CaCertificate store(Path folder) throws IOException {
        Path file = folder.resolve("console-ca.crt");
        PrivateFile.createFolder(folder);
        PrivateFile.replace(file, Pem.encode(List.of(certificate)));
        return new CaCertificate(file, certificate);
    }
}
