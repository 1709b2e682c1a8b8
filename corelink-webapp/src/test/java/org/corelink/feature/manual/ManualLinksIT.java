package org.corelink.feature.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.server.SharedConsole;
import org.corelink.server.SharedUser;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Follows the links of the rendered manual. {@code DocumentationTest} does the same in the Markdown, as a Git host shows it. */
@Prerequisites("site")
class ManualLinksIT extends SharedConsole {
    private static final Pattern LINK = Pattern.compile("<(?:a|img) [^>]*?\\b(?:href|src)=\"([^\":]+)\"");
    private static final Pattern MOVED = Pattern.compile("(?m)^ +'([^']+)': '([^']+)',$");
    private static final Pattern REDIRECT = Pattern.compile("content=\"0; url=([^\"]+)\"");

    enum Place {
        SITE,
        WEB_UI
    }

    private final Map<String, String> files = new HashMap<>();

    @ParameterizedTest
    @EnumSource
    void everyLinkAndImageWorks(Place place) throws Exception {
        List<String> broken = new ArrayList<>();
        for (String source : Objects.requireNonNull(new File("../src/site/markdown").list())) {
            String page = source.replace(".md", ".html");
            String html = read(place, page);
            assertThat(html).as(page).contains("<main");
            Matcher links = LINK.matcher(html).region(html.indexOf("<main"), html.indexOf("</main>"));
            while (links.find()) {
                String link = links.group(1);
                if (!exists(place, link.startsWith("#") ? page + link : link)) {
                    broken.add(page + " -> " + link);
                }
            }
        }

        assertThat(broken).isEmpty();
        assertThat(files).containsKey("images/jobs-dark.webp");
        assertThat(exists(place, "images/missing.webp")).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void savedLinksOfAllReleasesWork(Place place) throws Exception {
        Map<String, String> moved = MOVED.matcher(read(place, "js/moved.js"))
                .results()
                .collect(Collectors.toMap(row -> row.group(1), row -> row.group(2)));
        List<String> released =
                Files.readAllLines(Path.of("../corelink-host/src/test/resources/released-manual-urls.txt"));

        assertThat(released)
                .containsAll(moved.keySet())
                .allSatisfy(link -> assertThat(exists(place, moved.getOrDefault(link, link)))
                        .isTrue());
        for (String link : moved.keySet()) {
            assertThat(exists(place, link))
                    .as("%s exists, but is redirected", link)
                    .isFalse();
            assertThat(read(place, link.substring(0, link.indexOf('#')))).contains("js/moved.js");
        }
    }

    private boolean exists(Place place, String link) throws IOException, InterruptedException {
        String[] parts = link.split("#", 2);
        String content = read(place, parts[0]);
        Matcher redirect = REDIRECT.matcher(content);
        if (redirect.find()) {
            return exists(place, redirect.group(1));
        }
        if (parts.length == 1) {
            return !content.isEmpty();
        }
        // Maven escapes punctuation in anchors.
        String anchor = place == Place.SITE ? parts[1].replace(",", ".2C").replace("'", ".27") : parts[1];
        return content.contains(" id=\"" + anchor + "\"");
    }

    /** Empty if the file is missing. */
    private String read(Place place, String name) throws IOException, InterruptedException {
        if (!files.containsKey(name)) {
            files.put(name, place == Place.SITE ? readSite(name) : download(name));
        }
        return files.get(name);
    }

    private static String readSite(String name) throws IOException {
        Path file = Path.of("../target/site", name);
        return !name.startsWith("..") && Files.isRegularFile(file)
                ? Files.readString(file, StandardCharsets.ISO_8859_1)
                : "";
    }

    private static String download(String name) throws IOException, InterruptedException {
        HttpResponse<String> response = SharedUser.client().get("docs/" + name);
        return response.statusCode() == 200 ? response.body() : "";
    }
}
