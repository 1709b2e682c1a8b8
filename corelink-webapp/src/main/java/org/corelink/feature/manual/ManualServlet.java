package org.corelink.feature.manual;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.shared.Impure;

/** Serves the manual: a page in Markdown within the frame of the console, its search, and everything else as a file. */
@Impure
public final class ManualServlet extends HttpServlet {
    public static final String PATH = "/docs/*";

    /** The first page, below the context path. */
    static final String START = "docs/index.html";

    private static final long serialVersionUID = 1L;
    private static final Pattern PAGE = Pattern.compile("/([a-z-]+)\\.html");
    private static final String SEARCH = "/search.html";
    private static final String VIEW = "/manual.xhtml";

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        ManualPages pages = new ManualPages(getServletContext());
        String path = request.getPathInfo();
        if (path == null || path.equals("/")) {
            response.sendRedirect(request.getContextPath() + "/" + START);
            return;
        }
        if (path.equals(SEARCH)) {
            String question = Objects.requireNonNullElse(request.getParameter("q"), "");
            request.setAttribute("found", pages.find(question));
            request.getRequestDispatcher(VIEW).forward(request, response);
            return;
        }
        Matcher page = PAGE.matcher(path);
        Optional<String> source = page.matches() ? pages.read(page.group(1)) : Optional.empty();
        if (source.isEmpty()) {
            getServletContext().getNamedDispatcher("default").forward(request, response);
            return;
        }
        request.setAttribute("manual", ManualText.of(source.get()));
        request.getRequestDispatcher(VIEW).forward(request, response);
    }
}
