package org.corelink.server.tomcat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.NioEndpoint;
import org.apache.tomcat.util.net.SecureNioChannel;
import org.apache.tomcat.util.net.SocketBufferHandler;
import org.apache.tomcat.util.net.TLSClientHelloExtractor;

/**
 * Sends a browser that speaks plain HTTP on the HTTPS port to the same URL with HTTPS.
 *
 * <p>The status stays 400, and only the {@code Refresh} header leads on. A script would follow a redirect, and so never learn that it sends
 * its token unencrypted.
 */
class HttpsEndpoint extends NioEndpoint {
    private static final Pattern TARGET = Pattern.compile("GET (/[!-~]{0,2000}+) HTTP/1\\.[01]\r\n");
    private static final Pattern HOST = Pattern.compile("(?i)\r\nhost: *+([a-z0-9_.:\\[\\]-]{1,260}+)\r\n");

    private static final String STATUS = "HTTP/1.1 400 Bad Request\r\n";
    private static final String AFTER_STATUS = """
        Content-Type: text/plain;charset=UTF-8
        Connection: close

        CoreLink only accepts HTTPS on this port. Change http:// to https:// in the URL.
        """.replace("\n", "\r\n");

    static {
        // Tomcat has no setting for its response to a request without TLS, only this field.
        TLSClientHelloExtractor.USE_TLS_RESPONSE = new byte[0];
    }

    @Override
    protected NioChannel createChannel(SocketBufferHandler buffers) {
        return new SecureNioChannel(buffers, this) {
            @Override
            protected int processSNI() throws IOException {
                try {
                    return super.processSNI();
                } catch (IOException e) {
                    String request = StandardCharsets.ISO_8859_1
                            .decode(netInBuffer.duplicate().flip())
                            .toString();
                    // A TLS record starts with a control character.
                    if (!request.isEmpty() && !Character.isISOControl(request.charAt(0))) {
                        netOutBuffer
                                .clear()
                                .put(response(request).getBytes(StandardCharsets.US_ASCII))
                                .flip();
                        flushOutbound();
                    }
                    throw e;
                }
            }
        };
    }

    static String response(String request) {
        Matcher target = TARGET.matcher(request);
        Matcher host = HOST.matcher(request);
        if (!target.lookingAt() || !host.find()) {
            return STATUS + AFTER_STATUS;
        }
        return STATUS + "Refresh: 0; url=https://" + host.group(1) + target.group(1) + "\r\n" + AFTER_STATUS;
    }
}
