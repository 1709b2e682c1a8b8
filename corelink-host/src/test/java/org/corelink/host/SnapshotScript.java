package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.corelink.host.release.Shell;

/**
 * Runs scripts in {@code ~/project}, with real Git and without a server. {@code snap} runs a command in a snapshot, and {@code move} moves the
 * results that are due, and says where the others are.
 */
record SnapshotScript(Path home) {
    private static final String START = """
        export HOME=$1 XDG_RUNTIME_DIR=$1 GIT_CONFIG_NOSYSTEM=1 PATH=/usr/bin:/bin LC_ALL=C
        export GIT_{AUTHOR,COMMITTER}_NAME=Test GIT_{AUTHOR,COMMITTER}_EMAIL=test@example.org
        unset PYTHONPATH VIRTUAL_ENV CONDA_PREFIX XDG_STATE_HOME XDG_CONFIG_HOME
        export IMAGE=$2; tool=$IMAGE/lib/snapshot
        snap() { "$0/src/test/sh/run-in-snapshot" "$@" 2> >(grep -v 'is frozen in' >&2); local code=$?; wait $! 2>/dev/null || true; return $code; }
        call() { bash -c 'warn() { echo "$1"; }; port=1; source "$IMAGE/lib/snapshot-jobs"; "$@"; true' bash "$@"; }
        move() { { call move_due_results "$PWD"; for each in "$PWD"/.corelink-snapshots/*; do call print_result_notes "$each"; done; } 2>&1 | sort -u; }
        copies() { ls "$HOME"/project/.corelink-snapshots 2>/dev/null | wc -l; }
        mkdir -p ~/project; cd ~/project
        """;

    /** The output with its errors, and the exit code. */
    String attempt(String script) throws IOException, InterruptedException {
        return Shell.run(List.of(
                        "bash",
                        "-c",
                        START + script,
                        Path.of("").toAbsolutePath().toString(),
                        home.toString(),
                        AssembledImage.FOLDER.toString()))
                .replace(home.toString(), "~")
                .replaceAll("\\.corelink-snapshots/[0-9a-f]{7}[\\w.-]*+", "COPY");
    }

    /** The output of a script that must succeed. */
    String run(String script) throws IOException, InterruptedException {
        String output = attempt("set -e; " + script);
        assertThat(output.lines().toList().getLast()).as(output).isEqualTo("0");
        return output.substring(0, output.length() - 1).strip();
    }
}
