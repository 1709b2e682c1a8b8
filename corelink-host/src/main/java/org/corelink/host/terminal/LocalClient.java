package org.corelink.host.terminal;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.corelink.host.machine.ContainerSpec;
import org.corelink.node.exec.ChildProcess;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramResult;
import org.corelink.node.exec.ProgramRunner;
import org.corelink.shared.Impure;
import org.corelink.ui.terminal.LocalReply;

/**
 * Runs commands in the server on this node. The script {@code lib/local} finds the server and proves who is calling.
 *
 * @param application the installation directory; empty if CoreLink doesn't run from one
 * @param port chooses a server by its HTTPS port
 * @param data chooses a server by its data directory
 */
@Impure
public record LocalClient(Optional<Path> application, Optional<Integer> port, Optional<Path> data, Terminal terminal) {
    private static final int MAX_OUTPUT = 64 << 20;

    /** The script has shorter timeouts of its own. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** The server's reply, or a reply with one of the failure codes of {@link LocalReply}. */
    public LocalReply call(String command, List<String> arguments) throws InterruptedException {
        Optional<Path> script =
                application.map(home -> home.resolve("lib/local")).filter(Files::exists);
        if (script.isEmpty()) {
            return LocalReply.failure(LocalReply.NO_SERVER, "CoreLink's files are incomplete. Install it again.");
        }
        Command call = command(List.of("/bin/bash", script.get().toString()), command, arguments);
        return reply(ChildProcess.start(call, MAX_OUTPUT).await());
    }

    /** The same as root in CoreLink's container, for users of Docker whom the server can't identify on the host. */
    public LocalReply callInContainer(ProgramRunner runner, String command, List<String> arguments)
            throws InterruptedException {
        List<String> script = List.of("docker", "container", "exec", ContainerSpec.NAME, "/opt/corelink/lib/local");
        LocalClient inside = new LocalClient(application, port, Optional.empty(), terminal);
        return reply(runner.run(inside.command(script, command, arguments)));
    }

    private Command command(List<String> script, String command, List<String> arguments) {
        List<String> argv = new ArrayList<>(script);
        argv.addAll(List.of(
                "--raw",
                port.map(String::valueOf).orElse(""),
                data.map(Path::toString).orElse(""),
                Integer.toString(terminal.width().orElse(0)),
                terminal.isColoured() ? "yes" : "no",
                command));
        argv.addAll(arguments);
        return new Command(argv, TIMEOUT);
    }

    private static LocalReply reply(ProgramResult result) {
        return result instanceof ProgramResult.Ended ended
                ? new LocalReply(
                        ended.exitCode(), ended.output(), ended.errors().strip())
                : LocalReply.failure(LocalReply.NO_RESPONSE, result.failure());
    }

    /** Prints both texts of a reply. */
    public void print(LocalReply reply) {
        reply.error().lines().forEach(terminal::printError);
        reply.output().lines().forEach(terminal::print);
    }
}
