package org.corelink.cluster.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.corelink.gossip.NodeId;
import org.corelink.node.Detail;
import org.corelink.node.DetailExamples;
import org.corelink.shared.JsonFields;
import org.corelink.shared.JsonObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stored events of this release, and of earlier and later ones. */
class EventJsonTest {

    private static JsonObject store(EventDetails news) {
        return JsonObject.read(
                JsonFields.toText(json -> EventJson.store(json, new ClusterEvent(1, Instant.EPOCH, news))));
    }

    /** Reads a line that has only a text. */
    private static EventDetails read(String kind, String problem, String gpus, String reason, String more) {
        String line = JsonFields.toText(json -> json.number("id", 1)
                .text("time", Instant.EPOCH)
                .text("kind", kind)
                .text("node", "n")
                .text("host", "ws7")
                .text("reason", reason)
                .text("problem", problem)
                .number("count", 1)
                .numbers(
                        "gpus",
                        gpus.isEmpty()
                                ? List.of()
                                : Stream.of(gpus.split(" ", -1))
                                        .map(Integer::valueOf)
                                        .toList()));
        return EventJson.read(JsonObject.read(line.substring(0, line.length() - 1) + more + "}"))
                .news();
    }

    @Test
    void allDetailsAreReadAsTheyWereStored() {
        Set<Class<?>> types = DetailExamples.ALL.stream().map(Object::getClass).collect(Collectors.toSet());
        assertThat(Arrays.stream(Detail.class.getPermittedSubclasses()).filter(type -> !types.contains(type)))
                .containsExactly(Detail.None.class);
        for (Detail detail : DetailExamples.ALL) {
            List<Detail> errors = detail instanceof Detail.GpuFault ? List.of(new Detail.Xid(62)) : List.of();
            EventDetails news =
                    new EventDetails(EventKind.PROBLEM, new NodeId("n"), "ws7", List.of(1), 1, "link", detail, errors);
            assertThat(EventJson.read(store(news)).news()).isEqualTo(news);
        }
    }

    /** The text is stored again as it was, so that a downgrade finds what it expects. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        gpu-lost | gpu-lost | 3 | GPU 3 lost | GPU_LOST | GPU 3 lost
        gpu-back | gpu-lost | 1 2 | over: GPUs 1, 2 lost | GPU_LOST | GPUs 1, 2 were lost
        gpu-lost | gpu-lost | 3 | GPU 3 lost (XID 79: GPU has fallen off the bus) | GPU_LOST | GPU 3 lost (XID 79)
        gpu-lost | gpu-lost | 3 | GPU 3 missing | GPU_MISSING | GPU 3 missing
        gpu-lost | gpu-lost | "" | 2 GPUs missing: H100 | GPU_MISSING | GPU missing
        gpu-lost | gpu-lost | 3 | GPU 3 fails: GPU requires reset | GPU_FAILS | GPU 3 failed
        gpu-lost | gpu-lost | 3 | GPU 3 without readings | GPU_FAILS | GPU 3 returns no metrics
        gpu-lost | gpu-lost | 0 1 | GPU driver not responding | DRIVER_FAILS | GPU driver not responding
        gpu-lost | gpu-lost | 0 1 | the driver hangs | DRIVER_FAILS | GPU driver not responding
        problem | recovery | 1 | GPU 1 needs a reset (XID 150: NVLink error (MSE), 2 more uncorrected memory errors) | RESET_ADVISED | GPU 1 needs a reset (XID 150, ECC errors)
        problem | recovery | 1 | GPU 1 needs a restart of the node | RESTART_ADVISED | GPU 1 needs a node reboot
        problem | memory | 1 | GPU 1 has faulty memory that cannot be replaced (1 more uncorrected memory error) | MEMORY_WORN | GPU 1 has faulty VRAM (ECC errors)
        problem | memory | 1 | GPU 1 has 1 more uncorrected memory error | MEMORY_ERROR | GPU 1 reported 1 uncorrectable ECC error
        problem | driver-replaced | 0 | GPU driver replaced, restart due | DRIVER_REPLACED | GPU driver updated, reboot required
        gpu-error | xid | 0 2 | GPUs 0, 2 reports XID 31: GPU memory page fault | PROGRAM_ERROR | GPUs 0, 2 reported XID 31 (GPU memory page fault)
        gpu-hot | heat | 0 | GPU 0 at 93 °C, throttled | HEAT | GPU 0 overheating, throttled at 93 °C
        gpu-cool | heat | 0 | over: GPU 0 at 88 °C | HOT | GPU 0 was hot at 88 °C
        gpu-hot | throttled | 0 | GPU 0 throttled: hardware slow-down, power supply | THROTTLED | GPU 0 throttled (hardware slowdown, power brake)
        problem | unlisted | 0 | GPU 0 is used by 2 processes that the driver does not list | HIDDEN_PROGRAMS | GPU 0 held by 2 unlisted processes
        problem | disk | "" | /mnt/inodes nearly full: 2 % free | DISK_FULL | /mnt/inodes is 98% full
        problem | disk | "" | /a nearly full: 1 % of its inodes free nearly full: 2 % free | DISK_FULL | /a nearly full: 1 % of its inodes free is 98% full
        problem | disk | "" | disk nearly full: 2 % free | DISK_FULL | Disk is 98% full
        problem-over | disk | "" | over: /data nearly full: 1 % of its inodes free | INODES_LOW | /data was low on inodes (1% free)
        problem | mount | "" | /home does not answer (nas:/home), /a, b does not answer (nas:/a (1)) | FILE_SYSTEM_HANGS | /home, /a, b are not responding
        problem | link | "" | eth0 at 2.5 instead of 25 Gbit/s, mlx5_0/1 has lost its link | LINK_SLOW | eth0 is at 2.5 Gbit/s instead of 25, mlx5_0/1 is down
        problem | cert | "" | certificate expires in 1 days | CERTIFICATE_EXPIRES | Certificate expires in 1 day
        clock-off | clock | "" | clock off by -1.3 s | CLOCK_OFF | Clock is 1.3 s behind
        problem | reboot | "" | has rebooted after it crashed: Kernel panic - not syncing | CRASHED | Crashed and rebooted (kernel panic)
        problem | reboot | "" | has rebooted after it lost its power or was reset: the UPS crashed | POWER_LOST | Rebooted after a power loss or hard reset
        problem | reboot | "" | has rebooted without a normal shutdown | REBOOT | Rebooted unexpectedly
        problem | last-minute | "" | was lost without a shutdown, and its host did not answer. Before: the power of GPU 0, 1 rose, from 80 to 460 W in all. Last error of its kernel: a. b. ws1, ws2, ws3 and 2 more with the same label rack=r1 stayed up | LAST_MINUTE | Went offline without shutting down
        problem | last-minute | "" | was lost without a shutdown, but its host answered: only CoreLink had ended. Before: its GPUs needed 90 W. No error of its kernel was received. This console receives nothing from any node: its own network can be the cause | LAST_MINUTE | CoreLink stopped unexpectedly
        problem | run-stalled | 5 | GPU 5 may stop anna's pretrain.py, 11 of 12 GPUs wait: its process has ended: exit code 1 | RUN_STALLED | anna's pretrain.py is stalled
        problem | run-stalled | 5 | GPU 5 may stop anna's a.py, 1 of 2 GPUs wait: GPU 5 reports XID 48: double-bit ECC error | RUN_STALLED | anna's a.py is stalled
        run-failed | "" | 5 | anna's a.py failed after 2 h 5 min, its process has ended: out of memory, killed by the kernel | | anna's a.py failed after 2 h 5 min. Likely cause: the process on GPU 5 ran out of RAM and was killed by the OOM killer
        datagrams-rejected | "" | "" | forged, or sealed with a different key | | Forged, or encrypted with a different key
        problem | link | "" | some text of unknown form | LINK_SLOW | some text of unknown form
        problem | later-problem | "" | GPU 1 is odd | | GPU 1 is odd
        """)
    void textOfAnEarlierReleaseIsShownInTodaysWords(
            String kind, String problem, String gpus, String stored, ProblemKind expected, String shown) {
        EventDetails news = read(kind, problem, gpus, stored, "");
        assertThat(news.problemKind().orElse(null)).isEqualTo(expected);
        assertThat(news.reason()).isEqualTo(shown);
        assertThat(store(news).text("reason")).contains(stored);
        assertThat(EventJson.read(store(news)).news()).isEqualTo(news);
    }

    @ParameterizedTest
    @CsvSource({
        "gpu-lost, 1 2, GPU is lost, 'GPUs 1, 2 lost'",
        "gpu-lost, 1, the driver does not list it any more, GPU 1 missing",
        "gpu-lost, 1, Unknown Error, GPU 1 failed",
        "gpu-error, 1, XID 79: GPU has fallen off the bus, GPU 1 reported XID 79 (GPU has fallen off the bus)",
        "clock-off, '', its clock is +2.040 s from NTP time, Clock is 2.0 s ahead",
        "gpu-back, 1, gives readings again, gives readings again"
    })
    void firstReleaseWithEventsStoresNoKey(String kind, String gpus, String stored, String shown) {
        assertThat(read(kind, "", gpus, stored, "").reason()).isEqualTo(shown);
    }

    @Test
    void detailsThatCannotBeReadFallBackToTheText() {
        for (String details : List.of("{\"type\":\"later\"}", "{\"type\":\"xid\"}", "7")) {
            assertThat(read("gpu-error", "xid", "1", "GPU 1 reports XID 7", ",\"details\":" + details)
                            .detail())
                    .isEqualTo(new Detail.Xid(7));
        }
    }
}
