package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.QueueHost.ANNA;
import static org.corelink.host.QueueHost.BEN;
import static org.corelink.testing.Eventually.eventually;

import org.corelink.testing.NeedsPrograms;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The queue on disks that are full, read-only, hung or gone, and after a restore. */
@NeedsRoot
@NeedsPrograms({"gcc", "python3"})
class QueueStorageIT extends SharedQueueHost {
    /** Whoever opens a file with a lease for writing is blocked in the kernel. */
    private static final String HANG = """
        python3 -c 'import fcntl, os, signal, sys, time
        signal.signal(signal.SIGIO, signal.SIG_IGN)
        for name in sys.argv[1:]: fcntl.fcntl(os.open(name, os.O_RDONLY), fcntl.F_SETLEASE, fcntl.F_RDLCK)
        print(os.getpid(), flush=True); time.sleep(600)' $records/* >blocker 2>&1 &
        until [ -s blocker ]; do sleep 0.1; done; kill -0 $(<blocker)\
        """;

    private void asRoot(String script) throws Exception {
        assertThat(node.as("0", "records=$(echo " + node.host.data() + "/data/*/job-records); " + script))
                .endsWith("\n0");
    }

    private void awaitField(String id, String name, String value) {
        eventually(() -> assertThat(node.field(id, name)).isEqualTo(value));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void withoutItsDiskTheQueueConfirmsNothingAndStillKills(boolean isHung) throws Exception {
        String holder = node.hold(BEN);
        String mistake = node.submit(ANNA, "touch mistake");
        String next = node.submit(ANNA, "touch next");
        asRoot(isHung ? HANG : "mount --bind -o ro $records $records");
        try {
            assertThat(node.as(ANNA, "corelink kill " + mistake))
                    .contains("can't store the cancellation")
                    .doesNotContain("Cancelled")
                    .endsWith("\n1");
            assertThat(node.as(ANNA, "corelink run -d touch refused"))
                    .contains("Nothing was started")
                    .endsWith("\n4");
            assertThat(node.as(BEN, "corelink kill " + holder)).startsWith("Killed");
            awaitField(next, "waitReason", "storage");
        } finally {
            asRoot(isHung ? "kill $(<blocker)" : "umount -l $records");
        }
        assertThat(node.as(ANNA, "corelink wait " + next + " >/dev/null; ls; rm next"))
                .doesNotContain("mistake", "refused")
                .endsWith("\n0");
        awaitField(mistake, "state", "stopped");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        cd disk/project; corelink run -d true                        | false | disk/project
        cd disk; corelink run -d test -d project                     | false | the disk at
        PATH=$PWD/disk/bin:$PATH corelink run -d false               | false | disk/bin/false
        PATH=$PWD/disk/bin:$PATH corelink run -d ./script            | false | disk/bin/false
        VIRTUAL_ENV=$PWD/disk corelink run -d sh -c disk/bin/false   | false | disk/bin
        corelink run -d sh disk/job.sh                               | false | disk/job.sh
        corelink run -d --output disk/log echo hello                 | true  | room for its log
        XDG_STATE_HOME=$PWD/disk corelink run -d echo hello          | true  | room for its log
        """)
    void jobWaitsForItsDiskAndBlocksNobody(String submission, boolean isFull, String missing) throws Exception {
        String holder = node.hold(BEN);
        asRoot("""
            mkdir -p disk store; mount -t tmpfs -o size=1m tmpfs store; mount --make-private store; mount --bind store disk; mkdir disk/{project,bin}
            echo '#!/bin/sh' | tee disk/job.sh >disk/bin/false; echo '#!/usr/bin/env false' >script; chmod +x script disk/bin/false\
            """);
        try {
            String id = node.as("0", submission).lines().findFirst().orElseThrow();
            String other = node.submit("0", "true");
            asRoot((isFull ? "cat /dev/zero >disk/filler" : "umount disk") + "; corelink kill " + holder
                    + "; corelink wait " + other);
            awaitField(id, "waitReason", "files");
            assertThat(node.field(id, "note")).contains(missing);
            asRoot((isFull ? "rm disk/filler" : "mount --bind store disk") + "; corelink wait " + id);
        } finally {
            node.as("0", "umount -l disk store");
        }
    }

    /** With one inode left, one of the jobs starts. */
    @ParameterizedTest
    @CsvSource({"'', 0", "--output /dev/null, 0", "--output elsewhere.log, 1"})
    void jobsWaitWhileNoFileCanBeCreated(String options, int freeInodes) throws Exception {
        String holder = node.hold(BEN);
        asRoot("mkdir -p state; mount -t tmpfs -o size=1m,nr_inodes=40 tmpfs state");
        try {
            asRoot("for i in 1 2 3; do XDG_STATE_HOME=$PWD/state corelink run -d " + options + " true; done >ids");
            String last = node.as("0", "tail -n 1 ids").lines().findFirst().orElseThrow();
            asRoot("touch state/filler{1..40}; rm state/filler[1-9]; touch state/filler{1.." + (9 - freeInodes)
                    + "}; corelink kill " + holder);
            awaitField(last, "waitReason", "files");
            asRoot("rm state/filler*; corelink wait $(<ids) && [ -z \"$(find state -name '.room*')\" ]");
        } finally {
            node.as("0", "umount -l state");
        }
    }

    @Test
    void programThatAppearsEarlierOnThePathIsNotRun() throws Exception {
        String holder = node.hold(ANNA);
        assertThat(node.as(
                        ANNA,
                        "mkdir early; id=$(PATH=$PWD/early:$PATH corelink run -d true); echo 'exit 9' >early/true;"
                                + " chmod +x early/true; corelink kill "
                                + holder + "; corelink wait $id"))
                .endsWith("exit code 0\n0");
    }

    @Test
    void twoRerunsAtOnceSubmitEachJobOnce() throws Exception {
        assertThat(node.as(BEN, """
            for i in {1..12}; do corelink run -d --name twice sh -c "[ -e fixed ] && echo $i >>runs"; done >ids; corelink wait $(<ids) >/dev/null; touch fixed
            { corelink rerun --yes twice failed & corelink rerun --yes twice failed; wait; } 2>/dev/null | cat >ids
            corelink wait $(<ids) >/dev/null; sort -n runs | xargs
            """)).isEqualTo("1 2 3 4 5 6 7 8 9 10 11 12\n0");
    }

    @Test
    void secondRerunOfAnIdNamesTheFirst() throws Exception {
        String id = node.submit(BEN, "true");
        String rerun = "corelink wait $(corelink rerun " + id + " 2>said) >/dev/null; cat said";
        assertThat(node.as(BEN, "corelink wait " + id + "; " + rerun)).doesNotContain("already rerun");
        assertThat(node.as(BEN, rerun)).contains(id + " was already rerun as ");
    }

    @Test
    void jobBehindAReservationSaysWhose() throws Exception {
        asRoot("corelink wait $(corelink run -d true) && corelink reserve --gpu 0 --for 2h");
        try {
            String id = node.submit(ANNA, "true");
            awaitField(id, "waitReason", "reservation");
            assertThat(node.as("0", "corelink jobs --long " + id)).contains("root's reservation", "reserved until");
            assertThat(node.as(ANNA, "corelink jobs --long " + id + "; corelink logs " + id))
                    .doesNotContain("root's");
        } finally {
            asRoot("corelink release");
        }
    }

    @Test
    void restoreUndoesNothing() throws Exception {
        String holder = node.hold(BEN);
        String cancelled = node.submit(ANNA, "touch undone");
        String finished = node.submit(ANNA, "true");
        asRoot("corelink backup backup.tar.gz --data " + node.host.data() + " && corelink kill " + cancelled + " "
                + holder + " && corelink wait " + finished);
        String live = node.hold(ANNA);
        String forgotten = node.submit(ANNA, "true");
        node.host.stopConsole();
        asRoot("rm -r %1$s && corelink restore backup.tar.gz --data %1$s".formatted(node.host.data()));
        node.host.startConsole();

        String next = node.submit(BEN, "true");
        assertThat(next).isNotIn(live, forgotten);
        awaitField(live, "state", "running");
        assertThat(node.field(cancelled, "resultCause")).isEqualTo("cancelled");
        assertThat(node.field(finished, "resultKnown")).isEqualTo("false");
        assertThat(node.field(next, "state")).isEqualTo("queued");
        assertThat(node.as(ANNA, "corelink kill " + live)).startsWith("Killed");
        asRoot("corelink wait " + next);
        assertThat(folder.resolve(ANNA + "/undone")).doesNotExist();
    }
}
