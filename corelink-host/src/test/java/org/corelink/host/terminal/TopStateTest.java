package org.corelink.host.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.corelink.cluster.Column;
import org.corelink.host.terminal.TopState.KeyStroke;
import org.corelink.host.terminal.TopState.Viewport;
import org.corelink.ui.table.TableFormat;
import org.junit.jupiter.api.Test;

class TopStateTest {
    private static final Viewport SEEN =
            new Viewport(10, 25, List.of(Column.NODE, Column.GPU, Column.UTILIZATION, Column.MODEL), TableFormat.GPUS);
    private static final TopState START = TopState.of(Listings.wanted(Map.of()));

    private static TopState type(TopState state, String letters) {
        TopState now = state;
        for (int letter : letters.codePoints().toArray()) {
            now = now.on(KeyStroke.LETTER, Character.toString(letter), SEEN);
        }
        return now;
    }

    private static String sort(TopState state) {
        return state.selection().parameters().getOrDefault("sort", "");
    }

    @Test
    void arrowsAndPagesStayWithinTheList() {
        assertThat(START.on(KeyStroke.UP, "", SEEN).first()).isZero();
        TopState next = START.on(KeyStroke.PAGE_DOWN, "", SEEN);
        assertThat(next.first()).isEqualTo(10);
        assertThat(next.on(KeyStroke.DOWN, "", SEEN).first()).isEqualTo(11);
        TopState end = next.on(KeyStroke.END, "", SEEN);
        assertThat(end.first()).isEqualTo(15);
        assertThat(end.on(KeyStroke.DOWN, "", SEEN)).isEqualTo(end);
        assertThat(end.on(KeyStroke.PAGE_UP, "", SEEN).first()).isEqualTo(5);
        assertThat(end.on(KeyStroke.HOME, "", SEEN).first()).isZero();
    }

    @Test
    void rightGoesFromColumnToColumnTheHighestFirstAndLeftBackToTheNodes() {
        TopState byUtil = START.on(KeyStroke.RIGHT, "", SEEN)
                .on(KeyStroke.RIGHT, "", SEEN)
                .on(KeyStroke.RIGHT, "", SEEN);
        assertThat(sort(byUtil)).isEqualTo("-util");
        assertThat(sort(type(byUtil, "r"))).isEqualTo("util");
        assertThat(sort(byUtil.on(KeyStroke.RIGHT, "", SEEN))).isEqualTo("model");
        assertThat(sort(byUtil.on(KeyStroke.RIGHT, "", SEEN).on(KeyStroke.RIGHT, "", SEEN)))
                .isEqualTo("model");
        assertThat(sort(byUtil.on(KeyStroke.LEFT, "", SEEN)
                        .on(KeyStroke.LEFT, "", SEEN)
                        .on(KeyStroke.LEFT, "", SEEN)))
                .isEmpty();
    }

    @Test
    void searchCountsOnceItMakesSense() {
        TopState typing = type(START, "/util>8");
        assertThat(typing.typed()).isEqualTo("util>8");
        assertThat(type(typing, "0q")
                        .on(KeyStroke.ENTER, "", SEEN)
                        .selection()
                        .query()
                        .isAll())
                .isTrue();
        TopState mended = type(typing, "0x").on(KeyStroke.BACKSPACE, "", SEEN).on(KeyStroke.ENTER, "", SEEN);
        assertThat(mended.selection().query()).hasToString("util>80");
        assertThat(mended.typed()).isNull();
        assertThat(mended.on(KeyStroke.ESCAPE, "", SEEN).selection().query().isAll())
                .isTrue();
    }

    @Test
    void escapeLeavesASearchThatIsTypedAndKeepsTheOneBefore() {
        TopState searching = TopState.of(Listings.wanted(Map.of("q", "util>80")));
        TopState typing = type(searching, "/");
        assertThat(typing.typed()).isEqualTo("util>80");
        assertThat(typing.on(KeyStroke.KILL, "", SEEN).typed()).isEmpty();
        assertThat(typing.on(KeyStroke.ESCAPE, "", SEEN)).isEqualTo(searching);
    }

    @Test
    void nothingIsDeletedBeforeTheFirstLetter() {
        assertThat(type(START, "/").on(KeyStroke.BACKSPACE, "", SEEN).typed()).isEmpty();
    }

    @Test
    void troubleFirstIsSwitchedAndQEndsIt() {
        TopState first = type(START, "!");
        assertThat(first.selection().troubleFirst()).isTrue();
        assertThat(type(first, "!").selection().troubleFirst()).isFalse();
        assertThat(type(START, "q").ended()).isTrue();
        assertThat(type(START, "/q").ended()).isFalse();
    }
}
