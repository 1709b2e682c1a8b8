package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

/** What users of a host see and get while a scheduler holds some of its four GPUs. */
record AllocationChecks(RealHost host) {
    private static final int GPUS = 4;
    static final int NOT_ENOUGH_FREE = 7;

    /** Each like {@code anna job 12 [0,1]}. */
    List<String> reservations() throws IOException {
        List<String> all = new ArrayList<>();
        for (JsonNode each : host.api("reservations").path("reservations")) {
            all.add(each.path("user").asText() + " " + each.path("purpose").asText() + " " + each.path("gpus"));
        }
        return all;
    }

    /** {@code corelink --run} immediately refuses the held GPUs, the search finds the others free, and it gets those. */
    void assertHeld(Collection<Integer> held) throws IOException {
        List<String> free = IntStream.range(0, GPUS)
                .filter(gpu -> !held.contains(gpu))
                .mapToObj(Integer::toString)
                .toList();
        if (!held.isEmpty()) {
            RealHost.Result tooMany = run(free.size() + 1);
            assertThat(tooMany.exitCode()).as(tooMany.output()).isEqualTo(NOT_ENOUGH_FREE);
        }
        await(() -> assertThat(host.rows("free", "gpu"))
                .as("%s", host.journal("corelink"))
                .isEqualTo(free));
        if (!free.isEmpty()) {
            await(() -> assertThat(run(free.size()).output()).endsWith("got " + String.join(",", free)));
        }
    }

    void assertNoneFree() throws IOException {
        assertHeld(List.of(0, 1, 2, 3));
    }

    private RealHost.Result run(int count) throws IOException {
        return run("admin", count);
    }

    private RealHost.Result run(String user, int count) throws IOException {
        return host.tryAs(user, "corelink --run " + count + " --no-wait -- sh -c 'echo got $CUDA_VISIBLE_DEVICES'");
    }

    /** How many lines of the service's log have this text. */
    long logLines(String text) throws IOException {
        return host.run("journalctl --no-pager --unit corelink")
                .lines()
                .filter(line -> line.contains(text))
                .count();
    }

    /** Replaces the service by a server that runs as ben, until the result is closed. */
    AutoCloseable serveWithoutRoot() throws IOException {
        host.run("systemctl stop corelink");
        host.startService("unprivileged", "--uid=ben corelink --serve --port 8443 --data /home/ben/data");
        await(() -> host.run("curl -skf https://localhost:8443/readyz"));
        return () -> {
            host.run("systemctl stop unprivileged");
            host.restartCoreLink();
        };
    }

    /** Asks the server of {@link #serveWithoutRoot} for GPUs. */
    RealHost.Result runWithoutRoot(int count) throws IOException {
        return run("ben", count);
    }
}
