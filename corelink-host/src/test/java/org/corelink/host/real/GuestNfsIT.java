package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.corelink.host.release.DocumentedCommands;
import org.corelink.testing.NeedsRoot;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A home on real NFS with root_squash and Ubuntu's mode 750. The guest is its own file server. */
@NeedsRoot
@Prerequisites("guest")
@Timeout(value = 40, unit = TimeUnit.MINUTES)
class GuestNfsIT {
    private static final String MOUNT = """
        loginctl enable-linger root
        mv /home /srv/homes; mkdir /home; chmod 750 /srv/homes/*
        echo '/srv/homes 127.0.0.1(rw,root_squash,no_subtree_check,fsid=0)' >/etc/exports
        printf '[nfsd]\\ngrace-time=10\\nlease-time=10\\n' >>/etc/nfs.conf
        systemctl start nfs-server
        mount -t nfs4 127.0.0.1:/ /home
        echo 'admin ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/test
        """;

    @Test
    void manualsStepsWorkAndMessagesNameThePermission(@TempDir Path directory) throws Exception {
        try (GuestHost guest = new GuestHost(directory, "ws1")) {
            RealHost host = guest.host();
            guest.powerOn();
            host.run(MOUNT);
            assertThat(host.tryAs("root", "ls /home/admin").output()).contains("Permission denied");

            String id = host.runAs("admin", "corelink run -d -- echo trained");
            assertThat(host.runAs("admin", "corelink wait " + id + "; corelink logs --tail 1 " + id))
                    .endsWith("\ntrained");
            for (String command : List.of("logs " + id, "backup copy.tar.gz", "serve --port 8443")) {
                assertThat(host.tryAs("admin", "sudo corelink " + command).output())
                        .as(command)
                        .contains("Permission denied", "root_squash");
            }
            runSnapshot(host);
            shareSlurmsKey(host);
            reinstallFromTheHome(host);
        }
    }

    private static void runSnapshot(RealHost host) throws IOException {
        host.runAs("anna", SnapshotStory.CREATE_PROJECT);
        assertThat(host.runAs("anna", """
            cd project; ids=$(corelink run -d --node any --snapshot --param seed=1..5 sh train.sh {seed} 2>/dev/null)
            echo version=edited >model.sh; touch outputs/go
            corelink wait $ids >/dev/null; corelink logs --tail 1 $ids
            """).lines()).hasSize(5).allMatch(row -> row.endsWith("old code, data of ws1"));
        assertThat(host.runAs("anna", SnapshotStory.CRASH_AND_RESUME)).isEqualTo(SnapshotStory.resumedOn(host));
    }

    private static void shareSlurmsKey(RealHost host) throws IOException {
        String describe = "cd /etc/munge; cksum munge.key; stat -c '%U %a' munge.key";
        String key = host.run(describe);
        host.runAs(
                "admin",
                "mkdir slurm; touch slurm/{slurm,gres}.conf; "
                        + DocumentedCommands.under("slurm.md", "## Share the key")
                                .getFirst());
        assertThat(host.runAs("admin", "stat -c %a slurm/munge.key")).isEqualTo("600");
        host.run(": >/etc/munge/munge.key");
        host.runAs(
                "admin",
                String.join(
                        "\n",
                        DocumentedCommands.under("slurm.md", "## Start Slurm").subList(0, 2)));
        assertThat(host.run(describe)).isEqualTo(key);
        assertThat(host.run("stat -c '%U %a' /etc/slurm/{slurm,gres}.conf")).isEqualTo("root 644\nroot 644");
    }

    /** The node's data goes through a backup in the home and through {@code ~/.corelink}, from where a new installation takes it. */
    private static void reinstallFromTheHome(RealHost host) throws IOException {
        String readKey = "cksum /var/lib/corelink/ca/ca.key";
        String key = host.run(readKey);
        List<String> backup = DocumentedCommands.under("upgrade.md", "## Backup and restore");
        host.runAs("admin", String.join("\n", backup.subList(0, 2)));
        host.run("systemctl stop corelink; rm -r /var/lib/corelink");
        host.runAs("admin", backup.getLast());
        assertThat(host.run(readKey)).isEqualTo(key);

        host.runAs("admin", "corelink restore corelink-backup.tar.gz --data ~/.corelink");
        host.run("mkdir -p /usr/local/share/ca-certificates");
        host.runAs("admin", "corelink get-ca >steps; grep -oE 'sudo (tee|chmod) .*' steps >commands; . ./commands");
        assertThat(host.runAs("ben", "cat /usr/local/share/ca-certificates/corelink.crt"))
                .contains("BEGIN CERTIFICATE");
        host.run("dpkg --purge corelink; rm -r /var/lib/corelink");
        host.write("/srv/homes/admin/corelink.deb", Files.readAllBytes(DebianPackage.file()));
        assertThat(host.runAs(
                        "admin",
                        DocumentedCommands.from("install.md", "sudo tee").replace("target/", "")))
                .contains("continues with a copy of /home/admin/.corelink");
        assertThat(host.run(readKey)).isEqualTo(key);
    }
}
