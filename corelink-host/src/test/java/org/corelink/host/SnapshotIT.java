package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.corelink.testing.NeedsPrograms;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The copies of {@code run --snapshot}. */
@NeedsPrograms("git")
class SnapshotIT {
    @TempDir
    private Path home;

    private String attempt(String script) throws IOException, InterruptedException {
        return new SnapshotScript(home).attempt(script);
    }

    private String run(String script) throws IOException, InterruptedException {
        return new SnapshotScript(home).run(script);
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
            """)).isEqualTo("~/project/COPY\nfirst\nA  new.py\nkept");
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
        echo $PWD/src >$site/a.pth; mkdir $site/model; snap true     | hide the installed model. To accept that, put this in front of the command: PYTHONPATH=~/project/src
        echo $PWD/src >$site/a.pth; touch src/queue.py $site/../queue.py; snap true | hide the installed queue
        echo $PWD/src >$site/a.pth; mkdir $site/model; snap PYTHONPATH=src true | ``
        echo "M = {'a': '$PWD/src'}" >$site/__editable___a.py; snap true | PYTHONPATH can't lead to it
        mkdir o; truncate -s 11M o/model; touch o/state; snap true   | half of an earlier result. If they have results, add them to .gitignore: o
        mkdir -p o/__pycache__; touch o/a.py src/a.log; snap true    | ``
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
        echo $PWD/src >$site/a.pth; snap env                       | PYTHONPATH=~/project/COPY/src
        echo $PWD/src >$site/a.pth; PYTHONPATH=/x snap env         | PYTHONPATH=/x:~/project/COPY/src
        echo $PWD/src >$site/a.pth; snap PYTHONPATH=/x env         | PYTHONPATH=/x:~/project/COPY/src
        echo $PWD/src >$site/a.pth; snap PYTHONPATH=src env        | PYTHONPATH=src
        echo "M = {'model': '$PWD/src/model'}" >$site/__editable___a.py; snap env | PYTHONPATH=~/project/COPY/src
        echo $PWD >$site/a.pth; mkdir $site/data; snap env         | PYTHONPATH=~/project/COPY
        echo $PWD/src >$site/a.pth; snap env -u src/model.py       | ``
        echo $PWD-2/src >$site/a.pth; snap env                     | ``
        mkdir -p src/.venv; touch src/{pyproject.toml,.venv/pyvenv.cfg}; cd src; snap env | UV_NO_SYNC=1
        touch pyproject.toml; snap UV_PROJECT_ENVIRONMENT=~/env env | UV_NO_SYNC=1
        touch pyproject.toml; snap env                             | ``
        mkdir .pixi; echo .pixi >>.gitignore; snap env             | PIXI_NO_INSTALL=true PIXI_FROZEN=true
        mkdir .pixi; echo .pixi >>.gitignore; snap PIXI_LOCKED=true env | PIXI_NO_INSTALL=true
        """)
    void jobGetsWhatItsEnvironmentNeeds(String script, String variables) throws Exception {
        assertThat(run("export VIRTUAL_ENV=~/env; site=~/env/lib/python3.12/site-packages; mkdir -p $site; " + script)
                        .lines()
                        .filter(line -> line.matches("(PYTHONPATH=|UV_NO|PIXI_[NF]|corelink:).*")))
                .containsExactly(variables.isEmpty() ? new String[0] : variables.split(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        default | pixi run python -e gpu              | true
        gpu     | pixi run -e gpu python              | true
        gpu     | ~/pixi run -q --environment=gpu ls  | true
        gpu     | sh -c 'cd .; pixi run -e gpu train' | true
        default | pixi run --environment gpu python   | gpu
        default | pixi run -egpu python               | gpu
        gpu     | pixi run python                     | default
        default | pixi run train                      | gpu
        default | sh -c 'pixi run python; pixi run -e gpu python' | gpu
        default | sh train.sh                         | gpu
        default | sh -c 'echo ${PIXI_NO_INSTALL-unset}' | unset
        {default,gpu} | pixi run train                | true
        {default,gpu} | sh train.sh                   | true
        """)
    void pixiOnlyInstallsAnEnvironmentThatIsMissing(String installed, String command, String expected)
            throws Exception {
        assertThat(run("""
            for name in %s; do install -D /bin/true .pixi/envs/$name/bin/python; done; echo .pixi >>.gitignore; PATH=~:$PATH
            printf '%%s\\r\\n' environments: '  default:' '    packages: {}' '  gpu:' packages: '  other:' >pixi.lock
            printf '#!/bin/sh\\nprintf %%s "$PIXI_NO_INSTALL"' >~/pixi; chmod +x ~/pixi; echo 'pixi run -e gpu python' >train.sh
            snap %s
            """.formatted(installed, command)))
                .matches(
                        expected.matches("true|unset")
                                ? expected
                                : "corelink: Warning: .* pixi install -e " + expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        git tag -am v1 v1; git commit -qm second --allow-empty
        snap true; git tag v2; git checkout -qb other
        git tag v1; git checkout -q --detach; touch new.py; git add new.py
        git tag v1; git commit -qm second --allow-empty; git tag v2; git clone -q --depth 1 file://$PWD ~/flat; cd ~/flat
        git tag v1; git rm -q --cached src/model.py
        git tag v1; git worktree add -qb side ~/other; cd ~/other
        git tag v1; git remote add origin git@example.org:a/b.git; git remote add 'x.y' 'ssh://git@example.org/a "b'
        git tag v1; git clone -q . ~/lib; git -C ~/lib commit -qm own --allow-empty; git -c protocol.file.allow=always submodule -q add ~/lib lib; git commit -qm lib; cd lib; git tag v3; cd ..
        """)
    void gitSaysWhatItDoesInTheProject(String history) throws Exception {
        String ask = "for d in . $(ls -d lib 2>/dev/null); do cd $d; git describe --tags --dirty; git log --format=%H;"
                + " git rev-parse --abbrev-ref HEAD; git tag; git remote -v; git status -s; done";
        assertThat(run(history + "; diff <(sh -c '" + ask + "') <(snap sh -c '" + ask + "')"))
                .isEmpty();
    }

    @Test
    void remoteHasNoCredentialsAndCannotBePulled() throws Exception {
        assertThat(run("""
            git clone -q . ~/newer; git -C ~/newer rm -q src/model.py; git -C ~/newer commit -qm second
            git remote add origin ~/newer; git remote add a https://me:se@cret@example.org/a?token=secret
            git remote add b https://secret@example.org/b@2; git remote add c ssh://git:secret@example.org/c
            snap sh -c 'git pull origin HEAD >/dev/null 2>&1; cat src/model.py; for r in a b c; do git remote get-url $r; done'
            ! grep -r cret .corelink-snapshots
            """).lines())
                .containsExactly("old", "https://example.org/a", "https://example.org/b@2", "ssh://git@example.org/c");
    }

    @Test
    void directoriesDoNotCountAsFiles() throws Exception {
        assertThat(attempt("""
            mkdir few many; (cd many; seq 300 | xargs mkdir; seq 49800 | awk '{ print $1 % 300 + 1 "/" $1 }' | xargs touch)
            snap echo fits; (cd few; seq 300 | xargs touch); snap true
            """)).startsWith("fits\n").contains("50,000 files", "Most of it is in many.");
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
            echo later >>.gitignore; git commit -qam second; git tag -am v1 v1 HEAD~; mkdir logs
            copy=$(snap pwd); $tool send $copy >~/sent
            cd; rm -rf project; mv stale project; cd project; echo theirs >data/train; mkdir own later; touch later/a
            head -c -9 ~/sent | $tool receive $copy 2>&1 || copies
            $tool receive $copy <~/sent; $tool link $copy; echo
            cd $copy; ls src; cat src/net.py data/train; readlink own; git log --format=%s; git describe --abbrev=0; git status -s; ls -d logs later/a
            """).lines())
                .containsExactly(
                        "corelink: The snapshot is incomplete or damaged. Submit the job again.",
                        "0",
                        "warning Large files don't travel, and these are missing or have another size there: weights",
                        "net.py",
                        "new",
                        "theirs",
                        "~/project/own",
                        "second",
                        "weights",
                        "first",
                        "v1",
                        "later/a",
                        "logs");
    }
}
