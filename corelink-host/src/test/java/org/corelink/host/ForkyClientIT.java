package org.corelink.host;

import org.corelink.host.release.GetCorelinkIT;
import org.corelink.testing.NeedsRoot;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.Nested;

/** The client's tests with Debian forky's uutils. */
@NeedsRoot
@Prerequisites({"forky", "patchelf", "strace"})
class ForkyClientIT extends OtherTools {
    ForkyClientIT() {
        super("forky");
    }

    @Nested
    class Tools extends ClientToolsIT {}

    @Nested
    class JobFiles extends JobFileIT {}

    @Nested
    class Snapshots extends SnapshotIT {}

    @Nested
    class Endings extends JobEndingIT {}

    @Nested
    class EndingTable extends ClientEndingTable {}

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

    @Nested
    class Installer extends GetCorelinkIT {}
}
