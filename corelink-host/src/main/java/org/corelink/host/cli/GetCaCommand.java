package org.corelink.host.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.corelink.host.certificates.CaCertificate;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.cli.PortOptions.ConsolePortOption;
import org.corelink.host.terminal.Terminal;
import org.corelink.shared.JsonFields;
import org.corelink.shared.JsonObject;
import org.corelink.shared.tls.CaInstallSteps;
import org.corelink.ui.terminal.LocalReply;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code corelink get-ca}: shows the CA certificate and how to install it in browsers. */
final class GetCaCommand extends HostCommand {
    @Mixin
    private final ConsolePortOption port = new ConsolePortOption();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    ExitCode run(CommandContext context) throws IOException, StoreException, InterruptedException {
        Terminal terminal = context.terminal();
        boolean isAsked = spec.commandLine().getParseResult().hasMatchedOption("--port");
        Optional<CaCertificate> own =
                isAsked ? Optional.empty() : context.store().ca(context.localNames());
        Optional<CaCertificate> found = own.isPresent() ? own : served(context);
        if (found.isEmpty() && context.ownContainer().isPresent()) {
            terminal.printError(
                    "There is no CA yet. CoreLink creates it when the container starts. To see its log, run this on"
                            + " the host: "
                            + context.ownContainer().get().command("logs"));
            return ExitCode.FAILED;
        }
        if (found.isEmpty()) {
            terminal.printError("There is no CA in " + context.folder()
                    + " yet. It's created the first time you run 'corelink serve' or 'corelink start'. If"
                    + " CoreLink is already running here on a port other than 443, add --port N.");
            return ExitCode.FAILED;
        }
        CaCertificate ca = found.get();
        if (own.isPresent()) {
            warnAboutOther(ca, context);
        }
        String end = ca.certificate().getNotAfter().toInstant().toString();
        if (json) {
            terminal.print(JsonFields.toText(json -> json.text("file", ca.file())
                    .text("sha256", ca.fingerprint())
                    .text("validUntil", end)));
            return ExitCode.DONE;
        }
        terminal.print("CA certificate " + ca.file());
        terminal.print("Valid until    " + end);
        terminal.print("SHA-256        " + ca.fingerprint());
        Path copy = Path.of("corelink-ca.crt");
        Optional<OwnContainer> container = context.ownContainer();
        container.ifPresent(inside -> {
            terminal.print("");
            terminal.print("The file is in the container. To copy it out, run this on the host:");
            terminal.print("  " + inside.copyCommand(ca.file(), copy));
        });
        printSteps(container.isPresent() ? copy : ca.file(), terminal);
        return ExitCode.DONE;
    }

    private int port(CommandContext context) throws InterruptedException {
        if (port.number != null) {
            return port.number;
        }
        ClusterAccess access = new ClusterAccess(context);
        LocalReply status = access.local(null).call("status", List.of("--server-json"));
        return status.exitCode() == 0
                ? (int) JsonObject.read(status.output()).requiredNumber("port")
                : access.containerPort().orElse(ClusterAccess.HTTPS);
    }

    /** The CA that the running console serves. Other users cannot read the data folder of a service. */
    private Optional<CaCertificate> served(CommandContext context) throws IOException, InterruptedException {
        int number = port(context);
        Host host = context.host();
        Optional<ServedCa> served = ServedCa.at(number, host);
        if (served.isEmpty()) {
            return Optional.empty();
        }
        context.terminal()
                .printProgress("CA of the CoreLink server on port " + number + " (run by "
                        + served.get().user() + "):");
        return Optional.of(
                served.get().store(DataFolder.defaultOf(host.process().user())));
    }

    /** Browsers do not accept a service with the CA of a user who has run a console before. */
    private void warnAboutOther(CaCertificate own, CommandContext context) throws InterruptedException {
        ServedCa.at(port(context), context.host())
                .filter(served -> !served.certificate()
                        .getPublicKey()
                        .equals(own.certificate().getPublicKey()))
                .ifPresent(served -> context.terminal()
                        .printError("The CoreLink server on port " + served.port() + " (run by " + served.user()
                                + ") uses a different CA. To get that one, run: corelink get-ca --port "
                                + served.port()));
    }

    private static void printSteps(Path file, Terminal terminal) {
        terminal.print("");
        terminal.print("Copy it to each computer that opens the web UI, check the SHA-256, and install it:");
        for (CaInstallSteps platform : CaInstallSteps.values()) {
            List<String> lines = new ArrayList<>(platform.commands(file));
            // Next to commands, an instruction is a comment, so that the block can be pasted.
            String prefix = lines.isEmpty() ? "" : "# ";
            platform.instructions().forEach(instruction -> lines.add(prefix + instruction));
            for (int i = 0; i < lines.size(); i++) {
                terminal.print("  %-18s %s".formatted(i == 0 ? platform.title() : "", lines.get(i)));
            }
        }
        terminal.print("This CA can only sign for private names and IP addresses, and for this node and its networks.");
    }
}
