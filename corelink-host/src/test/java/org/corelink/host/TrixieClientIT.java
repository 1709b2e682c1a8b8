package org.corelink.host;

import org.corelink.host.release.GetCorelinkIT;
import org.corelink.testing.NeedsRoot;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.Nested;

/** The client's tests with Debian 13's uutils. */
@NeedsRoot
@Prerequisites({"trixie", "patchelf", "strace"})
class TrixieClientIT extends OtherTools {
    TrixieClientIT() {
        super("trixie");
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
