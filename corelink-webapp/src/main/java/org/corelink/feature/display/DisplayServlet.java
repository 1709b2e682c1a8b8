package org.corelink.feature.display;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.corelink.shared.Impure;

/** Shows a wall display the start page. {@link DisplayValve} has replaced the parameters by those of its link. */
@Impure
public final class DisplayServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        request.getRequestDispatcher("/cluster.xhtml").forward(request, response);
    }
}
