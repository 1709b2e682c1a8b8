package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.QueueHost.ANNA;
import static org.corelink.host.QueueHost.BEN;

import org.corelink.testing.NeedsPrograms;
import org.corelink.testing.NeedsRoot;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the client needs from outside programs, where their implementations differ. */
@NeedsRoot
@NeedsPrograms("gcc")
@Prerequisites("strace")
class ClientToolsIT extends SharedQueueHost {

    @Test
    void commandKeepsItsProcessAndArguments() throws Exception {
        assertThat(node.as(
                        ANNA,
                        "exec corelink run -- sh -c '[ $0 = $$ ] && printf \"[%s]\" \"$@\"' $$ -S . '-Sa b'"
                                + " --split-string=x -vSx -e '' 2>/dev/null"))
                .isEqualTo("[-S][.][-Sa b][--split-string=x][-vSx][-e][]\n0");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PERL5OPT=-Mmissing",
                "PERL_UNICODE=SDA",
                "LANG=xx_XX.UTF-8",
                "JAVA_TOOL_OPTIONS=-XX:+UseG1GC",
                "_JAVA_OPTIONS=-Xms1g",
                "JDK_JAVA_OPTIONS=-javaagent:missing.jar",
                "JAVA_TOOL_OPTIONS=-verbose:gc"
            })
    void settingsForOtherProgramsOnlyReachTheJob(String setting) throws Exception {
        String[] parts = setting.split("=", 2);
        assertThat(node.as(
                        ANNA,
                        "export " + setting + "; corelink --version; id=$(corelink run -d printenv " + parts[0]
                                + "); corelink wait $id >/dev/null; corelink logs --tail 5 $id"))
                .matches("CoreLink \\S+\n\\Q" + parts[1] + "\\E\n0");
    }

    @Test
    void javaPropertiesAreOnlyDroppedWithAWarning() throws Exception {
        assertThat(node.as(ANNA, "JAVA_TOOL_OPTIONS=-Da=b corelink --version"))
                .startsWith("Picked up")
                .endsWith("\n0");
        assertThat(node.as(ANNA, "JAVA_TOOL_OPTIONS='-Da=b -XX:+UseZGC' corelink --version"))
                .startsWith("corelink: Ignoring JAVA_TOOL_OPTIONS")
                .endsWith("\n0");
    }

    @Test
    void jobsAndLogsWorkWithoutPerl() throws Exception {
        assertThat(node.as("0", """
            unshare --mount bash -ec 'mount --bind /dev/null /usr/bin/perl
                id=$(A="x y" corelink run -d printenv HOME A); corelink wait $id >/dev/null; corelink logs --tail 1 $id'
            """)).isEqualTo("x y\n0");
    }

    @Test
    void onlyTheJobsFilesAreFlushedAndAFailureCounts() throws Exception {
        String trace = "strace -f -qq -y -o trace -e trace=sync,syncfs,fsync,fdatasync -e signal=none ";
        assertThat(node.as(BEN, trace + "corelink run -d true >/dev/null; cat trace"))
                .contains(".job>)", ".job.started>)")
                .doesNotContain(" sync(", "syncfs(");
        assertThat(node.as(BEN, trace + "-e inject=fsync,fdatasync:error=EDQUOT corelink run -d true"))
                .contains("Can't store the job")
                .containsIgnoringCase("quota")
                .endsWith("\n1");
    }

    @Test
    void followingEndsWithItsReaderAndOutlastsATruncation() throws Exception {
        String id = node.submit(
                ANNA,
                "--output cut.log sh -c 'echo a long line; until [ -e cut ]; do sleep 0.1; done; : >cut.log; echo"
                        + " new'");
        assertThat(node.as(ANNA, "corelink logs -f " + id + " 2>/dev/null | grep -m 1 long"))
                .isEqualTo("a long line\n0");
        assertThat(node.as(ANNA, "corelink logs -f " + id + " 2>&1 | { read -r; touch cut; cat; }"))
                .contains("truncated")
                .endsWith("\nnew\n0");
    }

    @ParameterizedTest
    @CsvSource({
        "chmod 0 closed, Permission denied",
        "chmod 0 closed/log, Permission denied",
        "rm closed/log, moved or deleted"
    })
    void unreadableLogHasItsCause(String damage, String cause) throws Exception {
        assertThat(node.as(
                        ANNA,
                        "cd $(mktemp -d -p .); mkdir closed; id=$(corelink run -d --output closed/log true); corelink"
                                + " wait $id; "
                                + damage + "; corelink logs $id"))
                .contains(cause)
                .endsWith("\n1");
    }

    @Test
    void remoteCommandFallsBackToTheCloneWhereThisBuildIsMissing() throws Exception {
        String script = """
            lib=$PWD/clone/corelink-host/target/apps/build/lib
            mkdir -p "$lib"
            cp "$(dirname "$(readlink -f "$(command -v corelink)")")/../lib/"{ssh,snapshot-travel,snapshot-jobs} "$lib"
            printf '#!/bin/sh\\necho clone "$@"\\n' >clone/corelink
            chmod +x clone/corelink
            source "$lib/ssh"
            make_remote_command call
            PATH=/usr/bin:/bin sh -c "$remote_command"
            """;
        assertThat(node.as(ANNA, script)).isEqualTo("clone remote xcall\n0");
    }
}
