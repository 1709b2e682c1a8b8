package org.corelink.host.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.cli.DataFolder.Origin;
import org.corelink.host.machine.Docker;
import org.corelink.host.machine.HostFacts.InvokingUser;
import org.corelink.host.terminal.Terminal;
import org.corelink.node.exec.ProgramRunner;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.corelink.shared.text.CommandStyle;
import org.corelink.shared.text.ShellWord;

/**
 * The environment of a command.
 *
 * @param host this host
 * @param starter starts the console
 * @param runner runs external programs
 * @param settings of the settings files
 * @param options name and data folder of this node
 */
record CommandContext(
        Terminal terminal,
        Host host,
        ConsoleServer.Starter starter,
        ProgramRunner runner,
        Settings settings,
        GlobalOptions options) {
    /** What a printed command needs to find the same data directory, with a leading space. */
    String dataOption() {
        return settings.data().origin() == Origin.OPTION ? " --data " + ShellWord.of(folder()) : "";
    }

    Docker docker() {
        return new Docker(runner);
    }

    /** The container of CoreLink in which this command runs; empty on a host. */
    Optional<OwnContainer> ownContainer() {
        return host.application().flatMap(OwnContainer::of);
    }

    /** How this installation's commands are typed. */
    CommandStyle style() {
        CommandStyle typed = CommandStyle.PLAIN.withProgram(host.command());
        return ownContainer()
                .map(own -> own.isFromStart() ? typed : CommandStyle.container(own.engine()))
                .orElse(settings.data().isOfService(host) ? CommandStyle.SERVICE.withProgram(host.command()) : typed);
    }

    /** The same with an {@link AdvisingTerminal}. */
    CommandContext advising(boolean includesResults) {
        return new CommandContext(
                new AdvisingTerminal(terminal, style(), includesResults), host, starter, runner, settings, options);
    }

    /** The names and addresses of this node. */
    HostNames names() throws IOException {
        return host.names(options);
    }

    /** The names without the fully qualified one, for which a name server can take seconds. */
    HostNames localNames() throws IOException {
        return host.localNames(options);
    }

    /** The data folder. */
    Path folder() {
        return settings.data().origin() == Origin.SERVICE
                ? settings.data().path()
                : options.folderOf(host.process().user());
    }

    /** The certificates and keys in the data folder. */
    CertificateStore store() throws IOException {
        return host.store(folder());
    }

    /**
     * The same for commands that can create a node there. With sudo, prints the name of the owner.
     *
     * @throws SettingsException if the folder is missing, and nobody has asked for a new one
     * @throws IOException if the account of the owner is unknown
     */
    CertificateStore announcedStore() throws IOException {
        DataFolder data = settings.data();
        data.requireAccess(host);
        data.requireNodeOrIntention(host);
        InvokingUser user = host.process().user();
        if (user.sudo() && data.origin() == Origin.DEFAULT) {
            terminal.printProgress("Running with sudo, using " + user.name() + "'s data directory: " + data.path());
        }
        return host.store(data.path());
    }

    /**
     * Refuses a command that needs Docker if it runs in the container.
     *
     * @param verb the command of Docker that does the same
     */
    boolean refusesInContainer(String verb) {
        Optional<OwnContainer> container = ownContainer();
        container.ifPresent(own -> terminal.printError(
                "This command can't control the container from inside. On the host, run: " + own.command(verb)));
        return container.isPresent();
    }

    ExitCode notRunning() {
        terminal.printError("There's no CoreLink container on this node."
                + (DataFolder.isServiceInUse(host)
                        ? ""
                        : " Create one with 'corelink start'. If CoreLink runs as a service, use systemctl and"
                                + " journalctl instead."));
        return ExitCode.NOT_RUNNING;
    }
}
