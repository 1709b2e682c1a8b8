package org.corelink.host.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.enrolment.Endpoint;
import org.corelink.host.terminal.Terminal;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.files.FileErrors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options for ports that several commands have. */
final class PortOptions {
    private PortOptions() {}

    static final class CaPortOption {
        @Option(
                names = "--ca-port",
                paramLabel = "N",
                defaultValue = "" + Endpoint.CA_PORT,
                converter = OptionValues.Port.class,
                description = "TCP port on the CA node for key and certificate renewals (default: ${DEFAULT-VALUE}).")
        int number;

        /**
         * Stores a port other than the default for the commands that need it while the console runs. The console also runs where the
         * disk is full.
         *
         * @param data folder of the node
         */
        void store(Path data, Terminal terminal) {
            Path file = data.resolve(CertificateStore.CA_PORT);
            try {
                if (number == Endpoint.CA_PORT) {
                    Files.deleteIfExists(file);
                } else {
                    PrivateFile.replace(file, (number + "\n").getBytes(StandardCharsets.US_ASCII));
                }
            } catch (IOException e) {
                terminal.printError(
                        "Can't save the CA port (" + FileErrors.describe(e) + "). You'll need to pass --ca-port "
                                + number + " to 'corelink invite' and 'corelink rotate-keys'.");
            }
        }

        /** The port of the running CA: that of the option, or else the stored one. */
        int ofRunning(HostCommand command, CommandContext context, CertificateStore store, HostNames names)
                throws StoreException {
            boolean isGiven = command.spec.commandLine().getParseResult().hasMatchedOption("--ca-port")
                    || context.settings().of("ca-port").isPresent();
            return isGiven ? number : store.caPort(names).orElse(number);
        }
    }

    static final class ConsolePortOption {
        @Option(
                names = "--port",
                paramLabel = "N",
                converter = OptionValues.Port.class,
                description = "HTTPS port of the server to use, if several are running on this node.")
        @Nullable
        Integer number;
    }
}
