package org.corelink.host.setup;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.node.exec.ProgramDialog;
import org.corelink.shared.Impure;
import org.corelink.shared.JsonObject;
import org.corelink.shared.PrintableText;
import org.corelink.shared.RegularFile;
import org.corelink.shared.files.ErrorText;
import org.corelink.shared.text.ShellWord;

/**
 * One login on a node, in which {@code lib/setup-node} runs all steps. So SSH and sudo ask only at the start, and secrets are never arguments.
 *
 * <p>A new shell prints {@code corelink-ready}, and reads the script between two NULs. That skips a password that sudo hasn't read. A request
 * is a line with a function and its arguments, separated by US. Its output ends with {@code corelink-done CODE}. Any other line ends the shell.
 */
@Impure
final class NodeShell implements AutoCloseable {
    static final String LOCAL = "localhost";

    /** Means the same to csh and fish. */
    private static final String START =
            "bash --norc -p -c 'echo; echo corelink-ready; read -rd \"\" x; read -rd \"\" script; eval \"$script\"'";

    private static final String READY = "ready";
    private static final Pattern MARKER = Pattern.compile("corelink-(ready|question|confirm|none|done [0-9]{1,3})");
    private static final Pattern NOT_ALLOWED = Pattern.compile("sudoers|not allowed|may not|afraid|not found");
    private static final Duration LOGIN_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(20);
    private static final int MAX_ATTEMPTS = 4;
    private static final int MAX_SCRIPT_BYTES = 1 << 20;
    private static final int MAX_LINE = 1 << 16;
    private static final int MAX_QUOTED_LINES = 10;

    private final String target;
    private final String script;
    private final boolean isLocal;
    private final ProgramDialog shell;
    private boolean usesSudo;

    /** {@code marker} is empty if the connection has ended. */
    record Reply(String marker, List<String> lines) {
        boolean hasCode(int code) {
            return marker.equals("done " + code);
        }

        Optional<JsonObject> json() {
            return lines.stream()
                    .filter(line -> line.startsWith("{"))
                    .findFirst()
                    .map(JsonObject::read);
        }

        Reply lastLine() {
            return new Reply(marker, lines.reversed().stream().limit(1).toList());
        }

        String quote() {
            return lines.stream()
                    .skip(Math.max(0, lines.size() - MAX_QUOTED_LINES))
                    .map(line -> "\n    " + line)
                    .collect(Collectors.joining());
        }
    }

    NodeShell(String target, boolean isLocal, Path lib, boolean canAsk) throws IOException {
        this.target = target;
        this.isLocal = isLocal;
        script = readScript(lib.resolve("setup-slurm")) + readScript(lib.resolve("setup-node"));
        // In a session of its own, sudo leaves the terminal alone, and Ctrl-C doesn't reach dpkg.
        String command = isLocal
                ? "exec setsid -w " + START
                : "export CORELINK_SSH_PID=$$; exec ssh -T -o ConnectTimeout=10 -o ServerAliveInterval=15 -o"
                        + " RemoteCommand=none -o"
                        + " ClearAllForwardings=yes" + (canAsk ? "" : " -o BatchMode=yes") + " -- \"$@\"";
        shell = new ProgramDialog(
                List.of("sh", "-c", command + " 2>&1", "sh", target, START),
                Map.of("SSH_ASKPASS", lib.resolve("setup-askpass").toString(), "SSH_ASKPASS_REQUIRE", "force"));
    }

    private static String readScript(Path file) throws IOException {
        return new String(RegularFile.read(file, MAX_SCRIPT_BYTES), StandardCharsets.UTF_8);
    }

    String target() {
        return target;
    }

    boolean isLocal() {
        return isLocal;
    }

    /** How the admin runs a command on this node. */
    String commandLine(String command) {
        return isLocal
                ? command
                : "ssh -t " + ShellWord.of(target) + " "
                        + (command.matches("[\\w /=-]++") ? command : ShellWord.of(command));
    }

    void logIn(Passwords passwords) throws SetupException, InterruptedException {
        Set<String> asked = new HashSet<>();
        for (Reply reply = read(LOGIN_TIMEOUT); !reply.marker.equals(READY); reply = read(LOGIN_TIMEOUT)) {
            if (reply.marker.equals("none")) {
                passwords.show(reply.lines);
                continue;
            }
            Optional<String> answer = reply.marker.isEmpty() || reply.lines.isEmpty()
                    ? Optional.empty()
                    : passwords.forSsh(reply.lines, !asked.add(reply.lines.getLast()));
            if (answer.isEmpty()) {
                shell.stop();
                throw failure(
                        "Can't log in. " + likelyCause(reply, passwords) + "Check that this works: "
                                + commandLine("true"),
                        reply);
            }
            send(answer.get() + "\n");
        }
        send("\0" + script + "\0");
    }

    private String likelyCause(Reply reply, Passwords passwords) {
        if (reply.quote().contains("Could not resolve")) {
            return target.equalsIgnoreCase("slurm")
                    ? "That name is unknown. To set up Slurm, write --queue slurm. "
                    : "That name is unknown. ";
        }
        if (reply.quote().contains("Connection refused")) {
            return "If a firewall limits SSH, wait 30 seconds. ";
        }
        return passwords.canAsk() ? "" : "Without a terminal, SSH needs a key and a known host. ";
    }

    void becomeRoot(Passwords passwords) throws SetupException, InterruptedException {
        if (call("is_root").hasCode(0)) {
            return;
        }
        String password = "";
        Reply reply = call("try_sudo");
        for (int attempt = 0; !reply.hasCode(0); attempt++) {
            if (reply.quote().contains("must have a tty")) {
                throw new SetupException(target
                        + ": sudo has the setting requiretty. Log in as root, or add the line \"Defaults:USER"
                        + " !requiretty\" for your account with: "
                        + commandLine("sudo visudo -f /etc/sudoers.d/zz-corelink"));
            }
            if (attempt == MAX_ATTEMPTS || NOT_ALLOWED.matcher(reply.quote()).find()) {
                throw failure(
                        "Can't use sudo. Check the password, or name an account that has sudo as USER@HOST.",
                        reply.lastLine());
            }
            password = passwords
                    .forSudo(target, attempt > 0)
                    .orElseThrow(() -> new SetupException(target
                            + ": sudo needs a password. Run setup in a terminal and without a pipe, or"
                            + " log in as root."));
            reply = call("try_sudo", password);
        }
        send(request("become_root") + password + "\n");
        requireReady("sudo didn't start a shell.");
        send("\0" + script + "\0");
        usesSudo = true;
    }

    /** Continues as the account that has logged in. */
    void leaveRoot() throws SetupException, InterruptedException {
        if (usesSudo) {
            usesSudo = false;
            call("exit");
        }
    }

    void upload(Path file) throws SetupException, InterruptedException {
        try (InputStream content = RegularFile.open(file)) {
            send(request("receive", Long.toString(Files.size(file))));
            requireReady("Can't store the package.");
            shell.write(content);
        } catch (IOException e) {
            shell.close();
            throw failure("Can't copy the package: " + ErrorText.of(e), read(LOGIN_TIMEOUT));
        }
        Reply reply = read(STEP_TIMEOUT);
        if (!reply.hasCode(0)) {
            throw failure("Can't copy the package.", reply);
        }
    }

    private void requireReady(String problem) throws SetupException, InterruptedException {
        Reply reply = read(LOGIN_TIMEOUT);
        if (!reply.marker.equals(READY)) {
            throw failure(problem, reply);
        }
    }

    /** Runs a step that may fail. */
    Reply call(String... step) throws SetupException, InterruptedException {
        send(request(step));
        Reply reply = read(STEP_TIMEOUT);
        if (reply.marker.isEmpty()) {
            throw failure("The connection was lost.", reply);
        }
        return reply;
    }

    /** Runs a step, and reports {@code problem} with its output if it fails. */
    Reply require(String problem, String... step) throws SetupException, InterruptedException {
        Reply reply = call(step);
        if (!reply.hasCode(0)) {
            throw failure(problem, reply);
        }
        return reply;
    }

    SetupException failure(String problem, Reply reply) {
        return new SetupException(target + ": " + problem + reply.quote());
    }

    /** Some arguments come from other nodes, which must not be able to add a request. */
    private static String request(String... step) {
        return Stream.of(step)
                .map(word -> word.replaceAll("[\\x00\\n\\x1f]", "?"))
                .collect(Collectors.joining("\u001f", "request\u001f", "\n"));
    }

    private void send(String text) throws SetupException {
        try {
            shell.write(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new SetupException(target + ": The connection was lost.", e);
        }
    }

    private Reply read(Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        List<String> lines = new ArrayList<>();
        try {
            for (Optional<String> line = shell.readLine(deadline); line.isPresent(); line = shell.readLine(deadline)) {
                Matcher marker = MARKER.matcher(line.get());
                if (marker.matches()) {
                    return new Reply(marker.group(1), lines);
                }
                if (!line.get().isBlank()) {
                    lines.add(PrintableText.clean(line.get(), MAX_LINE));
                }
            }
        } catch (TimeoutException e) {
            lines.add("No response for " + timeout.toSeconds()
                    + " seconds. Check whether a login script or a disk hangs.");
            shell.stop();
        }
        return new Reply("", lines);
    }

    @Override
    public void close() {
        shell.close();
    }
}
