package org.corelink.host.real;

/** Projects for jobs with {@code --snapshot}, as scripts that create them. */
final class SnapshotStory {
    /** The fixed date gives all nodes the same commits. */
    private static final String COMMIT = """
        export GIT_{AUTHOR,COMMITTER}_DATE=2027-01-01T00:00:00Z
        git add .; git -c user.name=Test -c user.email=test@example.org commit -qm change
        """;

    /** Its jobs wait for {@code outputs/go}, and then print the version of their code and whose data they have. */
    static final String CREATE_PROJECT = """
        git init -q project; cd project; mkdir data outputs; hostname >data/owner
        printf 'data\\noutputs\\n' >.gitignore; echo version=old >model.sh
        cat >train.sh <<'END'
        until [ -e outputs/go ]; do sleep 0.5; done
        . ./model.sh; hostname | tee outputs/$1 >beside-$1
        echo "$version code, data of $(cat data/owner)"
        END
        """ + COMMIT;

    static final String UPDATE_PROJECT = "cd project; echo version=new >model.sh\n" + COMMIT;

    /** Lets a training finish. */
    static final String EDIT = "echo version=edited >model.sh\n";

    /** The path is another one if any part of it is a link. */
    static final String SHOW_RESULT = "realpath --relative-to=. checkpoints/result; cat checkpoints/result\n";

    /** On a single node. Prints {@link #resumedOn}. */
    static final String CRASH_AND_RESUME = createTraining("training", "old") + """
            id=$(corelink run -d --snapshot sh train.sh false 2>/dev/null)
            corelink wait $id &>/dev/null && exit 1
            """ + EDIT
            + "corelink wait $(corelink rerun $id 2>/dev/null) &>/dev/null\n" + SHOW_RESULT;

    private SnapshotStory() {}

    /**
     * Also enters the project. {@code sh train.sh COMMAND} saves one more step in the ignored {@code checkpoints}, which it creates.
     * Until the {@link #EDIT}, it then runs that command, which crashes or hangs.
     */
    static String createTraining(String project, String version) {
        return """
            git init -q %1$s; cd %1$s; mkdir data outputs; hostname >data/owner
            printf 'data/\\noutputs/\\ncheckpoints/\\n' >.gitignore; echo version=%2$s >model.sh
            cat >train.sh <<'END'
            set -e; . ./model.sh; mkdir -p checkpoints
            step=$(cat checkpoints/step 2>/dev/null || echo 0)
            echo $((step + 1)) >checkpoints/step; echo saved
            [ $version = edited ] || "$@"
            echo "$version code from step $step on $(hostname)" >checkpoints/result
            END
            """.formatted(project, version) + COMMIT;
    }

    /** What {@link #SHOW_RESULT} prints after one run and its rerun. */
    static String resumedOn(RealHost host) {
        return "checkpoints/result\nedited code from step 1 on " + host.name();
    }
}
