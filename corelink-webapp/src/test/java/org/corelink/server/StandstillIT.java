package org.corelink.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.corelink.node.gpu.FakeNode;
import org.corelink.node.owner.FileServer;
import org.corelink.node.syscall.HungFolder;
import org.corelink.node.syscall.TestTerminal;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;

/** The console answers requests while a terminal, a file server or a client blocks. */
@NeedsRoot
class StandstillIT extends Endurance {
    private static final String NODE = "console-under-test";
    private static final int CLIENTS = 4;
    private static final int PAGES = 50;

    /** Without a pause, the user's pages would take the CPU from the invented requests. */
    private static final Duration BETWEEN_PAGES = Duration.ofMillis(200);

    /** With a word in place of {@code %s} that no request had before. */
    private static final List<String> INVENTED = List.of(
            "jakarta.faces.resource/faces.js.xhtml?ln=jakarta.faces&con=%s",
            "%s.xhtml",
            "%s?from=%s",
            "sign-in.xhtml?from=/%s",
            "cluster.xhtml?loc=%s&q=%s",
            "api/v1/nodes/%s",
            "assets/%s.js");

    @Test
    void inventedRequestsKeepNobodyWaiting() throws Exception {
        requireServiceBeside(400);
    }

    @Test
    void manyInventedRequestsLeaveNothingBehind() throws Exception {
        requireServiceBeside(Integer.getInteger("corelink.invented.requests", 20_000));
    }

    private void requireServiceBeside(int requests) throws Exception {
        start();
        try (ConsoleClient user = signedIn();
                ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
            send(0, INVENTED.size());
            Holdings before = Holdings.of(server);
            List<Future<?>> clients = new ArrayList<>();
            for (int i = 1; i <= CLIENTS; i++) {
                int client = i;
                clients.add(threads.submit(() -> send(client, requests / CLIENTS)));
            }
            measure(requests + " invented requests", user, () -> {
                LockSupport.parkNanos(BETWEEN_PAGES.toNanos());
                return !clients.stream().allMatch(Future::isDone);
            });
            for (Future<?> client : clients) {
                client.get();
            }
            awaitBaseLine(before);
        }
        requireNothingUnexpected();
    }

    /** Without cookies, so that each request is that of a stranger. */
    private Void send(int client, int requests) throws Exception {
        try (HttpClient http =
                HttpClient.newBuilder().sslContext(ConsoleClient.trusting()).build()) {
            for (int i = 0; i < requests; i++) {
                String path = INVENTED.get(i % INVENTED.size()).replace("%s", "w" + client + "-" + i);
                URI address = URI.create("https://localhost:" + server.port() + "/" + path);
                assertThat(http.send(HttpRequest.newBuilder(address).build(), BodyHandlers.discarding())
                                .statusCode())
                        .as(path)
                        .isLessThan(500);
            }
        }
        return null;
    }

    /** The console writes to terminals two minutes after its start. */
    @Test
    void stoppedTerminalKeepsNobodyWaiting() throws Exception {
        try (TestAccount other = TestAccount.create("corelink-still");
                TestTerminal stopped = TestTerminal.open();
                TestTerminal running = TestTerminal.open()) {
            give(stopped, account);
            give(running, other);
            stopped.stop();
            int searches = Math.min(NODE.length(), 2 * Runtime.getRuntime().availableProcessors());
            StringBuilder bells = new StringBuilder();
            for (TestAccount user : List.of(account, other)) {
                for (int i = 0; i < searches; i++) {
                    String search = NODE.substring(0, NODE.length() - i);
                    bells.append(Instant.now().getEpochSecond() + "\t" + user.name() + "\t" + search + "\n");
                }
            }
            Files.createDirectories(data());
            Files.writeString(data().resolve("bells"), bells);
            start();
            for (String text = ""; !text.contains("Your search has a match"); ) {
                text += running.read();
            }
            try (ConsoleClient user = signedIn()) {
                measure("a stopped terminal", user);
            }
        }
    }

    private static void give(TestTerminal terminal, TestAccount user) throws Exception {
        Shell.run("chown", user.name(), terminal.device().toString());
        Files.setPosixFilePermissions(terminal.device(), PosixFilePermissions.fromString("rw--w----"));
    }

    @Test
    void folderOfAContainerThatHangsKeepsNobodyWaiting() throws Exception {
        assertThat(HungFolder.isPossible()).as("FUSE is available").isTrue();
        Path mounted = Files.createDirectory(folder.resolve("mounted"));
        ScriptedNvidiaSmi nvidiaSmi = ScriptedNvidiaSmi.in(folder);
        FakeNode node = FakeNode.dataCentre(1);
        List<Process> containers = new ArrayList<>();
        try (HungFolder hung = HungFolder.on(mounted)) {
            Path calls = folder.resolve("calls-of-docker");
            Path docker = Files.writeString(
                    nvidiaSmi.directory().resolve("docker"),
                    "#!/bin/sh\necho call >>" + calls + "\nprintf '\\nimage\\n2026-12-22T00:00:00Z\\n\\n\\n"
                            + hung.home() + "\\n'\n");
            Files.setPosixFilePermissions(docker, PosixFilePermissions.fromString("rwxr-xr-x"));
            int count = 2 * Runtime.getRuntime().availableProcessors();
            for (int i = 0; i < count; i++) {
                Process container = new ProcessBuilder("sleep", "600").start();
                containers.add(container);
                Path group = Files.writeString(
                        folder.resolve("cgroup" + i), "0::/docker/" + "%012x".formatted(i + 1) + "0".repeat(52) + "\n");
                Shell.run("mount", "--bind", group.toString(), "/proc/" + container.pid() + "/cgroup");
                node.set(0, "process." + i, container.pid() + " C 2147483648");
            }
            nvidiaSmi.set("machine", node.toTables());
            start();
            eventually(() -> assertThat(Files.readAllLines(calls)).hasSizeGreaterThanOrEqualTo(count));
            try (ConsoleClient user = signedIn()) {
                measure("a container whose folder hangs", user);
            }
        } finally {
            for (Process container : containers) {
                Shell.run("umount", "/proc/" + container.pid() + "/cgroup");
                container.destroyForcibly().waitFor();
            }
        }
    }

    @Test
    void dataFolderThatHangsKeepsNobodyWaiting() throws Exception {
        assertThat(HungFolder.isPossible()).as("FUSE is available").isTrue();
        Files.createDirectories(data());
        try (FileServer disk = FileServer.of(Files.createDirectory(folder.resolve("disk")), data())) {
            start();
            settlePort();
            try (ConsoleClient user = signedIn();
                    ConsoleClient other = client()) {
                disk.stop();
                measure("a data folder that hangs", user);
                assertThat(user.get("usage.xhtml").body()).contains("Disk not responding");
                other.signIn(account.name(), account.password());
                assertThat(isIn(other)).isTrue();
                disk.goOn();
                eventually(
                        () -> assertThat(user.get("usage.xhtml").statusCode()).isEqualTo(200));
                assertThat(Files.readAllLines(data().resolve("audit.log")))
                        .filteredOn(line -> line.contains(" sign-in "))
                        .hasSize(2);
                server.close();
                start();
                assertThat(isIn(other)).as("its session was stored later").isTrue();
            }
        }
    }

    private void measure(String phase, ConsoleClient user) throws Exception {
        int[] left = {PAGES};
        measure(phase, user, () -> --left[0] > 0);
    }

    /** Opens a page again and again, and prints how long it took. */
    private static void measure(String phase, ConsoleClient user, BooleanSupplier goesOn) throws Exception {
        List<Long> times = new ArrayList<>();
        do {
            long begin = System.nanoTime();
            assertThat(user.get("cluster.xhtml").statusCode()).isEqualTo(200);
            times.add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin));
        } while (goesOn.getAsBoolean());
        Collections.sort(times);
        System.out.printf(
                "%d pages beside %s: median %d ms, slowest %d ms%n",
                times.size(), phase, times.get(times.size() / 2), times.getLast());
    }
}
