package org.corelink.ui.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Named;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** The licenses on the About page. */
@Named
@RequestScoped
public class AboutPage {
    public String getNotice() {
        return text("/META-INF/corelink/NOTICE");
    }

    public String getLicence() {
        return text("/META-INF/corelink/LICENSE");
    }

    private static String text(String resource) {
        try (InputStream in = AboutPage.class.getResourceAsStream(resource)) {
            return new String(Objects.requireNonNull(in, resource).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
