package org.corelink.host.real;

import java.util.List;

/** A way into a test host. */
interface HostShell {
    /** The command line that runs a command in the host as root, with a clean environment. */
    List<String> command(String... command);
}
