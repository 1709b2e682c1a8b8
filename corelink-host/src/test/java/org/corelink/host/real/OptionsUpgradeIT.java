package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code --time}, {@code --share} and changed reruns between two nodes, while one has the package of 6a7261e4, and after its upgrade. */
@RealPrograms("systemd")
@Prerequisites("6a7261e4")
class OptionsUpgradeIT {
    @Test
    void optionsAreHonoredOrRefused(@TempDir Path directory) throws Exception {
        try (RealLan lan = new RealLan(directory)) {
            RealHost ws1 = lan.boot("ws1");
            RealHost ws2 = lan.boot("ws2");
            List<RealHost> hosts = List.of(ws1, ws2);
            Lab.shareHomes(hosts);
            Lab.providePackages(hosts, "6a7261e4", "0.03.1", directory);
            Lab.install(ws1, "current");
            Lab.install(ws2, "former");
            for (RealHost host : hosts) {
                host.restartCoreLink();
            }
            Lab.encrypt(hosts);
            await(() -> assertThat(ws1.rows("free", "node")).hasSize(2 * StandInGpus.COUNT));

            String old = ws1.runAs("anna", "corelink run -d --node ws2 echo one");
            String holder = ws1.runAs("anna", "corelink run -d --node ws2 sleep 1000");
            for (String command : List.of(
                    "run -d --node ws2 --time 1h true",
                    "run --node ws2 --time 1h true",
                    "run -d --node ws2 --share 2 true",
                    "rerun " + old + " --args two")) {
                RealHost.Result result = ws1.tryAs("anna", "corelink " + command);
                assertThat(result.exitCode()).as(command).isNotZero();
                assertThat(result.output()).as(command).contains("Upgrade it");
            }
            ws1.runAs("anna", "for i in 1 2 3; do corelink run -d --share 4 --name small sleep 1000; done");
            await(() -> assertThat(ws2.rows("free node:ws1", "node")).hasSize(StandInGpus.COUNT - 1));

            Lab.install(ws2, "current");
            await(() -> assertThat(ws1.runAs("anna", "corelink logs -f $(corelink rerun " + old + " --args two)"))
                    .endsWith("one two"));
            assertThat(ws1.tryAs("anna", "corelink wait $(corelink run -d --node ws2 --time 2s sleep 1000)")
                            .output())
                    .contains("reached its time limit");
            assertThat(ws1.tryAs("anna", "corelink run --node ws2 --time 2s sleep 1000")
                            .exitCode())
                    .isEqualTo(143);

            ws1.runAs(
                    "anna",
                    "corelink kill " + holder
                            + "; for i in {1..9}; do corelink run -d --node any --share 4 --name small sleep 1000;"
                            + " done");
            await(() -> {
                JsonNode jobs = RealHost.JSON
                        .readTree(ws1.runAs("anna", "corelink jobs --json running small"))
                        .path("jobs");
                assertThat(jobs).hasSize(12);
                assertThat(jobs.valueStream().map(job -> job.path("nodes")).distinct())
                        .as("their GPUs")
                        .hasSize(3);
            });
        }
    }
}
