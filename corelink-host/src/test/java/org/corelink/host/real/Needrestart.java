package org.corelink.host.real;

import java.io.IOException;

/** Debian's needrestart, set up as on Ubuntu Server 24.04: it restarts services after every apt command, without asking. */
record Needrestart(RealHost host) {
    static Needrestart install(RealHost host) throws IOException {
        host.install("needrestart");
        // needrestart dies of SIGPIPE if a script that notifies users exits before it has read its input.
        host.write("/etc/needrestart/conf.d/quiet.conf", "$nrconf{sendnotify} = 0;\n");
        return new Needrestart(host);
    }

    /** Restarts the services that use replaced files, and returns its report. */
    String run() throws IOException {
        return host.run("needrestart -l -r a");
    }
}
