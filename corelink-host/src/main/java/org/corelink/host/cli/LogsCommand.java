package org.corelink.host.cli;

import org.corelink.host.machine.Docker;
import org.corelink.host.machine.Docker.DockerException;
import org.corelink.host.machine.InterruptOnSignal;
import org.corelink.host.terminal.Terminal;

/** {@code --logs} and {@code --logs-follow}: print the container's log. */
final class LogsCommand extends HostCommand {
    private final boolean follow;

    LogsCommand(boolean follow) {
        this.follow = follow;
    }

    @Override
    ExitCode run(CommandContext context) throws DockerException, InterruptedException {
        if (context.refusesInContainer(follow ? "logs --follow" : "logs")) {
            return ExitCode.FAILED;
        }
        Docker docker = context.docker();
        Terminal terminal = context.terminal();
        if (docker.state().isEmpty()) {
            return context.notRunning();
        }
        if (follow) {
            InterruptOnSignal.run(() -> docker.logs(true, terminal::print));
        } else {
            docker.logs(false, terminal::print);
        }
        return ExitCode.DONE;
    }
}
