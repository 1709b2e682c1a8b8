package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.corelink.host.release.Shell;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a job on an unusable GPU logs when Slurm's commands fail. {@code MoveToSlurmIT} has the real ones, which don't. */
class SlurmRefusalIT {
    /** The job tries three times. */
    private static final String SCRIPT = """
        cd "$0"; mkdir bin; PATH=$PWD/bin:$PATH
        for name in scontrol sbatch; do printf '#!/bin/sh\\n[ %s != "%s" ] || { echo "denied $$" >&2; exit 1; }\\n' "$name" "$2" >bin/$name; done
        chmod +x bin/*
        source "$1/lib/queue"; source "$1/lib/slurm-gate"
        declare -A job=([log]=$PWD/log)
        check_gpus() { false; }
        pause() { true; }
        allocation=7 SLURMD_NODENAME=ws1
        for try in 1 2 3; do (step_back 2) 2>>log; echo -n "$? "; done
        cat log
        """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        nothing  | 125 125 125\\n0
        scontrol | 0 0 0 corelink: The job can't start on ws1 now, .* \\(denied [0-9]+\\)\\. .* scancel 7\\n0
        sbatch   | 125 125 125 corelink: Warning: Slurm refused .* \\(denied [0-9]+\\)\\. .* corelink nodes ws1\\n0
        """)
    void refusalIsLoggedOnce(String failing, String expected, @TempDir Path directory) throws Exception {
        assertThat(Shell.run("bash", "-c", SCRIPT, directory.toString(), AssembledImage.FOLDER.toString(), failing))
                .matches(expected);
    }
}
