package org.corelink.node.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.corelink.node.linux.Mount;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MountWatchTest {
    private static final String ROOT = "25 1 259:2 / / rw - ext4 /dev/nvme0n1p2 rw\n";
    private static final String DATA = "28 25 8:16 / /data rw - ext4 /dev/sdb ";

    @TempDir
    Path root;

    private void write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private MountFaults read(MountWatch watch, String mounts) throws IOException {
        write("proc/self/mountinfo", ROOT + mounts);
        return watch.read();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        UUID=1 /data ext4 defaults 0 2                  | /data
        LABEL=a /data\\040sets/ xfs nofail              | /data sets
        nas:/home /home nfs4 _netdev 0 0                | /home
        UUID=1 /data ext4 noauto                        |
        nas:/a /a nfs x-systemd.automount               |
        /dev/xvdb /mnt auto nofail,comment=cloudconfig  |
        UUID=1 /media/backup ext4 nofail                |
        UUID=1 none swap sw 0 0                         |
        LABEL=UEFI /boot/efi vfat umask=0077            |
        '# UUID=1 /data ext4 defaults'                  |
        """)
    void whatFstabRequiresMustBeMounted(String line, @Nullable String missing) throws IOException {
        write("etc/fstab", line + "\n");
        assertThat(read(new MountWatch(root), "").missing())
                .isEqualTo(Stream.ofNullable(missing).toList());
    }

    @Test
    void aMountPointCanBeASymbolicLink() throws IOException {
        Files.createSymbolicLink(root.resolve("scratch"), Files.createDirectory(root.resolve("data")));
        write("etc/fstab", "/dev/sdb /scratch ext4 defaults\n");
        assertThat(read(new MountWatch(root), DATA + "rw\n")).isEqualTo(MountFaults.NONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ro", "rw,emergency_ro"})
    void aDiskThatTurnsReadOnlyIsReportedUntilItIsWritable(String options) throws IOException {
        MountWatch watch = new MountWatch(root);
        assertThat(read(watch, DATA + "rw\n").readOnly()).isEmpty();
        assertThat(read(watch, DATA + options + "\n").readOnly()).containsExactly("/data");
        assertThat(read(watch, DATA + options + "\n").readOnly()).containsExactly("/data");
        assertThat(read(watch, DATA + "rw\n").readOnly()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"/dev/sdb /data ext4 defaults, 1", "/dev/sdb /data ext4 ro, 0", "'', 0"})
    void atStartupOnlyFstabTellsThatADiskShouldBeWritable(String line, int faults) throws IOException {
        write("etc/fstab", line + "\n");
        assertThat(read(new MountWatch(root), DATA + "ro\n").readOnly()).hasSize(faults);
    }

    @ParameterizedTest
    @CsvSource({"pci0/ata1, true, 1", "pci0/ata1, false, 0", "pci0/usb2, true, 0"})
    void onlyABuiltInDiskWhoseDeviceIsGoneIsMissing(String bus, boolean isGone, int faults) throws IOException {
        write("sys/devices/" + bus + "/sdb/removable", "0\n");
        Path link = Files.createSymbolicLink(
                Files.createDirectories(root.resolve("sys/dev/block")).resolve("8:16"),
                root.resolve("sys/devices/" + bus + "/sdb"));
        MountWatch watch = new MountWatch(root);
        assertThat(read(watch, DATA + "rw\n")).isEqualTo(MountFaults.NONE);
        if (isGone) {
            Files.delete(link);
        }
        assertThat(read(watch, "").missing()).hasSize(faults);
    }

    @Test
    void aDiskUnderMediaCountsIfFstabListsIt() throws IOException {
        write("proc/self/mountinfo", DATA.replace("/data", "/media/data") + "rw\n");
        assertThat(FileSystems.read(root).disks()).isEmpty();
        write("etc/fstab", "/dev/sdb /media/data ext4 defaults\n");
        assertThat(FileSystems.read(root).disks()).extracting(Mount::point).containsExactly("/media/data");
    }
}
