package org.corelink.ui.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** While a user types the password, the browser fetches the scripts of the start page. A missing one would delay that page. */
class PreloadedScriptsTest {
    private static final Path PAGES = Path.of("src/main/webapp");
    private static final Pattern MODULE =
            Pattern.compile("type=\"module\" src=\"#\\{pageFrame\\.assets}([\\w-]+)\\.js\"");
    private static final Pattern IMPORT = Pattern.compile("(?:from|import) '\\./([\\w-]+)\\.js'");
    private static final Pattern PRELOADED = Pattern.compile("<ui:repeat value=\"#\\{\\[([^]]*)]}\" var=\"script\">");

    /** Scripts of the other views, of wall displays, of a single node's charts and of other pages. */
    private static final Set<String> ELSEWHERE =
            Set.of("map", "kiosk", "wall", "trouble", "count", "history", "sparkline");

    @Test
    void theSignInPagePreloadsTheScriptsOfTheStartPage() throws IOException {
        String list = found(PRELOADED, "sign-in.xhtml").getFirst();
        assertThat(list.replaceAll("[\\s']", "").split(",")).containsExactlyInAnyOrderElementsOf(scriptsOfStartPage());
    }

    private static Set<String> scriptsOfStartPage() throws IOException {
        Deque<String> open = new ArrayDeque<>(found(MODULE, "WEB-INF/templates/page.xhtml"));
        open.addAll(found(MODULE, "cluster.xhtml"));
        open.removeAll(ELSEWHERE);
        Set<String> all = new TreeSet<>();
        while (!open.isEmpty()) {
            String script = open.pop();
            if (all.add(script)) {
                open.addAll(found(IMPORT, "assets/" + script + ".js"));
            }
        }
        return all;
    }

    private static List<String> found(Pattern pattern, String file) throws IOException {
        return pattern.matcher(Files.readString(PAGES.resolve(file)))
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
