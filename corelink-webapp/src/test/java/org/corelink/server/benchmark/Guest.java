package org.corelink.server.benchmark;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.corelink.node.gpu.FakeNode;
import org.corelink.node.gpu.nvml.FakeNvml;
import org.corelink.testing.FreePorts;

/** A running program whose cost for its host is measured: a console, or another program to compare with. */
final class Guest implements AutoCloseable {
    private static final int GPUS = 8;

    private final String name;
    private final Process process;
    private final Path log;
    private final FakeNvml driver;
    private final int port = FreePorts.pair();
    private final int gossipPort = FreePorts.pair();

    private Guest(String name, Path program, boolean isConsole, Path parent) throws IOException {
        this.name = name;
        Path folder = Files.createTempDirectory(parent, "guest");
        log = folder.resolve("log");
        ProcessBuilder builder = new ProcessBuilder(program.toString())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        if (isConsole) {
            builder.command().addAll(List.of("org.corelink.host.HostMain", "--serve", "--interface", "lo"));
            builder.command()
                    .addAll(List.of("--port", Integer.toString(port), "--gossip-port", Integer.toString(gossipPort)));
            builder.command().addAll(List.of("--data", folder.resolve("data").toString()));
        }
        driver = FakeNvml.in(folder.resolve("driver")).show(FakeNode.dataCentre(GPUS));
        builder.environment()
                .put("LD_LIBRARY_PATH", driver.library().getParent().toString());
        process = builder.start();
    }

    /** Starts the console of an installed application, with a simulated driver. */
    static Guest console(String name, Path application, Path folder) throws IOException {
        return new Guest(name, application.resolve("lib/launch"), true, folder);
    }

    /** Starts a program that stays in the foreground. */
    static Guest peer(Path program, Path folder) throws IOException {
        return new Guest(program.getFileName().toString(), program, false, folder);
    }

    /** Its column in the table. */
    String name() {
        return name;
    }

    URI address() {
        return URI.create("https://localhost:" + port + "/");
    }

    int gossipPort() {
        return gossipPort;
    }

    /** Changes the temperature that its driver reports for the first GPU. */
    void setCelsius(int celsius) throws IOException {
        driver.show(FakeNode.dataCentre(GPUS).set(0, "temperature", celsius));
    }

    void requireAlive() throws IOException {
        if (!process.isAlive()) {
            throw new IOException(name + " has ended:\n" + Files.readString(log));
        }
    }

    /** Its first process. */
    ProcStat main() throws IOException {
        requireAlive();
        return new ProcStat(process.pid());
    }

    /** The processes that it has started. */
    List<ProcStat> helpers() {
        return process.descendants().map(child -> new ProcStat(child.pid())).toList();
    }

    @Override
    public void close() throws IOException {
        try {
            if (process.isAlive()) {
                process.destroy();
                process.waitFor();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
