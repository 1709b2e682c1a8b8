package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;
import static org.corelink.testing.Eventually.showingOnFailure;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.corelink.testing.NeedsRoot;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two users' sweeps on Linux 6.1, through an OOM kill, a planned reboot and a power cut. After they have logged out, only root logs in. */
@NeedsRoot
@Prerequisites("guest")
@Timeout(value = 40, unit = TimeUnit.MINUTES)
class GuestSweepIT {
    private static final int JOBS = 12;
    private static final List<String> USERS = List.of("anna", "ben");
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** Notes its number, its boot and a checksum of what it got, except its own IDs, start time and GPUs. It runs until the limit has reached its number. */
    private static final String JOB = """
        #!/bin/sh
        got=$({ printf '%s\\n' "$@"; env | grep -v '^CORELINK_RUN=\\|^CORELINK_RUN_START=\\|^CORELINK_JOB_ID=\\|^CORELINK_GPU_UUIDS=\\|^CUDA_\\|ENV_C'; umask; ulimit -n; } | cksum)
        echo "$1 $(cat /proc/sys/kernel/random/boot_id) $got" >>starts
        sync starts
        [ "$USER$1" != anna3 ] || [ -e /srv/fixed ] || exec tail /dev/zero
        until read -r limit </srv/limit && [ "$1" -le "$limit" ]; do sleep 2; done
        """;

    /** Shows why the sweeps don't advance. */
    private static final String STATE = """
        corelink jobs --all --long
        tail -n 20 /home/*/starts /sys/fs/cgroup/user.slice/*/memory.events
        ps -u anna,ben -o user,pid,stat,wchan:20,rss,args
        journalctl --no-pager --boot --grep 'oom|OOM|[Cc]ore[Ll]ink' --lines 100
        true
        """;

    private RealHost host;

    @Test
    void everyJobRunsOnceAndRerunCompletesTheRest(@TempDir Path directory) throws Exception {
        try (GuestHost guest = new GuestHost(directory, "gpu1")) {
            host = guest.host();
            guest.powerOn();
            prepare();
            submit();
            runUpTo(4, "submitted, logged out, one OOM kill");
            assertThat(jobs("failed"))
                    .singleElement()
                    .satisfies(job -> assertThat(job.path("detail").asText()).contains("out of memory"));

            assertThat(host.run("corelink drain")).contains("also if the node reboots: 12");
            host.run("echo 6 >/srv/limit; corelink may-restart --wait 10m");
            guest.reboot();
            host.run("corelink undrain");
            runUpTo(8, "rebooted by the manual");

            guest.cutPower();
            guest.powerOn();
            runUpTo(JOBS, "power cut");
            await(TIMEOUT, () -> assertThat(jobs("failed")).hasSize(1 + StandInGpus.COUNT));
            for (String user : USERS) {
                assertThat(starts(user).stream().map(List::getFirst))
                        .as("%s's starts", user)
                        .hasSize(JOBS)
                        .doesNotHaveDuplicates();
                assertThat(starts(user).stream().map(start -> start.get(1)).distinct())
                        .as("boots")
                        .hasSize(3);
            }
            assertThat(host.run("journalctl --quiet --boot --unit ssh | grep -c 'Accepted.*\\(anna\\|ben\\)' || true"))
                    .isEqualTo("0");

            host.run("touch /srv/fixed");
            for (String user : USERS) {
                host.runAs(user, "SEED=other; export SEED; corelink wait $(corelink rerun --yes failed)");
                assertThat(starts(user).stream()
                                .map(start -> start.getFirst() + " " + start.getLast())
                                .distinct())
                        .as("%s's jobs with what they got", user)
                        .hasSize(JOBS);
            }
            print("rerun failed");
            assertThat(jobs("finished%20-failed%20-stopped")).hasSize(2 * JOBS);
        }
    }

    private void prepare() throws IOException {
        host.write("/usr/local/bin/job", JOB);
        host.write("/etc/systemd/logind.conf.d/kill.conf", "[Login]\nKillUserProcesses=yes\n");
        host.run("""
            chmod 755 /usr/local/bin/job; echo 0 >/srv/limit; systemctl restart systemd-logind
            systemctl set-property user-$(id -u anna).slice MemoryMax=150M MemorySwapMax=0
            """);
    }

    /** Like tmux 3.4, anna's pane has a scope that systemd stops after an OOM kill. */
    private void submit() throws IOException {
        String loop = "export SEED=$RANDOM; umask 027; ulimit -n 2000; for i in $(seq " + JOBS
                + "); do corelink run -d LR=1e-$i job $i \"a  b\"; done; echo" + " submitted$?";
        try (SshSession anna = host.sshWithTerminal("anna");
                SshSession ben = host.sshWithTerminal("ben")) {
            anna.type("systemd-run --user --scope -p OOMPolicy=stop bash -c '" + loop + "; exec sleep 1000'");
            ben.type(loop);
            for (SshSession session : List.of(anna, ben)) {
                await(TIMEOUT, () -> assertThat(session.output()).contains("submitted0"));
                assertThat(session.output()).doesNotContain("corelink: ");
            }
            anna.type("\003");
        }
    }

    /** Lets the jobs up to this number finish, and waits until the next ones run. */
    private void runUpTo(int limit, String step) throws IOException {
        host.run("echo " + limit + " >/srv/limit; sync");
        int started = Math.min(2 * JOBS, 2 * limit + StandInGpus.COUNT);
        showingOnFailure(() -> step + ":\n" + host.run(STATE), () -> {
            await(
                    TIMEOUT,
                    () -> assertThat(starts("anna").size() + starts("ben").size())
                            .isEqualTo(started));
            await(TIMEOUT, () -> assertThat(jobs("running")).hasSize(started - 2 * limit));
        });
        print(step);
    }

    private List<List<String>> starts(String user) throws IOException {
        return host.run("cat /home/" + user + "/starts")
                .lines()
                .map(line -> List.of(line.split(" ", 3)))
                .toList();
    }

    private List<JsonNode> jobs(String search) throws IOException {
        return host.api("jobs?period=24h&q=" + search)
                .path("jobs")
                .valueStream()
                .toList();
    }

    /** A row of the trial's table. */
    private void print(String step) throws IOException {
        System.out.println(step + " | " + (starts("anna").size() + starts("ben").size()) + " starts | "
                + jobs("").stream()
                        .collect(Collectors.groupingBy(
                                job -> (job.path("state").asText() + " "
                                                + job.path("detail").asText())
                                        .strip(),
                                TreeMap::new,
                                Collectors.counting())));
    }
}
