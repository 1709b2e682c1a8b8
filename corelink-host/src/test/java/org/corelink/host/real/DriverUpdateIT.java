package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An automatic update replaces NVIDIA's library under running work. */
@RealPrograms("needrestart")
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
}
