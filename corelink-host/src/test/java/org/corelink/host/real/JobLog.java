package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Polls a host's jobs, and records for each name which states it was listed in. Thread-safe. */
final class JobLog implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final RealHost host;
    private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor();
    private final Map<String, List<Change>> changes = new HashMap<>();
    private List<JsonNode> jobs = List.of();

    /** {@code states} has a word for each job with the name, or is {@code missing}. */
    private record Change(Instant time, String states) {}

    JobLog(RealHost host) {
        this.host = host;
        var _ = poller.scheduleWithFixedDelay(this::poll, 0, 3, TimeUnit.SECONDS);
    }

    /** The active and ended jobs that a host lists now. */
    static List<JsonNode> jobsOf(RealHost host) throws IOException {
        JsonNode response = host.api("runs");
        List<JsonNode> all = new ArrayList<>();
        response.get("runs").forEach(all::add);
        response.get("ended").forEach(all::add);
        return all;
    }

    private void poll() {
        try {
            record(jobsOf(host));
        } catch (IOException | AssertionError e) {
            // CoreLink is restarting. If it doesn't come back, the tests time out.
        }
    }

    private synchronized void record(List<JsonNode> all) {
        jobs = all;
        all.forEach(job -> changes.putIfAbsent(job.get("program").asText(), new ArrayList<>()));
        changes.forEach((name, list) -> {
            String states =
                    named(name).stream().map(job -> job.get("state").asText()).collect(Collectors.joining("+"));
            Change change = new Change(Instant.now(), states.isEmpty() ? "missing" : states);
            if (list.isEmpty() || !list.getLast().states.equals(change.states)) {
                list.add(change);
            }
        });
    }

    private synchronized List<JsonNode> named(String name) {
        return jobs.stream()
                .filter(job -> job.get("program").asText().equals(name))
                .toList();
    }

    /** Waits for a job with this name that meets the condition. */
    JsonNode await(String name, Predicate<JsonNode> condition) {
        List<JsonNode> found = new ArrayList<>();
        RealHost.await(TIMEOUT, () -> {
            named(name).stream().filter(condition).forEach(found::add);
            assertThat(found).as("%s among %s", name, named(name)).isNotEmpty();
        });
        return found.getFirst();
    }

    JsonNode awaitState(String name, String state) {
        return await(name, job -> job.get("state").asText().equals(state));
    }

    /** Waits for the job's end, and describes its life: {@code "running, failed (exit code 1)"}. */
    String awaitEnd(String name) {
        JsonNode job = await(name, each -> each.has("end"));
        String exit = job.has("exitCode")
                ? " (exit code " + job.get("exitCode") + ")"
                : job.has("exitSignal") ? " (signal " + job.get("exitSignal") + ")" : "";
        return states(name)
                + exit
                + (job.get("restarts").asInt() > 0 ? ", restarted" : "")
                + (job.get("suspects").toString().contains("OOM killer") ? ", OOM killer" : "");
    }

    /** A gap shows as {@code missing}, and a duplicate as {@code running+running}. */
    synchronized String states(String name) {
        return changes.getOrDefault(name, List.of()).stream()
                .map(Change::states)
                .collect(Collectors.joining(", "));
    }

    synchronized Instant firstListed(String name, String state) {
        return changes.getOrDefault(name, List.of()).stream()
                .filter(change -> change.states.equals(state))
                .findFirst()
                .orElseThrow()
                .time;
    }

    @Override
    public void close() {
        poller.close();
    }
}
