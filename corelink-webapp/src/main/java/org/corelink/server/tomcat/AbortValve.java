package org.corelink.server.tomcat;

import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.ServletException;
import java.io.IOException;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.apache.coyote.ActionCode;

/**
 * Aborts an API response that fails after a part of it was sent, so that the client reports an error. Otherwise, Tomcat would go on to the
 * error page, and the short response would look complete.
 */
public final class AbortValve extends ValveBase {
    public AbortValve() {
        super(true);
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        getNext().invoke(request, response);
        if (response.isCommitted()
                && !request.isAsync()
                && request.getAttribute(RequestDispatcher.ERROR_EXCEPTION) instanceof RuntimeException failure
                && request.getServletPath().startsWith("/api")) {
            response.getCoyoteResponse().action(ActionCode.CLOSE_NOW, failure);
            CancellableHttp2.preventNormalEnd(response.getCoyoteResponse());
        }
    }
}
