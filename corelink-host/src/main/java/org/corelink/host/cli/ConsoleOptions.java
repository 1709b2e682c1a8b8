package org.corelink.host.cli;

import java.io.IOException;
import java.util.List;
import org.corelink.host.cli.DataFolder.Origin;
import org.corelink.host.terminal.Terminal;
import org.corelink.node.label.Label;
import org.corelink.server.config.ConsoleSettings;
import org.corelink.server.config.GossipSettings;
import org.corelink.server.config.SiteFiles;
import org.corelink.shared.files.ErrorText;
import org.corelink.shared.text.ShellWord;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** Options for the console, in the foreground and in a container. */
final class ConsoleOptions {
    @Mixin
    private final CommandSpec declared = DeclaredOptions.of(ConsoleSettings.class);

    @Option(
            names = "--save",
            description = "Save these options to corelink.conf in the data directory, so they apply next time.")
    private boolean save;

    ConsoleSettings settings() {
        return DeclaredOptions.read(ConsoleSettings.class, declared);
    }

    GossipOptions gossip() {
        return new GossipOptions(DeclaredOptions.read(GossipSettings.class, declared));
    }

    CertificateOptions certificate() {
        return new CertificateOptions(DeclaredOptions.read(SiteFiles.class, declared));
    }

    /** Rejects combinations that the parser accepts. */
    void check(Host host, HostCommand command) throws IOException {
        gossip().check(host, command);
        certificate().check(command);
        try {
            List<Label> labels = settings().labels();
            if (labels.stream().map(Label::name).distinct().count() < labels.size()) {
                throw command.invalid("Each --label needs a different name.");
            }
        } catch (IllegalArgumentException e) {
            throw command.invalid(e.getMessage());
        }
    }

    /** Saves the options after {@code --save}. The console has started, and goes on if this fails. */
    void saveIfAsked(HostCommand command, CommandContext context) {
        if (save) {
            save(command.spec.commandLine().getParseResult(), context);
        }
    }

    private static void save(ParseResult given, CommandContext context) {
        Terminal terminal = context.terminal();
        DataFolder data = context.settings().data();
        try {
            terminal.print("Saved the options to " + context.settings().save(given));
            if (data.origin() == Origin.OPTION) {
                terminal.print("They apply whenever you start with --data " + ShellWord.of(data.path()));
            }
        } catch (IOException e) {
            terminal.printError("Couldn't save the options: " + ErrorText.of(e));
        }
    }
}
