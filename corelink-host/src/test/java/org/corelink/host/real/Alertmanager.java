package org.corelink.host.real;

import static org.corelink.host.real.RealHost.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;

/** Debian's Alertmanager as a service on a host's loopback interface. */
final class Alertmanager {
    static final String URL = "http://127.0.0.1:9093";

    private final RealHost host;

    private Alertmanager(RealHost host) {
        this.host = host;
    }

    /** Starts it with a receiver that drops all notifications. */
    static Alertmanager start(RealHost host) throws IOException {
        return start(host, "{route: {receiver: nobody}, receivers: [{name: nobody}]}");
    }

    /** Starts or restarts it with this YAML configuration. */
    static Alertmanager start(RealHost host, String configuration) throws IOException {
        host.install("alertmanager");
        host.write("/etc/prometheus/alertmanager.yml", configuration);
        host.write(
                "/etc/default/prometheus-alertmanager",
                "ARGS=\"--web.listen-address=127.0.0.1:9093 --cluster.listen-address=\"\n");
        host.run("systemctl restart prometheus-alertmanager");
        await(() -> host.run("curl -sSf " + URL + "/-/ready"));
        return new Alertmanager(host);
    }

    /** The array of alerts that are firing. */
    JsonNode alerts() throws IOException {
        return RealHost.JSON.readTree(host.run("curl -sSf " + URL + "/api/v2/alerts"));
    }
}
