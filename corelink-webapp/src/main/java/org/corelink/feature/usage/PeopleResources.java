package org.corelink.feature.usage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.corelink.feature.usage.hours.GpuHours;
import org.corelink.feature.usage.hours.HoursCsv;
import org.corelink.feature.usage.hours.UsagePeriod;
import org.corelink.feature.usage.report.UsageReports;
import org.corelink.ui.api.ApiResponse;
import org.corelink.ui.api.ApiResponse.Problem;
import org.corelink.ui.api.Route;
import org.corelink.ui.api.Route.Call;

/** The resources about users: present GPUs and GPU-hours. */
public record PeopleResources(UsageReports usage) {
    private static final String PERIOD = "period";
    private static final String COLUMNS = "cols";
    private static final List<String> CSV = List.of("text/csv");

    public List<Route> routes() {
        return List.of(
                Route.ofView("/api/v1/people", PeopleJson::of),
                Route.of("/api/v1/people.csv", CSV, this::hours, PERIOD, COLUMNS),
                Route.of("/api/v1/usage.csv", CSV, this::report, PERIOD, "from", "to", "by"));
    }

    private ApiResponse report(Call call) {
        UsagePeriod period = Call.read(() -> UsagePeriod.parse(
                call.parameter(PERIOD),
                call.parameter("from"),
                call.parameter("to"),
                call.snapshot().time()));
        try {
            return usage.of(period, call.parameter("by").orElse(""), "", ApiResponse.class, report -> {
                String lines = new UsageCsv(report, usage.prices().current()).text();
                return download(
                        ApiResponse.csv(lines.getBytes(StandardCharsets.UTF_8)),
                        "usage-" + period.first(),
                        report.loading());
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ApiResponse download(ApiResponse csv, String name, int loading) {
        ApiResponse answer = csv.asFile(name + ".csv");
        return loading == 0 ? answer : answer.with("CoreLink-Loading-Nodes", Integer.toString(loading));
    }

    private ApiResponse hours(Call call) {
        GpuHours hours = usage.hours();
        if (!hours.isOn()) {
            return Problem.NOT_POSSIBLE.answer("This node doesn't store user data (--people no). Query another node.");
        }
        List<String> columns =
                Call.read(() -> HoursCsv.columns(call.parameter(COLUMNS).orElse("")));
        String name = call.parameter(PERIOD).orElse(UsagePeriod.DAY);
        try {
            List<String> periods = hours.periods();
            if (!periods.contains(name)) {
                return Problem.INVALID_PARAMETER.answer(PERIOD + " must be one of " + String.join(", ", periods) + ".");
            }
            int loading = hours.loading(call.snapshot().view()).size();
            return download(usage.downloads().of(name, columns), "gpu-hours-" + name, loading);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
