package org.corelink.host.cli;

import java.util.Optional;

/** Names systemd's command to those who type one of the container's on a node with the service. */
final class ServiceAdvice {
    private ServiceAdvice() {}

    /** Without Docker, the result is the exit code that the command would have. Otherwise it's empty, because a container may exist too. */
    static Optional<ExitCode> give(Subcommand command, CommandContext context) throws InterruptedException {
        if (command.group() != Subcommand.Group.CONTAINER
                || command == Subcommand.BUILD
                || !DataFolder.isServiceInstalled(context.host())) {
            return Optional.empty();
        }
        boolean hasDocker = StatusCommand.isDockerInstalled(context);
        if (!hasDocker || DataFolder.isServiceInUse(context.host())) {
            context.terminal()
                    .printError("This command is for the Docker container. For this node's service, run: "
                            + (command == Subcommand.LOGS_FOLLOW
                                    ? "sudo journalctl -u corelink -f"
                                    : "sudo systemctl " + command.verb() + " corelink"));
        }
        return Optional.of(command == Subcommand.START ? ExitCode.PREREQUISITE_MISSING : ExitCode.FAILED)
                .filter(_ -> !hasDocker);
    }
}
