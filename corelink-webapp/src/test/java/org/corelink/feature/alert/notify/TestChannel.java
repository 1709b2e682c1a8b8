package org.corelink.feature.alert.notify;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A webhook on this host that receives alerts and gives each the same answer. */
final class TestChannel implements AutoCloseable {
    private final List<String> alerts = new CopyOnWriteArrayList<>();
    private final HttpServer server;

    TestChannel(int status) throws IOException {
        JsonMapper json = new JsonMapper();
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            json.readTree(exchange.getRequestBody().readAllBytes())
                    .at("/alerts")
                    .valueStream()
                    .map(TestChannel::inWords)
                    .forEach(alerts::add);
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        server.start();
    }

    private static String inWords(JsonNode alert) {
        return String.join(
                " ",
                alert.at("/node").asString(),
                alert.at("/rule").asString(),
                alert.at("/state").asString());
    }

    Channel channel() {
        String address = "http://localhost:" + server.getAddress().getPort() + "/alerts";
        return new Channel(Channel.Type.WEBHOOK, List.of(address), Map.of());
    }

    /** Node, rule and state of all received alerts, in their order. */
    List<String> alerts() {
        return alerts;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
