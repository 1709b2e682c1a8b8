package org.corelink.feature.manual;

import jakarta.servlet.http.HttpServlet;
import java.util.Map;
import org.corelink.shared.Impure;
import org.corelink.ui.Feature;

/** The manual within the console. */
@Impure
public final class Manual implements Feature {
    @Override
    public Map<String, HttpServlet> servlets() {
        return Map.of(ManualServlet.PATH, new ManualServlet());
    }
}
