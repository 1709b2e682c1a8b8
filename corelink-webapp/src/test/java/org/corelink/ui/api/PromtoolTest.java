package org.corelink.ui.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.corelink.feature.model.SampleModels;
import org.corelink.testing.NeedsPrograms;
import org.junit.jupiter.api.Test;

/** Prometheus' own tool reads what CoreLink exports. */
@NeedsPrograms("promtool")
class PromtoolTest {
    private record Outcome(int exit, String said) {}

    private static Outcome check(byte[] metrics) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(PrometheusPrograms.find("promtool"), "check", "metrics")
                .redirectErrorStream(true)
                .start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(metrics);
        }
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Outcome(process.waitFor(), said);
    }

    @Test
    void promtoolHasNothingToSay() throws Exception {
        byte[] metrics = MetricsText.PROMETHEUS.write(ClusterMetrics.of(Snapshots.full(), false));
        assertThat(check(metrics)).isEqualTo(new Outcome(0, ""));
    }

    @Test
    void promtoolAcceptsTheModelMetrics() throws Exception {
        assertThat(check(MetricsText.PROMETHEUS.write(SampleModels.metrics()))).isEqualTo(new Outcome(0, ""));
    }

    @Test
    void promtoolFindsAMetricWithoutHelp() throws Exception {
        byte[] metrics = "corelink_without_help 1\n".getBytes(StandardCharsets.UTF_8);
        assertThat(check(metrics).said()).contains("corelink_without_help");
    }
}
