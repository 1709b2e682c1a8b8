package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An automatic update replaces NVIDIA's library under running work. */
@RealPrograms({"needrestart", "pytorch"})
class DriverUpdateIT {
    private static final String TRAINING =
            "bash -c 'exec 3</dev/nvidia1 4</dev/nvidia-uvm; until [ -e end ]; do sleep 0.5; done'";

    private static String server(RealHost host) throws IOException {
        return host.run("systemctl show --value -p MainPID corelink");
    }

    private static String refusal(RealHost host) throws IOException {
        RealHost.Result result = host.tryAs("root", "corelink may-restart");
        assertThat(result.exitCode()).as(result.output()).isEqualTo(1);
        return result.output();
    }

    @Test
    void rebootWaitsForAllWorkButNotForMonitors(@TempDir Path directory) throws IOException {
        try (RealLan lan = new RealLan(directory)) {
            RealHost host = lan.boot("ws1");
            Needrestart needrestart = Needrestart.install(host);
            host.run("rm /dev/nvidia1; for name in nvidia1 nvidia-uvm; do mknod -m 666 /dev/$name c 1 3; done");
            host.startCoreLink();
            host.startService("exporter", "--uid=daemon bash -c 'exec sleep infinity 3</dev/nvidia1'");
            host.spawn("admin", "bash -c 'exec -a nvtop sleep infinity 3</dev/nvidia1 4</dev/nvidia-uvm'");

            String first = server(host);
            host.run("cd /usr/lib/*-linux-gnu; cp -p libc.so.6 libc.new; mv libc.new libc.so.6");
            needrestart.run();
            assertThat(server(host)).as("after an update of another library").isNotEqualTo(first);
            await(() -> host.run("curl -skf https://localhost/readyz"));

            String job = host.runAs("anna", "corelink run -d bash -c 'until [ -e end ]; do sleep 0.5; done'");
            await(() -> assertThat(host.run("corelink jobs --long running")).contains(job));
            long byHand = host.spawn("ben", TRAINING);
            host.gpus().addProcess(1, byHand);
            await(() -> assertThat(host.run("corelink jobs running")).contains("ben"));
            String second = server(host);
            host.gpus().updateDriver();
            needrestart.run();
            assertThat(server(host)).as("after an update of the driver").isEqualTo(second);
            assertThat(refusal(host)).contains("anna");

            host.restartCoreLink();
            await(() -> assertThat(host.run("corelink status"))
                    .contains("none found", "driver was updated")
                    .doesNotContain("demo"));
            assertThat(refusal(host)).contains("is running");
            host.runAs("anna", "touch end");
            await(() -> assertThat(refusal(host)).contains("ben's"));
            await(
                    Duration.ofMinutes(2),
                    () -> assertThat(host.api("wake").at("/hostUse/last").findValuesAsText("kind"))
                            .contains("job"));

            host.runAs("ben", "touch end");
            assertThat(host.run("corelink may-restart --wait 2m")).contains("may reboot now");
        }
    }

    /** The sweep of the README, with a time limit for its second job. */
    private static String readmeSweep() throws IOException {
        String line = Files.readAllLines(BootedHost.SOURCES.resolve("README.md")).stream()
                .filter(each -> each.contains("$ ./corelink run -d "))
                .findFirst()
                .orElseThrow();
        return line.substring(line.indexOf("corelink "))
                + " 2>/dev/null | tee ids; corelink edit --time 150s $(sed -n 2p ids) >/dev/null";
    }

    @Test
    void sweepKeepsItsWorkThroughAKillATimeLimitAndTheUpdate(@TempDir Path directory) throws IOException {
        try (RealLan lan = new RealLan(directory)) {
            RealHost host = lan.boot("ws1");
            Needrestart needrestart = Needrestart.install(host);
            GpuFeeder.start(host);
            host.startCoreLink();
            host.runAs("anna", "mkdir -p src/demo; touch started");
            host.write(
                    "/home/anna/src/demo/train.py",
                    "#!/usr/bin/env python\n" + RealHost.resource("jobs/two_trials.py"));
            host.run("chmod 755 /home/anna/src/demo/train.py");
            String environment = "export OMP_NUM_THREADS=1 PATH=" + GpuFeeder.bin("pytorch") + ":$PATH; ";

            List<String> ids =
                    host.runAs("anna", environment + readmeSweep()).lines().toList();
            await(() -> assertThat(host.run("cat /home/anna/started").lines()).hasSize(3));
            host.gpus().updateDriver();
            needrestart.run();
            assertThat(refusal(host)).contains("anna");
            host.tryAs("anna", "corelink kill " + ids.get(0));
            assertThat(host.tryAs("anna", "corelink wait " + ids.get(0)).output())
                    .contains("killed through CoreLink");

            host.restartCoreLink();
            await(() -> assertThat(host.run("corelink status")).contains("driver was updated"));
            assertThat(host.runAs("anna", "corelink jobs -q running").lines()).containsOnly(ids.get(1), ids.get(2));
            assertThat(refusal(host)).contains("is running");
            await(
                    Duration.ofMinutes(4),
                    () -> assertThat(host.runAs("anna", "corelink jobs " + ids.get(1)))
                            .contains("Result: reached its time limit"));
            assertThat(refusal(host)).contains(ids.get(2) + " is running");

            host.runAs("anna", "touch finish; corelink wait " + ids.get(2));
            assertThat(host.run("corelink may-restart --wait 2m")).contains("may reboot now");
            assertThat(host.run("cat /home/anna/started").lines())
                    .containsExactlyInAnyOrder("1e-4", "3e-4", "1e-3", "1e-3");
            String load = "python -c 'import torch; print([list(torch.load(f)) for f in (\"1e-4.pt\", \"3e-4.pt\")])'";
            assertThat(host.runAs("anna", environment + load)).endsWith("[['weight', 'bias'], ['weight', 'bias']]");
        }
    }
}
