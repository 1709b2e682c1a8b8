package org.corelink.host.cli;

import java.util.List;
import java.util.Set;
import org.corelink.host.cli.PortOptions.ConsolePortOption;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code corelink run}. The script {@code lib/run} does the work; this class has its help and explains unknown options. */
@SuppressWarnings("UnusedVariable") // The script reads the options.
@Command(
        description = {
            "The command gets CUDA_VISIBLE_DEVICES, and keeps its GPUs until it exits.",
            "Your reserved GPUs are used first, and stay reserved afterward. Other users' reserved GPUs are never used."
        },
        footer = {
            "corelink run -n 2 -- python train.py",
            "corelink run --search 'vram>=40' BATCH=64 ./train.sh",
            "corelink run"
        })
final class RunCommand extends HostCommand {
    @Parameters(
            paramLabel = "COMMAND",
            description = "The command and its arguments, optionally after NAME=value variables (default: your shell).")
    private List<String> command = List.of();

    @Option(
            names = {"-n", "--gpus"},
            paramLabel = "N",
            description = "Use this many GPUs (default: 1). A plain number before the command works too.")
    private @Nullable String count;

    @Option(
            names = "--search",
            paramLabel = "SEARCH",
            description = "Only use GPUs that match, such as h100 or 'vram>=40'.")
    private String search = "";

    @Option(
            names = "--for",
            paramLabel = "TIME",
            description = "Hold the GPUs for at most this long, such as 8h, 18:00 or Friday (default: until the command"
                    + " exits). The command isn't killed.")
    private String duration = "";

    @Option(names = "--no-wait", description = "Exit with code 7 instead of waiting if too few GPUs are free.")
    private boolean noWait;

    @Mixin
    private final ConsolePortOption port = new ConsolePortOption();

    /** The script has no use for them. */
    @Override
    Set<String> refusedOptions() {
        return Set.of("--hostname", "--domain", "--node-names", "--data", "--verbose");
    }

    @Override
    ExitCode run(CommandContext context) {
        context.terminal().printError("run must come first, before any options: corelink run -n 2 -- python train.py");
        return ExitCode.USAGE;
    }
}
