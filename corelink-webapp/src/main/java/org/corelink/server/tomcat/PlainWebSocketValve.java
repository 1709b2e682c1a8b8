package org.corelink.server.tomcat;

import jakarta.servlet.ServletException;
import java.io.IOException;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;

/**
 * Declines the compression that browsers offer for WebSockets. Updates are compressed once for all pages; Tomcat would compress
 * them again for each page, which takes 0.5 MiB for each, and has no setting for it.
 */
public final class PlainWebSocketValve extends ValveBase {
    private static final String OFFER = "Sec-WebSocket-Extensions";

    public PlainWebSocketValve() {
        super(true);
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        request.getCoyoteRequest().getMimeHeaders().removeHeader(OFFER);
        getNext().invoke(request, response);
    }
}
