package org.corelink.feature.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** A process that answers like llama-server, and has a child as servers with several GPUs do. */
final class FakeModelServer {
    private FakeModelServer() {}

    public static void main(String[] arguments) throws IOException {
        int port = Integer.parseInt(arguments[arguments.length - 1]);
        byte[] properties =
                EngineApiTest.recorded("llama-cpp-b9222/asleep.json").getBytes(UTF_8);
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.createContext("/props", exchange -> {
            exchange.sendResponseHeaders(200, properties.length);
            exchange.getResponseBody().write(properties);
            exchange.close();
        });
        server.start();
        new ProcessBuilder("sleep", "600").start();
        System.out.println("ready");
    }
}
