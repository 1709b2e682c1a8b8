package org.corelink.ui.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import org.corelink.server.TestBrowser;
import org.corelink.testing.NeedsBrowser;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Pages keep their place under the pointer while something appears above it, and disappears again. */
@NeedsBrowser
class LayoutShiftIT {
    /** All but the map, whose part with answers has nothing in sight. */
    static final List<PagesIT.Page> PAGES =
            Typist.pages().stream().filter(page -> !page.name().equals("map")).toList();

    @TempDir
    static Path folder;

    private static Typist typist;
    private static TestBrowser browser;

    @BeforeAll
    static void start() throws Exception {
        typist = new Typist(folder);
        browser = typist.browser();
    }

    @AfterAll
    static void end() {
        typist.close();
    }

    @BeforeEach
    void forget() {
        browser.forget();
    }

    @ParameterizedTest
    @FieldSource("PAGES")
    void remarkMovesNothing(PagesIT.Page page) {
        typist.open(page);
        assumeTrue(
                browser.is("#connection") && browser.is("#part, #log, [data-fresh]"),
                "a page without answers by themselves");
        // Browsers round.
        assertThat(typist.movedByARemark()).isLessThanOrEqualTo(1);
    }

    /** It has no room to scroll. */
    @ParameterizedTest
    @FieldSource("PAGES")
    void remarkMovesNothingInAHighWindow(PagesIT.Page page) {
        browser.size(1440, 3000);
        remarkMovesNothing(page);
    }
}
