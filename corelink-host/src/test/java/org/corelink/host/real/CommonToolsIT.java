package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real Python, PyTorch, Hydra and Conda in detached jobs: the causes of their failures, and the commands of the manual's recipes. */
@RealPrograms({"pytorch", "hydra", "conda", "projects"})
class CommonToolsIT {
    private static final String HYDRA = """
        import hydra, pathlib
        from hydra.core.hydra_config import HydraConfig
        @hydra.main(version_base=None)
        def main(config):
            pathlib.Path(HydraConfig.get().runtime.output_dir, "model.pt").touch()
            assert "fail" not in config
        main()
        """;

    /** Runs until two jobs are there at the same time. */
    private static final String RANKS = """
        import glob, os, time, torch.distributed as group
        group.init_process_group("gloo")
        open("port-" + os.environ["MASTER_PORT"], "w")
        while len(glob.glob("port-*")) < 2:
            time.sleep(0.2)
        group.barrier()
        """;

    private static RealLan lan;
    private static RealHost host;
    private static int directories;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        lan = new RealLan(directory);
        host = lan.boot("ws1");
        GpuFeeder.start(host);
        host.startCoreLink();
    }

    @AfterAll
    static void stop() throws IOException {
        lan.close();
    }

    /** Runs commands in a new directory that has this train.py, with a program's environment. */
    private static String run(String program, String train, String commands) throws IOException {
        String directory = "/home/anna/job" + ++directories;
        host.runAs("anna", "mkdir " + directory);
        host.write(directory + "/train.py", train);
        return host.tryAs(
                        "anna",
                        "set +e; cd " + directory + "; export OMP_NUM_THREADS=1 PATH=" + GpuFeeder.bin(program)
                                + ":$PATH\n" + commands)
                .output();
    }

    private static List<String> recipe(String heading) throws IOException {
        String page = Files.readString(Path.of(System.getProperty("corelink.sources"), "src/site/markdown/recipes.md"));
        assertThat(page).contains("## " + heading + "\n");
        return page.substring(page.indexOf("## " + heading + "\n"))
                .lines()
                .skip(1)
                .takeWhile(line -> !line.startsWith("## "))
                .filter(line -> line.startsWith("    "))
                .map(String::strip)
                .toList();
    }

    private static String waitFor(String... submissions) {
        return Stream.of(submissions)
                .map(each -> "$(" + each + ")")
                .collect(Collectors.joining(" ", "ids=\"", "\"; corelink wait $ids; echo status $?\n"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        python   | import flash_attn                                                   | missing module
        python   | x = (                                                               | SyntaxError
        python   | import torch; torch.ones(2) @ torch.ones(3)                         | RuntimeError
        python   | import torch; torch.save(torch.ones(10**6), "/dev/full")            | disk full
        python   | import socket as s; a = s.create_server(("", 0)); s.create_server(a.getsockname()) | port in use
        python   | import atexit; atexit.register(print, "wandb: syncing\\n" * 2000); {}["x"] | KeyError
        torchrun | import flash_attn                                                   | missing module
        torchrun | import torch, torch.distributed as d; d.init_process_group("gloo")\\nif d.get_rank(): raise torch.OutOfMemoryError("CUDA out of memory.")\\nd.barrier() | out of GPU memory
        torchrun --tee 3 | import torch.distributed as d; d.init_process_group("gloo"); 1 / (1 - d.get_rank()); d.barrier() | ZeroDivisionError
        """)
    void failureHasItsCause(String launcher, String code, String cause) throws IOException {
        String command = launcher + (launcher.equals("python") ? "" : " --nproc-per-node 2");
        String train = launcher.equals("python") ? code : code.replace("\\n", "\n");
        assertThat(run("pytorch", train, waitFor("corelink run -d -- " + command + " train.py")))
                .contains("failed: exit code 1 (" + cause + ")");
    }

    @Test
    void crashAfterARealProgressBarHasAShortTail() throws IOException {
        String train = """
            from tqdm import trange
            for step in trange(30000, mininterval=0, miniters=1):
                assert step < 29000
            """;
        assertThat(run("hydra", train, waitFor("corelink run -d python train.py") + "corelink logs --tail 20 $ids"))
                .contains("(AssertionError)", "29000/30000")
                .hasSizeLessThan(2_000);
    }

    @Test
    void hydraJobsGetTheirOwnDirectoriesOrTheOptionForThat() throws IOException {
        String line = recipe("Hydra").getFirst();
        assertThat(run(
                        "hydra",
                        HYDRA,
                        waitFor(line, line, line, line)
                                + "for id in $ids; do corelink logs $id; ls outputs/$id/model.pt; done | sort"
                                + " -u | wc -l"))
                .endsWith("status 0\n4");
        assertThat(run("hydra", HYDRA, waitFor("corelink run -d python train.py +fail=1") + "corelink logs $ids"))
                .contains("(AssertionError)", line.substring(line.indexOf("'hydra")));
    }

    private static final String PACKAGE = """
        git init -q; printf '.venv\\n*.egg-info\\n__pycache__\\n' >.gitignore
        mkdir -p src/lab; echo 'print("frozen code")' >src/lab/__init__.py
        printf '[project]\\nname = "lab"\\nversion = "1"\\nrequires-python = ">=3.12"\\n' >pyproject.toml
        export PIP_NO_INDEX=1 UV_OFFLINE=1
        """;

    /** The warning's variable is pasted in front of the command. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        python -m venv --system-site-packages .venv; . .venv/bin/activate; $PIP . | python train.py
        mv src/lab .; rmdir src; mkdir tools; mv train.py tools; python -m venv --system-site-packages .venv; .venv/bin/$PIP . | .venv/bin/python tools/train.py
        printf '[build-system]\\nrequires = ["uv_build"]\\nbuild-backend = "uv_build"\\n' >>pyproject.toml; uv sync -q | uv run train.py
        conda create -qy --offline -p ~/envs/lab; site=~/envs/lab/lib/python3.12/site-packages; $PIP . --prefix ~/envs/lab; conda="env PYTHONUSERBASE=$HOME/envs/lab" | conda run -p $HOME/envs/lab $conda python train.py
        """)
    void editableInstallGetsAWarningWhoseRemedyFreezesTheCode(String install, String command) throws IOException {
        String output = run(
                "projects",
                "import time; time.sleep(2); import lab",
                PACKAGE + "PATH=$PATH:" + GpuFeeder.bin("conda")
                        + "; PIP='python -m pip install -q --no-build-isolation -e'\n" + install + "\n"
                        + "remedy=$(corelink run --snapshot " + command + " 2>&1 | sed -n 's/.*of the command: //p')\n"
                        + "id=$(eval corelink run -d --snapshot $remedy " + command + ")\n"
                        + "sed -i s/frozen/edited/ $(git ls-files -o --exclude-standard '*__init__.py')\n"
                        + "corelink wait $id >/dev/null; corelink logs $id | grep code; " + command + " | grep code");
        assertThat(output).doesNotContain("Warning: /").endsWith("frozen code\nedited code");
    }

    @Test
    void snapshotLinksHydrasOutputsAndLfsFiles() throws IOException {
        host.install("projects");
        assertThat(run("hydra", HYDRA, """
            git init -q; mkdir outputs; echo outputs >.gitignore
            git lfs install --local >/dev/null; git lfs track '*.pt' >/dev/null; truncate -s 11M large.pt; echo 1 >small.pt
            git add .; git -c user.name=Test -c user.email=test@example.org commit -qm first
            git show HEAD:small.pt >pointer.pt
            corelink run --snapshot sh -c 'python train.py; find *.pt -type l; cat small.pt' 2>/dev/null
            git status --porcelain; ls outputs/*/*
            """)).contains("large.pt\npointer.pt\n1\n?? pointer.pt\nmodel.pt");
    }

    @Test
    void torchrunJobsRunSideBySideOrTheLogNamesTheOption() throws IOException {
        for (String line : List.of(
                recipe("torchrun").getFirst(), "corelink run -d -n 2 -- torchrun --nproc-per-node 2 train.py")) {
            assertThat(run("pytorch", RANKS, waitFor(line, line))).as(line).endsWith("status 0");
        }
        // What older versions do by default.
        String fixed = "corelink run -d -- torchrun --master-port 29500 train.py";
        assertThat(run(
                        "pytorch",
                        RANKS,
                        "first=$(" + fixed + "); until [ -e port-29500 ]; do sleep 0.2; done; " + waitFor(fixed)
                                + "corelink logs --tail 1 $ids; corelink kill $first"))
                .contains("(port in use)", "add --standalone");
    }

    @Test
    void condaRunKeepsTheOutputOfAKilledJobOrTheLogNamesTheOption() throws IOException {
        host.runAs("anna", "mkdir -p .conda/envs; ln -s /mnt/hydra/conda-forge .conda/envs/lab");
        String train = "import time\nprint('epoch 1')\nopen('started', 'w')\ntime.sleep(1000)\n";
        String line = recipe("conda run").getFirst();
        String killed =
                "id=$(%s); timeout 100 sh -c 'until [ -e started ]; do sleep 0.2; done'; corelink kill $id; corelink"
                        + " logs $id";
        assertThat(run("conda", train, killed.formatted(line)))
                .contains("epoch 1")
                .doesNotContain("Warning");
        assertThat(run("conda", train, killed.formatted(line.replace(" --no-capture-output", ""))))
                .contains("Add --no-capture-output");
    }

    @Test
    void otherRecipesDoWhatTheySay() throws IOException {
        assertThat(run(
                        "hydra",
                        "import os, sys; os.makedirs(sys.argv[2])",
                        waitFor(recipe("One directory per job").getFirst()) + "ls -d runs/$ids"))
                .containsPattern("\nruns/ws1/[0-9]+$");
        assertThat(run("hydra", "1 / 0", waitFor(recipe("Pipes").getFirst())))
                .contains("(ZeroDivisionError)")
                .endsWith("status 1");

        List<String> after = recipe("Start after another job");
        String evaluate = "echo 'open(\"model\"); open(\"score\", \"w\")' >evaluate.py; ";
        assertThat(run("hydra", "open('model', 'w')", evaluate + waitFor(after.getFirst()) + "ls score"))
                .endsWith("status 0\nscore");
        assertThat(run(
                        "hydra",
                        "open('model', 'w')",
                        evaluate + waitFor("{ " + after.getLast() + "; } | tail -n 1") + "ls score"))
                .endsWith("status 0\nscore");
        assertThat(run("hydra", "1 / 0", evaluate + after.getLast())).endsWith("(ZeroDivisionError)");
    }

    private static final String SAVING = """
        import os, signal, sys, time, torch
        sys.path.append("/opt/jobs")
        from stand_in import use
        def train(rank):
            stop = []
            signal.signal(signal.SIGTERM, lambda *_: stop.append(1))
            batches = iter(torch.utils.data.DataLoader(range(10**6), num_workers=2, multiprocessing_context="fork"))
            use(os.environ["CUDA_VISIBLE_DEVICES"].split(",")[rank])
            open(f"up{rank}", "w")
            while not stop: next(batches); time.sleep(0.1)
            time.sleep(2 + rank)
            print("saving")
            torch.save(next(batches), f"rank{rank}.pt")
        if __name__ == "__main__":
            torch.multiprocessing.spawn(train, nprocs=2) if sys.argv[1:] else train(int(os.environ.get("RANK", 0)))
        """;

    @ParameterizedTest
    @CsvSource(delimiter = '!', quoteCharacter = '`', textBlock = """
        1 ! python train.py
        2 ! python train.py spawn
        2 ! torchrun --nproc-per-node 2 train.py
        2 ! bash -c 'torchrun --standalone --nproc-per-node 2 train.py 2>&1 | tee out; touch next.pt'
        """)
    void pytorchSavesItsCheckpointOnKill(int ranks, String command) throws IOException {
        assertThat(run("pytorch", SAVING, """
            id=$(corelink run -d -n %1$d -- %2$s)
            until [ -e up0 -a -e up$((%1$d - 1)) -o $SECONDS -gt 120 ]; do sleep 1; done
            sleep 8; corelink kill $id; timeout 50 corelink wait $id; corelink logs $id; ls *.pt | wc -l
            """.formatted(ranks, command)))
                .contains("killed through CoreLink")
                .endsWith("\n" + ranks);
    }

    /** The third job's trap doesn't exit, so its script goes on to the same training, and to another one that opens its GPU. */
    @Test
    void trapsOfASweepUploadTheirCheckpointsAfterAKillAndATimeLimit() throws IOException {
        for (String file : List.of("job.sh", "upload.py", "finetune.py")) {
            host.write("/opt/saving/" + file, RealHost.resource("saving/" + file));
        }

        String output = run("pytorch", SAVING, """
            cp /opt/saving/* .
            mkdir storage
            set -- $(corelink run -d --node any --time 50s --param lr=1e-4,3e-4,1e-3 -- bash job.sh {lr})
            until [ $(corelink jobs --json running | grep -o 'gpuMemoryBytes":[1-9]' | wc -l) = 3 -o $SECONDS -gt 40 ]; do sleep 1; done
            corelink kill $1 $3
            corelink kill $1
            timeout 100 corelink wait $@
            for lr in 1e-4 3e-4 1e-3; do
                tar -xzOf storage/$lr.tar.gz rank0.pt >loaded.pt && python -c 'import torch; torch.load("loaded.pt")' && echo $lr loads
            done
            echo explained: $(corelink logs $@ | grep -c 'so it gets SIGTERM too')
            echo went on: */next
            echo trained: $(cat */trained 2>/dev/null)
            """);

        assertThat(output)
                .containsPattern("Sent nothing to ws1/[0-9]+, because it got SIGTERM [0-9]+ seconds ago")
                .contains("killed through CoreLink", "reached its time limit")
                .endsWith("1e-4 loads\n3e-4 loads\n1e-3 loads\nexplained: 2\nwent on: 1e-3/next\ntrained:");
    }
}
