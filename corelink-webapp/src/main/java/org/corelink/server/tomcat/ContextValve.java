package org.corelink.server.tomcat;

import jakarta.servlet.ServletException;
import java.io.IOException;
import org.apache.catalina.Valve;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;

/** Answers malformed requests, which belong to no application, so that all later valves have a context. */
public final class ContextValve extends ValveBase {
    public ContextValve() {
        super(true);
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        Valve next = request.getContext() == null ? getContainer().getPipeline().getBasic() : getNext();
        next.invoke(request, response);
    }
}
