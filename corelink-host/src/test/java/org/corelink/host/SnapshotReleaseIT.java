package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.corelink.host.release.Artifacts;
import org.corelink.host.release.Shell;
import org.corelink.testing.NeedsPrograms;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** For seeded random projects, this build and 0.03.3 copy the same files, and either can be on the other node. */
@NeedsPrograms("git")
@Prerequisites("4a5e157f1")
class SnapshotReleaseIT {
    private static final int SEEDS = 15;
    private static final int STEPS = 45;

    /** As words of Bash. */
    private static final List<String> DIRECTORIES = List.of(
            "src",
            "data",
            "outputs",
            "logs",
            "pkg",
            "'a b'",
            "$'\\xff\\xfe'",
            "$'\\xc3\\xbc'",
            "./-x",
            "__pycache__",
            "$'l\\nf'",
            "%41+");

    private static final List<String> FILES = List.of(
            "train.py",
            "__init__.py",
            "run.sh",
            "c.yaml",
            "notes.txt",
            "x.log",
            "README.md",
            ".gitkeep",
            "pyvenv.cfg",
            "$'caf\\xe9.py'",
            "'[*?\\'",
            "m.so");

    private static final List<String> CONTENTS = List.of(
            "''",
            "$'\\x01\\xff\\r'",
            "'open(\"../sets/x\") ../../other ../missing'",
            "\"cd $PWD/src\"",
            "\"# $PWD\"",
            "\"x = '$PWD/data/a' ; '$PWD'\"",
            "'import pkg'",
            "'sys.path.append(\"data\")'",
            "'echo $TOP'",
            "'version https://git-lfs.github.com/spec/v1'");

    private static final List<String> TARGETS = List.of(
            "../src", "train.py", "\"$PWD/data\"", "\"$PWD\"", "../../../sets", "/nowhere", "$'\\xff\\xfe/'", "..");

    private static final List<String> COMMANDS = List.of(
            "arg=python arg=train.py",
            "arg=python3 arg=-u arg=-m arg=pkg set=PYTHONPATH=data",
            "arg=bash arg=src/run.sh arg=--config=data/c.yaml",
            "arg=sh arg=-c 'arg=python data/train.py ../sets/tool.py'",
            "arg=./run.sh set=TOP=.");

    /** A failing step is as good as any other. */
    private static final String START = """
        export HOME=$1 GIT_CONFIG_NOSYSTEM=1 LC_ALL=C PATH=/usr/bin:/bin
        export GIT_{AUTHOR,COMMITTER}_NAME=Test GIT_{AUTHOR,COMMITTER}_EMAIL=test@example.org
        site=~/env/lib/python3.12/site-packages
        mkdir -p ~/sets $site; touch ~/sets/tool.py
        exec 2>/dev/null
        """;

    /** Both tools copy the same files. Each then receives the other's copy in an older clone, and has the same files as from its own. */
    private static final String COMPARE = """
        exec 2>&1
        list() (
            cd "$1" || exit
            find . -name .git -prune -o -type f -printf '%p %m %s\\n' -o -printf '%p %y %m %l\\n' | sort
            find . -name .git -prune -o -type f -printf '%Ts ' -exec cksum {} ';' | sort
            git rev-parse -q --verify HEAD; git ls-files; echo listed
        )
        declare -A copies
        for tool in old new; do
            IFS= read -rd '' copy < <(printf '%s\\0' node=ws1 "env=HOME=$HOME" env=PATH=/bin "env=VIRTUAL_ENV=$HOME/env" "${job[@]}" \\
                | ${!tool} make "$PWD" "$directory" 2>/dev/null)
            copies[$tool]=${copy%?}
            list "${copies[$tool]}" >~/$tool.out
            ${!tool} send "${copies[$tool]}" >~/$tool.sent
            rm -rf .corelink-snapshots
        done
        git reset -q --hard HEAD~ 2>/dev/null; git clean -qfd; mkdir -p own results; touch own/a
        ((seed % 3)) || rm -rf .git
        for sender in old new; do
            for tool in old new; do
                copy=${copies[$sender]}
                { ${!tool} receive "$copy" <~/$sender.sent; list "$copy"; ${!tool} link "$copy" >/dev/null; echo $?; } &>>~/$tool.out
                rm -rf .corelink-snapshots
            done
        done
        diff -a ~/{old,new}.out | cat -v
        grep -acx listed ~/new.out
        """;

    static IntStream seeds() {
        return IntStream.range(0, SEEDS);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void bothMakeAndReceiveTheSameCopy(int seed, @TempDir Path home) throws Exception {
        String project = describeProject(new Random(seed));
        String script = START + "old=$2/lib/snapshot new=$3/lib/snapshot seed=" + seed + "\n" + project + COMPARE
                + "cd; rm -rf -- *";

        String output = Shell.run(
                "bash",
                "-c",
                script,
                "bash",
                home.toString(),
                Artifacts.applicationOf("4a5e157f1").toString(),
                AssembledImage.FOLDER.toString());

        assertThat(output).as(project).isEqualTo("3\n0");
    }

    @Test
    void jobWithTheSameCodeSeesTheFilesInACopyOf0033(@TempDir Path home) throws Exception {
        assertThat(new SnapshotScript(home).run("""
            git init -q; echo 1 >train.py; git add .; git commit -qm first
            IMAGE=%s snap sh -c 'echo earlier >note' 2>/dev/null
            snap cat note; copies
            """.formatted(Artifacts.applicationOf("4a5e157f1"))))
                .isEqualTo("earlier\n2");
    }

    /** A script that makes it, and sets {@code job} and {@code directory}. */
    private static String describeProject(Random random) {
        List<String> lines = new ArrayList<>();
        String root = pick(random, List.of("project", "$'pro j\\xe9ct'", "$'\\xc3\\xbc'"));
        lines.add("umask " + pick(random, List.of("022", "077", "002")));
        lines.add("mkdir ~/" + root + "; cd ~/" + root + " || exit; git init -q");
        for (int step = 0; step < STEPS; step++) {
            lines.add(describeStep(random));
        }
        lines.add(pick(random, List.of("", "echo \"$PWD/src\"", "echo \"M = {'pkg': '$PWD/pkg'}\"")) + " >$site/a.pth");
        lines.add("job=(" + pick(random, COMMANDS) + ") directory=" + pick(random, List.of("", "", "src", "data")));
        lines.add("mkdir -p \"./$directory\" || directory=");
        return String.join("\n", lines) + "\n";
    }

    private static String describeStep(Random random) {
        String directory = IntStream.range(0, random.nextInt(3))
                .mapToObj(_ -> "/" + pick(random, DIRECTORIES))
                .collect(Collectors.joining("", ".", ""));
        String file = directory + "/" + pick(random, FILES);
        // Nothing is written through a link, which could lead out of the project.
        String start = "[[ $(realpath -m " + file + " " + directory + ") == $(realpath -ms " + file + " " + directory
                + ") ]] && mkdir -p " + directory + " && ";
        return start
                + switch (random.nextInt(16)) {
                    case 0 -> "git add -A && git commit -qm step >/dev/null";
                    case 1 -> "git add -f " + file + " && git commit -qm step >/dev/null";
                    case 2 ->
                        "echo " + pick(random, List.of("data/", "'*.yaml'", "pkg", "'outputs/*'")) + " >>.gitignore";
                    case 3 -> "ln -sT " + pick(random, TARGETS) + " " + directory + "/" + pick(random, DIRECTORIES);
                    case 4 -> "truncate -s 11M " + file;
                    case 5 -> "touch " + file + " && chmod " + pick(random, List.of("755", "666", "400")) + " " + file;
                    case 6 -> "chmod " + pick(random, List.of("777", "700", "1775", "g+s")) + " " + directory;
                    case 7 -> "rm -f " + file;
                    default ->
                        "echo " + pick(random, CONTENTS) + " >" + file + " && touch -d @" + random.nextInt(1 << 30)
                                + " " + file;
                };
    }

    private static String pick(Random random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
