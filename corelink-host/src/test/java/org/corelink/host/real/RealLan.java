package org.corelink.host.real;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.corelink.host.LanOfNodes;

/** Throwaway hosts on one bridge, with no route to anywhere else. A JVM can have one at a time. */
final class RealLan implements AutoCloseable {
    private final Path directory;
    private final LanOfNodes network = new LanOfNodes();
    private final List<BootedHost> hosts = new ArrayList<>();

    /** The hosts keep some files in a temporary directory. */
    RealLan(Path directory) throws IOException {
        this.directory = directory;
    }

    /** Boots a host whose interface is {@code eth0}. CoreLink is not installed yet. */
    RealHost boot(String name) throws IOException {
        return boot(name, "");
    }

    /** The same with another Debian release, such as {@code bullseye}. Such a host can't install this machine's packages. */
    RealHost boot(String name, String release) throws IOException {
        BootedHost booted = new BootedHost(directory.resolve(name), ProgramCache.DIRECTORY, release);
        hosts.add(booted);
        RealHost host = new RealHost(booted, directory.resolve(name), network.attach(name, hosts.size(), booted.pid()));
        if (release.isEmpty()) {
            host.installSystemd();
        }
        host.setUp();
        return host;
    }

    @Override
    public void close() throws IOException {
        for (BootedHost host : hosts) {
            host.close();
        }
        network.close();
    }
}
