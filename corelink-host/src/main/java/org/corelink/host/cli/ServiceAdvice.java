package org.corelink.host.cli;

import java.util.List;
import java.util.Optional;
import org.corelink.host.machine.Finding;
import org.corelink.host.machine.Finding.Severity;
import org.corelink.node.exec.Command;

/** Names systemd's command to those who type one of the container's on a node with the service, or find no server there. */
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

    /** For a node on which no server responds: the state of the service, and the next step. Empty if it isn't installed. */
    static Optional<Finding> outage(CommandContext context) throws InterruptedException {
        List<String> service = context.runner()
                .run(Command.of("systemctl", "show", "corelink.service", "--property=LoadState,ActiveState"))
                .text()
                .lines()
                .toList();
        if (!service.contains("LoadState=loaded")) {
            return Optional.empty();
        }
        String state = "is starting, or keeps restarting";
        String advice = "To see its log: sudo journalctl -u corelink";
        if (service.contains("ActiveState=inactive")) {
            state = "is stopped";
            advice = "To start it: sudo systemctl start corelink";
        } else if (service.contains("ActiveState=failed")) {
            state = "has failed";
        }
        return Optional.of(
                new Finding(Severity.WARN, "Service", "The CoreLink service " + state + ".", advice, List.of()));
    }
}
