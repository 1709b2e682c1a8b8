package org.corelink.host.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.corelink.host.machine.Firewall.Access;
import org.corelink.host.machine.Firewall.Obstacle;
import org.corelink.shared.text.AddressRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FirewallTest {
    private static final ClusterPorts JOINED = new ClusterPorts(443, 47_100, 47_102, 47_103, true);
    private static final ClusterPorts CA = new ClusterPorts(443, 47_100, 47_102, 47_103, false);
    private static final Senders LAN = Senders.of("eth0", AddressRange.read("10.0.0.0/24"));

    private static final String UFW = """
        Status: active

        To                         Action      From
        --                         ------      ----
        22/tcp (OpenSSH)           LIMIT IN    Anywhere
        %s
        22/tcp (OpenSSH (v6))      LIMIT IN    Anywhere (v6)
        """;

    private static final String NFT = """
        table inet filter {
                chain input {
                        type filter hook input priority filter; policy %s;
                        iif "lo" accept
                        ct state established,related accept
                        %s
                }
                chain lan {
                        tcp dport 443 accept
                        udp dport 47100-47101 accept
                }
                chain output {
                        type filter hook output priority filter; policy accept;
                        tcp dport 443 accept
                }
        }
        """;

    private static List<Obstacle> obstacles(String ufw, String nft, ClusterPorts ports, Senders senders) {
        return Firewall.read(ufw, nft).stream()
                .flatMap(firewall -> firewall.obstacle(ports, List.of(senders)).stream())
                .toList();
    }

    private static Access access(String ufw, String nft) {
        List<Obstacle> found = obstacles(ufw, nft, JOINED, LAN);
        if (found.isEmpty()) {
            return Access.OPEN;
        }
        return found.getFirst().closed().isEmpty() ? Access.UNKNOWN : Access.CLOSED;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        80,443/tcp                 ALLOW       10.0.0.0/24;47100:47101/udp ALLOW       10.0.0.0/24                  | OPEN
        80,443/tcp (Nginx Full)    ALLOW IN    Anywhere;47000:48000/udp    ALLOW       Anywhere      # our lab      | OPEN
        443                        LIMIT IN    Anywhere;47000:48000/udp    ALLOW       Anywhere                     | CLOSED
        47100/udp                  LIMIT IN    Anywhere;Anywhere           ALLOW       Anywhere                     | CLOSED
        Anywhere                   ALLOW       10.0.0.0/24;                                                         | OPEN
        Anywhere                   ALLOW       192.168.1.0/24;                                                      | CLOSED
        Anywhere                   DENY IN     10.0.0.66;Anywhere          ALLOW       10.0.0.0/8                   | OPEN
        443/tcp                    DENY        Anywhere;Anywhere           ALLOW       10.0.0.0/8                   | CLOSED
        443/tcp                    ALLOW       Anywhere;47100/udp          ALLOW       Anywhere                     | CLOSED
        443/udp                    ALLOW       Anywhere;47100:47101/udp    ALLOW       Anywhere                     | CLOSED
        443/tcp on eth0            ALLOW IN    Anywhere;47100:47101/udp on eth0 ALLOW IN    10.0.0.0/8              | OPEN
        Anywhere on eth0           ALLOW       Anywhere;                                                            | OPEN
        Anywhere on tailscale0     ALLOW       Anywhere;                                                            | CLOSED
        10.0.0.5 443/tcp           ALLOW       Anywhere;10.0.0.5 47100:47101/udp ALLOW Anywhere                     | OPEN
        fe80::1 443/tcp (v6) on lo ALLOW       Anywhere;                                                            | CLOSED
        10.0.0.5                   ALLOW       Anywhere;                                                            | OPEN
        Anywhere                   ALLOW OUT   Anywhere;443/tcp ALLOW OUT Anywhere                                  | CLOSED
        Anywhere on eth1           ALLOW FWD   Anywhere on eth0;                                                    | CLOSED
        224.0.0.1                  DENY IN     Anywhere;Anywhere           ALLOW       10.0.0.0/8                   | OPEN
        224.0.0.0/4                ALLOW IN    Anywhere;                                                            | CLOSED
        Nginx Full                 ALLOW       Anywhere;                                                            | UNKNOWN
        Nginx Full                 ALLOW       Anywhere;Anywhere           ALLOW       10.0.0.0/8                   | OPEN
        Nginx Full                 DENY        Anywhere;                                                            | CLOSED
        """)
    void theFirstUfwRuleDecides(String rules, Access expected) {
        assertThat(access(UFW.formatted(rules.replace(';', '\n')), "")).isEqualTo(expected);
    }

    @Test
    void ufwThatIsOffOrAllowsByDefaultIsOpen() {
        String open = UFW.formatted("").replace("active\n", "active\nDefault: allow (incoming), allow (outgoing)\n");

        assertThat(access("Status: inactive\n", "")).isEqualTo(Access.OPEN);
        assertThat(access(open, "")).isEqualTo(Access.OPEN);
        assertThat(access(open.replace("allow (incoming)", "deny (incoming)"), ""))
                .isEqualTo(Access.CLOSED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        drop   | tcp dport { 22,;443 } accept;udp dport 47100-47101 counter packets 0 bytes 0 accept | OPEN
        drop   | tcp dport { 22, 8443 } accept;udp dport 47100-47101 accept                          | CLOSED
        drop   | tcp dport 443 accept                                                                | CLOSED
        drop   | jump lan                                                                            | OPEN
        drop   | ip saddr 10.0.0.0/8 accept comment "drop the rest"                                  | OPEN
        drop   | ip saddr 172.16.0.0/12 accept;ip6 saddr fe80::/10 accept;icmp type echo-request accept | CLOSED
        drop   | iifname "eth*" goto lan                                                             | OPEN
        drop   | iifname "docker0" accept                                                            | CLOSED
        drop   | ip saddr @trusted accept                                                            | UNKNOWN
        drop   | ip saddr 10.0.0.2-10.0.0.9 accept                                                   | UNKNOWN
        drop   | tcp dport 443 limit rate 10/minute accept;udp dport 47100-47101 accept              | UNKNOWN
        drop   | tcp dport 22 ct state new limit rate 15/minute accept                               | CLOSED
        drop   | iifname vmap { "eth0" : jump lan }                                                  | UNKNOWN
        drop   | ct state vmap { invalid : drop, established : accept }                              | CLOSED
        accept | reject with icmpx admin-prohibited                                                  | CLOSED
        accept | ct state invalid drop;ip saddr @banned drop;ip saddr 10.0.0.66 drop                 | OPEN
        accept | ip saddr != 10.0.0.0/24 drop                                                        | OPEN
        accept | tcp dport != 22 log prefix "no accept" drop;jump lan                                | CLOSED
        """)
    void nftRulesAreFollowedInOrder(String policy, String rules, Access expected) {
        assertThat(access("", NFT.formatted(policy, rules.replace(';', '\n')))).isEqualTo(expected);
    }

    @Test
    void onlyTheCaNodeNeedsThePortsForJoiningAndRenewal() {
        String rules = NFT.formatted("drop", "jump lan");

        assertThat(obstacles("", rules, JOINED, LAN)).isEmpty();
        assertThat(obstacles("", rules, CA, LAN))
                .extracting(Obstacle::text)
                .containsExactly("nftables is blocking TCP 47102 (joining), TCP 47103 (renewals).");
    }

    @Test
    void aRuleForAnotherNodeDoesNotLetThisOneIn() {
        String rules = UFW.formatted("Anywhere ALLOW IN 10.0.0.7");

        assertThat(obstacles(rules, "", CA, new Senders("eth0", LAN.network(), AddressRange.read("10.0.0.7"))))
                .isEmpty();
        assertThat(obstacles(rules, "", CA, new Senders("eth0", LAN.network(), AddressRange.read("10.0.0.8"))))
                .hasSize(1);
    }

    @Test
    void adviceGoesAheadOfARefusalAndNeverOpensToTheWorld() {
        String limited = UFW.formatted("443/tcp LIMIT IN Anywhere");

        assertThat(obstacles(limited, "", CA, LAN).getFirst().commandLine())
                .startsWith("sudo ufw prepend allow proto tcp from 10.0.0.0/24 to any port 443,47102,47103 && ");
        assertThat(obstacles(limited, "", CA, Senders.UNKNOWN).getFirst().commands())
                .isEmpty();
    }
}
