package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.corelink.host.release.Shell;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A job never gets the copy of an earlier state. A stand-in for Git lists all files as tracked, so that this is in the quick suite. */
class SnapshotRenewalIT {
    private static final String START = """
        export HOME=$1 IMAGE=$2 XDG_RUNTIME_DIR=$1 PATH=$1/bin:/usr/bin:/bin
        mkdir -p ~/bin ~/project/sub; cd ~/project
        cat >~/bin/git <<'END'
        #!/bin/sh
        case $* in
            *--show-toplevel) echo ~/project ;;
            *ls-files*) cd ~/project && find . -name .corelink-snapshots -prune -o ! -type d -printf 'H %P\\0' ;;
        esac
        END
        printf '#!/bin/sh\\n' >~/bin/sync; chmod +x ~/bin/*
        files='a.py prompts.txt sub/data.csv data.jsonl weights.pt config.yaml Makefile .env'
        for file in $files; do echo old >$file; done; echo other >b.py; ln -s a.py link
        state='find . -name ".git*" -prune -o -name .corelink-snapshots -prune -o ! -type d -printf "%p %y %l " \
            -exec sh -c "test -x \\$0 && printf x; cat \\$0" {} ";" | sort'
        snap() { "$0/src/test/sh/run-in-snapshot" sh -c "$state" 2>/dev/null; }
        """;

    /** The changes follow each other, and keep the file's size and time. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        $files                    | touch -r $file ~/time; echo new >$file; touch -r ~/time $file
        prompts.txt a.py          | chmod +x $file
        prompts.txt b.py          | mv $file sub/
        prompts.txt b.py          | rm $file
        new.txt new.py            | touch $file
        b.py prompts.txt          | ln -sf $file link
        """)
    void everyChangeReachesTheNextJob(String files, String change, @TempDir Path home) throws Exception {
        String script = START + "snap >/dev/null; for file in " + files + "; do " + change
                + "; [ \"$(snap)\" = \"$(sh -c \"$state\")\" ] || echo \"stale: $file\"; done";

        assertThat(Shell.run(List.of(
                        "bash",
                        "-c",
                        script,
                        Path.of("").toAbsolutePath().toString(),
                        home.toString(),
                        AssembledImage.FOLDER.toString())))
                .isEqualTo("\n0");
    }
}
