package org.corelink.host.real;

import java.io.IOException;

/** Debian's Docker as a service of a host. anna and ben can use it. Containers have no bridge, only the networks host and none. */
final class DockerEngine {
    /** BusyBox, whose default command {@code idle [SECONDS]} waits. */
    static final String IMAGE = "localhost/work:1";

    private DockerEngine() {}

    /** Installs and starts Docker, and loads {@link #IMAGE}. */
    static void start(RealHost host) throws IOException {
        host.install("docker");
        host.run(RealHost.resource("prepare-containers.sh"));
        host.write("/etc/docker/daemon.json", """
            {"bridge": "none", "iptables": false, "ip-forward": false, "storage-driver": "overlay2"}
            """);
        host.run("""
            # This machine may have another client.
            rm -f /usr/local/bin/docker
            for user in anna ben; do usermod --append --groups docker "$user"; done
            systemctl start docker || { journalctl --no-pager --unit docker --unit containerd; exit 1; }
            docker load --input image.tar
            """);
    }
}
