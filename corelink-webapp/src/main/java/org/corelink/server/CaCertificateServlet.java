package org.corelink.server;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import org.corelink.shared.RegularFile;

/** Offers the CA's certificate, so that a browser can be taught to trust this console. Public, as it must be. */
final class CaCertificateServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private final transient Path certificate;

    CaCertificateServlet(Path certificate) {
        this.certificate = certificate;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setContentType("application/x-pem-file");
        response.setHeader("Content-Disposition", "attachment; filename=\"corelink-ca.pem\"");
        try (InputStream in = RegularFile.open(certificate)) {
            in.transferTo(response.getOutputStream());
        }
    }
}
