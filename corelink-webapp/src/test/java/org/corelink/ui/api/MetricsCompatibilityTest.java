package org.corelink.ui.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.corelink.compatibility.ReleasedInterface;
import org.junit.jupiter.api.Test;

/** Dashboards and alerts that work with the metrics of a release work with today's. */
class MetricsCompatibilityTest {
    private static final String FILE = "metrics.txt";
    private static final Pattern TYPE = Pattern.compile("(?m)^# TYPE (\\w+ \\w+)$");
    private static final Pattern SAMPLE = Pattern.compile("(?m)^(\\w+)\\{(.*)} \\S+$");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=(\"(?:[^\"\\\\]|\\\\.)*\")");

    /** Labels whose values are a fixed set of words, by which alerts choose. */
    private static final Set<String> CHOICES = Set.of("state", "reason", "limit", "type", "link");

    private static String exported() {
        return new String(
                MetricsText.PROMETHEUS.write(ClusterMetrics.of(Snapshots.full(), false)), StandardCharsets.UTF_8);
    }

    private static Set<String> facts(String text) {
        Set<String> facts = new TreeSet<>();
        TYPE.matcher(text).results().forEach(type -> facts.add(type.group(1)));
        for (MatchResult sample : SAMPLE.matcher(text).results().toList()) {
            LABEL.matcher(sample.group(2)).results().forEach(label -> {
                String value = CHOICES.contains(label.group(1)) ? "=" + label.group(2) : "";
                facts.add(sample.group(1) + " {" + label.group(1) + value + "}");
            });
        }
        return facts;
    }

    @Test
    void metricsAreKept() throws Exception {
        ReleasedInterface.assertKept(FILE, facts(exported()));
    }

    @Test
    void renamedMetricChangedTypeAndRenamedLabelAreReported() throws Exception {
        String changed = exported()
                .replace("corelink_view_revision", "corelink_revision")
                .replace("corelink_events_total counter", "corelink_events_total gauge")
                .replace("corelink_build_info{version=", "corelink_build_info{release=");
        assertThat(ReleasedInterface.missing(FILE, facts(changed)))
                .containsExactly(
                        "corelink_build_info {version}",
                        "corelink_events_total counter",
                        "corelink_view_revision gauge");
    }

    @Test
    void addedMetricPasses() throws Exception {
        String more = exported() + "# TYPE corelink_added gauge\ncorelink_added{node=\"a\"} 1\n";
        assertThat(facts(more)).contains("corelink_added gauge", "corelink_added {node}");
        assertThat(ReleasedInterface.missing(FILE, facts(more))).isEmpty();
    }
}
