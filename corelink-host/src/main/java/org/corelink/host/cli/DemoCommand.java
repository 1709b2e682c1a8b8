package org.corelink.host.cli;

import picocli.CommandLine.Command;

/** {@code corelink demo}. The script {@code lib/demo} does the work; this class has its help. */
@Command(
        description =
                "It needs no root and no GPU, stays on this machine, and deletes its data after Ctrl-C. Real commands"
                        + " run on its pretend GPUs.",
        footer = "corelink demo")
final class DemoCommand extends HostCommand {
    /** Makes {@code serve} the demo's server, which reads no system settings. */
    static final String SERVER_OPTION = "--for-demo";

    @Override
    boolean isScript() {
        return true;
    }

    @Override
    ExitCode run(CommandContext context) {
        context.terminal()
                .printError("demo takes no arguments: " + context.host().command() + " demo");
        return ExitCode.USAGE;
    }
}
