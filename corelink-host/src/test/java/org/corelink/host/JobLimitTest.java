package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.corelink.host.release.Shell;
import org.corelink.testing.NeedsPrograms;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which processes {@code lib/job-limit} gives time to save when the server is down. */
@NeedsPrograms("python3")
class JobLimitTest {
    private static final String SCRIPT = """
        lib=src/main/image/lib; source $lib/job-limit
        exec 3< <(exec python3 -uc "from signal import *; $0; print(); $1")
        read -ru 3
        while read_stat $! && [[ $stat != S ]]; do sleep 0.01; done
        find_savers $!
        kill -9 $! && wc -w <<<"$savers"
        """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        signal(SIGTERM, print)                | pause()            | 1
        pthread_sigmask(SIG_BLOCK, [SIGTERM]) | pause()            | 1
        pthread_sigmask(SIG_BLOCK, [SIGTERM]) | sigwait([SIGTERM]) | 1
        pthread_sigmask(SIG_BLOCK, [SIGUSR1]) | pause()            | 0
        signal(SIGTERM, SIG_IGN)              | pause()            | 0
        """)
    void onlyAProgramThatHandlesSigtermIsAwaited(String setup, String wait, int savers) throws Exception {
        assertThat(Shell.run("bash", "-c", SCRIPT, setup, wait)).isEqualTo(savers + "\n0");
    }
}
