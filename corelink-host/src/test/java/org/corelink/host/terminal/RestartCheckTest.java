package org.corelink.host.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.corelink.feature.maintenance.CurrentUse;
import org.corelink.node.exec.ProgramResult;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.source.GpuOpeners;
import org.corelink.node.linux.ProcessTable;
import org.corelink.shared.JsonObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestartCheckTest {
    private static final Instant NOW = Instant.parse("2026-12-20T12:00:00Z");

    /** A row of a node, with labels in JSON. */
    private static JsonObject row(String node, String labels) {
        return JsonObject.read("{'id': '%1$s', 'node': 'host-%1$s', 'labels': {%2$s}}"
                .formatted(node, labels)
                .replace('\'', '"'));
    }

    private static RestartCheck check(JsonObject... rows) {
        return new RestartCheck(JsonObject.read("{\"id\": \"a\"}"), List.of(rows), List.of());
    }

    /** Why a node may not restart whose GPU 0 is free, and whose GPU 2 has these fields. */
    private static String use(String fields) {
        String node = "{'id': 'a', 'gpus': [{'index': 0, 'free': true}, {'index': 2, " + fields + "}]}";
        return new RestartCheck(JsonObject.read(node.replace('\'', '"')), List.of(), List.of())
                .use()
                .orElse("");
    }

    private static String useFor(String reasons) {
        return use("'free': false, 'availabilityReasons': [" + reasons + "]");
    }

    @Test
    void unusedNodeMayRestartWhateverOthersDo() {
        RestartCheck check = check(row("a", ""), row("a", ""), row("b", ""));
        assertThat(check.use()).as("a node without GPUs").isEmpty();
        assertThat(check.otherRestart(NOW)).isEmpty();
        assertThat(use("'free': true, 'availabilityReasons': []")).isEmpty();
    }

    @Test
    void usedOrReservedGpuPreventsARestart() {
        assertThat(use("'availabilityReasons': ['process'], 'processes': [{'type': 'compute', 'user': 'ben'},"
                        + " {'type': 'graphics', 'user': 'gdm'}, {'type': 'compute', 'user': 'anna'}]"))
                .isEqualTo("GPU 2 is in use by anna, ben");
        assertThat(use("'availabilityReasons': ['reserved'], 'reservation': {'user': 'anna'}"))
                .isEqualTo("GPU 2 is reserved for anna");
        assertThat(useFor("'process'")).isEqualTo("GPU 2 is in use");
    }

    @Test
    void unexplainedUsePreventsARestartButAFaultDoesNot() {
        assertThat(useFor("'unlisted-memory'")).isEqualTo("GPU 2 is not free (memory in use by an unlisted process)");
        assertThat(useFor("'no-data'")).isEqualTo("GPU 2 is not free (usage can't be read)");
        assertThat(useFor("'fault', 'no-data'")).isEmpty();
    }

    /** After a driver update, running jobs continue although no new one can start. */
    @Test
    void faultDoesNotHideUse() {
        assertThat(Stream.of("process", "job", "unidentified-job", "unlisted-memory", "unlisted-load", "recent-use"))
                .allSatisfy(reason ->
                        assertThat(useFor("'fault', '" + reason + "'")).startsWith("GPU 2 is "));
    }

    private static RestartCheck withoutGpus(String problem, String... jobs) {
        return new RestartCheck(
                JsonObject.read("{\"id\": \"a\", \"gpus\": [], \"gpuProblem\": \"" + problem + "\"}"),
                List.of(),
                Stream.of(jobs)
                        .map(job -> JsonObject.read(job.replace('\'', '"')))
                        .toList());
    }

    private static String useWithJob(String node, String fields) {
        String job = "{'user': 'anna', 'shortId': 'a/1', 'nodes': [{'node': '" + node + "'}], " + fields + "}";
        return withoutGpus(GpuSample.DRIVER_REPLACED, job).use().orElse("");
    }

    @Test
    void jobsAndReservationsCountWithoutTheirGpus() {
        assertThat(Stream.of("running", "stalled", "allocated"))
                .allSatisfy(state ->
                        assertThat(useWithJob("a", "'state': '" + state + "'")).isEqualTo("anna's job a/1 is running"));
        assertThat(useWithJob("a", "'state': 'reserved'")).isEqualTo("its GPUs are reserved for anna");
        assertThat(useWithJob("a", "'state': 'reserved', 'start': '2027-01-01T00:00:00Z'"))
                .isEmpty();
        assertThat(useWithJob("a", "'state': 'queued'")).isEmpty();
        assertThat(useWithJob("b", "'state': 'running'")).isEmpty();
    }

    @Test
    void processesDecideAboutUnreadableGpusAndHiddenOnesAreNotIdle(@TempDir Path root) throws Exception {
        GpuOpeners openers = new GpuOpeners(ProcessTable.under(root), List.of());
        CurrentUse host = new CurrentUse(root, (command, _) -> new ProgramResult.Ended(command, 127, "", ""));
        RestartCheck lost = new RestartCheck(
                JsonObject.read("{\"gpus\": [{\"availabilityReasons\": [\"fault\", \"no-data\"]}]}"),
                List.of(),
                List.of());
        List<RestartCheck> unreadable =
                List.of(lost, withoutGpus(GpuSample.DRIVER_REPLACED), withoutGpus("nvidia-smi is not installed"));
        assertThat(withoutGpus(GpuSample.NO_DEVICE).hostUse(openers, host)).isEmpty();
        for (RestartCheck check : unreadable) {
            assertThat(check.hostUse(openers, host).orElseThrow()).contains("processes are hidden");
        }
        Files.createSymbolicLink(
                Files.createDirectories(root.resolve("proc/1/fd")).resolve("0"), Path.of("/dev/null"));
        for (RestartCheck check : unreadable) {
            assertThat(check.hostUse(openers, host)).isEmpty();
        }
        Files.createSymbolicLink(
                Files.createDirectories(root.resolve("proc/7/fd")).resolve("3"), Path.of("/dev/nvidia-uvm"));
        for (RestartCheck check : unreadable) {
            assertThat(check.hostUse(openers, host).orElseThrow()).endsWith("(PID 7) has a GPU open");
        }
    }

    @Test
    void serverOfAnotherReleaseIsBelieved() {
        assertThat(use("'free': true")).isEmpty();
        assertThat(use("'free': false")).isEqualTo("GPU 2 is not free");
        assertThat(useFor("'fault', 'something-new'")).isEqualTo("GPU 2 is not free");
    }

    @Test
    void gpusThatWereNotReadYetPreventARestart() {
        assertThat(new RestartCheck(JsonObject.read("{\"starting\": true, \"gpus\": []}"), List.of(), List.of()).use())
                .contains("CoreLink hasn't read its GPUs yet");
    }

    @Test
    void firstOfSeveralNodesRestarts() {
        JsonObject self = row("a", "'rack': 'r3', 'restart': '2026-12-20T12:10:02Z'");
        JsonObject later = row("b", "'restart': '2026-12-20T12:10:03Z', 'team': 'vision'");
        JsonObject same = row("b", "'restart': '2026-12-20T12:10:02Z'");
        JsonObject earlier = row("b", "'restart': '2026-12-20T12:10:01Z'");
        JsonObject over = row("b", "'restart': '2026-12-20T11:59:59Z'");
        assertThat(check(self, later).otherRestart(NOW)).isEmpty();
        assertThat(check(self, same).otherRestart(NOW)).isEmpty();
        assertThat(check(self, earlier).otherRestart(NOW)).contains("host-b is rebooting");
        assertThat(check(row("a", ""), later).otherRestart(NOW)).contains("host-b is rebooting");
        assertThat(check(row("a", ""), over).otherRestart(NOW)).isEmpty();
        assertThat(check(self).isAnnounced("2026-12-20T12:10:02Z")).isTrue();
        assertThat(check(row("a", "")).isAnnounced("2026-12-20T12:10:02Z")).isFalse();
    }

    @Test
    void valueOfAnotherLabelIsNoAnnouncement() {
        JsonObject other = row("b", "'note': 'x, restart=2026-12-20T12:10:01Z'");
        assertThat(check(row("a", ""), other).otherRestart(NOW)).isEmpty();
    }
}
