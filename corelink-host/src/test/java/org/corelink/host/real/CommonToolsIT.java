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

/** Real Python tools in jobs: the causes of their failures, the commands of the manual's recipes, and what they do in a snapshot. */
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

    /** A project with a src layout, and what its tools need without a network. */
    private static final String PACKAGE = """
        git init -q; printf '.venv\\n.pixi\\n*.egg-info\\n__pycache__\\n' >.gitignore
        mkdir -p src/lab; echo 'print("frozen code")' >src/lab/__init__.py
        toml() { printf '%s\\n' "$@" >>pyproject.toml; }
        toml [project] 'name = "lab"' 'version = "1"' 'requires-python = ">=3.12"'
        uv_build() { toml [build-system] 'requires = ["uv_build"]' 'build-backend = "uv_build"'; }
        pixi_tables() {
            toml [tool.pixi.workspace] "channels = ['$HOME/channel']" "platforms = ['linux-64']" 'conda-pypi-map = {}'
            toml [tool.pixi.pypi-dependencies] 'lab = {path = ".", editable = true}'
        }
        [ -d ~/channel ] || python /opt/jobs/python_channel.py ~/channel
        export PIP_NO_INDEX=1 UV_OFFLINE=1 CONDA_OFFLINE=1 CONDA_ADD_PIP_AS_PYTHON_DEPENDENCY=0 POETRY_KEYRING_ENABLED=false
        PATH=$PATH:/mnt/conda/conda-forge/bin PIP='python -m pip install -q --no-build-isolation -e' script=train.py
        """;

    /** The last line bypasses the tool, which would repair an environment that points to the copy. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        python -m venv --system-site-packages .venv; . .venv/bin/activate; $PIP . | python
        mv src/lab .; rmdir src; mkdir tools; script=tools/train.py; mv train.py tools; python -m venv --system-site-packages .venv; .venv/bin/$PIP . | .venv/bin/python
        uv_build; uv sync                   | uv run python
        uv_build; pixi_tables; pixi install | pixi run python
        mkdir sub; mv src pyproject.toml train.py sub; cd sub; uv_build; pixi_tables; pixi install | pixi run python
        poetry install                      | poetry run python
        conda create -y --solver classic --override-channels -c ~/channel -p ~/.conda/envs/editable python; $PIP . --prefix ~/.conda/envs/editable | conda run --no-capture-output -n editable python
        """)
    void editableInstallRunsTheFrozenCodeAndItsEnvironmentIsUnchanged(String install, String python)
            throws IOException {
        GpuFeeder.copy(host, "python_channel.py", "python_channel.py");
        String train = """
            import os, time, dependency
            while not os.path.exists(os.path.expanduser("~/edited")): time.sleep(0.1)
            import lab
            """;
        assertThat(run("projects", train, PACKAGE + """
            { %1$s; } >~/installed 2>&1 || cat ~/installed
            prefix=$(%2$s -c 'import sys; print(sys.prefix)')
            touch $prefix/lib/python3.12/site-packages/dependency.py; rm -f ~/edited
            environments() {
                find ~ -name pyvenv.cfg -o -name conda-meta -o -path '*/pypoetry/virtualenvs/*' -prune | sort
                find $prefix -name __pycache__ -prune -o -type f -exec sha256sum {} + -o -printf '%%p %%l\\n' | sort
            }
            before=$(environments)
            id=$(corelink run -d --snapshot -- %2$s $script)
            sed -i s/frozen/edited/ $(git ls-files -o --exclude-standard '*__init__.py'); touch ~/edited
            corelink wait $id >/dev/null; corelink logs $id
            diff <(echo "$before") <(environments) && echo unchanged
            $prefix/bin/python $script
            """.formatted(install, python)))
                .doesNotContainIgnoringCase("warn")
                .endsWith("\nfrozen code\nunchanged\nedited code");
    }

    /** There is already a copy from before the change. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        true                                                       | v1.0-1-g\\w+ main https://example.org/lab.git \\w{40} 1.1.dev1\\+g\\w+
        git tag v2.0; git switch -qc fix                           | v2.0 fix https:\\S+ \\w{40} 2.0
        echo 3 >notes                                              | v1.0-1-g\\w+-dirty main https:\\S+ \\w{40} 1.1.dev1\\+g\\w+\\.d\\d+
        touch untracked                                            | v1.0-1-g\\w+ main https:\\S+ \\w{40} 1.1.dev1\\+g\\w+
        git clone -q --depth 2 file://$PWD ~/shallow; cd ~/shallow | v1.0-1-g\\w+ main file:\\S+ \\w{40} 1.1.dev1\\+g\\w+
        """)
    void gitToolsPrintTheSameWithASnapshot(String change, String expected) throws IOException {
        String train = """
            import git, setuptools_scm, subprocess
            repo = git.Repo()
            described = subprocess.getoutput("git describe --tags --dirty")
            print(described, repo.active_branch, repo.remote().url, repo.head.commit, setuptools_scm.get_version())
            """;
        assertThat(run("projects", train, """
            git init -qb main; git remote add origin https://example.org/lab.git
            git config user.name Test; git config user.email test@example.org
            for number in 0 1 2; do echo $number >notes; git add .; git commit -qm $number; done
            git tag -am first v1.0 HEAD~
            corelink run --snapshot true 2>/dev/null
            %s
            for option in '' --snapshot; do corelink run $option python train.py 2>~/errors || cat ~/errors; done
            """.formatted(change))).matches("(" + expected + ")\n\\1");
    }

    @Test
    void defaultDirectoriesReachTheProjectWithAndWithoutASnapshot() throws IOException {
        GpuFeeder.copy(host, "default_directories.py", "default_directories.py");
        String jobs = waitFor("cd plain; corelink run -d sh job.sh", "cd frozen; corelink run -d --snapshot sh job.sh");
        String output = run("pytorch", HYDRA, """
            export HF_HUB_OFFLINE=1 HF_HUB_DISABLE_TELEMETRY=1 WANDB_MODE=disabled
            git init -q plain; cp train.py /opt/jobs/default_directories.py plain
            printf '%%s/\\n' outputs lightning_logs trainer_output >plain/.gitignore
            echo '%1$s/python train.py && python default_directories.py' >plain/job.sh
            cp -r plain frozen
            %2$s
            sed -i 's/= 2, False/= 4, True/' */default_directories.py
            %2$s
            for project in plain frozen; do
                git -C $project ls-files -oi --exclude-standard ':!.corelink-snapshots' | sed -E 's,^outputs/[0-9/-]+,outputs/TIME/,' >$project.txt
            done
            cat plain.txt; diff plain.txt frozen.txt && echo same || corelink logs --tail 5 $ids
            """.formatted(GpuFeeder.bin("hydra"), jobs));

        assertThat(output)
                .doesNotContain("Warning")
                .containsSubsequence(
                        "status 0",
                        "status 0",
                        "lightning_logs/version_0/checkpoints/epoch=0-step=2.ckpt",
                        "lightning_logs/version_1/checkpoints/epoch=0-step=4.ckpt",
                        "outputs/TIME/model.pt",
                        "outputs/TIME/model.pt",
                        "trainer_output/checkpoint-2/model.safetensors",
                        "trainer_output/checkpoint-4/model.safetensors")
                .endsWith("\nsame");
    }

    @Test
    void snapshotLinksLfsFiles() throws IOException {
        host.install("projects");
        assertThat(run("projects", "", """
            git init -q
            git lfs install --local >/dev/null; git lfs track '*.pt' >/dev/null; truncate -s 11M large.pt; echo 1 >small.pt
            git add .; git -c user.name=Test -c user.email=test@example.org commit -qm first
            git show HEAD:small.pt >pointer.pt
            corelink run --snapshot sh -c 'find *.pt -type l; cat small.pt' 2>/dev/null
            git status --porcelain
            """)).endsWith("large.pt\npointer.pt\n1\n?? pointer.pt");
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
