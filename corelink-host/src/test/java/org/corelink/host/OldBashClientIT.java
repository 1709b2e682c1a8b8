package org.corelink.host;

import org.corelink.host.real.RealPrograms;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.Nested;

/** The client's tests with Bash 4.4. */
@RealPrograms("bash-4.4")
@Prerequisites("strace")
class OldBashClientIT extends OtherTools {
    OldBashClientIT() {
        super("bash-4.4");
    }

    @Nested
    class Tools extends ClientToolsIT {}

    @Nested
    class JobFiles extends JobFileIT {}

    @Nested
    class Snapshots extends SnapshotTest {}

    @Nested
    class Endings extends JobEndingIT {}

    @Nested
    class EndingTable extends EndingTableIT {}

    @Nested
    class Sweeps extends SweepCommandsIT {}

    @Nested
    class Results extends JobResultsIT {}

    @Nested
    class Detached extends DetachedRunIT {}

    @Nested
    class Foreground extends RunIT {}

    @Nested
    class Commands extends LocalCommandsIT {}
}
