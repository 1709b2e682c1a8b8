package org.corelink.ui.terminal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.corelink.auth.AccessDecision;
import org.corelink.auth.access.AccessRefusal;
import org.corelink.auth.access.Role;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;
import org.corelink.shared.PrintableText;
import org.corelink.shared.files.TimedReads;

/**
 * The protocol of {@code lib/local}:
 *
 * <pre>
 * client: corelink-local-1
 * server: server CHALLENGE PID HTTPS-PORT DATA-DIRECTORY
 * client: PID SUDO-USER COLUMNS COLOR ZONE COMMAND COUNT ARGUMENT...
 * server: reply EXIT-CODE ERROR-BYTES OUTPUT-BYTES, then both texts
 * </pre>
 */
@Impure
final class CommandProtocol {
    static final String GREETING = "corelink-local-1";

    private static final System.Logger LOG = System.getLogger(CommandProtocol.class.getName());

    private static final int MAX_ARGUMENTS = 256;
    private static final int MAX_COLUMNS = 2_000;
    private static final int MAX_NAME = 64;
    private static final int MAX_PATH = 4_096;

    /** The output of other commands can have users' own command lines, which must stay as they are. */
    private static final Set<String> WITH_ADVICE =
            Set.of("status", "nodes", "reserve", "release", "drain", "undrain", "place");

    private final LocalServer.Settings settings;
    private final Map<String, LocalCommand> commands;

    CommandProtocol(LocalServer.Settings settings, Map<String, LocalCommand> commands) {
        this.settings = settings;
        this.commands = commands;
    }

    private record Message(
            long pid, String sudoUser, ClientTerminal terminal, String command, List<String> arguments) {}

    void serve(LocalConnection connection) throws IOException, InterruptedException {
        String _ = connection.readField();
        connection.send("server " + connection.challenge() + " "
                + ProcessHandle.current().pid() + " " + settings.httpsPort() + " "
                + PrintableText.clean(settings.data().toString(), MAX_PATH));
        Message message = read(connection);
        LocalReply reply = reply(connection, message);
        String error = terminated(settings.style().apply(reply.error()));
        String output = terminated(styledOutput(message, reply));
        connection.send(
                "reply " + reply.exitCode() + " " + length(error) + " " + length(output) + "\n" + error + output);
    }

    private String styledOutput(Message message, LocalReply reply) {
        boolean hasAdvice =
                WITH_ADVICE.contains(message.command()) && !reply.output().matches("(?s)[\\[{].*+");
        if (reply.exitCode() == LocalReply.STEPS) {
            return ClientSteps.withStyledWarnings(reply.output(), settings.style());
        }
        return hasAdvice ? settings.style().apply(reply.output()) : reply.output();
    }

    private static Message read(LocalConnection connection) throws IOException {
        long pid = connection.readNumber();
        String sudoUser = connection.readField();
        int columns = (int) Math.min(MAX_COLUMNS, connection.readNumber());
        boolean color = connection.readField().equals("yes");
        ClientTerminal terminal = new ClientTerminal(
                columns == 0 ? OptionalInt.empty() : OptionalInt.of(columns),
                color,
                ClientTerminal.parseZone(connection.readField()));
        String command = connection.readField();
        long count = connection.readNumber();
        if (count > MAX_ARGUMENTS) {
            throw new IOException("too many arguments");
        }
        List<String> arguments = new ArrayList<>();
        while (arguments.size() < count) {
            arguments.add(connection.readField());
        }
        return new Message(pid, sudoUser, terminal, command, arguments);
    }

    private LocalReply reply(LocalConnection connection, Message message) throws IOException, InterruptedException {
        LinuxProcess client = LinuxProcess.of(message.pid());
        Optional<RunningProcess> process = connection.process(message.pid());
        if (process.isEmpty() || !connection.isProvenBy(message.pid())) {
            return LocalReply.failure(LocalReply.NOT_IDENTIFIED, invisible());
        }
        if (!Confinement.sharesAccounts(LinuxProcess.PROC, message.pid())) {
            return LocalReply.failure(
                    LocalReply.NOT_IDENTIFIED,
                    "This command is running in a container or sandbox, so CoreLink can't tell who you are. Run it on"
                            + " the host.");
        }
        String user = TimedReads.call(
                Path.of("/etc/nsswitch.conf"),
                () -> Files.getOwner(client.directory()).getName());
        if (!process.get().isThere()) {
            throw new IOException("the client has exited, and its pid may have been reused");
        }
        AccessDecision access = connection.uid() == 0
                ? new AccessDecision.Denied(AccessRefusal.NO_LOGIN)
                : settings.accounts().decide(user);
        return run(message, caller(connection.uid(), user, access.roles(), message.sudoUser()), access);
    }

    private String invisible() {
        if (settings.isInContainer() && !Confinement.seesOtherRoot(LinuxProcess.PROC)) {
            return "CoreLink can't tell who you are, because its container can't see the host's processes (it was"
                    + " started without GPUs, or without --pid host). Run the command in the container instead: docker"
                    + " exec corelink corelink COMMAND";
        }
        return "CoreLink can't see this process, so it can't tell who you are. If you're in a container, run the"
                + " command on the host. If /proc is mounted with hidepid, CoreLink must run as root.";
    }

    private Caller caller(long uid, String user, Set<Role> roles, String sudoUser) {
        Optional<String> sudo = Optional.of(PrintableText.clean(sudoUser, MAX_NAME))
                .filter(name -> uid == 0 && !name.isEmpty() && !name.equals(user));
        return new Caller(uid, user, roles, LinuxProcess.self().hasUid(uid), sudo);
    }

    private LocalReply run(Message message, Caller caller, AccessDecision access) throws InterruptedException {
        if (!(commands.get(message.command()) instanceof LocalCommand.Simple command)) {
            return LocalReply.notUnderstood();
        }
        if (command.needsRole() && !caller.mayView() && access instanceof AccessDecision.Denied(AccessRefusal reason)) {
            List<String> limit =
                    reason == AccessRefusal.NO_ROLE ? settings.accessLimit().get() : List.of();
            return LocalReply.failure(
                    LocalReply.NO_ROLE,
                    reason.describe(PrintableText.clean(caller.user(), MAX_NAME)) + "\n" + String.join("\n", limit));
        }
        try {
            return command.handler()
                    .run(new LocalRequest(caller, message.arguments(), message.terminal(), settings.httpsPort()));
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "The local command " + command.name() + " failed.", e);
            return LocalReply.failure(
                    1, "The command failed because of an internal error. CoreLink's log has the details.");
        }
    }

    private static String terminated(String text) {
        return text.isEmpty() || text.endsWith("\n") ? text : text + "\n";
    }

    private static int length(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
