package org.corelink.job.kill;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.corelink.node.linux.RunningProcess;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Job a got SIGTERM while it had the processes 1 and 2. Each digit is a process. */
class SentSigtermsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # job | processes | on a GPU | seconds later | past its limit | is sent
        a | 12 | 2  | 119 | false | false
        a | 12 | 2  | 121 | false | true
        a | 13 | '' | 30  | false | false
        a | 3  | '' | 30  | false | false
        a | 13 | 3  | 30  | false | true
        a | 13 | '' | 600 | false | true
        a | 13 | '' | 600 | true  | false
        a | 12 | '' | 600 | true  | true
        a | 123 | 2 | 600 | true  | true
        b | 3  | '' | 1   | false | true
        """)
    void anotherSignalIsOnlySentIfItInterruptsNoSaving(
            String job, String processes, String workers, int seconds, boolean hasExpired, boolean isSent) {
        SentSigterms sigterms = new SentSigterms();
        sigterms.add("a", processes("12"), 0);
        KillPlan plan = new KillPlan(processes(processes), null, processes(workers), List.of(), KillPlan.Bounds.NONE);
        Duration age = Duration.ofSeconds(seconds);

        assertThat(sigterms.find(job::equals, plan, hasExpired, age.toNanos()))
                .isEqualTo(isSent ? Optional.empty() : Optional.of(age));
    }

    private static List<RunningProcess> processes(String digits) {
        return digits.chars().mapToObj(digit -> new RunningProcess(digit, 0, 0)).toList();
    }
}
