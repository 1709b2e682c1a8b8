package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.corelink.host.release.Artifacts;

/** Makes a cluster of hosts, as a lab would. The first host has the CA. */
final class Lab {
    private Lab() {}

    /** Each account gets the same home directory on all hosts, and a key that they accept. */
    static void shareHomes(List<RealHost> hosts) throws IOException {
        hosts.getFirst().run("""
            chmod 755 /srv/lan-share
            cp -a /home/. /srv/lan-share
            for user in anna ben admin; do
                install -d -o $user -m 700 /srv/lan-share/$user/.ssh
                echo 'StrictHostKeyChecking accept-new' >/srv/lan-share/$user/.ssh/config
                chown $user /srv/lan-share/$user/.ssh/config
                install -o $user -m 600 /etc/ssh/test-key /srv/lan-share/$user/.ssh/id_ed25519
            done
            """);
        String key = hosts.getFirst().run("cat /etc/ssh/test-key.pub");
        for (RealHost host : hosts) {
            host.run("mount --bind /srv/lan-share /home; echo '" + key + "' >>/etc/ssh/test-key.pub");
        }
    }

    /** Lets each host resolve the names of all, also after one was replaced. */
    static void addNames(List<RealHost> hosts) throws IOException {
        for (RealHost host : hosts) {
            host.run("ip neighbour flush all");
            for (RealHost other : hosts) {
                host.run("sed -i '/^10.* %2$s$/d' /etc/hosts; echo %1$s %2$s >>/etc/hosts"
                        .formatted(other.address(), other.name()));
            }
        }
    }

    static void encrypt(List<RealHost> hosts) throws IOException {
        RealHost ca = hosts.getFirst();
        ca.run("corelink encrypt --gossip encrypted");
        for (RealHost host : hosts.subList(1, hosts.size())) {
            ca.run("rm -f invitation");
            ca.startService("invitation", "sh -c 'corelink invite --json >/root/invitation'");
            await(() -> assertThat(ca.run("cat invitation")).contains("join"));
            host.run(RealHost.JSON
                    .readTree(ca.run("grep -m 1 '^{' invitation"))
                    .path("command")
                    .asText());
            host.run("corelink encrypt --gossip encrypted");
        }
    }

    /** The host emails job owners, and its own mail server writes those emails to {@code /root/mail}. */
    static void collectEmail(RealHost host) throws IOException {
        host.install("smtp");
        host.startService(
                "smtp", "sh -c 'exec /usr/bin/python3 -u -m aiosmtpd --nosetuid --listen 127.0.0.1:2525 >/root/mail'");
        host.run("cd /var/lib/corelink/data/" + host.name()
                + "; umask 077; echo 'user-mail {user}@lab.example smtp=127.0.0.1:2525' >alerts");
    }

    /** Puts the package of a release at {@code /root/former.deb} on each host, and this build's at {@code /root/current.deb}. */
    static void providePackages(List<RealHost> hosts, String commit, String version) throws IOException {
        for (RealHost host : hosts) {
            StartupCaches.offer(host);
            StartupCaches.offer(host, commit, Artifacts.applicationOf(commit));
            host.write("/root/former.deb", Files.readAllBytes(DebianPackage.of(commit, version)));
            host.write("/root/current.deb", Files.readAllBytes(DebianPackage.file()));
        }
    }

    /** {@code name} is {@code former} or {@code current}. */
    static void install(RealHost host, String name) throws IOException {
        host.run("dpkg --force-confold --install " + name + ".deb");
    }
}
