package org.corelink.cluster.health;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.corelink.auth.access.TokenFile;
import org.corelink.node.gpu.FakeNode;
import org.corelink.node.gpu.nvml.FakeNvml;
import org.corelink.server.Shell;
import org.corelink.testing.Sandbox;

/** The files of a made-up host with a driver, {@code /proc}, {@code /sys} and a clock that tests change. It has rebooted after a crash. */
final class FaultyHost {
    static final int GPUS = 16;
    static final String TOKEN = "a".repeat(32);

    private static final String LIBRARY = "libnvidia-ml.so.";
    private static final String VERSION = "550.54.15";

    /** The clock of the console is ahead, so that its certificate of two days expires soon. */
    private static final Duration AHEAD = Duration.ofHours(45);

    /** The console sees all processes of the machine. Those of real GPUs and of other test runs must not have this device of GPU 1 open. */
    private static final long DEVICE = 1_000 + Sandbox.id() % 9_000;

    /** Beyond Linux's limit. If the real process on GPU 1 had a PID that the driver lists, it wouldn't be unlisted. */
    private static final int UNUSED_PID = 5_000_000;

    private final Path folder;
    private final FakeNvml driver;

    FaultyHost(Path folder) throws IOException {
        this.folder = folder;
        driver = FakeNvml.in(folder.resolve("nvml"));
        work();
        installDriver(VERSION);
        copy("host");
        copy("hang.c");
        write("uptime", "95.10 300.00\n");
        write("run/reboot-required", "*** System restart required ***\n");
        write("pstore/dmesg-efi_pstore-1", "<0>[ 86400.1] Kernel panic - not syncing: Fatal exception\n");
        write("driver/nvidia/gpus/0000:18:00.0/information", "Device Minor: \t " + DEVICE + "\n");
        write("module/nvidia/version", VERSION + "\n");
        connect("200 Gb/sec (4X HDR)");
        Files.createDirectory(
                folder.resolve("data"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        long before = Instant.now().getEpochSecond() - 300;
        writePrivate("data/boot", "00000000-0000-0000-0000-000000000000 " + before + " running SHUTDOWN\n");
        writePrivate("data/alerts", "on held\n");
        writePrivate("data/" + TokenFile.NAME, TOKEN + " operator refresh\n");
    }

    private Path write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private void writePrivate(String name, String text) throws IOException {
        Files.setPosixFilePermissions(write(name, text), PosixFilePermissions.fromString("rw-------"));
    }

    private Path copy(String name) throws IOException {
        try (InputStream in = FaultyHost.class.getResourceAsStream("/fake/" + name)) {
            return Files.write(folder.resolve(name), Objects.requireNonNull(in).readAllBytes());
        }
    }

    /** Runs a command on this host. */
    List<String> prefix() {
        return List.of(
                "unshare",
                "--mount",
                "--propagation",
                "private",
                "bash",
                folder.resolve("host").toString(),
                folder.toString());
    }

    /** Settings of a console that runs there. */
    Map<String, String> settings() throws IOException {
        Path clock = folder.resolve("wall-clock.so");
        Shell.run(
                "gcc",
                "-shared",
                "-fPIC",
                "-o",
                clock.toString(),
                copy("wall-clock.c").toString());
        setClock(Duration.ZERO);
        return Map.of(
                "LD_LIBRARY_PATH",
                driver.library().getParent().toString(),
                "LD_PRELOAD",
                clock.toString(),
                "WALL_CLOCK",
                folder.resolve("clock").toString());
    }

    /** Sets the clock of the console forward by this time since its start. */
    void setClock(Duration forward) throws IOException {
        ByteBuffer seconds = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.nativeOrder());
        seconds.putLong(AHEAD.plus(forward).toSeconds());
        // Written in place: the console has it mapped.
        Files.write(folder.resolve("clock"), seconds.array(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    /** The rate of its InfiniBand port. */
    void connect(String rate) throws IOException {
        String port = "class/infiniband/mlx5_0/ports/1/";
        write(port + "state", "4: ACTIVE\n");
        write(port + "link_layer", "InfiniBand\n");
        write(port + "rate", rate + "\n");
    }

    /** Replaces the library of the driver, as a package does. */
    void installDriver(String version) throws IOException {
        Path library = driver.library();
        Path before = library.toRealPath();
        Path next = Files.copy(before, library.resolveSibling(LIBRARY + version));
        Files.delete(before);
        Files.deleteIfExists(library);
        Files.createSymbolicLink(library, next);
    }

    /** All GPUs work. A program that the driver does not list uses GPU 1. */
    void work() throws IOException {
        driver.show(working());
    }

    private static FakeNode working() {
        FakeNode node = FakeNode.dataCentre(GPUS);
        IntStream.range(0, GPUS).forEach(gpu -> node.set(gpu, "process.0", (UNUSED_PID + gpu) + " C 2147483648"));
        return node.set("session", 1)
                .set(1, "processes", 0)
                .remove(1, "process.0")
                .set(1, "util.gpu", 0);
    }

    /** Each GPU has another problem, and GPU 15 is missing. */
    void fail() throws IOException {
        driver.show(working()
                .set("session", 2)
                .set("count", GPUS - 1)
                .setAll(0, "!15")
                .set(2, "recovery", 1)
                .set(3, "remapped.failed", 1)
                .set(4, "xid", 79)
                .setAll(5, "!16")
                .set(6, "recovery", 2)
                .set(7, "recovery", 3)
                .set(8, "throttle", 0x40)
                .set(9, "temperature", 91)
                .set(10, "throttle", 0x80)
                .set(11, "ecc.volatile.uncorrected", 2)
                .set(12, "xid", 31)
                .set(13, "remapped.pending", 1)
                .set(14, "util.gpu", 0));
    }

    /** No GPU answers. */
    void failCompletely() throws IOException {
        FakeNode node = working();
        IntStream.range(0, GPUS).forEach(gpu -> node.setAll(gpu, "!15"));
        driver.show(node);
    }
}
