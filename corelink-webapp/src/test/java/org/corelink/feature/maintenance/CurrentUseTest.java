package org.corelink.feature.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.corelink.node.exec.ProgramResult;
import org.corelink.node.exec.ProgramRunner;
import org.corelink.testing.SpecialFiles;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class CurrentUseTest {
    private static final Instant START = Instant.parse("2026-12-20T03:00:00Z");
    private static final int PTS_3 = 136 << 8 | 3;
    private static final int PTS_300 = 136 << 8 | 44 | 1 << 20;
    private static final int TTY_1 = 4 << 8 | 1;

    @TempDir
    Path root;

    private FakeHost host;
    private ProgramRunner squeue =
            (command, _) -> new ProgramResult.Ended(command, 127, "", "env: squeue: No such file or directory");

    @BeforeEach
    void createHost() throws Exception {
        host = FakeHost.create(root);
    }

    private String now() throws InterruptedException {
        return FakeHost.text(new CurrentUse(root, squeue).now());
    }

    private String traces() {
        return FakeHost.text(new CurrentUse(root, squeue).since(START));
    }

    @ParameterizedTest
    @CsvSource({
        "user, tty, sshd, true",
        "user, wayland, gdm-password, true",
        "user-early, tty, login, true",
        "user-light, unspecified, xrdp-sesman, true",
        "class-of-the-future, tty, login, true",
        "background, unspecified, sshd, true",
        "greeter, wayland, gdm-launch-environment, false",
        "manager, unspecified, systemd-user, false",
        "manager-early, unspecified, systemd-user, false",
        "background, unspecified, crond, false"
    })
    void everySessionOfAUserIsUse(String sessionClass, String type, String service, boolean isUse) throws Exception {
        host.write(
                "run/systemd/sessions/7",
                "USER=anna\nSTATE=online\nCLASS=%s\nTYPE=%s\nSERVICE=%s\n".formatted(sessionClass, type, service));
        SpecialFiles.PIPE.create(root.resolve("run/systemd/sessions/7.ref"));
        assertThat(now()).isEqualTo(isUse ? "SESSION anna's login session 7 (" + service + ")" : "");
    }

    @Test
    void closingSessionIsUseWhileItHasProcesses() throws Exception {
        host.write(
                "run/systemd/sessions/7",
                "USER=anna\nSTATE=closing\nCLASS=user\nSERVICE=sshd\nSCOPE=session-7.scope\n");
        host.write("proc/1/cgroup", "0::/user.slice/user-1000.slice/session-77.scope\n");
        assertThat(now()).isEmpty();
        host.process(40, "sleep", 1, 0, "sleep 1d");
        host.write("proc/40/cgroup", "0::/user.slice/user-1000.slice/session-7.scope\n");
        assertThat(now()).isEqualTo("SESSION processes left from anna's login session 7 (sshd)");
    }

    @ParameterizedTest
    @CsvSource({
        "shutdown:sleep:idle, block, true",
        "sleep, block-weak, true",
        "idle, block, true",
        "shutdown:sleep, delay, false",
        "handle-power-key:handle-lid-switch, block, false"
    })
    void lockThatKeepsTheHostOnIsUse(String what, String mode, boolean isUse) throws Exception {
        host.write("run/systemd/inhibit/3", "WHAT=%s\nMODE=%s\nWHO=borg\nWHY=backup\033\n".formatted(what, mode));
        SpecialFiles.PIPE.create(root.resolve("run/systemd/inhibit/3.ref"));
        assertThat(now()).isEqualTo(isUse ? "LOCK an inhibitor lock held by borg (backup?)" : "");
    }

    @ParameterizedTest
    @CsvSource({
        "sshd, sshd: anna@notty, SESSION an SSH connection (anna@notty)",
        "sshd, sshd: root, SESSION an SSH connection (root)",
        "sshd-session, sshd-session: LAB\\ben smith@pts/0, SESSION an SSH connection (LAB\\ben smith@pts/0)",
        "sshd, sshd: /usr/sbin/sshd -D [listener] 0 of 10-100 startups, ''",
        "sshd, /usr/sbin/sshd -D, ''",
        "sshd, sshd: root [priv], ''",
        "sshd, sshd: [accepted], ''",
        "slurmstepd, slurmstepd: [12.batch], JOB Slurm job 12",
        "slurmstepd, slurmstepd: [12.extern stepmgr], JOB Slurm job 12",
        "slurmstepd, /usr/sbin/slurmstepd infinity, ''"
    })
    void connectionsAndJobsAreFoundWithoutLogind(String name, String title, String expected) throws Exception {
        host.process(40, name, 1, 0, title);
        assertThat(now()).isEqualTo(expected);
    }

    @Test
    void slurmIsAskedOnAComputeNode() throws Exception {
        host.write("proc/40/comm", "slurmd\n");
        host.write("proc/40/status", "Uid:\t0\t0\t0\t0\n");
        assertThat(now()).isEqualTo("UNKNOWN Slurm jobs can't be listed (squeue isn't installed)");
        squeue = (command, _) -> new ProgramResult.Ended(command, 0, "12_3\n", "");
        assertThat(now()).isEqualTo("JOB Slurm job 12_3");
        squeue = (command, _) -> new ProgramResult.Ended(command, 0, "", "");
        assertThat(now()).isEmpty();
    }

    @Test
    void shellInATerminalOfTheHostIsUse() throws Exception {
        host.process(40, "nginx", 1, PTS_3, "nginx in a container");
        host.process(41, "agetty", 1, TTY_1, "agetty");
        host.process(42, "login", 1, TTY_1, "login");
        assertThat(now()).isEmpty();
        host.process(43, "bash", 42, TTY_1, "-bash");
        host.process(44, "a) b", 1, PTS_300, "sh");
        host.write("dev/pts/300", "");
        assertThat(now()).contains("terminal session (bash, PID 43)", "terminal session (a) b, PID 44)");
    }

    @Test
    void repeatedScanFindsNewProcessesAndNewTitles() throws Exception {
        UserProcesses processes = new UserProcesses(root);
        host.process(40, "sshd", 1, 0, "sshd: [accepted]");
        assertThat(processes.scan()).isEmpty();
        host.process(40, "sshd", 1, 0, "sshd: root@notty");
        host.process(41, "slurmstepd", 1, 0, "slurmstepd: [5.0]");
        assertThat(processes.scan()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"-1, ''", "1, SESSION input on terminal pts/3"})
    void typingInATerminalIsUse(int seconds, String expected) throws Exception {
        Files.setAttribute(host.write("dev/pts/3", ""), "lastAccessTime", FileTime.from(START.plusSeconds(seconds)));
        assertThat(traces()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"7, 1, SESSION a login or logout", "8, 1, SESSION a login or logout", "8, -1, ''", "2, 1, ''"})
    void loginRecordIsUse(short type, int seconds, String expected) throws Exception {
        ByteBuffer entry = ByteBuffer.allocate(384).order(ByteOrder.nativeOrder());
        entry.putShort(0, type).putInt(340, (int) START.plusSeconds(seconds).getEpochSecond());
        Files.write(host.write("var/log/wtmp", ""), entry.array());
        assertThat(traces()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "run/systemd/sessions, without systemd-logind",
        "proc/1/stat, processes are hidden",
        "proc/stat, counters can't be read",
        "proc/diskstats, counters can't be read",
        "proc/net/dev, counters can't be read"
    })
    void missingSourceMakesTheUseUnknown(String file, String expected) throws Exception {
        Files.delete(root.resolve(file));
        assertThat(now()).startsWith("UNKNOWN").contains(expected);
    }

    @ParameterizedTest
    @EnumSource(names = {"PIPE", "DIRECTORY", "LINK_LOOP"})
    void unreadableSessionOrLockMakesTheUseUnknown(SpecialFiles kind) throws Exception {
        Files.createDirectories(root.resolve("run/systemd/inhibit"));
        kind.create(root.resolve("run/systemd/sessions/7"));
        kind.create(root.resolve("run/systemd/inhibit/7"));
        assertThat(now()).contains("UNKNOWN login sessions can't be read", "UNKNOWN inhibitor locks can't be read");
    }

    @ParameterizedTest
    @ValueSource(strings = {".dockerenv", "run/.containerenv"})
    void containerHidesTheSessions(String marker) throws Exception {
        host.write(marker, "");
        assertThat(now()).startsWith("UNKNOWN CoreLink runs in a container");
    }
}
