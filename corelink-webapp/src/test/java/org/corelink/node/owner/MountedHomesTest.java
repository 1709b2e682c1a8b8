package org.corelink.node.owner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.node.linux.Mount;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MountedHomesTest {
    private static final String PASSWD = """
        root:x:0:0::/root:/bin/bash
        nobody:x:65534:65534::/:/usr/sbin/nologin
        an:x:1000:1000::/home/an:/bin/bash
        anna:x:1001:1001::/home/anna/:/bin/bash
        ben:x:1002:1002::/srv/lab users/ben:/bin/bash
        """;

    /** /home is a Btrfs subvolume, and /srv a disk of its own. */
    private static final String HOST = """
        20 1 0:30 /@ / rw,relatime shared:1 - btrfs /dev/sda2 rw
        21 20 0:30 /@home /home rw,relatime shared:2 - btrfs /dev/sda2 rw
        22 20 8:17 /lab\\040users /mnt/again rw,relatime shared:3 - ext4 /dev/sdb1 rw
        23 20 8:17 / /srv rw,relatime shared:3 - ext4 /dev/sdb1 rw
        """;

    @ParameterizedTest
    @CsvSource({
        "0:30 /@home/anna/thesis /work rw, anna",
        "0:30 /@home/anna /work rw;0:30 /@home/anna/data /data rw, anna",
        "8:17 /lab\\040users/ben/x /work rw, ben",
        "0:30 /@home/anna/thesis /work rw;0:30 /@home/an/data /data ro, anna",
        "0:30 /@home/anna/thesis /work rw;0:30 /@home/an/data /data rw,",
        "0:30 /@home /home rw,",
        "0:30 /@/root/x /work rw,",
        "0:30 /@/var/lib/docker/volumes/v/_data /home/anna rw,",
        "0:99 /home/anna /work rw,"
    })
    void onePersonWithWritableMountsIsTheOwner(String mounts, String owner) {
        String container = Stream.of(mounts.split(";", -1))
                .map(mount -> "90 80 " + mount + ",relatime - btrfs /dev/sda2 rw\n")
                .collect(Collectors.joining());
        assertThat(MountedHomes.owner(Mount.parse(container), Mount.parse(HOST), PASSWD))
                .isEqualTo(Optional.ofNullable(owner));
    }
}
