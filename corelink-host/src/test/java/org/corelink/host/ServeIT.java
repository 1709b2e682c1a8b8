package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.corelink.host.release.Shell;
import org.corelink.shared.tls.CaTrust;
import org.corelink.testing.FreePorts;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code corelink --serve} from the assembled image, as a user starts and ends it. */
@NeedsRoot
class ServeIT {
    @TempDir
    private Path data;

    @Test
    void consoleIsServedUnderACertificateOfTheOwnAuthorityAndEndsWithZeroWhenAsked() throws Exception {
        int port = FreePorts.pair();
        Process first = serve(port);
        String welcome = readUntil(first, "Ctrl-C");
        assertThat(welcome).contains("https://localhost:" + port + "/", "CA SHA-256", "(new)");
        assertThat(welcome).doesNotContain("cache");
        assertThat(get(port).statusCode()).isEqualTo(200);
        assertThat(end(first)).isZero();

        Process second = serve(port);
        assertThat(readUntil(second, "Ctrl-C"))
                .contains(fingerprint(welcome))
                .doesNotContain("(new)", "New certificate");
        assertThat(end(second)).isZero();
    }

    /** A cache that the JVM moves has an address below 4 GiB, and the default is 32 GiB. */
    @Test
    void classCacheStaysAtTheRandomAddressOfTheInstallation() throws Exception {
        Process console = serve(FreePorts.pair());
        readUntil(console, "Ctrl-C");
        List<String> maps = Files.readAllLines(Path.of("/proc", Long.toString(console.pid()), "maps"));
        assertThat(end(console)).isZero();

        assertThat(maps)
                .filteredOn(line -> line.endsWith("corelink.aot"))
                .map(line -> Long.parseUnsignedLong(line.substring(0, line.indexOf('-')), 16))
                .isNotEmpty()
                .allMatch(address -> address >= 64L << 30);
    }

    /** As after an installation, which makes the class cache in a folder that is moved or deleted. */
    @Test
    void applicationRunsWhereTheFolderOfItsClassCacheIsGone() throws Exception {
        Path moved = data.resolve("moved");
        assertThat(Shell.run("cp", "-a", AssembledImage.FOLDER.toString(), moved.toString()))
                .isEqualTo("\n0");
        int port = FreePorts.pair();
        List<String> command = new ArrayList<>(List.of(
                "unshare",
                "--mount",
                "sh",
                "-c",
                "mount -t tmpfs none \"$0\" && exec \"$@\"",
                AssembledImage.FOLDER.toString()));
        command.addAll(AssembledImage.serve(moved, port));
        command.addAll(List.of("--data", data.resolve("state").toString()));
        Process server = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (AdministratorAccount _ = AdministratorAccount.create()) {
            assertThat(readUntil(server, "Ctrl-C")).doesNotContain("cache");
            assertThat(Shell.run(
                            "curl",
                            "--silent",
                            "--show-error",
                            "--cacert",
                            data.resolve("state/ca/ca.crt").toString(),
                            "--user",
                            AdministratorAccount.NAME + ":" + AdministratorAccount.PASSWORD,
                            "https://localhost:" + port + "/api/v1/cluster"))
                    .contains("\"nodes\":[{")
                    .endsWith("\n0");
        } finally {
            assertThat(end(server)).isZero();
        }
    }

    @Test
    void takenPortIsSaidWithItsOwnerAndExitsWithOne() throws Exception {
        try (ServerSocket taken = new ServerSocket(0)) {
            Process server = serve(taken.getLocalPort());
            String words = readUntil(server, null);
            assertThat(server.waitFor()).isEqualTo(1);
            assertThat(words)
                    .contains("Port " + taken.getLocalPort() + " is in use by process "
                            + ProcessHandle.current().pid())
                    .contains("--port");
        }
    }

    @Test
    void ordinaryUserIsToldWhatToDoAboutPort443() throws Exception {
        Path image = AssembledImage.copyForEverybody(data);
        List<String> command = new ArrayList<>(List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
        command.addAll(AssembledImage.command(image, "--serve", "--data", "/nowhere"));
        Process server = new ProcessBuilder(command).redirectErrorStream(true).start();
        String words = readUntil(server, null);
        assertThat(words).contains("443", "sudo", "--port 8443");
        assertThat(server.waitFor()).isEqualTo(3);
    }

    @Test
    void cacheOfClassesThatDoesNotFitIsSaidInOneLineAndTheConsoleStarts() throws Exception {
        Path image = AssembledImage.copyForEverybody(data);
        assertThat(Shell.run("sh", "-c", "touch \"$0\"/lib/*.jar", image.toString()))
                .isEqualTo("\n0");
        Process server = serve(image, FreePorts.pair());
        assertThat(readUntil(server, "Ctrl-C").lines().filter(line -> line.contains("cache")))
                .singleElement()
                .asString()
                .contains("doesn't match", "rebuild CoreLink");
        assertThat(end(server)).isZero();
    }

    private Process serve(int port) throws IOException {
        return serve(AssembledImage.FOLDER, port);
    }

    private Process serve(Path image, int port) throws IOException {
        List<String> command = AssembledImage.serve(image, port);
        command.addAll(List.of("--data", data.resolve("state").toString()));
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }

    /** What it prints up to the line that holds {@code last}; up to its end if that is null. */
    private static String readUntil(Process process, @org.jspecify.annotations.Nullable String last)
            throws IOException {
        StringBuilder text = new StringBuilder();
        BufferedReader reader = process.inputReader();
        String line = reader.readLine();
        while (line != null) {
            text.append(line).append('\n');
            if (last != null && line.contains(last)) {
                return text.toString();
            }
            line = reader.readLine();
        }
        assertThat(last).as("ended early:\n%s", text).isNull();
        return text.toString();
    }

    private static String fingerprint(String welcome) {
        return welcome.lines()
                .filter(line -> line.startsWith("CA SHA-256"))
                .findFirst()
                .orElseThrow();
    }

    private static int end(Process server) throws InterruptedException {
        server.destroy();
        return server.waitFor();
    }

    /** Trusts nothing but the CA that the server made. */
    private HttpResponse<String> get(int port) throws Exception {
        try (HttpClient client = HttpClient.newBuilder()
                .sslContext(CaTrust.in(data.resolve("state/ca/ca.crt")))
                .build()) {
            return client.send(
                    HttpRequest.newBuilder(URI.create("https://localhost:" + port + "/"))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }
}
