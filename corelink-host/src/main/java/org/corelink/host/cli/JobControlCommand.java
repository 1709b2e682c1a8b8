package org.corelink.host.cli;

import java.util.List;
import org.corelink.host.machine.Docker.DockerException;
import org.corelink.host.terminal.LocalClient;
import org.corelink.job.command.JobSyntax;
import org.corelink.ui.terminal.CommandSyntax;
import org.corelink.ui.terminal.LocalReply;

/** {@code corelink logs}, {@code wait}, {@code kill}, {@code rerun} and {@code edit}. {@code lib/local} runs them, and only comes here for help or if the server can't. */
final class JobControlCommand extends ClusterCommand {
    private final CommandSyntax syntax;

    JobControlCommand(CommandSyntax syntax) {
        super(syntax);
        this.syntax = syntax;
    }

    @Override
    ExitCode run(CommandContext context) throws DockerException, InterruptedException {
        boolean isLogs = syntax.equals(JobSyntax.LOGS);
        if (isLogs && arguments.words().isEmpty()) {
            if (arguments.options().keySet().stream().anyMatch(option -> !option.equals(JobSyntax.FOLLOW.name()))) {
                context.terminal().printError("These options need a job's ID: corelink logs --tail 20 ws2/17");
                return ExitCode.USAGE;
            }
            if (!isFlagForm
                    && context.ownContainer().isEmpty()
                    && StatusCommand.isRunningOnHost(context)
                    && !hasContainer(context)) {
                return listOwnJobs(context);
            }
            return new LogsCommand(arguments.has(JobSyntax.FOLLOW)).run(context);
        }

        LocalReply probe = new ClusterAccess(context).local(port.number).call(syntax.verb(), List.of());
        if (!probe.isFromCommand()) {
            context.terminal().printError(probe.error());
            return ClusterAccess.exitCode(probe);
        }
        context.terminal()
                .printError(syntax.verb() + " must come first, and takes only its own options: "
                        + syntax.examples().getFirst());
        return ExitCode.USAGE;
    }

    private static boolean hasContainer(CommandContext context) throws InterruptedException {
        try {
            return context.docker().state().isPresent();
        } catch (DockerException e) {
            // Without Docker or access to it, this user has no container's log to read.
            return false;
        }
    }

    private ExitCode listOwnJobs(CommandContext context) throws InterruptedException {
        LocalClient local = new ClusterAccess(context).local(port.number);
        LocalReply reply = local.call("jobs", List.of("--long", "mine"));
        local.print(reply);
        context.terminal()
                .printProgress("To read a job's log: " + context.host().command() + " logs ID");
        return ClusterAccess.exitCode(reply);
    }
}
