package org.corelink.server.tomcat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Headers as nginx, Apache, Caddy, Traefik, HAProxy, IIS, and the load balancers of Azure and AWS write them. */
class ForwardedRequestTest {
    /** Each line is a header; trusted proxies are in 10.0.0.0/8. */
    private static Optional<ForwardedRequest> read(String... lines) {
        return ForwardedRequest.of(
                name -> Arrays.stream(lines)
                        .filter(line -> line.startsWith(name + ": "))
                        .map(line -> line.substring(name.length() + 2))
                        .toList(),
                address -> address.getAddress()[0] == 10);
    }

    private static ForwardedRequest expected(String client, String scheme, String host, Integer port) {
        return new ForwardedRequest(
                InetAddress.ofLiteral(client),
                Optional.ofNullable(scheme),
                Optional.ofNullable(host),
                Optional.ofNullable(port));
    }

    @ParameterizedTest
    @CsvSource({
        "198.51.100.8, 198.51.100.8",
        "198.51.100.8:51234, 198.51.100.8",
        "2001:db8::7, 2001:db8::7",
        "fe80::7%enp129s0f0, fe80::7",
        "[2001:db8::7], 2001:db8::7",
        "[2001:db8::7]:51234, 2001:db8::7"
    })
    void addressCanHaveAPortAndBrackets(String text, String client) {
        assertThat(read("X-Forwarded-For: " + text)).contains(expected(client, null, null, null));
    }

    @Test
    void portIsWhereTheProxyWritesIt() {
        assertThat(read(
                        "X-Forwarded-For: 198.51.100.8",
                        "X-Forwarded-Host: gpu.example.org:22600",
                        "X-Forwarded-Proto: https"))
                .contains(expected("198.51.100.8", "https", "gpu.example.org", 22600));
        assertThat(read("X-Forwarded-For: 198.51.100.8", "X-Forwarded-Host: gpu.example.org", "X-Forwarded-Port: 8443"))
                .contains(expected("198.51.100.8", null, "gpu.example.org", 8443));
        assertThat(read("X-Forwarded-For: 198.51.100.8", "X-Forwarded-Host: [2001:db8::1]:8443"))
                .contains(expected("198.51.100.8", null, "[2001:db8::1]", 8443));
    }

    @Test
    void valuesOfTheOutermostTrustedProxyCount() {
        String[] chain = {
            "X-Forwarded-For: 1.2.3.4, 198.51.100.8",
            "X-Forwarded-For: 10.0.0.1",
            "X-Forwarded-Host: forged.example, gpu.example.org, inner",
            "X-Forwarded-Proto: https,http",
            "X-Forwarded-Port: 443"
        };
        assertThat(read(chain)).contains(expected("198.51.100.8", "https", "gpu.example.org", 443));
    }

    @ParameterizedTest
    @CsvSource({"https, https", "HTTPS, https", "wss, https", "ws, http", "on, https"})
    void schemeIsReadAsProxiesWriteIt(String reported, String scheme) {
        assertThat(read("X-Forwarded-For: 198.51.100.8", "X-Forwarded-Proto: " + reported))
                .contains(expected("198.51.100.8", scheme, null, null));
    }

    @Test
    void standardHeaderWorksToo() {
        assertThat(read("Forwarded:"
                        + " for=\"[2001:db8:cafe::17]:4711\";proto=https;host=\"gpu.example.org:8443\","
                        + " for=10.0.0.1"))
                .contains(expected("2001:db8:cafe::17", "https", "gpu.example.org", 8443));
        assertThat(read("X-Forwarded-For: 198.51.100.8", "Forwarded: for=1.2.3.4"))
                .contains(expected("198.51.100.8", null, null, null));
        assertThat(read()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"unknown", "_hidden", "198.51.100", "gpu.example.org", "[198.51.100.8", "198.51.100.8:port"})
    void messageContainsWhatIsNoAddress(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read("X-Forwarded-For: " + text))
                .withMessageContaining("\"" + text + "\"");
    }

    @Test
    void invalidNamesAndPortsAreRejected() {
        for (String header : List.of("X-Forwarded-Host: a b", "X-Forwarded-Host: a:99999", "X-Forwarded-Port: https")) {
            assertThatIllegalArgumentException().isThrownBy(() -> read("X-Forwarded-For: 198.51.100.8", header));
        }
    }
}
