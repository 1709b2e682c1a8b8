package org.corelink.node.gpu.nvml;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each error that needs an administrator is shown, whatever comes with it. */
class ErrorNumbersTest {
    private final ErrorNumbers errors = new ErrorNumbers();

    /** The numbers of the next samples. */
    private List<Integer> shown(int samples) {
        List<Integer> shown = new ArrayList<>();
        for (int i = 0; i < samples; i++) {
            errors.sample();
            shown.add(errors.shown());
        }
        return shown;
    }

    private void add(int... numbers) {
        for (int number : numbers) {
            errors.add(number);
        }
    }

    @Test
    void errorsThatOnlyFollowHideNone() {
        add(62, 45, 154);
        assertThat(shown(3)).containsExactly(62, 62, 62);
        assertThat(errors.count()).isEqualTo(1);
        add(45);
        assertThat(shown(2)).containsExactly(62, 62);
    }

    @Test
    void anErrorOfAProgramWaitsForOneThatNeedsAReset() {
        add(13, 13, 62, 31, 13, 95, 43);
        assertThat(shown(6)).containsExactly(62, 62, 95, 95, 43, 43);
        assertThat(errors.count()).isEqualTo(7);
    }

    @Test
    void theSameNumberAgainCounts() {
        add(62);
        shown(5);
        add(62);
        assertThat(shown(1)).containsExactly(62);
        assertThat(errors.count()).isEqualTo(2);
    }

    @Test
    void withoutAnEarlierErrorTheCleanupIsShown() {
        add(45);
        assertThat(shown(1)).containsExactly(45);
    }
}
