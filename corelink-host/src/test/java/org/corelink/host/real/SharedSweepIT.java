package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Forty small jobs on two GPUs, with a restart, a time limit, a kill, corrected reruns and a colleague. */
@RealPrograms("hydra")
class SharedSweepIT {
    /** Each job writes to the ledger when it takes its GPU and when it leaves it. */
    private static final String TRAIN = """
        import argparse, atexit, os, signal, sys, time
        from stand_in import use
        parser = argparse.ArgumentParser()
        parser.add_argument("--seed", type=int, default=0)
        parser.add_argument("--batch", type=int, default=64)
        parser.add_argument("--lr", type=float)
        args, gpu = parser.parse_args(), os.environ["CUDA_VISIBLE_DEVICES"]
        def note(change):
            with open("/srv/ledger", "a") as ledger: ledger.write(f"{change} {gpu} {os.environ['USER']} {args.seed}\\n")
        def save(*_):
            time.sleep(1); open(f"checkpoint{args.seed}", "w"); sys.exit()
        signal.signal(signal.SIGTERM, save)
        note("+"); atexit.register(note, "-"); use(gpu)
        if args.seed in (3, 4, 20) and args.batch > 16: raise RuntimeError("CUDA out of memory.")
        time.sleep(1000 if args.seed in (1, 2) else 25 + args.seed % 5)
        """;

    private static final String PYTHON =
            "export PYTHONPATH=/opt/jobs PATH=/mnt/hydra/conda-forge/bin:$PATH; cp -n /srv/train.py .; ";

    private static RealHost boot(RealLan lan) throws IOException {
        RealHost host = lan.boot("ws1");
        GpuFeeder.start(host, 2, "hydra");
        host.startCoreLink();
        host.write("/srv/train.py", TRAIN);
        host.run("install -m 666 /dev/null /srv/ledger");
        return host;
    }

    private static void checkLedger(List<String> lines) {
        Map<String, List<String>> users = Map.of("0", new ArrayList<>(), "1", new ArrayList<>());
        int most = 0;
        for (String line : lines) {
            String[] fields = line.split(" ", -1);
            List<String> present = users.get(fields[1]);
            assertThat(fields[0].equals("+") ? present.add(fields[2]) : present.remove(fields[2]))
                    .isTrue();
            assertThat(present.stream().distinct()).as(line).hasSizeLessThan(2);
            most = Math.max(most, present.size());
        }
        assertThat(most).isEqualTo(4);
        List<String> starts =
                lines.stream().filter(line -> line.startsWith("+")).toList();
        assertThat(starts).hasSize(40 + 3 + 1);
        assertThat(starts.subList(0, 30)).as("the colleague's turn").anyMatch(line -> line.contains("ben"));
    }

    @Test
    void everyResultIsRightAndTheColleagueGetsAWholeGpu(@TempDir Path directory) throws IOException {
        try (RealLan lan = new RealLan(directory)) {
            RealHost host = boot(lan);
            Instant start = Instant.now();
            String ids = host.runAs(
                            "anna",
                            PYTHON
                                    + "for seed in {1..40}; do corelink run -d --share 4 --time 100s python train.py"
                                    + " --seed $seed; done")
                    .replace('\n', ' ');
            await(() -> assertThat(host.runAs("ben", "script -qec 'stty cols 200; corelink nodes' /dev/null"))
                    .contains("4 jobs: train.py"));
            String colleague = host.runAs("ben", PYTHON + "corelink run -d python train.py");
            host.runAs("anna", "corelink kill 2");
            host.restartCoreLink();

            List<String> results =
                    host.tryAs("anna", "corelink wait " + ids).output().lines().toList();
            assertThat(results)
                    .contains(
                            "ws1/1 (train.py) stopped: reached its time limit",
                            "ws1/2 (train.py) stopped: killed through CoreLink")
                    .filteredOn(line -> line.endsWith("finished: exit code 0"))
                    .hasSize(35);
            assertThat(host.runAs("anna", "ls checkpoint*").lines()).containsExactly("checkpoint1", "checkpoint2");
            assertThat(host.runAs("anna", "corelink jobs failed")).contains("3 finished", "--share 2", "time limit: 1");
            assertThat(host.runAs("anna", "corelink wait $(corelink rerun --yes failed --args --batch 16 2>/dev/null)")
                            .lines())
                    .hasSize(3);
            host.runAs("ben", "corelink wait " + colleague);
            checkLedger(host.run("cat /srv/ledger").lines().toList());

            // Usage is sampled once a minute, which is why the jobs aren't shorter.
            double available = 2 * Duration.between(start, Instant.now()).toSeconds() / 3_600.0;
            await(Duration.ofMinutes(3), () -> assertThat(gpuHours(host)).isBetween(available / 3, available));
            followInstructionsForCodingAgents(host);
        }
    }

    private static double gpuHours(RealHost host) throws IOException {
        List<List<String>> rows = host.get("/api/v1/usage.csv?by=user")
                .lines()
                .map(line -> List.of(line.split(",", -1)))
                .toList();
        assertThat(rows.getFirst()).contains("gpuHours");
        return rows.stream()
                .filter(row -> row.contains("anna") || row.contains("ben"))
                .mapToDouble(row -> Double.parseDouble(row.get(rows.getFirst().indexOf("gpuHours"))))
                .sum();
    }

    private static void followInstructionsForCodingAgents(RealHost host) throws IOException {
        List<String> commands =
                Files.readAllLines(Path.of(System.getProperty("corelink.sources"), "src/site/markdown/recipes.md"))
                        .stream()
                        .dropWhile(line -> !line.equals("## Coding agents"))
                        .filter(line -> line.startsWith("      "))
                        .map(String::strip)
                        .toList();
        assertThat(commands).hasSizeGreaterThan(5);
        assertThat(host.runAs("admin", PYTHON + "set -e; git init -q\n" + String.join("\n", commands)))
                .contains("\"timeLimitSeconds\":3600", "\"exitCode\":0", "lr=3e-4")
                .containsPattern("(Killed|Cancelled) ws1/48");
    }
}
