package org.corelink.host.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.corelink.shared.tls.CaTrust;
import org.corelink.testing.FreePorts;

/** A {@code --serve} of some installation, on a port of this node. */
public final class ServedConsole implements AutoCloseable {
    private final Process process;
    private final int port;

    private ServedConsole(Process process, int port) {
        this.process = process;
        this.port = port;
    }

    /** Done when it says that it answers. {@code corelink} is a command that becomes that process. */
    public static ServedConsole start(List<String> corelink) throws IOException {
        int port = FreePorts.pair();
        List<String> command = new ArrayList<>(corelink);
        command.addAll(List.of("--serve", "--interface", "lo", "--port", Integer.toString(port)));
        command.addAll(List.of("--gossip-port", Integer.toString(FreePorts.pair())));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        StringBuilder words = new StringBuilder();
        BufferedReader reader = process.inputReader();
        for (String line = reader.readLine(); line != null; line = reader.readLine()) {
            words.append(line).append('\n');
            if (line.contains("Ctrl-C")) {
                return new ServedConsole(process, port);
            }
        }
        throw new AssertionError("it has ended:\n" + words);
    }

    /** Where it listens. */
    public int port() {
        return port;
    }

    /** What the page of sign-in is answered with; trusts that CA alone. */
    int status(Path caCertificate) throws Exception {
        try (HttpClient client = HttpClient.newBuilder()
                .sslContext(CaTrust.in(caCertificate))
                .followRedirects(HttpClient.Redirect.NORMAL)
                .build()) {
            return client.send(
                            HttpRequest.newBuilder(URI.create("https://localhost:" + port + "/"))
                                    .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }

    /** Makes a stand-in for nvidia-smi in a folder on the PATH: two GPUs. */
    public static void installGpus(Path programs) throws IOException {
        Path sources = Path.of(System.getProperty("corelink.sources"));
        Files.createDirectories(programs);
        Files.copy(
                sources.resolve("corelink-webapp/src/test/resources/fake/nvidia-smi"), programs.resolve("nvidia-smi"));
    }

    /** Signs in, and waits until the table has the GPUs of {@link #installGpus}. */
    public void awaitGpu(Path caCertificate, String user, String password) throws Exception {
        eventually(() -> assertThat(rows(caCertificate, user, password)).contains("GeForce RTX 4090"));
    }

    /** Signs in by the form, and returns the rows of the table as JSON. */
    private String rows(Path caCertificate, String user, String password) throws Exception {
        Path cookies = Files.createTempFile("cookies", "");
        try {
            curl(caCertificate, cookies, "");
            curl(
                    caCertificate,
                    cookies,
                    "j_security_check",
                    "--data",
                    "j_username=" + user,
                    "--data",
                    "j_password=" + password);
            return curl(caCertificate, cookies, "api/v1/rows.json");
        } finally {
            Files.delete(cookies);
        }
    }

    private String curl(Path caCertificate, Path cookies, String path, String... options) throws Exception {
        List<String> command = new ArrayList<>(List.of("curl", "--silent", "--show-error", "--location"));
        command.addAll(List.of("--cacert", caCertificate.toString(), "--cookie", cookies.toString()));
        command.addAll(List.of("--cookie-jar", cookies.toString(), "https://localhost:" + port + "/" + path));
        command.addAll(List.of(options));
        return Shell.run(command);
    }

    /** Ends it as Ctrl-C does. */
    @Override
    public void close() {
        process.destroy();
        assertThat(process.onExit().orTimeout(2, TimeUnit.MINUTES).join().exitValue())
                .isZero();
    }
}
