package org.corelink.feature.find;

import jakarta.servlet.http.HttpServlet;
import java.util.Map;
import org.corelink.shared.Impure;
import org.corelink.ui.Feature;
import org.corelink.ui.context.Console;

/** Finds nodes, people, runs, pages and sections of the manual, on every page. */
@Impure
public final class Find implements Feature {
    private final Console console;

    public Find(Console console) {
        this.console = console;
    }

    @Override
    public Map<String, HttpServlet> servlets() {
        return Map.of(FindServlet.PATH, new FindServlet(console));
    }
}
