package org.corelink.feature.usage;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.corelink.cluster.history.metric.EnergyPrice;
import org.corelink.feature.usage.report.UsageReport;
import org.corelink.feature.usage.report.UsageReport.UsageLine;
import org.corelink.shared.text.CsvField;

/**
 * The table of the page of usage as CSV.
 *
 * @param price of now; empty if nobody has entered one
 */
record UsageCsv(UsageReport report, Optional<EnergyPrice> price) {
    private static final String HEAD = ",gpus,idleGpus,gpuHours,idleGpuHours,energyKwh";

    String text() {
        String head = CsvField.quoted(report.group()) + HEAD
                + currencies().stream().map(",cost"::concat).collect(Collectors.joining()) + "\n";
        return report.lines().stream().map(this::line).collect(Collectors.joining("", head, ""));
    }

    /** Those in which the energy was paid; without any energy, that of now. */
    private Collection<String> currencies() {
        Collection<String> paid = report.total().cost().amounts().keySet();
        return price.map(now -> paid.isEmpty() ? List.of(now.currency()) : paid).orElse(List.of());
    }

    private String line(UsageLine line) {
        return String.format(
                Locale.ROOT,
                "%s,%d,%d,%.2f,%.2f,%.3f%s\n",
                CsvField.of(line.name()),
                line.gpus(),
                line.idleGpus(),
                line.hours(),
                line.idleHours(),
                line.kilowattHours(),
                currencies().stream()
                        .map(currency -> String.format(
                                Locale.ROOT, ",%.2f", line.cost().amounts().getOrDefault(currency, 0.0)))
                        .collect(Collectors.joining()));
    }
}
