package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.QueueHost.ANNA;
import static org.corelink.host.QueueHost.BEN;
import static org.corelink.testing.Eventually.eventually;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.corelink.host.release.Shell;
import org.corelink.shared.JsonObject;
import org.corelink.testing.NeedsPrograms;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Job files, the runner that a submitter starts, and {@code rerun}. {@code RunnerUnitIT} has the runner that systemd starts. */
@NeedsRoot
@NeedsPrograms("gcc")
class JobFileIT extends SharedQueueHost {
    /** Sets {@code file} to that of the caller's latest job. */
    private static final String FIND_FILE = "file=$(grep -l marker-$marker .local/state/corelink/jobs/*/*.job); ";

    private void release(String holder) throws Exception {
        assertThat(node.as("0", "corelink kill " + holder)).endsWith("\n0");
    }

    /** Runs a script with the variable {@code file}, which has the job file that contains this text. */
    private String withFile(String text, String script) throws Exception {
        return node.as(ANNA, "marker=" + text + "; " + FIND_FILE + script);
    }

    private String runners() {
        return "pgrep -u " + ANNA + " -f '^/bin/bash -p " + folder + ".*/lib/runner'";
    }

    /** Anna's runner is resumed once the job {@code passing} has taken the turn of her job {@code stalled}. */
    private void releaseWhileRunnerIsSuspended(String holder, String stalled, String passing) throws Exception {
        node.as("0", "kill -STOP $(" + runners() + ")");
        try {
            release(holder);
            eventually(() -> assertThat(node.field(passing, "state")).isEqualTo("running"));
            assertThat(node.as("0", "corelink jobs --long " + stalled)).contains("not responding");
        } finally {
            node.as("0", "kill -CONT $(" + runners() + ")");
        }
    }

    @Test
    void queuedJobsHaveNoProcessAndTheirSecretsAreOnNoCommandLine() throws Exception {
        eventually(() -> assertThat(node.as("0", runners())).isEqualTo("\n1"));
        String holder = node.hold(BEN);
        node.as(
                ANNA,
                "export A=secret$((6 * 7)); for i in {1..20}; do corelink run -d B=secret$((6 * 7)) sleep 1000"
                        + " marker-secret; done");

        assertThat(node.as("0", runners() + " -c")).isEqualTo("1\n0");
        assertThat(withFile("secret", "stat -c %a $file ${file%/*} | sort -u")).isEqualTo("600\n700\n0");
        node.as(ANNA, "corelink kill --yes queued; A=secret$((6 * 7)) corelink run -d B=secret$((6 * 7)) sleep 1000");
        release(holder);
        eventually(() ->
                assertThat(node.as("0", "corelink jobs running user:" + ANNA)).contains("1 running"));
        assertThat(node.as(BEN, "ps -eo args")).contains("sleep 1000").doesNotContain("secret42");

        node.killAllJobs();
        eventually(() -> assertThat(node.as("0", runners())).isEqualTo("\n1"));
    }

    @Test
    void stalledRunnerIsPassedUntilItResponds() throws Exception {
        String holder = node.hold(BEN);
        String stalled = node.submit(ANNA, "sleep 1000");
        String passing = node.submit(BEN, "sleep 1000");
        String last = node.submit(BEN, "sleep 1000");
        releaseWhileRunnerIsSuspended(holder, stalled, passing);
        eventually(() ->
                assertThat(node.as("0", "corelink jobs --long " + stalled)).doesNotContain("not responding"));

        release(passing);
        eventually(() -> assertThat(node.field(stalled, "state")).isEqualTo("running"));
        assertThat(node.field(last, "state")).isEqualTo("queued");
    }

    @ParameterizedTest
    @CsvSource({"rm $file, failed", "touch $file.started, finished"})
    void stalledRunnerThatThenSkipsItsJobIsNotPassedAgain(String damage, String state) throws Exception {
        String holder = node.hold(BEN);
        String skipped = node.submit(ANNA, "true marker-late-" + state);
        String passing = node.submit(BEN, "sleep 1000");
        String next = node.submit(ANNA, "sleep 1000");
        String last = node.submit(BEN, "sleep 1000");
        assertThat(withFile("late-" + state, damage)).isEqualTo("\n0");
        releaseWhileRunnerIsSuspended(holder, skipped, passing);
        eventually(() -> assertThat(node.field(skipped, "state")).isEqualTo(state));

        release(passing);
        eventually(() -> assertThat(node.field(next, "state")).isEqualTo("running"));
        assertThat(node.field(last, "state")).isEqualTo("queued");
    }

    @Test
    void submitterThatIsStillIgnoringSigpipeSharesTheRunner() throws Exception {
        node.hold(BEN);
        eventually(() -> assertThat(node.as("0", runners())).isEqualTo("\n1"));
        node.as(ANNA, "corelink run -d true; trap '' PIPE; corelink run -d true");

        assertThat(node.as("0", runners() + " -c")).isEqualTo("1\n0");
    }

    /** The runner is that of another job, and has none of this. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "umask 027; ulimit -Sn 200 -Ss 4096 -Sc 0 -Sv 8000000",
                "export TMOUT=1 POSIXLY_CORRECT=1 IFS=x lib=/none job=1 port=1 command=x LC_ALL=C.UTF-8",
                "set -o noclobber -o pipefail -o noglob; shopt -s nullglob; export SHELLOPTS BASHOPTS",
                "for f in end connect request send warn module; do eval \"$f() { echo mine; }\"; export -f $f; done",
                "echo 'echo Loading modules' >startup; export BASH_ENV=$PWD/startup",
                "export A=$'two\\nlines\\n' B=$'\\xff' C='${HOME} \\_ #' D= E=$(printf %0100000d 0)",
                "prefix=(env a.b=1 'c d=2' UID=7 RANDOM=x)",
                "prefix=(nice -n 7 taskset -c 0)",
                "mkdir -p $'a b\\n'; ln -sfn $'a b\\n' link; cd link"
            })
    void jobGetsExactlyWhatACommandInItsPlaceWould(String setup) throws Exception {
        String holder = node.hold(ANNA);
        Files.writeString(folder.resolve(ANNA + "/describe"), """
            use Cwd;
            open(OUT, ">", "$ENV{HOME}/" . shift);
            print OUT "$_=$ENV{$_}\\0" for grep !/^(_|SHLVL|(.*ENV_)?(CORELINK_RUN|CUDA_).*|CORELINK_JOB_ID|CORELINK_GPU_UUIDS|SPT_NOENV|PYTHONUNBUFFERED)$/, sort keys %ENV;
            print OUT join("\\0", @ARGV, getcwd(), umask(), getpriority(0, 0));
            print OUT grep /^(Max |Cpus_allowed_list|SigIgn|SigBlk)/, map { open(IN, "/proc/self/$_"); <IN> } "limits", "status";
            """);
        String output = node.as(
                ANNA,
                "rm -f expected detached foreground; prefix=(); " + setup
                        + """

                        words=('' 'a b' "it's" '$HOME' '*' '\\\\' $'two\\\\nlines\\\\n' $'\\\\xff' -n end=3 arg=x)
                        "${prefix[@]}" perl ~/describe expected "${words[@]}"
                        id=$("${prefix[@]}" corelink run -d -- perl ~/describe detached "${words[@]}")
                        corelink kill HOLDER >/dev/null && corelink wait "$id" >/dev/null && corelink logs "$id"
                        "${prefix[@]}" corelink run -- perl ~/describe foreground "${words[@]}" 2>/dev/null
                        cmp ~/expected ~/detached && cmp ~/expected ~/foreground && echo same
                        """.replace("\\\\n", "\\n")
                                .replace("\\\\xff", "\\xff")
                                .replace("HOLDER", holder));

        assertThat(output).isEqualTo("same\n0");
    }

    @Test
    void exportNoneKeepsOnlyThePathAndTheAccount() throws Exception {
        assertThat(node.as(
                        ANNA,
                        "export SEED=7 VIRTUAL_ENV=/v; corelink logs -f $(corelink run -d --export none A=1"
                                + " env) 2>/dev/null"))
                .contains("VIRTUAL_ENV=/v\n", "HOME=", "PATH=", "A=1\n")
                .doesNotContain("SEED");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        cut      | truncate -s -7 $file                                  | is damaged
        zeros    | dd if=/dev/zero of=$file bs=1 seek=20 count=9 conv=notrunc | is damaged
        empty    | : >$file                                              | is damaged
        field    | sed -i 's/umask=/other=/' $file                       | is damaged
        code     | sed -i 's/nice=0/nice=a[$(touch ran)]/' $file         | is damaged
        newer    | sed -i s/corelink-job-1/corelink-job-2/ $file         | is from a newer release
        gone     | rm $file                                              | is gone
        pipe     | rm $file; mkfifo $file                                | can't be read
        shared   | chmod g+w $file                                       | can be changed by other users
        foreign  | ln -sf /etc/passwd $file                              | belongs to another user
        copy     | sed -i 's/file=2/file=1/' $file                       | belongs to another job
        large    | truncate -s 2M $file                                  | is larger than 1 MiB
        """)
    void badFileFailsItsJobAndTheQueueGoesOn(String name, String damage, String reason) throws Exception {
        String holder = node.hold(BEN);
        String id = node.submit(ANNA, "touch ran marker-" + name);
        String next = node.submit(ANNA, "true");
        assertThat(withFile(name, damage)).endsWith("\n0");
        release(holder);

        assertThat(node.as(ANNA, "corelink wait " + next)).endsWith("\n0");
        assertThat(node.as(ANNA, "corelink wait " + id)).endsWith("failed: it couldn't be started\n125");
        assertThat(node.as(ANNA, "corelink logs " + id + "; find .local -type p -delete; ls"))
                .contains(reason)
                .doesNotContain("ran\n");
        assertThat(node.as(BEN, "corelink logs " + id)).doesNotContain(reason);
    }

    /** As after a restore of the data directory. */
    @Test
    void jobThatTheServerHasForgottenStartingDoesNotRunAgain() throws Exception {
        String holder = node.hold(BEN);
        String id = node.submit(ANNA, "sh -c 'echo ran >>starts'");
        String keeper = node.submit(ANNA, "sh -c 'echo $$ >keeper; exec sleep 1000'");
        Path records = Path.of(node.as("0", "echo -n " + node.host.data() + "/data/*/job-records")
                .lines()
                .findFirst()
                .orElseThrow());
        node.as("0", "cp -a " + records + " saved");
        release(holder);
        assertThat(node.as(ANNA, "corelink wait " + id)).endsWith("\n0");
        node.submit(ANNA, "sleep 1000");
        eventually(() -> assertThat(node.as(ANNA, "test -s keeper")).endsWith("\n0"));
        node.host.killConsole();
        assertThat(node.as(ANNA, "kill $(<keeper)")).endsWith("\n0");
        node.as("0", "rm -r " + records + "; mv saved " + records);
        node.host.startConsole();

        assertThat(node.as(ANNA, "corelink wait " + id)).endsWith("ended: result unknown\n125");
        assertThat(node.as(ANNA, "corelink wait " + keeper + "; cat starts")).endsWith("unknown\nran\n0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        corelink run -d touch ran $(seq -f %0100000.0f 11)                              | 2   | limit of 1 MiB
        corelink run -d --search $(printf %05000d) touch ran                            | 2   | 500 characters
        corelink run --no-wait --name $(printf %0100000d) touch ran                     | 2   | "name" is too long
        corelink run -d --export SEED touch ran                                         | 2   | takes all or none
        XDG_STATE_HOME=/etc corelink run -d touch ran                                   | 1   | Can't store the job in /etc/corelink/jobs
        XDG_STATE_HOME=$PWD/full corelink run -d --output log touch ran                 | 1   | No space left on device
        corelink run -d --output full/log touch ran                                     | 1   | No space left on device
        printf '#!/bin/bash\\r\\ntouch ran\\r\\n' >s; chmod +x s; corelink run -d ./s       | 127 | Windows line ends
        printf '#!/usr/bin/env sh\\r\\ntouch ran' >s; chmod +x s; corelink run -d ./s     | 127 | Windows line ends
        echo '#! /opt/none/python -u' >s; chmod +x s; corelink run -d ./s               | 127 | needs /opt/none/python
        echo '#!/usr/bin/env python9' >s; chmod +x s; corelink run -d ./s               | 127 | needs python9
        corelink run -d --name lr1 A=1 'a > b'                                          | 127 | corelink run -d -n 1 --name lr1 A=1 -- bash -c 'a > b'
        """)
    void jobThatCannotRunIsRefusedAndLeavesNothing(String command, int code, String reason) throws Exception {
        Path full = folder.resolve(BEN + "/full");
        Shell.run(
                "sh",
                "-c",
                "mkdir -p $0; mount -t tmpfs -o size=4k tmpfs $0; head -c 4096 /dev/zero >$0/filler",
                full.toString());
        try {
            assertThat(node.as(BEN, "rm -rf .local; " + command))
                    .contains(reason)
                    .endsWith("\n" + code);
            assertThat(node.as(BEN, "find . -name ran -o -name '*log' -o -name '*.job*'"))
                    .isEqualTo("\n0");
        } finally {
            Shell.run("umount", full.toString());
        }
    }

    @Test
    void scriptWithoutAnInterpreterRunsInBash() throws Exception {
        assertThat(node.as(
                        ANNA,
                        "echo 'a=(x y); echo ${a[1]} $1' >a=b; chmod +x a=b; corelink logs -f $(corelink run"
                                + " -d ./a=b z) 2>/dev/null"))
                .isEqualTo("y z\n0");
    }

    @Test
    void changedScriptIsReportedAtTheNextSubmissionAndInTheLogAndDetails() throws Exception {
        String holder = node.hold(BEN);
        node.as(ANNA, "echo 'echo first' >job.sh");
        String first = node.submit(ANNA, "bash job.sh");
        node.as(ANNA, "touch job.sh");
        node.submit(ANNA, "bash ./job.sh");
        String output = node.as(ANNA, "echo 'echo other' >job.sh; corelink run -d bash job.sh");
        assertThat(output).contains("job.sh has changed since 2 of your queued jobs were submitted");
        release(holder);

        assertThat(node.as(ANNA, "corelink logs -f " + first))
                .containsSubsequence("job.sh was changed between", "other");
        assertThat(node.field(first, "note")).contains("job.sh was changed between");
        assertThat(node.as(ANNA, "corelink logs -f " + output.lines().toList().get(1) + " 2>/dev/null"))
                .isEqualTo("other\n0");
    }

    @Test
    void jobEntersItsDirectoryByPath() throws Exception {
        String holder = node.hold(BEN);
        List<String> ids = node.as(ANNA, """
            for name in replaced deleted; do mkdir $name; (cd $name; corelink run -d cat file); rmdir $name; done
            mkdir replaced; echo new >replaced/file
            """).lines().toList();
        release(holder);

        assertThat(node.as(ANNA, "corelink logs -f " + ids.get(0) + " 2>/dev/null"))
                .isEqualTo("new\n0");
        eventually(() -> assertThat(node.field(ids.get(1), "note")).contains("waiting for the directory", "deleted"));
    }

    @Test
    void jobWithOpenFilesOrAnotherMountNamespaceKeepsThem() throws Exception {
        String holder = node.hold("0");
        List<String> ids = node.as("0", """
            corelink run -d cat <(echo piped)
            mkdir -p private; unshare --mount sh -c 'mount -t tmpfs tmpfs private; echo mounted >private/file; corelink run -d cat private/file'
            """).lines().limit(2).toList();
        release(holder);

        assertThat(node.as("0", "corelink logs -f " + ids.get(0) + " 2>/dev/null"))
                .isEqualTo("piped\n0");
        assertThat(node.as("0", "corelink logs -f " + ids.get(1) + " 2>/dev/null"))
                .isEqualTo("mounted\n0");
        assertThat(node.as("0", "corelink wait " + ids.get(0) + "; corelink rerun " + ids.get(0)))
                .contains("used open files")
                .endsWith("\n1");
    }

    @Test
    void jobsWaitInOrderForAHomeThatIsNotMountedAndBlockNobody() throws Exception {
        String holder = node.hold(BEN);
        List<String> ids = node.as(ANNA, """
            for i in 1 2 3; do XDG_STATE_HOME=$PWD/late corelink run -d sh -c "echo $i >>order"; done; mv late away
            """).lines().limit(3).toList();
        String other = node.submit(ANNA, "true");
        release(holder);

        assertThat(node.as(ANNA, "corelink wait " + other)).endsWith("\n0");
        assertThat(node.field(ids.getFirst(), "note")).contains("waiting for the directory");
        assertThat(node.as(ANNA, "mv away late; corelink wait " + String.join(" ", ids) + " >/dev/null; cat order"))
                .isEqualTo("1\n2\n3\n0");
    }

    @Test
    void jobsOfAKilledRunnerAreLostAndCanBeRerun() throws Exception {
        String holder = node.hold(ANNA);
        String id = node.submit(ANNA, "--name orphan true");
        try {
            assertThat(node.as("0", "corelink drain"))
                    .contains("Queued jobs that a reboot would lose: " + id + " (" + ANNA + ")");
            assertThat(node.as(ANNA, "corelink rerun " + id))
                    .contains("add --node any")
                    .endsWith("\n7");
            release(holder);
            eventually(() -> assertThat(node.as("0", "corelink may-restart"))
                    .contains("would lose the queued job " + id)
                    .endsWith("\n1"));
            node.as("0", "kill -9 $(" + runners() + ")");
            assertThat(node.as(ANNA, "corelink wait " + id))
                    .endsWith("stopped: lost from the queue because its runner was killed\n125");
        } finally {
            node.as("0", "corelink undrain");
        }

        assertThat(node.as(ANNA, "corelink wait $(corelink rerun --yes lost)"))
                .endsWith("(orphan) finished: exit code 0\n0");
    }

    @Test
    void rerunRepeatsEachFailedJobOnceWithAllItHad() throws Exception {
        List<String> ids = node.as(ANNA, """
            mkdir again; cd again; export SEED=7
            for i in 1 2; do corelink run -d --name again LR=$i sh -c 'echo $SEED $LR $# >>runs; test -e fixed' sh $(seq 999); done
            """).lines().limit(2).toList();
        node.as(ANNA, "corelink wait " + String.join(" ", ids) + "; touch again/fixed");

        assertThat(node.as(ANNA, "corelink rerun again failed </dev/null"))
                .contains("Add --yes")
                .endsWith("\n2");
        assertThat(node.as(BEN, "corelink rerun " + ids.getFirst()))
                .contains("another user's job")
                .endsWith("\n1");
        String output = node.as(ANNA, "SEED=8 corelink rerun --json --yes again failed");
        assertThat(output.lines().limit(2).map(line -> JsonObject.read(line).requiredText("rerunOf")))
                .containsExactlyElementsOf(ids);
        String rerun = JsonObject.read(output.lines().toList().get(1)).requiredText("shortId");

        assertThat(node.as(ANNA, "corelink wait " + rerun + " >/dev/null; cat again/runs"))
                .isEqualTo("7 1 999\n7 2 999\n7 1 999\n7 2 999\n0");
        node.host.killConsole();
        node.host.startConsole();
        eventually(() -> assertThat(node.field(ids.getLast(), "rerunAs")).isEqualTo(rerun));
        assertThat(node.field(rerun, "rerunOf")).isEqualTo(ids.getLast());
        assertThat(node.as(ANNA, "corelink rerun --yes again failed"))
                .contains("2 already rerun")
                .endsWith("\n1");
    }

    @Test
    void rerunCancelsAQueuedJobFirstAndRefusesARunningOne() throws Exception {
        String holder = node.hold(ANNA);
        String queued = node.submit(ANNA, "sh -c 'echo ran >>moved'");

        assertThat(node.as(ANNA, "corelink rerun " + queued + " " + holder))
                .contains("is still running")
                .endsWith("\n1");
        assertThat(node.field(queued, "state")).isEqualTo("queued");
        List<String> lines =
                node.as(ANNA, "corelink rerun --yes queued").lines().toList();
        assertThat(lines).startsWith("corelink: Cancelled " + queued + ".").endsWith("0");
        release(holder);
        assertThat(node.as(ANNA, "corelink wait " + queued + " " + lines.get(1) + "; cat moved"))
                .containsSubsequence("cancelled", "exit code 0")
                .endsWith("0\nran\n0");
    }

    @Test
    void rerunStopsAtTheFirstQueuedJobThatIsRefused() throws Exception {
        node.hold(BEN);
        List<String> ids = node.as(ANNA, "cp /bin/true gone; corelink run -d ./gone; corelink run -d true; rm gone")
                .lines()
                .limit(2)
                .toList();

        assertThat(node.as(ANNA, "corelink rerun --yes queued"))
                .contains("Stopped at " + ids.getFirst())
                .endsWith("\n127");
        assertThat(node.as("0", "corelink jobs --json queued")).contains(ids);
    }

    @Test
    void runnerForAPortOnlyStartsJobsThatWereSubmittedToIt() throws Exception {
        String holder = node.hold(BEN);
        String own = node.submit(ANNA, "--port 8443 true");
        String other = node.submit(ANNA, "--port 8443 true marker-port");
        String plain = node.submit(ANNA, "true");
        withFile("port", "sed -i s/port=8443/port=8444/ $file");
        release(holder);

        assertThat(node.as(ANNA, "corelink wait " + own + " " + plain)).endsWith("\n0");
        assertThat(node.as(ANNA, "corelink logs " + other)).contains("submitted to another server");
    }

    private String request(String user, String fields) throws Exception {
        return node.as(
                user,
                "exec 3<>/dev/tcp/127.0.0.1/27104; printf '%s\\0' corelink-queue pid=$$ " + fields
                        + " '' >&3; cat <&3");
    }

    @Test
    void serverStatesItsVersionAndRefusesWhatItDoesNotKnow() throws Exception {
        assertThat(request(BEN, "request=fly")).matches("server 6 \\S+\nend 4 .*doesn't know the request \"fly\".*\n0");
        assertThat(request(BEN, "request=run priority=9")).contains("end 4 ", "doesn't know the field \"priority\"");
        assertThat(request(BEN, "request=exit code=1 code=2")).contains("end 2 ", "twice");
        assertThat(request(BEN, "request=runner")).contains("end 1 ", "gets no jobs");
    }

    @Test
    void noAccountCanStartOrTakeAnotherOnesJob() throws Exception {
        String holder = node.hold(BEN);
        String id = node.submit(ANNA, "true marker-mine");
        String file = folder.resolve(ANNA) + "/"
                + withFile("mine", "echo $file").lines().findFirst().orElseThrow();
        String job = " job=" + id.substring(id.indexOf('/') + 1) + " file=" + file;

        assertThat(request(BEN, "request=withdraw" + job)).contains("end 125 ");
        assertThat(request(BEN, "request=skip outcome=failed" + job)).contains("ok");
        assertThat(request(BEN, "request=claim supervisor=$$" + job)).contains("later");
        assertThat(node.field(id, "state")).isEqualTo("queued");

        // Even root's runner, which can read every file, only runs its own.
        String stolen = node.as(
                        "0",
                        "corelink run -d true marker-root; ln -sf " + file
                                + " $(grep -l marker-root .local/state/corelink/jobs/*/*.job)")
                .lines()
                .findFirst()
                .orElseThrow();
        release(holder);
        assertThat(node.as("0", "corelink wait " + stolen + "; corelink logs " + stolen))
                .contains("belongs to another user");
        assertThat(node.as(ANNA, "corelink wait " + id)).endsWith("\n0");
    }

    @Test
    void noWaitStartsImmediatelyOrLeavesNoJob() throws Exception {
        String id = node.submit(ANNA, "--no-wait sleep 1000");
        assertThat(node.field(id, "state")).isEqualTo("running");

        assertThat(node.as(BEN, "corelink run -d --no-wait --name impatient true"))
                .contains("Not enough free GPUs")
                .endsWith("\n7");
        assertThat(node.as("0", "corelink jobs impatient")).startsWith("No jobs");
    }

    @Test
    void filesExpireAfterThirtyDays() throws Exception {
        node.as(ANNA, "corelink wait $(corelink run -d true marker-old) $(corelink run -d true marker-young)");
        withFile("old", "touch -d '31 days ago' $file $file.started");
        withFile("young", "touch -d '29 days ago' $file $file.started");
        node.as(ANNA, "corelink wait $(corelink run -d true)");

        eventually(() -> assertThat(node.as(ANNA, "find .local -name '*.job*' -mtime +20 | wc -l"))
                .isEqualTo("2\n0"));
        assertThat(withFile("young", "test -f $file.started")).isEqualTo("\n0");
    }
}
