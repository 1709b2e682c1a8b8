package org.corelink.job.kill;

import static org.assertj.core.api.Assertions.assertThat;

import org.corelink.job.kill.KillRule.Verdict;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.owner.ProcessUser.Evidence;
import org.corelink.ui.page.node.ProcessLine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class EndFormTest {
    private static final long FIRST_PERSON = 1_000;

    private static ProcessLine process(RunningProcess running, Evidence evidence) {
        return new ProcessLine(
                "4711", "compute", true, "1 GiB", "anna", 120L, "train.py", "n/a", "n/a", running, evidence);
    }

    private static Verdict judge(ProcessLine process, String user, boolean admin) {
        return EndForm.judge(process, new KillRule(user, admin, FIRST_PERSON));
    }

    @ParameterizedTest
    @CsvSource({
        "anna, false,  1000, true",
        "ben,  false,  1000, false",
        "    , false,  1000, false",
        "ben,  true,   1000, true",
        "ben,  true,    999, false",
        "ben,  true,      0, false",
        "ben,  true,  65534, false"
    })
    void usersEndTheirOwnProcessesAndAdministratorsThoseOfPeople(
            String user, boolean admin, long uid, boolean allowed) {
        ProcessLine process = process(new RunningProcess(4_711, uid, 99), Evidence.UID);
        assertThat(judge(process, user, admin)).isEqualTo(allowed ? Verdict.ALLOWED : Verdict.FORBIDDEN);
    }

    @ParameterizedTest
    @EnumSource(names = {"LABEL", "ROOTLESS_ENGINE"})
    void usersKillProcessesInContainersThatAreProvenToBeTheirs(Evidence evidence) {
        ProcessLine root = process(new RunningProcess(4_711, 0, 99), evidence);
        assertThat(judge(root, "anna", false)).isEqualTo(Verdict.ALLOWED);
        assertThat(judge(root, "ben", false)).isEqualTo(Verdict.FORBIDDEN);
    }

    /** Also covers evidence that is added later. */
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"UID", "LABEL", "ROOTLESS_ENGINE"})
    void withoutProofOnlyAdminsKill(Evidence evidence) {
        for (long uid : new long[] {0, 1_000, 100_000}) {
            ProcessLine process = process(new RunningProcess(4_711, uid, 99), evidence);
            assertThat(judge(process, "anna", false)).isEqualTo(Verdict.ONLY_GUESSED);
            assertThat(judge(process, "ben", false)).isEqualTo(Verdict.FORBIDDEN);
            assertThat(judge(process, "ben", true)).isEqualTo(Verdict.ALLOWED);
            assertThat(process.userNote().startsWith("guess")).isEqualTo(evidence.isGuess());
        }
    }

    @Test
    void nameWithoutEvidenceGivesNoRight() {
        assertThat(judge(process(new RunningProcess(4_711, 1_000, 99), null), "anna", false))
                .isEqualTo(Verdict.FORBIDDEN);
    }

    @Test
    void aProcessOfAnotherNodeHasNoButton() {
        assertThat(judge(process(null, null), "anna", true)).isEqualTo(Verdict.FORBIDDEN);
    }
}
