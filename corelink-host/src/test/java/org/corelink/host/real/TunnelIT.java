package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.corelink.host.release.DocumentedCommands;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the recipes of tunnels.md on three hosts, which can't reach each other's LAN address. */
@RealPrograms("wireguard")
class TunnelIT {
    private static final String PAGE = "tunnels.md";
    private static final String TUNNEL_RECIPE = "## WireGuard or Tailscale";
    private static final String WIREGUARD_NETWORK = "10.99.0.";
    private static final String TAILSCALE_NETWORK = "100.101.7.";
    private static final String PUBLIC_NETWORK = "198.51.100.";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Only WireGuard's own packets pass between the hosts. The kernel's WireGuard refuses multicast, and wireguard-go would drop it. */
    private static final String ISOLATE = """
        nft add table ip test
        nft add chain ip test in '{ type filter hook input priority 0; }'
        nft add rule ip test in iifname eth0 udp dport 51820 accept
        nft add rule ip test in iifname eth0 drop
        nft add chain ip test out '{ type filter hook output priority 0; }'
        nft add rule ip test out ip daddr 224.0.0.0/4 drop
        """;

    private static final List<RealHost> HOSTS = new ArrayList<>();
    private static RealLan lan;

    @BeforeAll
    static void boot(@TempDir Path directory) throws IOException {
        lan = new RealLan(directory);
        for (String name : List.of("ws1", "ws2", "ws3")) {
            RealHost host = lan.boot(name);
            host.install("wireguard");
            host.run("mkdir -p /dev/net; mknod /dev/net/tun c 10 200; umask 077; wg genkey >key");
            host.run("ip route replace default dev eth0");
            host.gpus().addProcess(0, host.spawn("anna", "sleep 3600"));
            host.installCoreLink();
            HOSTS.add(host);
        }
    }

    @AfterEach
    void reset() throws IOException {
        for (RealHost host : HOSTS) {
            host.run("""
                systemctl stop corelink
                systemctl stop tunnel invite 2>/dev/null || true
                ip link delete eno1 2>/dev/null || true
                nft flush ruleset
                rm -rf /var/lib/corelink invitation
                echo 'data = /var/lib/corelink' >/etc/corelink.conf
                """);
        }
    }

    @AfterAll
    static void stop() throws IOException {
        lan.close();
    }

    @Test
    void wireGuardSubnet() throws IOException {
        for (RealHost host : HOSTS) {
            connect(host, "wg0", WIREGUARD_NETWORK);
            host.run("ip address add %s%d/24 dev wg0; ip link set wg0 mtu 1420 multicast off up"
                    .formatted(WIREGUARD_NETWORK, number(host)));
        }
        configure(recipe(TUNNEL_RECIPE));
        await(TIMEOUT, () -> assertThat(first().run("corelink nodes --names")).contains("ws2", "ws3"));
        String command = invite();
        assertThat(command).contains("--join " + WIREGUARD_NETWORK + "1:");
        joinAndFinish(command, WIREGUARD_NETWORK);
    }

    /** Tailscale gives each node a /32 address, routes by a table of its own, and has an MTU below the size of a large packet. */
    @Test
    void addressesAndRoutesOfTailscale() throws IOException {
        for (RealHost host : HOSTS) {
            connect(host, "tailscale0", TAILSCALE_NETWORK);
            host.run("""
                ip address add %s%d/32 dev tailscale0
                ip link set tailscale0 mtu 1280 up
                ip route add 100.64.0.0/10 dev tailscale0 table 52
                ip rule add priority 5270 lookup 52
                """.formatted(TAILSCALE_NETWORK, number(host)));
        }
        configure(recipe(TUNNEL_RECIPE).stream()
                .map(line -> line.replace("wg0", "tailscale0").replace(WIREGUARD_NETWORK, TAILSCALE_NETWORK))
                .toList());
        String command = invite();
        assertThat(command).contains("--join " + first().address() + ":");
        joinAndFinish(command.replace(first().address(), TAILSCALE_NETWORK + 1), TAILSCALE_NETWORK);
    }

    @Test
    void lanWithPublicAddresses() throws IOException {
        for (RealHost host : HOSTS) {
            host.run("""
                ip link add eno1 link eth0 type macvlan mode bridge
                ip address add %s%d/24 dev eno1
                ip link set eno1 up
                nft add table ip test
                nft add chain ip test in '{ type filter hook input priority 0; }'
                nft add rule ip test in iifname eth0 drop
                """.formatted(PUBLIC_NETWORK, number(host)));
        }
        configure(recipe("## Public addresses"));
        await(TIMEOUT, () -> assertThat(first().run("corelink nodes --names")).contains("ws2", "ws3"));
        joinAndFinish(invite(), PUBLIC_NETWORK);
    }

    private static RealHost first() {
        return HOSTS.getFirst();
    }

    private static int number(RealHost host) {
        return HOSTS.indexOf(host) + 1;
    }

    private static List<String> recipe(String heading) throws IOException {
        return DocumentedCommands.under(PAGE, heading);
    }

    private static String documented(String command) throws IOException {
        return recipe(TUNNEL_RECIPE).stream()
                .filter(line -> line.startsWith("sudo corelink " + command))
                .findFirst()
                .orElseThrow();
    }

    /** Starts a full mesh of WireGuard tunnels on one host. */
    private static void connect(RealHost host, String device, String network) throws IOException {
        host.run(ISOLATE);
        host.startService("tunnel", "wireguard-go --foreground " + device);
        await(() -> host.run("wg set " + device + " listen-port 51820 private-key key"));
        for (RealHost peer : HOSTS) {
            if (!peer.equals(host)) {
                host.run("wg set %s peer %s endpoint %s:51820 allowed-ips %s%d/32"
                        .formatted(device, peer.run("wg pubkey <key"), peer.address(), network, number(peer)));
            }
        }
    }

    private static void configure(List<String> recipe) throws IOException {
        List<String> settings =
                recipe.stream().filter(line -> line.contains(" = ")).toList();
        assertThat(settings).isNotEmpty();
        for (RealHost host : HOSTS) {
            host.run("echo '" + String.join("\n", settings) + "' >>/etc/corelink.conf");
            host.restartCoreLink();
        }
    }

    /** Returns the command to paste. */
    private static String invite() throws IOException {
        first().startService("invite", "sh -c '" + documented("invite") + " >/root/invitation'");
        await(() -> first().run("grep -e --join invitation"));
        return first().run("grep -m 1 -e --join invitation");
    }

    private static void joinAndFinish(String command, String network) throws IOException {
        for (RealHost host : HOSTS.subList(1, HOSTS.size())) {
            host.run(command);
        }
        awaitUsersEverywhere();
        await(() -> first().run(documented("encrypt")));
        for (RealHost host : HOSTS) {
            await(() -> assertThat(host.run("corelink status --json")).contains("\"encryption\":\"on\""));
            await(() -> first().run("curl --silent --fail --cacert /var/lib/corelink/ca/ca.crt https://%s%d/healthz"
                    .formatted(network, number(host))));
        }
        // The last node isn't anybody's peer, so it has to find the others again by itself.
        HOSTS.getLast().restartCoreLink();
        awaitUsersEverywhere();
    }

    private static void awaitUsersEverywhere() {
        for (RealHost host : HOSTS) {
            await(
                    TIMEOUT,
                    () -> assertThat(host.rows("user:anna", "node,gpu"))
                            .as("on %s", host.name())
                            .containsExactly("ws1,0", "ws2,0", "ws3,0"));
        }
    }
}
