package org.corelink.host.real;

import org.corelink.testing.Prerequisites;

/** Debian 13's uutils are older than those of Ubuntu 26.04. */
@RealPrograms("bash-4.4")
@Prerequisites({"bullseye", "trixie"})
class TrixiePlatformIT extends PlatformChecks {
    TrixiePlatformIT() {
        super("trixie");
    }
}
