package org.corelink.server.tomcat;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;
import org.corelink.shared.RegularFile;
import org.corelink.shared.Sha256;

/** Offers the CA's certificate, so that a browser can be taught to trust this console. Public, as it must be. */
public final class CaCertificateServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private final transient Path certificate;

    private final transient Supplier<List<X509Certificate>> versions;

    public CaCertificateServlet(Path certificate, Supplier<List<X509Certificate>> versions) {
        this.versions = versions;
        this.certificate = certificate;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setContentType("application/x-pem-file");
        response.setHeader("Content-Disposition", "attachment; filename=\"corelink-ca.pem\"");
        String fingerprint = request.getParameter("sha256");
        if (fingerprint != null) {
            sendVersion(fingerprint.replace(":", ""), response);
            return;
        }
        try (InputStream in = RegularFile.open(certificate)) {
            in.transferTo(response.getOutputStream());
        }
    }

    private void sendVersion(String sha256, HttpServletResponse response) throws IOException {
        try {
            for (X509Certificate version : versions.get()) {
                byte[] encoded = version.getEncoded();
                if (HexFormat.of().formatHex(Sha256.of(encoded)).equalsIgnoreCase(sha256)) {
                    String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(encoded);
                    response.getOutputStream()
                            .print("-----BEGIN CERTIFICATE-----\n" + text + "\n-----END CERTIFICATE-----\n");
                    return;
                }
            }
        } catch (CertificateException e) {
            throw new IOException("can't encode the CA certificate", e);
        }
        response.setStatus(HttpServletResponse.SC_NOT_FOUND);
    }
}
