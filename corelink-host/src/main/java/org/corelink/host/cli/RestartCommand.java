package org.corelink.host.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.corelink.host.certificates.CaCertificate;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.enrolment.JoinException;
import org.corelink.host.machine.ContainerSettings;
import org.corelink.host.machine.ContainerState;
import org.corelink.host.machine.ContainerState.Origin;
import org.corelink.host.machine.ContainerSwap;
import org.corelink.host.machine.Docker;
import org.corelink.host.machine.Docker.DockerException;
import org.corelink.host.terminal.Terminal;
import org.corelink.server.config.ConsoleSettings;
import org.corelink.server.config.OptionRecord;
import org.corelink.server.config.Variables;
import org.corelink.shared.StartException;
import org.corelink.shared.text.ShellWord;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** {@code corelink restart}: {@code start} with the settings of the present container, except for the options that are given. */
@Command(
        description =
                "Keeps the container's settings, except for the options that you give, and renews its certificate if"
                        + " that's due. If the new container fails, the previous one comes back.",
        footer = {"corelink restart", "corelink restart --port 8443"})
final class RestartCommand extends StartCommand {
    @Override
    void check(Host host) {
        // The options are only complete with those of the container.
    }

    @Override
    ExitCode runAlone(CommandContext context)
            throws IOException, StoreException, StartException, DockerException, JoinException, InterruptedException {
        if (context.refusesInContainer("restart")) {
            return ExitCode.FAILED;
        }
        ContainerSwap.recover(context.docker(), context.terminal()::printError);
        Optional<ContainerState> found = context.docker().state();
        if (found.isEmpty()) {
            return context.notRunning();
        }
        Path certificates = found.get().identity().certificates();
        if (found.get().origin() != Origin.START || certificates == null || !Files.isWritable(certificates)) {
            return restartUnchanged(context, found.get());
        }
        ContainerSettings present = context.docker().settings();
        CommandContext own =
                contextOf(context, present, certificates.resolve("../..").normalize());
        try {
            keepSettings(own, found.get(), present, certificates);
            super.check(own.host());
        } catch (ParameterException | IllegalArgumentException e) {
            own.terminal().printError(e.getMessage());
            own.terminal()
                    .printError("Nothing was changed. Correct that option, or choose all settings again with 'corelink"
                            + " start'.");
            return ExitCode.USAGE;
        }
        if (found.get().gpus() && container.noGpu && !yes && !own.terminal().confirm(JOBS_WITHOUT_GPUS + " Go on?")) {
            own.terminal().printError(JOBS_WITHOUT_GPUS + " Nothing was changed. To go on, add --yes.");
            return ExitCode.FAILED;
        }
        HostNames names = own.names();
        return start(
                own,
                own.store().presentCertificate(names).map(names::withDomainOf).orElse(names),
                present.proxies());
    }

    /** With the container's data directory and node name. */
    private CommandContext contextOf(CommandContext typed, ContainerSettings present, Path data) throws IOException {
        Settings settings = isGiven("--data") || data.equals(typed.folder())
                ? typed.settings()
                : Settings.read(typed.host(), "--data", data.toString());
        String name =
                isGiven("--hostname") ? global.hostName() : present.hostName().orElse(null);
        return new CommandContext(
                typed.terminal(),
                typed.host(),
                typed.starter(),
                typed.runner(),
                settings,
                global.withNode(settings.data().path(), name));
    }

    private void keepSettings(
            CommandContext context, ContainerState state, ContainerSettings present, Path certificates) {
        Variables variables = present.variables(certificates, Files::isReadable);
        OptionRecord.options(ConsoleSettings.class)
                .forEach(option -> keep(context, option.declaration().name(), option.read(variables)));
        Optional.ofNullable(state.port()).ifPresent(port -> keep(context, "--port", port));
        present.baseImage().ifPresent(base -> keep(context, "--base-image", base));
        keep(context, "--no-gpu", !state.gpus());
        spec.findOption("--any-os").setValue(true);
        console.settings()
                .access()
                .certificate()
                .filter(files -> files.certificate().startsWith(certificates))
                .ifPresent(_ -> context.terminal()
                        .printError("Keeping the container's copy of your certificate, because the original files"
                                + " are unknown or unreadable. To use renewed files, add --certificate and"
                                + " --private-key."));
    }

    private void keep(CommandContext context, String name, @Nullable Object value) {
        if (isGiven(name)) {
            return;
        }
        OptionSpec option = spec.findOption(name);
        if (!Objects.equals(option.getValue(), value)) {
            context.settings()
                    .of(name.substring(2))
                    .ifPresent(setting -> context.terminal()
                            .printError("Keeping the container's " + name + ". To apply " + setting.source()
                                    + ", run: corelink restart " + name + "=" + ShellWord.of(setting.argument())));
        }
        option.setValue(value);
    }

    private boolean hasChanges() {
        return spec.commandLine().getParseResult().matchedOptions().stream()
                .anyMatch(option ->
                        option.order() != GLOBAL && !option.longestName().equals("--yes"));
    }

    /** Scripts only expect the result. */
    @Override
    boolean printsDetails(Terminal terminal) {
        return terminal.width().isPresent() || hasChanges();
    }

    @Override
    void printResult(Terminal terminal) {
        terminal.print("Restarted CoreLink.");
    }

    /** For a container that this user can't create again. */
    private ExitCode restartUnchanged(CommandContext context, ContainerState state)
            throws IOException, StoreException, DockerException, InterruptedException {
        Docker docker = context.docker();
        Terminal terminal = context.terminal();
        terminal.printError("The container keeps its build and settings, because "
                + switch (state.origin()) {
                    case START ->
                        "you can't write to its data directory. To change them, run this command as its owner.";
                    case LEGACY -> "it's from CoreLink 0.01.9 or earlier. To upgrade it, run: corelink start";
                    case IMAGE, OTHER -> "it isn't from 'corelink start'. To change them, create it again.";
                });
        if (hasChanges()) {
            return ExitCode.USAGE;
        }
        if (!new ContainerConsent(context).allows("restart", state)) {
            return ExitCode.FAILED;
        }
        docker.restart();
        if (state.origin() != Origin.START) {
            terminal.print("Restarted the container. To check its health, run: corelink status");
            return ExitCode.DONE;
        }
        Integer port = state.port();
        Path folder = context.folder();
        Optional<CaCertificate> ca = context.store().ca(context.localNames());
        if (port == null || ca.isEmpty()) {
            terminal.printError("Restarted CoreLink, but can't check that it's responding because its CA isn't in "
                    + folder + ". To see its log, run: corelink logs");
            return ExitCode.DONE;
        }
        if (!new ConsoleWait(terminal, context.host(), docker)
                .isServed(port, ca.get().file(), true)) {
            return ExitCode.FAILED;
        }
        printResult(terminal);
        return ExitCode.DONE;
    }
}
