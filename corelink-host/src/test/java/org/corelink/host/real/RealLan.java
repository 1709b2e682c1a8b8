package org.corelink.host.real;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.corelink.host.LanOfNodes;

/** Throwaway hosts on one bridge, with no route to anywhere else. A JVM can have one at a time. */
final class RealLan implements AutoCloseable {
    private final Path directory;
    private final LanOfNodes network = new LanOfNodes();
    private final List<BootedHost> hosts = new ArrayList<>();
    private final Map<String, BootedHost> byName = new HashMap<>();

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
        return boot(directory.resolve(name), release, hosts.size() + 1);
    }

    /** Ends a host without a shutdown. */
    void destroy(RealHost host) throws IOException {
        network.detach(host.name());
        Objects.requireNonNull(byName.remove(host.name())).close();
    }

    /** Boots a new machine with the name of a destroyed one. The first host had the address with the number 1. */
    RealHost bootAgain(String name, int number) throws IOException {
        return boot(directory.resolve("machine-" + hosts.size()).resolve(name), "", number);
    }

    private RealHost boot(Path files, String release, int number) throws IOException {
        String name = String.valueOf(files.getFileName());
        BootedHost booted = new BootedHost(files, ProgramCache.DIRECTORY, release);
        hosts.add(booted);
        byName.put(name, booted);
        RealHost host = new RealHost(booted, files, network.attach(name, number, booted.pid()));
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
