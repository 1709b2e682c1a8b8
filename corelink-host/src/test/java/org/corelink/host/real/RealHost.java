package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;
import static org.corelink.testing.Eventually.showingOnFailure;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.testing.Eventually;

/**
 * A GPU server as users have it: systemd, logind, sshd, the accounts anna, ben and admin, and four stand-in GPUs. {@link RealLan}
 * or {@link GuestHost} boots it. Scripts run in Bash and stop at the first failed command.
 */
final class RealHost {
    /** The password of every account. */
    static final String PASSWORD = "correct-horse-battery";

    static final ObjectMapper JSON = new ObjectMapper();

    private static final Duration POLL_INTERVAL = Duration.ofMillis(700);

    private final HostShell shell;
    private final Path directory;
    private final String address;
    private final StandInGpus gpus = new StandInGpus(this);
    private final Set<String> installed = new HashSet<>();

    /**
     * The result of a script.
     *
     * @param output standard output and error, without trailing white space
     */
    record Result(int exitCode, String output) {}

    RealHost(HostShell shell, Path directory, String address) {
        this.shell = shell;
        this.directory = directory;
        this.address = address;
    }

    /** Like {@link Eventually#eventually}, but leaves the CPU to the hosts between attempts. */
    static void await(Eventually.Assertion assertion) {
        await(Eventually.PATIENCE, assertion);
    }

    static void await(Duration timeout, Eventually.Assertion assertion) {
        eventually(timeout, () -> {
            try {
                assertion.check();
            } catch (Exception | AssertionError e) {
                Thread.sleep(POLL_INTERVAL);
                throw e;
            }
        });
    }

    void installSystemd() throws IOException {
        // Packages must not start their services, and manual pages take long to index.
        write("/usr/sbin/policy-rc.d", "#!/bin/sh\nexit 101\n");
        run("chmod 755 /usr/sbin/policy-rc.d; rm -f /var/lib/man-db/auto-update");
        install("systemd");
    }

    void setUp() throws IOException {
        addAccountsAndGpus();
        run("systemctl start dbus.socket systemd-logind ssh");
    }

    void addAccountsAndGpus() throws IOException {
        run("PASSWORD=" + PASSWORD + "\n" + resource("set-up-host.sh"));
        gpus.installDriver();
    }

    String name() {
        return String.valueOf(directory.getFileName());
    }

    /** Its IP address on the LAN. The test reaches it there, too. */
    String address() {
        return address;
    }

    StandInGpus gpus() {
        return gpus;
    }

    /** Runs a script as root, requires exit code 0, and returns the output. */
    String run(String script) throws IOException {
        return runAs("root", script);
    }

    /** The same as a user, in the home directory and outside any login session. */
    String runAs(String user, String script) throws IOException {
        Result result = tryAs(user, script);
        assertThat(result.exitCode())
                .as("exit code on %s of:%n%s%nOutput:%n%s", name(), script, result.output())
                .isZero();
        return result.output();
    }

    /** Runs a script that may fail. */
    Result tryAs(String user, String script) throws IOException {
        // A file, because a process that the script leaves behind would keep a pipe open.
        Path output = Files.createTempFile(directory, "output", "");
        Process process = new ProcessBuilder(command(user, script))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()))
                .start();
        process.getOutputStream().close();
        try {
            return new Result(
                    process.waitFor(), new String(Files.readAllBytes(output), StandardCharsets.UTF_8).stripTrailing());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted while " + name() + " ran: " + script, e);
        } finally {
            Files.delete(output);
        }
    }

    /** Starts a command in the background and returns its process id on the host. Its output goes to the journal. */
    long spawn(String user, String command) throws IOException {
        return Long.parseLong(runAs(user, "setsid systemd-cat " + command + " </dev/null &\necho $!"));
    }

    /** Starts a command as a transient service of root, after stopping an earlier one with this name. */
    void startService(String unit, String command) throws IOException {
        run("systemctl stop %1$s 2>/dev/null || true; systemd-run --quiet --collect --unit=%1$s %2$s"
                .formatted(unit, command));
    }

    /** The command line that runs a script on the host. */
    List<String> command(String user, String script) {
        String asUser = "exec setpriv --reuid \"$0\" --regid \"$0\" --init-groups --reset-env "
                + "env PATH=\"$PATH\" LANG=\"$LANG\" bash -ec \"cd; $1\"";
        return shell.command("bash", "-c", asUser, user, script);
    }

    /** Replaces a file atomically, and creates its directory. Everyone can read the file. */
    void write(String path, String content) throws IOException {
        write(path, content.getBytes(StandardCharsets.UTF_8));
    }

    void write(String path, byte[] content) throws IOException {
        String script = "mkdir -p \"${0%/*}\" && cat >\"$0.new\" && mv \"$0.new\" \"$0\"";
        Process process = new ProcessBuilder(shell.command("sh", "-c", script, path))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (OutputStream input = process.getOutputStream()) {
            input.write(content);
        }
        assertThat(process.onExit().join().exitValue()).as("writing %s", path).isZero();
    }

    /** A file of {@code src/test/resources/real}. */
    static String resource(String name) throws IOException {
        try (InputStream stream = Objects.requireNonNull(RealHost.class.getResourceAsStream("/real/" + name), name)) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Installs a program's Debian packages without starting it. Its commands from conda-forge are linked into the PATH. */
    void install(String program) throws IOException {
        assertThat(ProgramCache.has(program))
                .as("%s is downloaded. Name it in @RealPrograms", program)
                .isTrue();
        if (installed.add(program)) {
            run("""
                shopt -s nullglob
                packages=(/mnt/%1$s/debian/*.deb)
                export DEBIAN_FRONTEND=noninteractive
                # Only apt orders packages that pre-depend on others.
                ((${#packages[@]} == 0)) || dpkg --install --force-unsafe-io --force-confnew --skip-same-version "${packages[@]}" ||
                    apt-get install --yes --fix-broken --no-install-recommends "${packages[@]}"
                for command in /mnt/%1$s/conda-forge/bin/*; do [ -e "/usr/bin/${command##*/}" ] || ln -sf "$command" /usr/local/bin; done
                systemctl daemon-reload
                """.formatted(program));
        }
    }

    /** Makes a program's Debian packages the only ones that apt can install. */
    void offerPackages(String program) throws IOException {
        run("""
            mkdir /srv/packages; cd /srv/packages
            for file in /mnt/%s/debian/*.deb; do
                ln -s $file $((++count)).deb
                dpkg-deb --field $file
                printf 'Filename: ./%%s.deb\\nSize: %%s\\nSHA256: %%s\\n\\n' $count $(stat -c %%s $file) $(sha256sum <$file | cut -c 1-64)
            done >Packages
            rm -f /etc/apt/sources.list.d/*
            echo 'deb [trusted=yes] file:/srv/packages ./' >/etc/apt/sources.list
            apt-get update
            """.formatted(program));
    }

    /** Mounts a stand-in disk: a tmpfs with the name of a device, because a loop device would belong to the whole machine. */
    void addDisk(String device, String mountPoint, int gibibytes) throws IOException {
        run("mkdir -p %2$s; mount -t tmpfs -o size=%3$dg %1$s %2$s".formatted(device, mountPoint, gibibytes));
    }

    /** Logs in over SSH with a terminal, like a person at a shell. */
    SshSession sshWithTerminal(String user) throws IOException {
        return new SshSession(this, user, "-tt", Files.createTempFile(directory, "ssh", ""));
    }

    /** Logs in over SSH without a terminal, like rsync or a remote editor. */
    SshSession sshWithoutTerminal(String user) throws IOException {
        return new SshSession(this, user, "-T", Files.createTempFile(directory, "ssh", ""));
    }

    /** Installs the Debian package and starts the service. */
    void startCoreLink() throws IOException {
        installCoreLink();
        restartCoreLink();
    }

    /** Installs the Debian package and enables the service, but does not start it. */
    void installCoreLink() throws IOException {
        StartupCaches.offer(this);
        installPackage();
    }

    /** The same, but the package makes its own class caches unless the host has {@link StartupCaches}. */
    void installPackage() throws IOException {
        write("/root/corelink.deb", Files.readAllBytes(DebianPackage.file()));
        run("dpkg --install corelink.deb; rm corelink.deb");
        run("systemctl enable corelink");
    }

    /** Starts or restarts the service, and returns when it is ready. */
    void restartCoreLink() throws IOException {
        run("systemctl restart corelink");
        showingOnFailure(
                () -> "CoreLink did not start on " + name() + ":\n" + journal("corelink"),
                () -> await(Duration.ofMinutes(5), () -> run("curl -skf https://localhost/readyz")));
    }

    /** The body of a successful GET request by admin, such as for {@code /metrics}. */
    String get(String path) throws IOException {
        return run(
                "curl -sSk --fail-with-body --globoff --user admin:" + PASSWORD + " 'https://localhost" + path + "'");
    }

    /** A JSON resource below {@code /api/v1/}, such as {@code cluster}. */
    JsonNode api(String resource) throws IOException {
        return JSON.readTree(get("/api/v1/" + resource));
    }

    /** The CSV rows that a search finds, with these columns only: {@code rows("free", "node,gpu")} has {@code gpu1,0}. No cell may have a comma. */
    List<String> rows(String search, String columns) throws IOException {
        String query = URLEncoder.encode(search, StandardCharsets.UTF_8);
        List<String> lines = get("/api/v1/rows.csv?sort=node,gpu&q=" + query + "&cols=" + columns)
                .lines()
                .toList();
        // The server adds columns of its own, and units to the header.
        List<String> header =
                List.of(lines.getFirst().replaceAll(" \\([^)]{1,20}\\)", "").split(",", -1));
        List<String> wanted = List.of(columns.split(",", -1));
        assertThat(header).containsAll(wanted);
        return lines.stream()
                .skip(1)
                .map(line -> line.split(",", -1))
                .map(cells ->
                        wanted.stream().map(name -> cells[header.indexOf(name)]).collect(Collectors.joining(",")))
                .toList();
    }

    /** The last lines of a unit's log. */
    String journal(String unit) throws IOException {
        return run("journalctl --no-pager --lines 100 --unit " + unit);
    }
}
