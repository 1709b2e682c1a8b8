package org.corelink.node.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.corelink.node.linux.Mount;
import org.corelink.node.machine.MachineReading.Disk;
import org.corelink.node.machine.MachineReading.HangingMount;
import org.corelink.node.machine.MachineReading.Port;
import org.corelink.testing.SpecialFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostMachineTest {
    private static final String MOUNTS = """
        21 25 0:20 / /proc rw,nosuid shared:12 - proc proc rw
        25 1 259:2 / / rw,relatime shared:1 - ext4 /dev/nvme0n1p2 rw
        26 25 259:2 /srv /var/lib/docker/bind rw,relatime shared:1 - ext4 /dev/nvme0n1p2 rw
        27 25 7:3 / /snap/core20/1 ro,nodev - squashfs /dev/loop3 ro
        28 25 8:17 / /data\\040sets rw shared:4 master:2 - xfs /dev/sdb1 rw,noquota
        29 25 8:33 / /media/anna/STICK rw - vfat /dev/sdc1 rw
        30 25 11:0 / /media ro - iso9660 /dev/sr0 ro
        31 25 0:41 / /tank rw - zfs tank/home rw,xattr
        32 25 0:42 / /home rw - nfs4 nas:/export/home rw,hard
        33 25 0:22 / /run rw - tmpfs tmpfs rw
        """;

    @TempDir
    Path folder;

    private long nanos;

    @Test
    void localDisksAreListedOnceAndImagesAreNot() {
        assertThat(new FileSystems(folder, Mount.parse(MOUNTS), List.of()).disks())
                .extracting(Mount::point)
                .containsExactly("/", "/data sets", "/tank");
    }

    @Test
    void sharedMemoryIsTheLastDiskUnlikeOtherMemoryFileSystems() throws IOException {
        write("proc/self/mountinfo", """
            25 1 259:2 / / rw - ext4 /dev/sda2 rw
            26 25 0:22 / /dev/shm rw - tmpfs tmpfs rw
            27 26 0:23 / /dev/shm ro - tmpfs shm rw
            28 25 0:24 / /tmp rw - tmpfs tmpfs rw
            29 25 8:17 / /usr rw - xfs /dev/sdb1 rw
            """);

        assertThat(new Mounts(folder).disks())
                .extracting(MachineReading.Disk::mount)
                .containsExactly("/", "/usr", "/dev/shm");
    }

    /** The mounts as a service with {@code ProtectSystem=strict} sees them. */
    @Test
    void disksAreListedInsideTheSandboxOfTheService() {
        String mounts = """
            90 60 8:2 / / ro,relatime master:1 - ext4 /dev/sda2 rw,errors=remount-ro
            91 90 8:2 /var/lib/corelink /var/lib/corelink rw,relatime master:1 - ext4 /dev/sda2 rw
            92 90 8:2 /tmp/systemd-private-1/tmp /tmp rw,relatime master:1 - ext4 /dev/sda2 rw
            93 90 0:35 /@home /home ro master:3 - btrfs /dev/sdb1 rw,subvolid=257,subvol=/@home
            94 90 8:33 / /archive ro master:4 - xfs /dev/sdc1 ro
            95 90 8:49 /etc /host/etc ro - ext4 /dev/sdd1 rw
            damaged - line
            """;
        assertThat(new FileSystems(folder, Mount.parse(mounts), List.of()).disks())
                .extracting(Mount::point)
                .containsExactly("/", "/home");
    }

    @Test
    @Timeout(60)
    void networkFileSystemHangsOnlyWhileItsServerDoesNotAnswer() throws Exception {
        write("proc/self/mountinfo", MOUNTS);
        CountDownLatch answer = new CountDownLatch(1);
        CountDownLatch answered = new CountDownLatch(1);
        Mounts mounts = new Mounts(folder, _ -> await(answer, answered), () -> nanos);
        assertThat(mounts.hanging()).isEmpty();
        nanos = Duration.ofSeconds(9).toNanos();
        assertThat(mounts.hanging()).isEmpty();
        nanos = Duration.ofSeconds(60).toNanos();
        assertThat(mounts.hanging()).containsExactly(new HangingMount("/home", "nas:/export/home"));
        answer.countDown();
        answered.await();
        while (!mounts.hanging().isEmpty()) {
            Thread.onSpinWait();
        }
    }

    @Test
    @Timeout(60)
    void networkFileSystemThatOnlyReportsErrorsIsNotResponding() throws Exception {
        write("proc/self/mountinfo", MOUNTS);
        AtomicReference<String> error = new AtomicReference<>();
        Mounts mounts = new Mounts(
                folder,
                _ -> {
                    throw new UncheckedIOException(new FileSystemException("/home", null, error.get()));
                },
                () -> nanos);
        for (String dead : List.of(
                "Transport endpoint is not connected", "Stale file handle", "Input/output error", "Host is down")) {
            error.set(dead);
            eventually(
                    () -> assertThat(mounts.hanging()).containsExactly(new HangingMount("/home", "nas:/export/home")));
            error.set("Permission denied");
            eventually(() -> assertThat(mounts.hanging()).isEmpty());
        }
    }

    private static void await(CountDownLatch answer, CountDownLatch answered) {
        try {
            answer.await();
            answered.countDown();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void freeSpaceChangesInStepsOfHalfAPercent() {
        assertThat(Mounts.inSteps(50_499, 100_000)).isEqualTo(50_000);
        assertThat(Mounts.inSteps(7, 100)).isEqualTo(7);
    }

    private void write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private void infiniBand(String state, String rate, int downs) throws IOException {
        write("infiniband/mlx5_0/ports/1/state", state + "\n");
        write("infiniband/mlx5_0/ports/1/rate", rate + "\n");
        write("infiniband/mlx5_0/ports/1/link_layer", "InfiniBand\n");
        write("infiniband/mlx5_0/ports/1/counters/link_downed", downs + "\n");
    }

    private void ethernet(String name, String flags, String speed) throws IOException {
        write("net/" + name + "/device/uevent", "DRIVER=mlx5_core\n");
        write("net/" + name + "/flags", flags + "\n");
        write("net/" + name + "/speed", speed + "\n");
        write("net/" + name + "/carrier_down_count", "1\n");
    }

    @Test
    void portIsComparedWithItsOwnBest() throws IOException {
        Ports ports = new Ports(folder);
        infiniBand("4: ACTIVE", "200 Gb/sec (4X HDR)", 3);
        ethernet("eth0", "0x1003", "10000");
        ethernet("eth1", "0x1003", "-1");
        ethernet("eth2", "0x1003", "4294967295");
        write("net/lo/flags", "0x9\n");
        assertThat(ports.read())
                .as("eth1 and eth2 have no cable")
                .containsExactly(new Port("eth0", 10_000, 10_000, 0), new Port("mlx5_0/1", 200_000, 200_000, 0));
        infiniBand("1: DOWN", "10 Gb/sec (4X SDR)", 5);
        ethernet("eth0", "0x1003", "1000");
        assertThat(ports.read())
                .containsExactly(new Port("eth0", 1_000, 10_000, 0), new Port("mlx5_0/1", 0, 200_000, 2));
        ethernet("eth0", "0x1002", "-1");
        assertThat(ports.read())
                .as("eth0 is switched off")
                .extracting(Port::name)
                .containsExactly("mlx5_0/1");
    }

    @ParameterizedTest
    @CsvSource({"200 Gb/sec (4X HDR), 200000", "2.5 Gb/sec (1X SDR), 2500", "'', 0", "fast, 0"})
    void rateIsInMegabits(String rate, int mbit) {
        assertThat(Ports.mbit(rate)).isEqualTo(mbit);
    }

    @Test
    void restartIsDueWithItsPackages() throws IOException {
        DueRestart restart = new DueRestart(folder);
        assertThat(restart.packages()).isEmpty();
        write("run/reboot-required", "*** System restart required ***\n");
        assertThat(restart.packages()).containsExactly(MachineReading.UNNAMED);
        write("run/reboot-required.pkgs", "linux-image-6.8.0-50\nlibc6\nlinux-image-6.8.0-50\n");
        assertThat(restart.packages()).isEqualTo(List.of("libc6", "linux-image-6.8.0-50"));
    }

    @Test
    void restartIsDueOnSuse() throws IOException {
        write("run/reboot-needed", "");
        assertThat(new DueRestart(folder).packages()).containsExactly(MachineReading.UNNAMED);
    }

    @Test
    void withRpmPackagesFilesThatAreNewerThanTheBootNeedARestart() throws IOException {
        DueRestart restart = new DueRestart(folder);
        write("etc/redhat-release", "Rocky Linux release 9.5\n");
        write("usr/lib64/libc.so.6", "");
        write("usr/lib/modules/5.14.0-503/vmlinuz", "");
        long now = Instant.now().getEpochSecond();
        write("proc/stat", "cpu 1 2\nbtime " + (now + 3_600) + "\n");
        assertThat(restart.packages()).isEmpty();
        write("proc/stat", "cpu 1 2\nbtime " + (now - 3_600) + "\n");
        assertThat(restart.packages()).containsExactly("glibc", "kernel 5.14.0-503");
    }

    @Test
    void suspendIsNoLinkFault() throws IOException {
        Ports ports = new Ports(folder);
        infiniBand("4: ACTIVE", "200 Gb/sec (4X HDR)", 3);
        assertThat(ports.read()).extracting(Port::downs).containsExactly(0L);
        infiniBand("4: ACTIVE", "200 Gb/sec (4X HDR)", 4);
        assertThat(ports.read()).extracting(Port::downs).containsExactly(1L);
        infiniBand("4: ACTIVE", "200 Gb/sec (4X HDR)", 6);
        assertThat(ports.readAfterSleep()).extracting(Port::downs).containsExactly(1L);
        infiniBand("4: ACTIVE", "200 Gb/sec (4X HDR)", 7);
        assertThat(ports.read()).extracting(Port::downs).containsExactly(2L);
    }

    /** A host that is no container, with a logged-in user. */
    private void server() throws IOException {
        write("proc/self/mountinfo", "25 1 8:1 / " + folder + " rw - ext4 /dev/sda1 rw\n");
        ethernet("eth0", "0x1003", "10000");
        Files.move(
                folder.resolve("net"),
                Files.createDirectories(folder.resolve("sys/class")).resolve("net"));
        write("usr/bin/apt-get", "");
        write("run/reboot-required", "");
        SpecialFiles.PIPE.create(folder.resolve("run/reboot-required.pkgs"));
        SpecialFiles.PIPE.create(folder.resolve("run/systemd/sessions/5.ref"));
    }

    private void assertServerIsRead(HostMachine machine) {
        eventually(() -> {
            MachineReading reading = machine.get();
            assertThat(reading.disks()).extracting(Disk::mount).containsExactly(folder.toString());
            assertThat(reading.ports()).extracting(Port::name).containsExactly("eth0");
            assertThat(reading.restart()).containsExactly(MachineReading.UNNAMED);
            assertThat(reading.traits()).contains(HostTrait.APT);
            assertThat(reading.previousBoot()).isNull();
        });
    }

    @Test
    void partThatHangsHidesNoOther() throws IOException {
        server();
        CompletableFuture<PreviousBoot> journal = new CompletableFuture<>();
        assertServerIsRead(new HostMachine(folder, journal::join, Duration.ofMillis(200)));
        journal.complete(PreviousBoot.UNOBSERVED);
    }

    @Test
    void partThatFailsHidesNoOther() throws IOException {
        server();
        CompletableFuture<PreviousBoot> journal = CompletableFuture.failedFuture(new IllegalStateException("a bug"));
        assertServerIsRead(new HostMachine(folder, journal::join, Duration.ofMinutes(1)));
    }

    @Test
    void thisHostIsRead() {
        assertThat(HostMachine.ofThisHost(BootWatch.ofThisHost(folder)).get().disks())
                .allMatch(disk -> disk.totalMiB() >= disk.freeMiB());
    }
}
