package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.corelink.host.release.Shell;
import org.corelink.testing.NeedsPrograms;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The copies of {@code run --snapshot}, with real Git and without a server. In a script, {@code snap} runs a command in one. */
@NeedsPrograms("git")
class SnapshotIT {
    private static final String START = """
        export HOME=$1 XDG_RUNTIME_DIR=$1 GIT_CONFIG_NOSYSTEM=1 PATH=/usr/bin:/bin
        export GIT_{AUTHOR,COMMITTER}_NAME=Test GIT_{AUTHOR,COMMITTER}_EMAIL=test@example.org
        unset PYTHONPATH VIRTUAL_ENV CONDA_PREFIX
        export IMAGE=$2; tool=$IMAGE/lib/snapshot
        snap() { "$0/src/test/sh/run-in-snapshot" "$@" 2> >(grep -v 'is frozen in' >&2); local code=$?; wait; return $code; }
        copies() { ls "$HOME"/project/.corelink-snapshots 2>/dev/null | wc -l; }
        mkdir -p ~/project; cd ~/project
        """;

    @TempDir
    private Path home;

    /** The output with its errors, and the exit code. */
    private String attempt(String script) throws IOException, InterruptedException {
        return Shell.run(List.of(
                        "bash",
                        "-c",
                        START + script,
                        Path.of("").toAbsolutePath().toString(),
                        home.toString(),
                        AssembledImage.FOLDER.toString()))
                .replace(home.toString(), "~")
                .replaceAll("\\.corelink-snapshots/[0-9a-f]{7}[\\w.-]*+", "COPY");
    }

    private String run(String script) throws IOException, InterruptedException {
        String output = attempt("set -e; " + script);
        assertThat(output.lines().toList().getLast()).as(output).isEqualTo("0");
        return output.substring(0, output.length() - 1).strip();
    }

    @BeforeEach
    void createProject() throws Exception {
        run("""
            git init -q; mkdir src data outputs; echo old >src/model.py; echo samples >data/train
            printf '/data/\\n/outputs/*\\n!.gitkeep\\n__pycache__\\n' >.gitignore; touch outputs/.gitkeep
            git add .; git commit -qm first
            """);
    }

    @Test
    void jobKeepsItsCodeAndSharesDataAndOutputs() throws Exception {
        assertThat(run("""
            echo changed >src/model.py; echo untracked >src/new.py
            snap sh -c 'echo later | tee "$(echo $HOME)"/project/src/model.py >"$(echo $HOME)"/project/data/train
                cat src/*.py data/train; echo 1 >outputs/result; echo 2 >beside; pwd'
            cat outputs/result .corelink-snapshots/*/beside
            """)).isEqualTo("changed\nuntracked\nlater\n~/project/COPY\n1\n2");
    }

    @Test
    void repositoryStaysAsItIsAndGitInTheJobSeesTheCopy() throws Exception {
        assertThat(run("""
            touch -d yesterday src/model.py; echo staged >new.py; git add new.py; touch -d '2 days ago' src/model.py
            state() { GIT_OPTIONAL_LOCKS=0 git status --porcelain; find .git -type f -exec cksum {} + | sort; }
            state >~/before
            snap sh -c 'git rev-parse --show-toplevel; git log -1 --format=%s; git status -s; git add src; echo kept >result'
            state | cmp - ~/before
            git clean -qfdx; cat .corelink-snapshots/*/result
            """)).isEqualTo("~/project/COPY\nfirst\n?? new.py\nkept");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        touch src/model.py                                   | 1
        mkdir src/__pycache__; echo 1 >src/__pycache__/a.pyc | 1
        echo 1 >outputs/more; echo 1 >sweep.log              | 1
        echo 1 >.corelink-snapshots/$(ls .corelink-snapshots)/new.py | 1
        echo new >src/model.py; touch -r .gitignore src/*    | 2
        snap sh -c 'rm outputs; mkdir outputs'               | 2
        chmod +x src/model.py                                | 2
        mv src/model.py src/other.py                         | 2
        echo edited >$(echo .corelink-snapshots/*)/src/model.py | 2
        """)
    void onlyChangedCodeIsCopiedAgain(String change, String copies) throws Exception {
        assertThat(run("snap true; " + change + "; snap sh -c 'cat src/*.py' | cmp - src/*.py; copies"))
                .isEqualTo(copies);
    }

    @Test
    void loopMakesOneCopyWhileItsOutputGrowsInTheProject() throws Exception {
        assertThat(run("""
            for i in 1 2 3; do snap echo $i; done >ids; rm ids
            for i in 1 2 3 4; do snap true & done; wait; ls -A .corelink-snapshots | wc -l
            mkdir results; snap sh -c 'echo 1 >results/late'; cat results/late
            """)).isEqualTo("2\n1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        snap echo ~/project/src/model.py --at=$PWD   | ~/project/COPY/src/model.py --at=~/project/COPY
        snap echo "cd $PWD; ls '$PWD/src'"           | cd ~/project/COPY; ls '~/project/COPY/src'
        snap echo '~/project/src $HOME/project'      | ~/project/COPY/src ~/project/COPY
        snap echo $PWD/data/train $PWD-2 nas:$PWD    | ~/project/data/train ~/project-2 nas:~/project
        mkdir "$PWD 2"; snap echo "$PWD 2/x"         | ~/project 2/x
        snap echo ../sets --to=../project/src        | ~/sets --to=~/project/COPY/src
        cd src; snap sh -c 'pwd; echo $0' ../data    | ~/project/COPY/src ../data
        cd data; snap sh -c 'cat train; cd -P ..; pwd' | samples ~/project/COPY
        PYTHONPATH=lib:$PWD/src snap printenv PYTHONPATH | lib:~/project/COPY/src
        snap CONFIG=$PWD/src printenv CONFIG         | ~/project/COPY/src
        ln -s project ~/link; cd ~/link; snap echo ~/link/src ~/project/src | ~/link/COPY/src ~/link/COPY/src
        ln -s project/src ~/link; cd ~/link; snap pwd | ~/project/COPY/src
        echo beside >~/sets; echo 'cat ../sets' >t.sh; snap sh t.sh | beside
        """)
    void pathsIntoTheProjectLeadIntoTheCopy(String script, String printed) throws Exception {
        assertThat(run(script).replace('\n', ' ')).isEqualTo(printed);
    }

    /** Each script makes a file {@code f} with the text "frozen", and sets {@code source} to where its user would edit it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        f=$'a b\\n-c/\\xff "d'; mkdir "${f%/*}"; source=$f
        f=src/link; source=src/model.py; ln -s model.py $f
        f=link/model.py; source=src/model.py; ln -s $PWD/src link
        f=src/model.py; source=real/model.py; mv src real; ln -s real src
        git init -q ~/lib; git -C ~/lib commit -qm first --allow-empty; git -c protocol.file.allow=always submodule -q add ~/lib lib; f=lib/a.py source=$f
        git init -q nested; f=nested/a.py source=$f
        git worktree add -q ~/other; cd ~/other; f=src/model.py source=$f
        rm -rf .git; git init -q; f=src/model.py source=$f
        """)
    void everyKindOfCodeIsFrozen(String layout) throws Exception {
        assertThat(run(layout + "; echo frozen >\"$source\"; snap true; echo later >\"$source\";"
                        + " cd .corelink-snapshots/*; cat <\"$f\""))
                .isEqualTo("frozen");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        truncate -s 11M f
        echo 'version https://git-lfs.github.com/spec/v1' >f; git add f
        mkdir f; touch f/pyvenv.cfg f/python
        mkdir ~/sets; ln -s ../sets f
        mkfifo f
        """)
    void whatIsNotCodeIsALink(String layout) throws Exception {
        assertThat(run(layout + "; snap readlink f")).isEqualTo("~/project/f");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        echo $PWD/src >$site/a.pth; snap true                        | PYTHONPATH=~/project/src
        echo "M = {'a': '$PWD/src/model'}" >$site/__editable___a.py; snap true | PYTHONPATH=~/project/src
        echo $PWD >$site/a.pth; snap true src/model.py               | PYTHONPATH=~/project
        echo $PWD/src >$site/a.pth; snap true src/model.py           | ``
        echo $PWD/src >$site/a.pth; snap PYTHONPATH=src true         | ``
        echo $PWD-2/src >$site/a.pth; snap true                      | ``
        touch data/run.py; snap true data/run.py                     | data/run.py is ignored by Git
        touch ~/run.py; snap true ../run.py                          | is outside the project
        touch data/__init__.py; snap true                            | jobs use the original: data
        echo 'sys.path.insert(0, "data/dep")' >t.py; snap true       | jobs use the original: data
        echo 'import data' >t.py; touch data/load.py; snap true      | jobs use the original: data
        mkdir data/dep; PYTHONPATH=$PWD/data/dep snap true           | jobs use the original: data/dep
        echo 'import data' >t.py; snap true                          | ``
        echo 'cd ~/project' >t.sh; snap true                         | Use a relative path in: t.sh
        echo "path.append('$PWD/src')" >t.py; snap true              | Use a relative path in: t.py
        echo "open('$PWD/data/train') # $PWD" >t.py; snap true       | ``
        echo 'cd $TOP' >t.sh; TOP=$PWD snap true                     | TOP leads to the original
        echo 'cd $TOP' >t.sh; snap TOP=$PWD true; OTHER=$PWD snap true | ``
        """)
    void useOfTheOriginalGetsAWarning(String script, String warning) throws Exception {
        String output =
                run("export VIRTUAL_ENV=~/env; site=~/env/lib/python3.12/site-packages; mkdir -p $site; " + script);
        assertThat(output).contains(warning).hasLineCount(warning.isEmpty() ? 0 : 1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        rm -rf .git                                          | 2 | isn't in one
        mkdir sets; truncate -s 10M sets/{1..21}             | 2 | Most of it is in sets
        truncate -s 10M set{1..19}; ulimit -v 700000         | 1 | Raise ulimit -v
        head -c 100000 /dev/zero >big; ulimit -f 50          | 1 | File too large
        mkdir ~/bin; printf '#!/bin/sh\\nkill $PPID' >~/bin/sync; chmod +x ~/bin/sync; PATH=~/bin:$PATH | 143 | ``
        """)
    void failureLeavesNoCopy(String script, int code, String message) throws Exception {
        assertThat(attempt(script + "; snap echo ran"))
                .contains(message)
                .doesNotContain("ran\n")
                .endsWith("" + code);
        assertThat(run("find . -path './.corelink-snapshots/*' ! -name .gitignore"))
                .isEmpty();
    }

    @Test
    void receivedCopyHasTheSendersCodeAndItsNodesData() throws Exception {
        assertThat(run("""
            truncate -s 11M weights; git add weights; git commit -qm weights
            cp -a ~/project ~/stale; git mv src/model.py src/net.py; echo new >src/net.py; truncate -s 12M weights
            git commit -qam second; mkdir logs
            copy=$(snap pwd); $tool send $copy >~/sent
            cd; rm -rf project; mv stale project; cd project; echo theirs >data/train; mkdir own
            head -c -9 ~/sent | $tool receive $copy 2>&1 || copies
            $tool receive $copy <~/sent; $tool link $copy
            cd $copy; ls src; cat src/net.py data/train; readlink own; git log --format=%s; git status -s; ls -d logs
            """).lines())
                .containsExactly(
                        "corelink: The snapshot is incomplete or damaged. Submit the job again.",
                        "0",
                        "warning Large files don't travel, and these are missing or have another size there: weights",
                        "results outputs",
                        "net.py",
                        "new",
                        "theirs",
                        "~/project/own",
                        "second",
                        "?? own",
                        "logs");
    }
}
