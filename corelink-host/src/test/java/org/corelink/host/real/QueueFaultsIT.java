package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.corelink.server.Version;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two users' 300 jobs keep their own ledger, through an upgrade from 0.03.1, killed servers and runners, full disks and an unmounted project. */
@RealPrograms("systemd")
@Prerequisites("6a7261e4")
class QueueFaultsIT {
    private static final int JOBS_PER_USER = 150;
    private static final List<String> USERS = List.of("anna", "ben");
    private static final String RECORDS = "$(echo /var/lib/corelink/data/*)/job-records";

    /** The test hands out permits, so the sweep lasts as long as the faults, however slow the machine is. */
    private static final String JOB = """
        #!/bin/bash
        cd /srv/ledger
        mkdir gpu$CUDA_VISIBLE_DEVICES || echo $CORELINK_JOB_ID >>shared
        echo $CORELINK_JOB_ID >>starts
        place=$(grep -nx $CORELINK_JOB_ID starts)
        until ((${place%%:*} <= $(<permits) + 0)); do sleep 0.2; done
        sleep 0.3
        rmdir gpu$CUDA_VISIBLE_DEVICES
        """;

    private final List<String> ids = new ArrayList<>();
    private final Set<String> cancelled = new HashSet<>();
    private RealHost host;
    private int permits;

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void everyJobRunsOnceOrStaysCancelled(@TempDir Path directory) throws Exception {
        try (RealLan lan = new RealLan(directory)) {
            host = lan.boot("ws1");
            Lab.providePackages(List.of(host), "6a7261e4", "0.03.1");
            prepare();
            submit();
            during("true", "true");
            permit();
            Lab.install(host, "current");
            await(() -> assertThat(host.run("corelink status")).contains(Version.CURRENT));
            submit();
            await(() ->
                    assertThat(host.run("systemd-inhibit --list --mode=block")).contains("CoreLink", "sleep"));
            // First with the runners of 0.03.1, then with this build's.
            for (int round = 0; round < 2; round++) {
                during("umount -l /srv/project", "sleep 20; mount --bind /srv/disk /srv/project");
                during("true", "sleep 1; systemctl kill --kill-who=main -s KILL corelink");
                during("true", "sleep 1; systemctl kill --kill-who=main -s KILL 'corelink-runner@*'");
            }
            during("cat /dev/zero >/srv/state/filler || true", "sleep 10; rm /srv/state/filler");
            host.run("cat /dev/zero >" + RECORDS + "/filler || true");
            cancelSome();
            during("true", "sleep 2; systemctl kill --kill-who=main -s KILL corelink");
            during(
                    "mount -o remount,ro " + RECORDS,
                    "sleep 5; systemctl restart corelink; sleep 20; mount -o remount,rw " + RECORDS);
            host.run("rm " + RECORDS + "/filler; echo 999 >/srv/ledger/permits");
            checkLedger();
            await(() ->
                    assertThat(host.run("systemd-inhibit --list --mode=block")).doesNotContain("CoreLink"));
        }
    }

    private void prepare() throws IOException {
        Lab.install(host, "former");
        host.write("/usr/local/bin/job", JOB);
        host.restartCoreLink();
        host.run("""
            chmod 755 /usr/local/bin/job; systemctl stop corelink; mount -t tmpfs -o size=8m,mode=700 tmpfs %s
            cd /srv; mkdir -p disk/sweep project state; mount --bind disk project; mount -t tmpfs -o size=8m tmpfs state
            mkdir -m 777 ledger; cd ledger; touch starts shared; echo 0 >permits; chmod 666 *
            """.formatted(RECORDS));
        host.restartCoreLink();
    }

    private void submit() throws IOException {
        for (String user : USERS) {
            ids.addAll(host.runAs(
                            user,
                            "cd /srv/project/sweep; for i in $(seq " + JOBS_PER_USER / 2
                                    + "); do XDG_STATE_HOME=/srv/state/" + user
                                    + " corelink run -d job; done 2>/dev/null")
                    .lines()
                    .toList());
        }
    }

    private void permit() throws IOException {
        permits += 20;
        host.run("echo " + permits + " >/srv/ledger/permits");
    }

    /** Lets jobs end and start between the two scripts, and waits until the sweep has caught up. */
    private void during(String before, String after) throws IOException {
        host.run(before);
        permit();
        host.run(after);
        await(Duration.ofMinutes(3), () -> assertThat(starts()).hasSize(permits + StandInGpus.COUNT));
    }

    private void cancelSome() throws IOException {
        List<String> last = ids.subList(ids.size() - 30, ids.size());
        host.runAs("ben", "corelink kill " + String.join(",", last))
                .lines()
                .filter(line -> line.startsWith("Cancelled "))
                .forEach(line -> cancelled.add(line.split(" ", -1)[1]));
        assertThat(cancelled).hasSameElementsAs(last);
    }

    private List<String> starts() throws IOException {
        return host.run("cat /srv/ledger/starts").lines().toList();
    }

    private void checkLedger() throws IOException {
        assertThat(ids).hasSize(USERS.size() * JOBS_PER_USER).doesNotHaveDuplicates();
        assertThat(host.tryAs("root", "corelink wait " + String.join(",", ids))
                        .output()
                        .lines())
                .hasSameSizeAs(ids)
                .allMatch(line -> line.endsWith(
                        cancelled.contains(line.split(" ", -1)[0]) ? "stopped: cancelled" : "finished: exit code 0"));
        assertThat(starts())
                .containsExactlyInAnyOrderElementsOf(
                        ids.stream().filter(id -> !cancelled.contains(id)).toList());
        assertThat(host.run("cat /srv/ledger/shared")).isEmpty();
    }
}
