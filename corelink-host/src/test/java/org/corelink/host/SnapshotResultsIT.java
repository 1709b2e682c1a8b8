package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.corelink.host.release.DocumentedCommands;
import org.corelink.testing.NeedsPrograms;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where the files end up that jobs write in a snapshot, and what their reruns see. */
@NeedsPrograms({"git", "gcc", "make", "strace"})
class SnapshotResultsIT {
    /** {@code busy} runs a job in a copy that then has another one, on a node from which nothing is known, until {@code finish}. */
    private static final String FUNCTIONS = """
        busy() { copy=$(snap sh -c "$1; pwd"); call hold_copy "$copy" job=ws9=1; }
        finish() { rm -f .corelink-snapshots/*/.git/corelink-jobs/job=ws9=1; move; }
        edit() { echo "# $RANDOM" >>edited.py; }
        show() { git ls-files -oi --exclude-standard | grep -v '^.corelink' | xargs -r grep -H . | tr '\\n' ' '; }
        """;

    @TempDir
    private Path home;

    private String run(String script) throws IOException, InterruptedException {
        return new SnapshotScript(home).run(FUNCTIONS + script).replaceAll("\\s++", " ");
    }

    @BeforeEach
    void createProject() throws Exception {
        run("""
            git init -q; mkdir src; echo old >src/model.py; echo head >table.csv
            printf 'ck/\\nbuild/\\n*.pt\\nruns/*\\n.venv\\n__pycache__\\n' >.gitignore; git add .; git commit -qm first
            """);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        snap sh -c 'mkdir ck src/ck; for f in ck/a src/ck/b m.pt new.txt; do echo 1 >$f; done'; move; ls | ck m.pt src table.csv ck/a:1 m.pt:1 src/ck/b:1
        snap sh -c 'mkdir -p runs/1 o; for f in runs/1/a o/m.pt o/log; do echo 1 >$f; done'; move; ls o | m.pt o/m.pt:1 runs/1/a:1
        echo extra >.git/info/exclude; snap sh -c 'echo 1 >extra'; move | extra:1
        mkdir -p ~/.config/git; echo own >~/.config/git/ignore; snap sh -c 'echo 1 >own'; move | own:1
        git init -q lib; echo o >lib/.gitignore; touch lib/a.py; snap sh -c 'echo 1 >lib/o'; move; cat lib/o | 1
        snap sh -c 'echo 1 >"$0"' $':(x\\n\\xff.pt'; move; cat <./:*; rm ./:* | 1
        snap sh -c 'mkdir ck; echo 1 >ck/a'; snap sh -c 'echo 2 >>ck/a'; edit; snap cat ck/a; copies | 1 2 2 ck/a:1 ck/a:2
        snap sh -c 'mkdir ck; echo 1 >ck/a'; move; rm -r ck; snap sh -c 'mkdir ck; echo 2 >ck/b'; move | ck/b:2
        echo 0 >m.pt; snap sh -c 'echo 1 >t; mv t m.pt'; move; cat .corelink-snapshots/*/{.corelink-replaced/1/,}m.pt | 0 1 m.pt:1
        mkdir ck; echo 0 >ck/a; echo 0 >m.pt; snap sh -c 'rm -r ck m.pt'; move | ck/a:0 m.pt:0
        echo 0 >m.pt; snap sh -c 'mkdir ck; mv m.pt ck/old'; move; test ! -L ck/old | ck/old:0
        mkdir ck; echo 0 >ck/a; snap sh -c 'mv ck old.pt; mkdir ck; echo 1 >ck/a'; move | ck/a:1 old.pt/a:0
        snap sh -c 'echo 1 >note; echo 2 >>table.csv'; git tag v1; snap sh -c 'git describe --tags; cat note table.csv'; copies | v1 1 head 2 2
        snap sh -c 'echo 1 >note'; git checkout -qb b; snap true; git tag v1; snap cat note | 1
        busy 'mkdir ck; echo 1 >ck/a'; git checkout -qb b; snap sh -c 'echo 2 >>ck/a'; finish | ck/a:1 ck/a:2
        echo one >src/model.py; snap touch note; git tag v1; echo two >src/model.py; snap ls | src table.csv
        echo 0 >a.py; snap sh -c 'echo 1 >note'; for i in 1 2 3 4; do echo $i >a.py; snap true; done; echo 0 >a.py; git tag v1; snap cat note | 1
        echo 1 >a.py; snap sh -c 'echo 1 >note'; git add a.py; snap cat note | 1
        snap sh -c 'echo 1 >note'; git remote add origin /elsewhere; snap cat note | 1
        echo 1 >a.py; snap touch note; git tag v1; chmod +x a.py; snap ls | a.py src table.csv
        ln -s src l; snap touch note; git tag v1; rm l; ln -s table.csv l; snap ls | l src table.csv
        echo 1 >a.py; echo 2 >b.py; snap touch note; git tag v1; rm b.py; snap ls | a.py src table.csv
        snap echo $PWD/ck $PWD/ck/a/b --to=$PWD/m.pt $PWD/new | ~/project/ck ~/project/ck/a/b --to=~/project/m.pt ~/project/COPY/new
        """)
    void resultsReachTheProject(String script, String printed) throws Exception {
        assertThat(run(script + "; show")).isEqualTo(printed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        busy 'mkdir ck; echo 1 >ck/a'; move | these results are in ~/project/COPY: ck | ``
        busy 'mkdir ck; echo 1 >ck/a'; edit; snap sh -c 'mkdir ck; echo 2 >ck/b'; move; finish; cat $copy/ck/* | stay in ~/project/COPY: ck. Compare them, and move what you need. 1 | ck/b:2
        busy 'mkdir ck; echo 1 >ck/a'; edit; snap true | only their reruns see ck. | ``
        snap sh -c 'echo 1 >m.pt'; echo 2 >m.pt; snap true | stay in ~/project/COPY: m.pt | m.pt:2
        busy 'mkdir o; echo 1 >o/a.pt; echo 1 >o/b.pt'; mkdir o; echo 2 >o/b.pt; finish | stay in ~/project/COPY: o | o/b.pt:2
        mkdir ck; echo 0 >ck/a; snap sh -c 'rm -r ck; mkdir ck; echo 1 >ck/b'; move | stay in ~/project/COPY: ck | ck/a:0
        echo 0 >m.pt; busy 'echo 1 >t; mv t m.pt'; sleep 0.1; echo 2 >m.pt; finish | stay in ~/project/COPY: m.pt | m.pt:2
        snap sh -c 'mkdir -p .venv __pycache__; echo 1 >.venv/pyvenv.cfg; echo 1 >__pycache__/a'; move | stay in ~/project/COPY: .venv | ``
        snap sh -c 'mkdir -p ck/envs/a/conda-meta; echo 1 >ck/b'; move | stay in ~/project/COPY: ck | ``
        snap sh -c 'mkdir build; cp /bin/true build; truncate -s 9M build/z; pwd >build/Cache.txt'; move | stay in ~/project/COPY: build | ``
        """)
    void whatStaysIsNamed(String script, String note, String project) throws Exception {
        assertThat(run(script)).contains(note);
        assertThat(run("show")).isEqualTo(project);
    }

    /** The source is edited before the job builds it. With a large result beside it, the program moves too. */
    @ParameterizedTest
    @ValueSource(strings = {"true", "truncate -s 9M build/weights"})
    void programFromFrozenCodeIsNotCurrentInTheProject(String more) throws Exception {
        assertThat(run("""
            printf 'build/app: a.c\\n\\tmkdir -p build; gcc -o $@ a.c\\n' >Makefile; echo 'int main() { return 1; }' >a.c
            snap sh -c 'sed -i s/1/0/ "$(echo $HOME)"/project/a.c; sleep 0.1; make -s; MORE'
            move >/dev/null; ls build 2>/dev/null | grep weights || true; make -s; build/app
            """.replace("MORE", more))).isEqualTo(more.equals("true") ? "" : "weights");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        mkdir ck; echo 1 >ck/a                 | true                     | cat ck/a; echo 2 >ck/a     | 1 ck/a:2
        echo 1 >state.json                     | true                     | cat state.json             | 1
        echo 1 >>table.csv                     | true                     | cat table.csv              | head 1
        echo 1 >>table.csv                     | echo edited >table.csv   | cat table.csv              | edited
        echo 1 >new.py                         | echo code >new.py        | cat new.py                 | code
        mkdir o; echo 1 >o/state               | mkdir o; touch o/a.py    | cat o/state                | 1
        mkdir src/ck; echo 1 >src/ck/a         | git rm -q src/model.py   | cat src/ck/a              | 1 src/ck/a:1
        echo 1 >m.pt                           | true                     | echo 2 >t; mv t m.pt       | m.pt:2
        echo 1 >m.pt                           | true                     | mv m.pt o.pt; echo 2 >m.pt | m.pt:2 o.pt:1
        """)
    void rerunSeesWhatItsPredecessorWrote(String first, String change, String rerun, String expected) throws Exception {
        for (String end : List.of("", "finish; ")) {
            assertThat(run("git reset -q --hard; git clean -qffdx; busy '" + first + "'; " + end + change
                            + "; edit; snap --after $copy sh -c '" + rerun + "'; finish; show"))
                    .as(end)
                    .isEqualTo(expected);
        }
    }

    @Test
    void directoryThatARerunHasEmptiedStaysItsOwn() throws Exception {
        assertThat(run("""
            busy 'mkdir ck; echo 1 >ck/a'; mkdir ck; edit
            snap --after $copy sh -c 'rm ck; mkdir ck'
            snap --after $copy sh -c 'test -L ck || echo own'
            """)).isEqualTo("own");
    }

    @Test
    void rerunHoldsItsPredecessorsCopyAndPrefersItsFiles() throws Exception {
        assertThat(run("""
            busy 'mkdir ck; echo 1 >ck/a; echo 1 >m.pt'; first=$copy; edit; mkdir ck; echo own >ck/a
            second=$(snap --after $first pwd); call hold_copy $second job=ws8=1; edit
            snap --after $second sh -c 'cat ck/a $0' $PWD/m.pt
            finish >/dev/null; show; rm $second/.git/corelink-jobs/job=*; move >/dev/null; show
            """)).isEqualTo("1 1 ck/a:own ck/a:own m.pt:1");
    }

    @Test
    void rerunsOnlyShareACopyWithThoseFromTheSameOne() throws Exception {
        assertThat(run("""
            first=$(snap pwd); [[ $(snap --after $first pwd) == $first ]]; edit; second=$(snap pwd); edit
            for former in $first $first $second; do snap --after $former true; copies; done
            rm -r $second; snap --after $second true
            """)).startsWith("3 3 4 ").contains("is gone, so the rerun only sees");
    }

    /** Java is killed at each call that changes a directory, or that call finds the disk full. */
    @ParameterizedTest
    @ValueSource(strings = {"signal=KILL", "error=ENOSPC"})
    void interruptedMoveIsFinishedByTheNext(String fault) throws Exception {
        String output = run("""
            echo 0 >m.pt; echo 5 >r.pt
            snap sh -c 'mkdir ck; echo 1 >ck/a; echo 2 >n.pt; echo 3 >t; mv t m.pt; mv r.pt s.pt'
            cp -a ~/project ~/start; copy=$(echo $PWD/.corelink-snapshots/*)
            for call in rename link symlink; do
                for ((step = 1; ; step++)); do
                    cd; rm -rf project; cp -a start project; cd project; touch -d yesterday m.pt
                    calls="?$call,?${call}at"
                    strace -fo ~/trace -e trace=$calls -e inject=$calls:FAULT:when=$step $tool move $copy here &>/dev/null || true
                    grep -q 'INJECTED\\|killed by' ~/trace || break
                    find . -name .git -prune -o -type f \\( -name '*.pt' -o -name a \\) -exec cat {} + | sort -u | tr -d '\\n'
                    move; show; echo
                done
            done | sort | uniq -c
            """.replace("FAULT", fault));
        assertThat(output).matches("1[0-9] 01235ck/a:1 m.pt:3 n.pt:2 s.pt:5");
    }

    @Test
    void editableInstallThatAJobHasRepeatedLeadsToTheProjectAgain() throws Exception {
        assertThat(run("""
            site=.venv/lib/python3.12/site-packages; mkdir -p $site; echo $PWD/src >$site/a.pth
            busy "echo \\$PWD/src >$site/a.pth"; edit; snap sh -c 'test "$PYTHONPATH" = "$PWD/src"'
            finish; cat $site/*
            """)).isEqualTo("~/project/src");
    }

    /** {@code $own} is the mark of the running script, {@code $now} the time, and {@code $git} the copy's {@code .git}. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        touch $git/corelink-jobs/$own                                        | false
        touch $git/corelink-jobs/process=ws9=boot=1=1=$((now + 600))         | false
        touch $git/corelink-jobs/process=ws9=boot=1=1=$((now - 1))           | true
        touch $git/corelink-jobs/process=$HOSTNAME=earlier=$$=1=$((now + 600)) | true
        rm -r $git/corelink-jobs; ln -s process=ws9=boot=1=1=$((now + 1)) $git/corelink-moving | true
        rm -r $git/corelink-jobs $git/corelink-notes; snap true              | false
        for i in 1 2 3 4; do move & done; wait                               | true
        """)
    void resultsOnlyMoveOnceNothingUsesTheirCopy(String setup, boolean moves) throws Exception {
        assertThat(run("git=$(snap sh -c 'echo 1 >m.pt; pwd')/.git; now=$(date +%s);"
                        + " own=$(call eval \"find_process_mark $$ 0; echo \\$mark\"); " + setup
                        + "; move >/dev/null; show"))
                .isEqualTo(moves ? "m.pt:1" : "");
    }

    @Test
    void recipeFindsTheCopiesThatOnlyHaveCode() throws Exception {
        String recipe = String.join("\n", DocumentedCommands.under("recipes.md", "## Delete old snapshots"));
        assertThat(run("""
            snap sh -c 'mkdir __pycache__; touch __pycache__/a m.pt; pwd' >~/empty; edit
            snap sh -c 'sleep 0.1; touch -d 2020-01-01 notes'; edit; busy true; move
            (set +e; RECIPE
            ) | diff - <(sed "s,$PWD/,,; s,$,/," ~/empty) && echo same
            """.replace("RECIPE", recipe))).isEqualTo("same");
    }

    @Test
    void largeDirectoryMovesAsOne() throws Exception {
        assertThat(run("""
            snap sh -c 'mkdir ck; cd ck; seq 20000 | xargs touch'; copy=$(echo $PWD/.corelink-snapshots/*)
            strace -fo ~/trace -e trace=%file $tool move $copy here
            grep -c 'rename.*/ck", ' ~/trace; (($(grep -c /ck/ ~/trace) < 1000)); ls ck | wc -l
            """)).isEqualTo("1 20000");
    }

    @Test
    void listForRsyncHasResultsButNoDataOrEnvironment() throws Exception {
        assertThat(run("""
            printf 'sets\\nsaved_models\\n' >>.gitignore; mkdir sets saved_models .venv; touch sets/a .venv/pyvenv.cfg; sleep 0.1
            snap sh -c 'mkdir ck; touch ck/a saved_models/b .venv/c; echo 1 >>table.csv'; move
            busy 'touch -d 2020-01-01 m.pt; touch beside'; $tool list $copy | sort -z | xargs -0
            """)).isEqualTo("beside ck/a m.pt saved_models/b table.csv");
    }

    /** Three generated jobs, each the rerun of the one before after an edit, print and leave the same as without a snapshot. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void generatedJobsDoTheSameWithoutASnapshot(int seed) throws Exception {
        Random random = new Random(seed);
        StringBuilder script = new StringBuilder("cp -a ~/project ~/plain; copy=\n");
        for (int job = 0; job < 3; job++) {
            List<String> steps = new ArrayList<>();
            for (int step = 0; step < 12; step++) {
                steps.add(describeStep(random, job + "-" + step));
            }
            script.append("job='exec 2>/dev/null; " + String.join("; ", steps) + "; true'\n")
                    .append("(cd ~/plain; sh -c \"$job\") >>~/plain.out; edit\n")
                    .append("snap ${copy:+--after $copy} sh -c \"pwd >~/copy; $job\" >>~/frozen.out; copy=$(<~/copy)\n")
                    .append(random.nextBoolean() ? "call hold_copy $copy job=ws9=1\n" : "");
        }
        assertThat(run(script + """
            finish >~/notes; diff ~/{plain,frozen}.out
            # An original that was written later, through its renamed link, keeps its place. Its result must then be named.
            for kept in $(sed -n 's/.*so the results stay in .*: \\(.*\\). Compare.*/\\1/p' ~/notes); do
                cp "$(grep -o '/[^ ]*/.corelink-snapshots/[^:]*' ~/notes)/$kept" $kept
            done
            diff <(cd ~/plain; show) <(show); show
            """)).as(script.toString()).matches("(\\S+:[0-2]-[0-9]+ ?)+");
    }

    private static String describeStep(Random random, String text) {
        List<String> files = List.of("a.pt", "b.pt", "src/c.pt", "ck/a", "ck/x/b", "runs/1/a", "src/ck/a");
        String file = files.get(random.nextInt(files.size()));
        String other = files.get(random.nextInt(files.size()));
        String start = "mkdir -p $(dirname " + file + "); ";
        return switch (random.nextInt(5)) {
            case 0 -> start + "echo " + text + " >" + file;
            case 1 -> start + "echo " + text + " >>" + file;
            case 2 -> start + "echo " + text + " >" + file + ".tmp; mv " + file + ".tmp " + file;
            // Like rm, a rename onto a name that is overwritten later would only remove a link. So the old name is used
            // again.
            case 3 -> start + "mv " + other + " " + file + " && echo " + text + " >" + other;
            default -> "cat " + file;
        };
    }
}
