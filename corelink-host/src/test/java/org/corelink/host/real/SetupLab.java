package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.host.real.RealHost.Result;
import org.corelink.shared.text.ShellWord;

/** Three bare hosts with default roles, shared homes and a password for sudo: ws1 has Debian 12, ws2 Debian 11, and ws3 forky with sudo-rs. */
final class SetupLab implements AutoCloseable {
    /** As from an unpacked archive on ws1. */
    static final String SETUP =
            "CORELINK_COMMAND=/srv/app/opt/corelink/bin/corelink /srv/app/opt/corelink/bin/corelink setup --package"
                    + " /srv/corelink.deb ";

    final RealHost ws1;
    final RealHost ws2;
    final RealHost ws3;
    final List<RealHost> hosts;
    private final RealLan lan;

    SetupLab(Path directory) throws IOException {
        lan = new RealLan(directory);
        ws1 = lan.boot("ws1");
        ws2 = lan.boot("ws2", "bullseye");
        ws3 = lan.boot("ws3", "forky");
        hosts = List.of(ws1, ws2, ws3);
        for (RealHost host : hosts) {
            host.run("usermod -u 2001 anna; usermod -u 2002 ben; usermod -u 2003 admin");
        }
        Lab.shareHomes(hosts);
        Lab.addNames(hosts);
        for (RealHost host : hosts) {
            prepare(host);
        }
        unpackApplication(ws1);
    }

    static void prepare(RealHost host) throws IOException {
        host.run("groupdel corelink-admin; groupdel corelink-viewer");
        StartupCaches.offer(host);
        host.write("/srv/terminal.py", RealHost.resource("terminal.py"));
    }

    /** It isn't enabled yet. */
    static void installUfw(RealHost host) throws IOException {
        host.install("firewalls");
        host.run("sed -i 's/^IPV6=.*/IPV6=no/; s/^IPT_SYSCTL=.*//' /etc/default/ufw; ufw logging off");
    }

    /** For {@link #SETUP}. */
    static void unpackApplication(RealHost host) throws IOException {
        host.write("/srv/corelink.deb", Files.readAllBytes(DebianPackage.file()));
        host.run("dpkg-deb --extract /srv/corelink.deb /srv/app");
    }

    /** The admin types a command, and enters the password at most once. */
    static Result type(RealHost host, String command) throws IOException {
        return type(host, command, "", RealHost.PASSWORD);
    }

    /** The same with these passwords, and with Ctrl-C after the text {@code stop}. */
    static Result type(RealHost host, String command, String stop, String... passwords) throws IOException {
        Result result = host.tryAs(
                "admin",
                Stream.concat(Stream.of("python3", "/srv/terminal.py", command, stop), Stream.of(passwords))
                        .map(ShellWord::of)
                        .collect(Collectors.joining(" ")));
        System.out.println(LocalTime.now(ZoneOffset.UTC) + " " + host.name() + "$ " + command + "\n" + result.output());
        return result;
    }

    static String expect(int exitCode, Result result) {
        assertThat(result.exitCode())
                .as("the exit code after:%n%s", result.output())
                .isEqualTo(exitCode);
        return result.output();
    }

    /** The rest of the line after these words. */
    static String after(String words, String output) {
        assertThat(output).contains(words);
        return output.substring(output.indexOf(words) + words.length())
                .strip()
                .lines()
                .findFirst()
                .orElseThrow();
    }

    void assertOneEncryptedCluster() throws IOException {
        for (RealHost host : hosts) {
            assertThat(host.run("corelink status --json")).contains("\"encryption\":\"on\"", "\"onlineNodeCount\":3");
            host.run("systemctl is-enabled corelink");
            await(() -> assertThat(host.run("ls -a /var/cache /home/admin; ss -ltn"))
                    .doesNotContain("corelink-setup", ":47102"));
        }
    }

    @Override
    public void close() throws IOException {
        lan.close();
    }
}
