package org.corelink.job.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobChartTest {
    @Test
    void unknownValuesAreGaps() {
        JobChart chart = JobChart.of("util", Arrays.asList(100, 50, null, 0), 100, percent -> percent + "%");

        assertThat(chart.line()).isEqualTo("M0 0h1V50h1M3 100h1");
        assertThat(chart.scale()).containsExactly("100%", "50%", "0%");
    }

    @ParameterizedTest
    @CsvSource({"0, 2", "9000, 10", "20480, 20", "20481, 30", "640000, 700"})
    void scaleEndsAtARoundNumberOfGigabytes(int mebibytes, int top) {
        assertThat(JobChart.top(List.of(mebibytes), 1_024)).isEqualTo(top * 1_024L);
    }
}
