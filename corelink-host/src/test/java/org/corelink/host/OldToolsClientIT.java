package org.corelink.host;

import org.corelink.host.real.RealPrograms;
import org.corelink.host.release.GetCorelinkIT;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.Nested;

/** The client's tests with Debian 13's uutils and Bash 4.4, except those of {@link StableClientIT}. */
@RealPrograms("bash-4.4")
@Prerequisites({"trixie", "patchelf", "strace"})
class OldToolsClientIT extends OtherTools {
    OldToolsClientIT() {
        super("trixie bash-4.4");
    }

    @Nested
    class JobFiles extends JobFileIT {}

    @Nested
    class Snapshots extends SnapshotIT {}

    @Nested
    class SnapshotResults extends SnapshotResultsIT {}

    @Nested
    class Endings extends JobEndingIT {}

    @Nested
    class EndingTable extends ClientEndingTable {}

    @Nested
    class Sweeps extends SweepCommandsIT {}

    @Nested
    class Results extends JobResultsIT {}

    @Nested
    class Installer extends GetCorelinkIT {}

    @Nested
    class Foreground extends RunIT {}

    @Nested
    class Commands extends LocalCommandsIT {}
}
