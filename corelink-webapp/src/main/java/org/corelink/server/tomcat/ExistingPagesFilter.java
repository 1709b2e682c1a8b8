package org.corelink.server.tomcat;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/**
 * Passes requests to Faces only if their page exists. Faces and CDI keep the name of each page that anybody has requested, and Faces also
 * keeps its own scripts once for each value of their parameters. No page loads those scripts.
 */
public final class ExistingPagesFilter extends HttpFilter {
    private static final long serialVersionUID = 1L;
    private static final String PAGE = ".xhtml";

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        String path = request.getServletPath();
        if (path.endsWith(PAGE) && getServletContext().getResource(path) == null) {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
        } else {
            chain.doFilter(request, response);
        }
    }
}
