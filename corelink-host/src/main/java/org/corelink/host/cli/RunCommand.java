package org.corelink.host.cli;

import org.corelink.job.reservation.ReservationSyntax;

/** {@code corelink run}. The script {@code lib/run} does the work; this class has its help and explains unknown options. */
final class RunCommand extends ClusterCommand {

    RunCommand() {
        super(ReservationSyntax.RUN);
    }

    @Override
    boolean isScript() {
        return true;
    }

    @Override
    ExitCode run(CommandContext context) {
        context.terminal().printError("run must come first, before any options: corelink run -n 2 -- python train.py");
        return ExitCode.USAGE;
    }
}
