package org.corelink.feature.manual;

import jakarta.servlet.ServletContext;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.corelink.feature.manual.ManualSearch.FoundSection;
import org.corelink.shared.Impure;

/** The pages of the manual in Markdown, as files of the application. */
@Impure
public record ManualPages(ServletContext context) {
    private static final String FOLDER = "/WEB-INF/manual/";
    private static final String SEARCH = ManualSearch.class.getName();

    Optional<String> read(String name) throws IOException {
        try (InputStream source = context.getResourceAsStream(FOLDER + name + ".md")) {
            return source == null
                    ? Optional.empty()
                    : Optional.of(new String(source.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    /** The sections that fit a question best. */
    public List<FoundSection> find(String question) throws IOException {
        ManualSearch search = (ManualSearch) context.getAttribute(SEARCH);
        if (search == null) {
            search = ManualSearch.of(all());
            context.setAttribute(SEARCH, search);
        }
        return search.find(question);
    }

    private Map<String, String> all() throws IOException {
        Map<String, String> pages = new TreeMap<>();
        for (String file : context.getResourcePaths(FOLDER)) {
            if (file.endsWith(".md")) {
                String name = file.substring(FOLDER.length(), file.length() - ".md".length());
                read(name).ifPresent(text -> pages.put(name, text));
            }
        }
        return pages;
    }
}
