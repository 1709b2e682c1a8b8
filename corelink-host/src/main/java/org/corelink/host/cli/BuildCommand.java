package org.corelink.host.cli;

import java.io.IOException;
import java.util.Optional;
import org.corelink.host.cli.ContainerOptions.ImageOptions;
import org.corelink.host.machine.Docker.DockerException;
import org.corelink.host.machine.ImageBuild;
import org.corelink.host.terminal.Terminal;
import picocli.CommandLine.Mixin;

/** {@code corelink build}: builds the image of the container from the application folder. */
final class BuildCommand extends HostCommand {
    @Mixin
    private final ImageOptions image = new ImageOptions();

    @Override
    ExitCode run(CommandContext context) throws DockerException, IOException, InterruptedException {
        Optional<ImageBuild> build = image.build(context);
        if (build.isEmpty()) {
            return ExitCode.FAILED;
        }
        build(context, build.get());
        context.terminal().print("Built " + build.get().image() + ".");
        return ExitCode.DONE;
    }

    static void build(CommandContext context, ImageBuild build)
            throws DockerException, IOException, InterruptedException {
        Terminal terminal = context.terminal();
        try {
            make(context, build);
        } catch (DockerException e) {
            Optional<ImageBuild> plain = build.onPlainBase();
            if (plain.isEmpty() || context.docker().isHere(build.base())) {
                throw e;
            }
            terminal.printError("Can't download " + build.base() + ". Using "
                    + plain.get().base() + " instead, since CoreLink doesn't need CUDA.");
            make(context, plain.get());
        }
    }

    private static void make(CommandContext context, ImageBuild build)
            throws DockerException, IOException, InterruptedException {
        Terminal terminal = context.terminal();
        terminal.printProgress("Building " + build.image() + " from " + build.base() + "...");
        context.docker().build(build, line -> terminal.printProgress("  " + line));
    }
}
