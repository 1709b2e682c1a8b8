package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.QueueHost.ANNA;
import static org.corelink.host.QueueHost.BEN;
import static org.corelink.testing.Eventually.eventually;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.testing.NeedsPrograms;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code run --param}, {@code logs} for several jobs, {@code --first} and {@code edit}, on one node. */
@NeedsRoot
@NeedsPrograms("gcc")
class SweepCommandsIT extends SharedQueueHost {
    /** The lines of a script of anna's that succeeds. */
    private List<String> lines(String script) throws Exception {
        return lines(ANNA, script);
    }

    private List<String> lines(String user, String script) throws Exception {
        String output = node.as(user, script);
        assertThat(output).endsWith("\n0");
        return output.substring(0, output.length() - 2).lines().toList();
    }

    private List<String> sweep(String arguments) throws Exception {
        return lines("corelink run -d " + arguments + " 2>errors");
    }

    @Test
    void gridIsOneSweepWhoseResultsAreOneTable() throws Exception {
        String holder = node.hold(BEN);
        List<String> ids = sweep("--param lr=1e-4,1 --param seed=1..2 --param epochs=3 S={seed}"
                + " sh -c 'echo start {epochs}; printf \"1%%\\r2%%\\rloss {lr}/$S\"; [ {lr}$S != 12 ]'");
        String command = lines("sed -n 's/.*results: //p' errors").getFirst();
        String later = node.submit(ANNA, "sh -c true");
        assertThat(lines(command)).hasSize(4).allMatch(line -> line.contains("  queued #"));

        node.as("0", "corelink kill " + holder);
        assertThat(lines("corelink logs --all -f sweep:" + ids.getFirst())).hasSize(8);

        assertThat(lines(command))
                .map(line -> line.replaceAll(" +", " "))
                .containsExactly(
                        ids.get(0) + " lr=1e-4 seed=1 succeeded loss 1e-4/1",
                        ids.get(1) + " lr=1e-4 seed=2 succeeded loss 1e-4/2",
                        ids.get(2) + " lr=1 seed=1 succeeded loss 1/1",
                        ids.get(3) + " lr=1 seed=2 failed loss 1/2");
        assertThat(lines("corelink logs --json --tail 1 " + ids.get(3) + " " + later)
                        .getFirst())
                .isEqualTo("{\"shortId\":\"" + ids.get(3)
                        + "\",\"name\":\"sh\",\"settings\":\"lr=1"
                        + " seed=2\",\"state\":\"failed\",\"line\":\"loss 1/2\"}");
        assertThat(lines("corelink logs --all --tail 1 args:seed=2 sweep:" + ids.getFirst() + " | cut -d ' ' -f 1"))
                .containsExactly(ids.get(1), ids.get(3));
        assertThat(node.as(BEN, "corelink logs " + ids.get(0) + " " + ids.get(1)))
                .contains("another user's job")
                .endsWith("\n1");
    }

    @Test
    void rerunsStayInTheirSweepWithTheirChangesAndTheirOwnOutput() throws Exception {
        lines("echo 'echo \"$# $*\"; [ $#$1 != 12 ]' >fit.sh; echo earlier sweep >fit-3");
        List<String> ids = sweep("--param n=1..3 --output fit-{n} SIZE=1 sh -c '[ $1 = 3 ] || . ./fit.sh' sh {n}");
        String whole = " sweep:" + ids.get(1) + "+";
        assertThat(node.as(ANNA, "corelink wait" + whole)).endsWith("\n1");

        String fixed = lines(
                        "corelink rerun --yes failed" + whole + " --env SIZE=2 --env TOKEN=a --args 'b c' 2>errors")
                .getFirst();
        assertThat(lines("corelink wait" + whole)).hasSize(3);
        String again =
                lines("corelink rerun " + fixed + " --env TOKEN=b --args d").getFirst();
        assertThat(lines("corelink wait" + whole)).hasSize(4);

        assertThat(lines("corelink logs --all --tail 1 sweep:" + again + "+ | tr -s ' '"))
                .containsExactly(
                        ids.get(0) + " n=1 succeeded 1 1",
                        fixed + " n=2 +SIZE=2 TOKEN=... 'b c' succeeded 2 2 b c",
                        again + " n=2 +SIZE=2 TOKEN=... 'b c' +TOKEN=... d succeeded 3 2 b c d",
                        ids.get(2) + " n=3 succeeded");
        assertThat(node.as(ANNA, "corelink logs --all --tail 1 sweep:" + ids.getFirst()))
                .contains("failed     1 2\n", "leaves out 2 reruns", "sweep:" + ids.getFirst() + "+");
        assertThat(node.as("0", "corelink jobs --json" + whole)).contains("\"settings\":\"n=2 +SIZE=2");
        assertThat(node.as("0", "corelink jobs -q -succeeded" + whole)).contains("write state:succeeded");
        assertThat(node.as(ANNA, "corelink rerun --yes failed" + whole)).endsWith("\n1");
        assertThat(node.as(ANNA, "corelink logs " + fixed)).contains("corelink logs --all " + fixed);
        assertThat(node.as(ANNA, "corelink logs " + ids.getFirst())).isEqualTo("1 1\n0");
        assertThat(node.as(
                        ANNA,
                        "corelink rerun " + fixed + " --arg --batch "
                                + ids.getFirst().replaceFirst(".*/", "")))
                .contains("write --args")
                .endsWith("\n0");
    }

    @Test
    void editTakesASearchOfAnyLength() throws Exception {
        node.hold(BEN);
        List<String> ids = sweep("--param n=1..120 echo {n}");
        String edit = "corelink edit sweep:" + ids.getFirst() + "+ --time 3h";

        assertThat(node.as(ANNA, edit)).contains("Add --yes").endsWith("\n2");
        assertThat(node.as(BEN, edit + " --yes")).contains("None of your").endsWith("\n2");
        assertThat(lines(edit + " --yes 2>errors"))
                .containsExactlyElementsOf(
                        ids.stream().map(id -> id + " has a time limit of 3 h.").toList());
    }

    @Test
    void missingLogCostsNoOtherRow() throws Exception {
        List<String> ids = sweep("--param n=1..3 --output part-{n} echo result {n}");

        assertThat(node.as(
                        ANNA,
                        "corelink wait " + String.join(" ", ids) + "; rm part-2; corelink logs "
                                + String.join(" ", ids)))
                .contains("result 1", "Can't read the log", "result 3")
                .endsWith("\n1");
    }

    @Test
    void sweepThatTheQueueCannotTakeLeavesNothing() throws Exception {
        String files = "find .local -type f 2>/dev/null | wc -l";
        List<String> before = lines(files);

        assertThat(node.as(ANNA, "corelink run -d --param n=1..2001 echo {n}"))
                .contains("2,001 jobs", "Nothing was submitted")
                .endsWith("\n2");
        assertThat(lines(files)).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--node localhost"})
    void interruptedSweepHasPrintedExactlyItsJobs(String options) throws Exception {
        node.hold(BEN);
        String user = options.isEmpty() ? ANNA : "0";

        String output = node.as(
                user,
                "rm -f ids; set -m; corelink run -d " + options + " --param n=1..1900 echo {n} >ids & set +m;"
                        + " until [ -s ids ]; do sleep 0.01; done; kill -INT -$!; wait $!");

        List<String> printed = node.as(user, "cat ids")
                .lines()
                .filter(line -> line.contains("/"))
                .toList();
        assertThat(output)
                .contains("Submitted " + printed.size() + " of 1900 jobs", "missing")
                .endsWith("\n130");
        assertThat(node.as("0", "corelink jobs -q queued").lines().filter(line -> line.contains("/")))
                .containsExactlyInAnyOrderElementsOf(printed);
    }

    /** Starts a sweep, and sends it each signal once it's asleep and has taken the last one. A minus sign means its process group. */
    private String interrupt(String setup, String arguments, String before, String signals) throws Exception {
        return node.as("0", """
            server=%d; rm -f ids errors; trap 'kill -CONT $server' EXIT
            is_busy() { grep -qsP '^(State:\\tR|ShdPnd:\\t.{12}(?!0000))' /proc/$1/status; }
            %s
            set -m; corelink run -d %s 2>errors & set +m
            %s
            for signal in %s; do
                while is_busy $!; do sleep 0.01; done
                kill -${signal#-} -- ${signal%%%%[A-Z]*}$!
            done
            timeout 20 tail -s 0.05 --pid $! -f /dev/null || kill -KILL -- -$!
            wait $!; code=$?
            timeout 20 sh -c 'until grep -q Submitted errors; do sleep 0.01; done'; cat errors; exit $code
            """.formatted(node.host.serverPid(), setup, arguments, before, signals));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''               | -INT -TERM | 143 | are missing
        ''               | HUP TERM   | 143 | are missing
        ''               | KILL       | 137 | The outcome of the next [0-9]+ is unknown
        --node localhost | HUP TERM   | 143 | are missing
        --node any       | KILL       | 137 | (?s)Unknown: n=[0-9]+\\n.*The outcome of the next 100 is unknown
        """)
    void signalsEndASweepWhoseServerIsStopped(String options, String signals, int code, String summary)
            throws Exception {
        node.hold(BEN);

        String output = interrupt(
                "",
                options + " --param n=1..1900 echo {n} >ids",
                "until [ -s ids ]; do sleep 0.01; done; kill -STOP $server;"
                        + " until grep -q ':69E0 [^ ]* 01 [0-9A-F]*:0*[1-9A-F]' /proc/net/tcp; do sleep 0.01; done",
                signals);

        List<String> printed = lines("0", "cat ids");
        assertThat(output)
                .contains("Submitted " + printed.size() + " of 1900 jobs")
                .containsPattern(summary)
                .endsWith("\n" + code);
        assertThat(lines("0", "corelink jobs -q queued")).containsAll(printed);
    }

    @Test
    void signalsEndASweepWhoseOutputNobodyReads() throws Exception {
        node.hold(BEN);

        String output = interrupt(
                "exec 3<> <(:); head -c 65536 /dev/zero >&3",
                "--param n=1..3 echo {n} >&3",
                "until corelink jobs -q queued | grep -q /; do sleep 0.01; done",
                "-INT -TERM");

        assertThat(output).contains("IDs weren't printed", "Submitted 3 of 3").endsWith("\n143");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --node localhost --param p=true,ture {p}                 | 127 | Command not found: 'ture'
        --node any --param p=true,ture {p}                       | 127 | Command not found: 'ture'
        --node localhost --param d=.,gone --output {d}/log true  | 1   | Can't write the log gone/log
        --node localhost -n 99 --param n=1..2 echo {n}           | 6   | 99
        """)
    void laterJobIsRefusedBeforeTheFirstExists(String arguments, int code, String message) throws Exception {
        String files = "find .local -type f 2>/dev/null | wc -l";
        List<String> before = lines("0", files);

        assertThat(node.as("0", "corelink run -d " + arguments))
                .contains(message, "Submitted 0 of 2")
                .endsWith("\n" + code);
        assertThat(lines("0", files)).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--node any --first", "--node localhost --export none"})
    void limitHoldsForRerunsAndLeavesRoomOnASharedGpu(String options) throws Exception {
        List<String> ids = lines(
                "0",
                "rm -f go-*; corelink run -d --share 4 --max-running 2 " + options
                        + " --param n=1..4 sh -c 'until [ -e go-{n} ]; do sleep 0.1; done; rm go-{n}' 2>/dev/null");
        eventually(() -> assertThat(node.field(ids.get(2), "waitReason")).isEqualTo("max-running"));
        lines("0", "touch go-1; corelink wait " + ids.getFirst());
        String rerun = lines("0", "corelink rerun --first " + ids.getFirst()).getLast();
        eventually(() -> assertThat(node.field(rerun, "waitReason")).isEqualTo("max-running"));

        assertThat(lines("0", "corelink jobs -q running")).hasSize(2);
        assertThat(node.as("0", "corelink jobs --long " + rerun)).contains("its sweep's --max-running");
    }

    @Test
    void recipesForValuesMakeTheCommandsThatTheyDescribe() throws Exception {
        String recipes = Files.readString(
                Path.of(System.getProperty("corelink.sources"), "src", "site", "markdown", "recipes.md"));
        String sweeps = Stream.of("amp=", "'options=", "config=")
                .map(start -> recipe(recipes, "corelink run -d --param " + start, List.of("")))
                .collect(Collectors.joining("\n"));

        assertThat(lines("mkdir -p bin configs; touch train.py configs/{a,'b c'}.yaml;"
                        + " echo 'echo \"$@\"' >bin/python; chmod +x bin/python;"
                        + " PATH=$PWD/bin:$PATH; ids=$({\n" + sweeps + "\n} 2>/dev/null);"
                        + " corelink wait $ids >/dev/null; for id in $ids; do corelink logs $id; done"))
                .containsExactly(
                        "train.py --amp",
                        "train.py",
                        "train.py --lr 1e-4 --batch 32",
                        "train.py --lr 3e-4 --batch 64",
                        "train.py --config configs/a.yaml",
                        "train.py --config configs/b c.yaml");
    }

    @Test
    void queuedJobThatStaysIsItsOwnRerun() throws Exception {
        node.hold(BEN);
        String id = node.submit("0", "true");

        assertThat(lines("0", "corelink rerun --json --node any " + id + " 2>/dev/null"))
                .containsExactly("{\"shortId\":\"%1$s\",\"rerunOf\":\"%1$s\"}".formatted(id));
        assertThat(node.field(id, "state")).isEqualTo("queued");
    }

    @Test
    void firstGoesAheadOfItsOwnersJobs() throws Exception {
        String holder = node.hold(BEN);
        List<String> ids = sweep("--param n=1..3 sh -c 'echo {n} >>order'");
        String urgent = node.submit(ANNA, "--first sh -c 'echo urgent >>order'");
        assertThat(node.as(ANNA, "timeout 2 corelink run true"))
                .contains("4 of your own jobs are ahead", "corelink edit ");
        assertThat(node.as(BEN, "corelink edit --first " + ids.get(2))).endsWith("\n1");
        lines("corelink edit " + ids.get(2) + " --first");
        String again =
                lines("corelink rerun --first " + ids.get(1) + " 2>/dev/null").getFirst();

        node.as("0", "corelink kill " + holder);

        assertThat(lines("corelink wait " + String.join(" ", ids.get(0), ids.get(2), urgent, again)
                        + " >/dev/null; cat order"))
                .containsExactly("2", "3", "urgent", "1");
    }

    @Test
    void limitOfARunningJobCanBeRaisedRemovedAndAdded() throws Exception {
        String id = node.submit(ANNA, "--time 6s sleep 1000");
        eventually(() ->
                assertThat(node.as(ANNA, "corelink edit " + id + " --time 1h")).endsWith("\n0"));
        assertThat(node.field(id, "timeLimitSeconds")).isEqualTo("3600");
        lines("sleep 8; corelink edit " + id + " --time none");
        assertThat(node.field(id, "state")).isEqualTo("running");
        assertThat(node.as(ANNA, "corelink edit " + id + " --time 2s"))
                .contains("already run")
                .endsWith("\n1");

        lines("corelink edit " + id + " --time $(($(ps -o etimes= -p $(pgrep -nxu " + ANNA + " sleep)) + 5))s");

        assertThat(node.as(ANNA, "corelink wait " + id + "; corelink logs " + id))
                .contains("time limit", "has reached its time limit");
        assertThat(node.field(id, "resultCause")).isEqualTo("time-limit");
    }

    @Test
    void queuedJobStartsWithItsChangedLimit() throws Exception {
        String holder = node.hold(BEN);
        String limited = node.submit(ANNA, "--name slow sh -c 'echo step 1; exec sleep 1000'");
        String freed = node.submit(ANNA, "--time 1s sleep 4");
        lines("corelink edit --time 1s " + limited + " && corelink edit --time none " + freed);

        node.as("0", "corelink kill " + holder);

        assertThat(node.as(ANNA, "corelink wait " + limited)).contains("time limit");
        assertThat(node.as(ANNA, "corelink wait " + freed)).endsWith("\n0");

        assertThat(node.as(ANNA, "corelink edit --time +1h " + freed)).contains("Leave out the +");
        assertThat(node.as(ANNA, "corelink rerun --yes failed slow"))
                .contains("corelink rerun 'cause:time-limit slow'");
        List<String> again = lines("corelink rerun " + limited + " " + freed);
        assertThat(node.field(again.get(0), "timeLimitSeconds")).isEqualTo("1");
        assertThat(node.as(ANNA, "corelink wait " + again.get(1))).endsWith("\n0");
        String table = node.as(ANNA, "corelink logs --tail 1 " + limited + " " + freed);
        assertThat(table).contains("step 1", "For their new results: ").doesNotContain("time limit");
        String advice = table.lines().findFirst().orElseThrow().replaceFirst(".*results: ", "");
        assertThat(node.as(ANNA, advice)).contains(again);
    }

    @Test
    void detailsHaveAllOfALongCommand() throws Exception {
        String id = node.submit("0", "TOKEN=secret echo --option-{1..90} \"it's\" last");

        assertThat(node.as("0", "corelink jobs --long " + id))
                .contains("Command    echo --option-1 ", "--option-90 'it'\\''s' last\nDirectory")
                .doesNotContain("secret");
    }

    @Test
    void foregroundJobHasItsLongCommandAndGetsALimit() throws Exception {
        String output = node.as("0", """
            corelink run --name attached sh -c 'echo $CORELINK_JOB_ID >id; exec sleep 1000' --option-{1..90} last &
            until [ -s id ] && corelink jobs -q running | grep -q .; do sleep 0.1; done
            corelink jobs --long $(<id)
            corelink edit $(<id) --time $(($(ps -o etimes= -p $!) + 4))s
            wait $!
            """);
        assertThat(output).contains("--option-90 last\n", "has a time limit").endsWith("\n143");
    }

    @Test
    void recipesSortResultsAndPauseASweep() throws Exception {
        String recipes = Files.readString(
                Path.of(System.getProperty("corelink.sources"), "src", "site", "markdown", "recipes.md"));
        String holder = node.hold(BEN);
        List<String> ids = lines("0", "corelink run -d --param loss=0.5,1e-2,12 echo val_loss {loss} 2>/dev/null");
        assertThat(lines("0", "corelink jobs --long " + ids.get(2) + " 2>&1"))
                .anyMatch(line -> line.contains("2 of your own jobs are ahead"));
        lines("0", recipe(recipes, "corelink kill queued", ids) + " --yes");
        node.as("0", "corelink kill " + holder);
        List<String> again = lines("0", recipe(recipes, "corelink rerun cause:cancelled", ids) + " --yes 2>/dev/null");
        lines("0", "corelink wait " + String.join(" ", again));
        assertThat(lines("0", recipe(recipes, "corelink logs --all", again)))
                .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                .containsExactly("1e-2", "0.5", "12");
    }

    private static String recipe(String recipes, String start, List<String> ids) {
        return recipes.lines()
                .filter(line -> line.startsWith("    " + start))
                .findFirst()
                .orElseThrow()
                .replace("ws2/17", ids.getFirst());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        --args '--lr 2 --batch 16' | as one argument
        --env A=1,B=2              | sets one variable
        --args 'two words'         | ""
        --env GPUS=0,1             | ""
        """)
    void rerunWarnsOfSpellingsThatAreOftenMeantOtherwise(String change, String warning) throws Exception {
        String id = node.submit(ANNA, "true");
        String output = node.as(ANNA, "corelink wait " + id + " && corelink rerun " + id + " " + change);
        assertThat(output).contains(warning).endsWith("\n0");
        assertThat(output.contains("Warning")).isEqualTo(!warning.isEmpty());
    }

    @Test
    void sharedJobAllocatesOnDemandUnlessItsUserSaysOtherwise() throws Exception {
        String print = " sh -c 'echo $XLA_PYTHON_CLIENT_PREALLOCATE/$TF_FORCE_GPU_ALLOW_GROWTH'";
        String script = "for id in $(corelink run -d --share 2" + print
                + "; XLA_PYTHON_CLIENT_PREALLOCATE=true corelink run -d --share 2 TF_FORCE_GPU_ALLOW_GROWTH=false"
                + print + "; corelink run -d" + print + "); do corelink wait $id >/dev/null; corelink logs $id; done";

        assertThat(lines(script)).containsExactly("false/true", "true/false", "/");
    }
}
