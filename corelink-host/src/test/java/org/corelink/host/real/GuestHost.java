package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;
import static org.corelink.testing.Eventually.showingOnFailure;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.host.release.Artifacts;
import org.corelink.host.release.Shell;
import org.corelink.testing.Sandbox;
import org.jspecify.annotations.Nullable;

/**
 * A {@link RealHost} with its own kernel and disk: Debian 12 with Linux 6.1 in an emulated QEMU, with only cgroup v2 and CoreLink as a service. Needs
 * the prerequisite {@code guest}. A JVM can have one at a time.
 */
final class GuestHost implements HostShell, AutoCloseable {
    private static final String ADDRESS = "10.77.0.2";
    private static final List<String> CLEAN =
            List.of("env", "-i", "PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "HOME=/root", "LANG=C.UTF-8");

    /** A login keeps the guest busy for seconds, so the commands of one boot share a connection. */
    private static final String SSH = "ssh -F none -i root/etc/ssh/test-key -o BatchMode=yes -o LogLevel=ERROR"
            + " -o ConnectTimeout=60 -o ServerAliveInterval=10 -o ServerAliveCountMax=18"
            + " -o StrictHostKeyChecking=accept-new -o UserKnownHostsFile=known-hosts"
            + " -o KexAlgorithms=curve25519-sha256 -o ControlMaster=auto -o ControlPersist=yes";

    /** Compiling the system call filters of systemd's own services is slow in an emulator. CoreLink keeps its filters. */
    private static final String NO_FILTERS = """
        [Service]
        SystemCallFilter=
        """;

    /** Process 1 of a PID namespace, so the guest is killed when the standard input closes, even if the JVM crashes. */
    private static final String KERNEL = """
        # Debian's cloud kernel has NVMe and ext4 built in, so it needs no initrd.
        setsid qemu-system-x86_64 -nodefaults -display none -serial stdio -no-reboot -m 2G -cpu Nehalem -kernel root/boot/vmlinuz-* \\
            -append 'root=/dev/nvme0n1 rootwait rw console=ttyS0 quiet mitigations=off no_timer_check net.ifnames=0 cgroup_no_v1=all' \\
            -drive file=disk,format=raw,if=none,id=disk -device nvme,drive=disk,serial=1 -device virtio-rng-pci \\
            -netdev tap,id=lan,ifname=guest0,script=no,downscript=no -device virtio-net-pci,netdev=lan,romfile= </dev/null &
        read -r _
        """;

    private final Path directory;
    private final RealHost host;
    private @Nullable Process kernel;

    /** Installs the guest in a chroot, which is much faster than the guest itself. {@link #powerOn} boots it. */
    GuestHost(Path parent, String name) throws IOException, InterruptedException {
        Sandbox.require();
        directory = Files.createDirectories(parent.resolve(name));
        host = new RealHost(this, directory, ADDRESS);
        outside("mkdir root; tar -C root --numeric-owner -xpf " + quote(Artifacts.GUEST.toString()));
        host.write("/etc/hostname", name + "\n");
        host.write("/etc/hosts", "127.0.0.1 localhost\n127.0.1.1 " + name + "\n");
        host.write("/etc/resolv.conf", "");
        host.write(
                "/etc/systemd/network/lan.network",
                "[Match]\nName=eth0\n[Network]\nLinkLocalAddressing=no\nAddress=" + ADDRESS + "/24\n");
        host.run("systemctl enable systemd-networkd; systemctl mask timers.target getty.target e2scrub_reap; systemctl"
                + " disable munge slurmctld slurmd nfs-server nfs-client.target rpcbind.service rpcbind.socket");
        host.write("/etc/systemd/system/systemd-.service.d/no-filters.conf", NO_FILTERS);
        host.addAccountsAndGpus();
        host.installCoreLink();
        outside("""
            mke2fs -q -t ext4 -d root disk 4G
            ip tuntap add guest0 mode tap
            ip address add 10.77.0.1/24 dev guest0
            ip link set guest0 up
            """);
    }

    RealHost host() {
        return host;
    }

    @Override
    public List<String> command(String... command) {
        String words = Stream.concat(CLEAN.stream(), Stream.of(command))
                .map(GuestHost::quote)
                .collect(Collectors.joining(" "));
        String enter = kernel == null
                ? "unshare --net --pid --fork --mount-proc=root/proc chroot root sh -c"
                : SSH + " -o ControlPath=control-" + kernel.pid() + " root@" + ADDRESS;
        return List.of(
                "env",
                "--chdir=" + directory,
                "sh",
                "-c",
                "exec " + enter + " \"$0\"",
                kernel == null ? "/sbin/ip link set lo up; exec " + words : words);
    }

    /** Returns when CoreLink is ready. */
    void powerOn() throws IOException {
        kernel = new ProcessBuilder("unshare", "--pid", "--fork", "--kill-child", "--mount-proc", "bash", "-c", KERNEL)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("console").toFile())
                .start();
        showingOnFailure(() -> "The guest did not become ready. Its console:\n" + console(), () -> {
            await(
                    Duration.ofMinutes(10),
                    () -> outside("curl -sSkf --noproxy '*' -m 30 https://" + ADDRESS + "/readyz"));
            await(() -> host.run("systemctl is-active systemd-user-sessions"));
        });
    }

    /** The guest loses whatever it hasn't written to its disk. */
    void cutPower() throws IOException {
        Process running = Objects.requireNonNull(kernel, "the guest was never powered on");
        running.getOutputStream().close();
        running.onExit().join();
    }

    /** Shuts down cleanly. QEMU exits instead of restarting, and is started anew. */
    void reboot() throws IOException {
        host.tryAs("root", "systemctl reboot");
        await(Duration.ofMinutes(10), () -> assertThat(console()).contains("reboot: Restarting system"));
        cutPower();
        powerOn();
    }

    private String console() throws IOException {
        return Files.readString(directory.resolve("console"), StandardCharsets.ISO_8859_1);
    }

    private void outside(String script) throws IOException, InterruptedException {
        assertThat(Shell.run(new ProcessBuilder("sh", "-ec", script).directory(directory.toFile())))
                .as("%s", script)
                .endsWith("\n0");
    }

    private static String quote(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }

    @Override
    public void close() throws IOException {
        if (kernel != null) {
            cutPower();
        }
        try {
            outside("ip link delete guest0; rm -rf --one-file-system root");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
