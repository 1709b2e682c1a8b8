package org.corelink.ui.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests of all pages use {@link PagesIT#PAGES}, so that a new page needs a line there. */
class PageListTest {
    private static final Path FOLDER = Path.of("src/main/webapp");

    /** Pages with an address that does not name their file. */
    private static final Map<String, String> FILES = Map.of(
            "docs/jobs.html", "manual.xhtml",
            "manager/html", "manager/page.xhtml",
            "manager/status", "manager/status.xhtml",
            "no-such-page", "error.xhtml");

    @Test
    void listHasAllPages() throws IOException {
        Set<String> listed = PagesIT.PAGES.stream()
                .map(page -> page.path().replaceFirst("\\?.*", ""))
                .map(path -> FILES.getOrDefault(path, path.replaceFirst("(\\.xhtml)?$", ".xhtml")))
                .collect(Collectors.toSet());
        try (Stream<Path> files = Files.walk(FOLDER)) {
            assertThat(files.filter(PageListTest::isPage)
                            .map(file -> FOLDER.relativize(file).toString()))
                    .isNotEmpty()
                    .isSubsetOf(listed);
        }
    }

    /** Not a part of one, the sign-in, or a former address that leads to another page. */
    private static boolean isPage(Path file) {
        try {
            return file.toString().endsWith(".xhtml")
                    && !file.startsWith(FOLDER.resolve("WEB-INF"))
                    && !file.endsWith("sign-in.xhtml")
                    && !Files.readString(file).contains("formerPage.leadTo");
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
