package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.corelink.testing.NeedsRoot;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Slurm with cgroup v2 and constrained devices on Linux 6.1, where a job's GPUs have other numbers than on the node. */
@NeedsRoot
@Prerequisites("guest")
@Timeout(value = 40, unit = TimeUnit.MINUTES)
class GuestSlurmIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** Prints its variable, and the device files that Slurm lets it open. */
    private static final String SHOW = """
        #!/bin/sh
        echo "visible $CUDA_VISIBLE_DEVICES devices" $(for gpu in 0 1 2 3; do cat /dev/nvidia$gpu 2>&1 | grep -q 'not permitted' || echo $gpu; done)
        exec sleep ${1:-0}
        """;

    @Test
    void jobsStayOnTheirDevicesAndQueuedOnesOutlastAPowerCut(@TempDir Path directory) throws Exception {
        try (GuestHost guest = new GuestHost(directory, "gpu1")) {
            RealHost host = guest.host();
            guest.powerOn();
            addDevices(host);
            // Otherwise systemd reloads several times, which takes the guest two minutes.
            host.run("SYSTEMCTL_SKIP_SYSV=1 systemctl enable --no-reload munge slurmctld slurmd");
            Slurm slurm = Slurm.startInstalled(host, true, "MessageTimeout=60", "BatchStartTimeout=40");
            slurm.sbatch("ben", "--no-requeue --gres=gpu:2 --wrap 'sleep 3000'");

            assertThat(host.runAs(
                                    "anna",
                                    "sbatch --quiet --wait --gres=gpu:2 -o inside --wrap 'corelink run -n 2 show;"
                                            + " corelink run -d show 20 >id; corelink run show'; cat inside")
                            .lines())
                    .containsExactly("visible 0,1 devices 2 3", "visible 1 devices 2 3");

            slurm.setQueue("slurm");
            assertThat(host.runAs("anna", "corelink run show")).isEqualTo("visible 0 devices 2");
            String running = host.runAs("anna", "corelink run -d -n 2 show 3000");
            String queued = host.runAs("anna", "corelink run -d sh -c 'show; exit 3'");
            await(
                    TIMEOUT,
                    () -> assertThat(host.runAs("anna", "corelink logs " + running))
                            .isEqualTo("visible 0,1 devices 2 3"));
            await(
                    TIMEOUT,
                    () -> assertThat(host.runAs("anna", "corelink jobs --long " + running))
                            .contains("gpu1:2,3"));

            // Slurm saves its state every few seconds.
            host.run("sleep 10; sync");
            guest.cutPower();
            guest.powerOn();
            // The controller misses jobs when a node registers, but not within BatchStartTimeout and 10 seconds of its
            // own start.
            host.run("sleep 60; systemctl restart slurmd");

            await(
                    TIMEOUT,
                    () -> assertThat(host.tryAs("anna", "corelink wait " + queued)
                                    .exitCode())
                            .isEqualTo(3));
            assertThat(host.runAs("anna", "corelink logs " + queued)).endsWith("visible 0 devices 0");
            await(
                    TIMEOUT,
                    () -> assertThat(host.runAs("anna", "corelink jobs -q mine lost 2>/dev/null"))
                            .isEqualTo(running));
            assertThat(host.runAs("anna", "corelink logs " + running).lines()).hasSize(1);
        }
    }

    @Test
    void theSlurmOfSetupConfinesJobsAndComesBackAfterAPowerCut(@TempDir Path directory) throws Exception {
        try (GuestHost guest = new GuestHost(directory, "gpu1")) {
            RealHost host = guest.host();
            guest.powerOn();
            addDevices(host);
            // The guest is so slow that Slurm needs the admin's own timeouts.
            host.write("/etc/slurm/slurm.conf", "MessageTimeout=60\n# Begin of corelink setup\n");

            assertThat(host.run("corelink setup --yes --new-cluster --queue slurm"))
                    .contains("Slurm runs the jobs");
            host.run("sleep 10; sync");
            guest.cutPower();
            guest.powerOn();

            await(
                    TIMEOUT,
                    () -> assertThat(host.run("sinfo --noheader --format=%T")).isEqualTo("idle"));
            host.runAs("ben", "sbatch --gres=gpu:2 --wrap 'sleep 3000'");
            await(TIMEOUT, () -> host.run("squeue --states=R | grep ben"));
            assertThat(host.runAs("anna", "corelink run show")).isEqualTo("visible 0 devices 2");
        }
    }

    private static void addDevices(RealHost host) throws IOException {
        host.write("/usr/local/bin/show", SHOW);
        host.write(
                "/etc/tmpfiles.d/gpus.conf",
                IntStream.range(0, StandInGpus.COUNT)
                        .mapToObj(gpu -> "c /dev/nvidia%1$d 666 - - - 195:%1$d\n".formatted(gpu))
                        .collect(Collectors.joining()));
        host.run("chmod 755 /usr/local/bin/show; systemd-tmpfiles --create gpus.conf");
    }
}
