package org.corelink.host;

import org.corelink.host.real.RealPrograms;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.Nested;

/** The client's tests with Debian 13's uutils and Bash 4.4 together, as far as CI has time for them. */
@RealPrograms("bash-4.4")
@Prerequisites({"trixie", "patchelf", "strace"})
class StableClientIT extends OtherTools {
    StableClientIT() {
        super("trixie bash-4.4");
    }

    @Nested
    class Tools extends ClientToolsIT {}

    @Nested
    class Detached extends DetachedRunIT {}
}
