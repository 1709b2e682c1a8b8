package org.corelink.feature.alert.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The proxy variables have the meaning that they have for curl. */
class WebProxyTest {
    private static final URI SLACK = URI.create("https://hooks.slack.com/services/x");

    private static String proxy(URI address, String... variables) throws IOException {
        Map<String, String> environment = new java.util.HashMap<>();
        for (int i = 0; i < variables.length; i += 2) {
            environment.put(variables[i], variables[i + 1]);
        }
        return WebProxy.of(address, environment).map(WebProxy::name).orElse("direct");
    }

    @Test
    void eachSchemeHasItsVariable() throws IOException {
        assertThat(proxy(SLACK)).isEqualTo("direct");
        assertThat(proxy(SLACK, "https_proxy", "http://proxy.lab.example:3128/"))
                .isEqualTo("proxy.lab.example:3128");
        assertThat(proxy(SLACK, "HTTPS_PROXY", " proxy:3128 ")).isEqualTo("proxy:3128");
        assertThat(proxy(SLACK, "http_proxy", "proxy:3128")).isEqualTo("direct");
        assertThat(proxy(SLACK, "all_proxy", "proxy:3128", "https_proxy", "")).isEqualTo("proxy:3128");
        assertThat(proxy(URI.create("http://n8n/x"), "http_proxy", "proxy")).isEqualTo("proxy:1080");
    }

    @Test
    void exceptionsAreHostsDomainsAndNetworks() throws IOException {
        for (String exception :
                new String[] {"slack.com", ".slack.com", "*.slack.com", "a, hooks.slack.com", "*", "SLACK.com:443"}) {
            assertThat(proxy(SLACK, "https_proxy", "p:1", "no_proxy", exception))
                    .as(exception)
                    .isEqualTo("direct");
        }
        for (String other : new String[] {"ack.com", "", ",", "hooks.slack.com.example", "10.0.0.0/8"}) {
            assertThat(proxy(SLACK, "https_proxy", "p:1", "no_proxy", other))
                    .as(other)
                    .isEqualTo("p:1");
        }
        URI ip = URI.create("https://10.1.2.3/x");
        assertThat(proxy(ip, "https_proxy", "p:1", "no_proxy", "10.0.0.0/8")).isEqualTo("direct");
        assertThat(proxy(ip, "https_proxy", "p:1", "no_proxy", "10.1.2.3")).isEqualTo("direct");
        assertThat(proxy(ip, "https_proxy", "p:1", "no_proxy", "10.2.0.0/16,fd00::/8"))
                .isEqualTo("p:1");
        URI six = URI.create("https://[fd00::7]/x");
        assertThat(proxy(six, "https_proxy", "p:1", "no_proxy", "fd00::/8")).isEqualTo("direct");
        assertThat(proxy(URI.create("https://localhost:1/"), "https_proxy", "p:1"))
                .isEqualTo("direct");
        assertThat(proxy(URI.create("https://127.0.0.1:1/"), "https_proxy", "p:1"))
                .isEqualTo("direct");
    }

    /** Other programs read the same variable. */
    @Test
    void networksAreReadAsInCurlAndInvalidOnesAreIgnored() throws IOException {
        URI ip = URI.create("https://10.1.2.3/x");
        assertThat(proxy(ip, "https_proxy", "p:1", "no_proxy", "10.9.9.9/2")).isEqualTo("direct");
        assertThat(proxy(ip, "https_proxy", "p:1", "no_proxy", "10.1.2.3/99")).isEqualTo("p:1");
        assertThat(proxy(ip, "https_proxy", "p:1", "no_proxy", "10.1.2.3/99,10.1.2.3"))
                .isEqualTo("direct");
    }

    @Test
    void anInvalidProxyIsAnErrorWithoutItsPassword() {
        for (String value : new String[] {"socks5://u:secret@p:1", "http://u:secret@p:1:2", "http://u:secret @p"}) {
            assertThatThrownBy(() -> proxy(SLACK, "https_proxy", value))
                    .as(value)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("https_proxy")
                    .message()
                    .doesNotContain("secret");
        }
    }
}
