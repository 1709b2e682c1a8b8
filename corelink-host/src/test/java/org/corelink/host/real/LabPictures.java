package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes the pictures of a small lab for the README and the manual. Its name isn't that of a test, so no suite changes the sources. */
@RealPrograms("hydra")
class LabPictures {
    /** Takes GPU memory in GiB and utilization. In the sweep, the first two seeds finish soon. */
    private static final String SCRIPT = """
        import os, random, sys, time
        from stand_in import use
        gib, util, seed = int(sys.argv[1]), int(sys.argv[2]), int(sys.argv[-1])
        for step in range(20 if seed in (1, 2) else 1000):
            load = util and util - random.randrange(6)
            use(os.environ["CUDA_VISIBLE_DEVICES"], load, 40 + load * 5 // 2, load // 2, gib * 1024)
            if step == 5 and seed == 1 and "lr=3e-4" in sys.argv: raise ValueError("loss is NaN")
            time.sleep(2)
        """;

    private static final String RUN =
            "export PYTHONPATH=/opt/jobs PATH=/mnt/hydra/conda-forge/bin:$PATH; corelink run -d ";

    private static RealHost boot(RealLan lan, String name, int gpus, String type, long gib) throws IOException {
        RealHost host = lan.boot(name);
        for (int gpu = 0; gpu < gpus; gpu++) {
            host.gpus().set(gpu + ".name", type);
            host.gpus().set(gpu + ".memory.total", gib << 30);
            host.gpus().set(gpu + ".power.limit", 350_000);
            host.gpus().set(gpu + ".temperature", gpu < 2 || name.equals("ws1") ? 66 + 3 * gpu : 35);
        }
        GpuFeeder.start(host, gpus, "hydra");
        for (String script : List.of("train.py", "finetune.py", "evaluate.py")) {
            host.write("/srv/" + script, SCRIPT);
        }
        host.startCoreLink();
        return host;
    }

    @Test
    void dashboardAndJobs(@TempDir Path directory) throws Exception {
        try (RealLan lan = new RealLan(directory);
                Browser browser = new Browser()) {
            RealHost ws1 = boot(lan, "ws1", 4, "NVIDIA RTX 6000 Ada Generation", 48);
            RealHost ws2 = boot(lan, "ws2", 2, "NVIDIA GeForce RTX 4090", 24);
            RealHost ws3 = boot(lan, "ws3", 4, "NVIDIA L40S", 45);
            Lab.encrypt(List.of(ws1, ws2, ws3));
            await(() -> assertThat(ws1.rows("free", "node")).hasSize(10));
            ws1.runAs(
                    "anna",
                    RUN + "--param lr=1e-4,3e-4,1e-3 --param seed=1..4 python /srv/train.py 31 98 lr={lr} {seed}");
            ws2.runAs("ben", RUN + "--time 8h python /srv/finetune.py 22 96");
            ws2.runAs("ben", RUN + "--time 2h python /srv/evaluate.py 9 64");
            ws3.runAs("ben", RUN + "--search gpu=0 --name llama-lora python /srv/finetune.py 39 99");
            ws3.runAs("anna", RUN + "--search gpu=1 --name baseline python /srv/train.py 17 88");
            ws3.runAs("anna", "corelink reserve --gpu 2 --for 4h --note 'thesis figures'");
            browser.signIn(ws1, "anna");
            Thread.sleep(Duration.ofSeconds(130));

            // The heights leave out this build's version.
            browser.resize(1280, 528);
            browser.open(ws1, "/jobs");
            browser.awaitText("main", "ValueError");
            browser.awaitText("#connection", "live");
            browser.savePicture("jobs");

            // Jobs that wait beside another node's free GPU would need an explanation.
            ws1.runAs("anna", "corelink kill --yes queued");
            browser.resize(1280, 620);
            browser.open(ws1, "/");
            browser.awaitText("main", "llama-lora");
            await(() -> assertThat(browser.texts("main")).noneMatch(text -> text.contains("queued")));
            browser.awaitText("#connection", "live");
            browser.savePicture("lab");
        }
    }
}
