package org.corelink.server.tomcat;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpsEndpointTest {
    @ParameterizedTest
    @ValueSource(strings = {"ws1:8443", "10.0.0.7:8443", "[fe80::1]:8443", "ws1.lab.example"})
    void browserGoesOnToTheSameUrlWithHttps(String host) {
        assertThat(HttpsEndpoint.response("GET /jobs?q=a%20b HTTP/1.1\r\nAccept: */*\r\nhost: " + host + "\r\n\r\n"))
                .startsWith("HTTP/1.1 400 Bad Request\r\nRefresh: 0; url=https://" + host + "/jobs?q=a%20b\r\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET / HTTP/1.0\r\n\r\n",
                "GET / HTTP/1.1\r\nHost: ws",
                "POST /reserve HTTP/1.1\r\nHost: ws1\r\n\r\n",
                "GET @other.example HTTP/1.1\r\nHost: ws1\r\n\r\n",
                "GET / HTTP/1.1\r\nHost: ws1@other.example\r\n\r\n",
                "GET /\nSet-Cookie:a=b HTTP/1.1\r\nHost: ws1\r\n\r\n"
            })
    void otherRequestsOnlyGetTheExplanation(String request) {
        assertThat(HttpsEndpoint.response(request))
                .contains("Change http:// to https://")
                .doesNotContain("Refresh", "ws1");
    }
}
