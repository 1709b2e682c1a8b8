package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One user's ordinary afternoon on two nodes, in which no guess may work against her. */
@RealPrograms("hydra")
class AfternoonIT {
    private static final String TRAIN = """
        import os, sys, time
        if sys.argv[1] == "--import": __import__(sys.argv[2])
        seed = int(sys.argv[2])
        if seed in (1, 2, 3, 4, 6) and not os.path.exists("mended"): raise RuntimeError("CUDA out of memory. Tried to allocate 2.00 GiB")
        if seed in (5, 7): raise ValueError("loss is NaN")
        time.sleep(3000)
        """;

    /** The tries are as far apart as an edit takes, or come in pairs. Prints the ID of the other project's job. */
    private static final String WORK = """
        export PATH=/mnt/hydra/conda-forge/bin:$PATH; cd thesis
        try() { for module; do ! corelink wait $(corelink run -d python train.py --import $module); done; }
        {
            corelink run -d --name long python train.py --seed 0
            try wandb; sleep 31; try einops timm; sleep 31; try peft trl; sleep 31
            for seed in {1..18}; do corelink run -d --node ws$((seed % 2 + 1)) python train.py --seed $seed; done
        } &>submissions
        cd ../paper; corelink run -d python train.py --seed 0
        """;

    private static String curl(RealHost host, String path, String options) throws IOException {
        return host.runAs("anna", "curl -sSkL -b jar -c jar " + options + " 'https://localhost/" + path + "'");
    }

    private static String jobsTab(RealHost host) throws IOException {
        host.runAs("anna", "rm -f jar");
        curl(host, "", "");
        curl(host, "j_security_check", "-d 'j_username=anna&j_password=" + RealHost.PASSWORD + "'");
        return curl(host, "jobs", "--fail");
    }

    private static List<String> ids(RealHost host, String search) throws IOException {
        return host.runAs("anna", "corelink jobs -q " + search + " 2>/dev/null")
                .lines()
                .toList();
    }

    /** Sends the form of the sweep's button. */
    private static void cancelSweep(RealHost host) throws IOException {
        String page = jobsTab(host);
        assertThat(Pattern.compile("jobs\\?sweep=[^\"&]+")
                        .matcher(page)
                        .results()
                        .map(MatchResult::group)
                        .distinct())
                .hasSize(1);
        String form = Stream.of(page.split("</?form", -1))
                .filter(text -> text.contains("name=\"sweep\" value=\"true\""))
                .findFirst()
                .orElseThrow();
        curl(
                host,
                "kill-job",
                Pattern.compile("name=\"(\\w+)\" value=\"([^\"]*)\"")
                        .matcher(form)
                        .results()
                        .map(field -> "-d " + field.group(1) + "=" + field.group(2))
                        .collect(Collectors.joining(" ")));
    }

    @Test
    void nothingIsPausedAndOnlyTheSweepIsCancelledAndRerun(@TempDir Path directory) throws IOException {
        try (RealLan lan = new RealLan(directory)) {
            RealHost ws1 = lan.boot("ws1");
            List<RealHost> hosts = List.of(ws1, lan.boot("ws2"));
            Lab.shareHomes(hosts);
            for (RealHost host : hosts) {
                host.startCoreLink();
            }
            Lab.encrypt(hosts);
            await(() -> assertThat(ws1.rows("free", "node")).hasSize(2 * StandInGpus.COUNT));
            ws1.runAs("anna", "mkdir thesis paper");
            ws1.write("/home/anna/thesis/train.py", TRAIN);
            ws1.write("/home/anna/paper/train.py", TRAIN);

            String other = ws1.runAs("anna", WORK);
            for (RealHost host : hosts) {
                await(() -> assertThat(host.runAs("anna", "corelink jobs --long"))
                        .contains("8 running · 5 queued · 12 finished")
                        .doesNotContain("pause"));
                assertThat(ids(host, "sweep:ws2/1")).hasSize(18);
            }
            assertThat(jobsTab(ws1)).contains("5 out of GPU memory", "2 ValueError");
            assertThat(ws1.runAs("anna", "corelink jobs --long queued")).contains("--seed 18");

            for (RealHost host : hosts) {
                cancelSweep(host);
            }
            await(() -> assertThat(ids(ws1, "queued")).containsExactly(other));

            List<String> outOfMemory = ids(ws1, "cause:out-of-GPU-memory");
            List<String> reruns = ws1.runAs(
                            "anna", "touch thesis/mended; corelink rerun --yes --json cause:oom 2>/dev/null")
                    .lines()
                    .toList();
            assertThat(reruns)
                    .hasSize(5)
                    .map(line -> RealHost.JSON.readTree(line).path("rerunOf").asText())
                    .hasSameElementsAs(outOfMemory);
            String rerun =
                    RealHost.JSON.readTree(reruns.getFirst()).path("shortId").asText();
            await(() -> assertThat(ids(ws1, "sweep:" + rerun)).hasSize(5));
        }
    }
}
