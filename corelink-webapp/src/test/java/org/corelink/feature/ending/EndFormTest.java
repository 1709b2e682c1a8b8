package org.corelink.feature.ending;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.corelink.exec.RunningProcess;
import org.corelink.web.ProcessLine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndFormTest {
    private static final long FIRST_PERSON = 1_000;

    private static ProcessLine process(RunningProcess running) {
        return new ProcessLine("4711", "compute", "1 GiB", "anna", 120L, "train.py", "n/a", "n/a", running, "");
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
        ProcessLine process = process(new RunningProcess(4_711, uid, 99));
        assertThat(EndForm.isAllowed(process, user, admin, FIRST_PERSON)).isEqualTo(allowed);
    }

    @Test
    void usersEndProcessesInTheirContainers() {
        ProcessLine root = new ProcessLine(
                "4711",
                "compute",
                "1 GiB",
                "anna",
                120L,
                "train.py",
                "n/a",
                "c8d70c5b84b6",
                new RunningProcess(4_711, 0, 99),
                "owns the mounted folder");
        assertThat(EndForm.isAllowed(root, "anna", false, FIRST_PERSON)).isTrue();
        assertThat(EndForm.isAllowed(root, "ben", false, FIRST_PERSON)).isFalse();
    }

    @Test
    void aProcessOfAnotherNodeHasNoButton() {
        assertThat(EndForm.isAllowed(process(null), "anna", true, FIRST_PERSON)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"P2D, 2 days", "P30D, 30 days", "PT47H59M, 47 hours", "PT4H, 4 hours", "PT3H59M, ''", "PT59M, ''"})
    void onlyLongProgramsNeedASecondClick(Duration age, String words) {
        assertThat(EndForm.inWords(age)).isEqualTo(words);
    }
}
