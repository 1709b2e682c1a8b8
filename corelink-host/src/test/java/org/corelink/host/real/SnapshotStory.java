package org.corelink.host.real;

/** A project whose jobs wait for {@code outputs/go}, and then print the version of their code and whose data they have. */
final class SnapshotStory {
    /** The fixed date gives all nodes the same commits. */
    private static final String COMMIT = """
        export GIT_{AUTHOR,COMMITTER}_DATE=2027-01-01T00:00:00Z
        git add .; git -c user.name=Test -c user.email=test@example.org commit -qm change
        """;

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

    private SnapshotStory() {}
}
