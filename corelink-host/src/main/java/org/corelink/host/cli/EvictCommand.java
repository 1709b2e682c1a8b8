package org.corelink.host.cli;

import java.io.IOException;
import org.corelink.feature.admin.Eviction.Evicted;
import org.corelink.feature.admin.Eviction.RefusedEvictionException;
import org.corelink.host.enrolment.StoreEviction;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.host.terminal.Terminal;
import org.corelink.shared.text.ShellWord;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code corelink evict}: replaces the keys of the cluster, and excludes a node from them. */
@Command(
        description = "Run it on the CA node. The evicted node can't rejoin without a new invitation.",
        footer = "corelink evict ws3")
final class EvictCommand extends HostCommand {
    @Parameters(paramLabel = "NODE", converter = OptionValues.NodeName.class, description = "The node to remove.")
    private String evicted = "";

    @Override
    ExitCode run(CommandContext typed) throws IOException, ConsoleException, InterruptedException {
        CommandContext context = RunningNode.contextOf(typed);
        Terminal terminal = context.terminal();
        StoreEviction eviction = new StoreEviction(context.announcedStore(), context.localNames());
        try {
            terminal.printProgress("Evicting " + evicted + ". This can take up to 30 seconds.");
            print(eviction.evict(evicted), terminal);
            return ExitCode.DONE;
        } catch (RefusedEvictionException e) {
            terminal.printError(e.getMessage());
            return ExitCode.FAILED;
        }
    }

    private void print(Evicted result, Terminal terminal) {
        terminal.print("Evicted " + evicted + ". It won't receive the new keys (epoch " + result.epoch()
                + "). If CoreLink is running on this node, it switches to them within seconds.");
        result.consequences().forEach(terminal::print);
        terminal.print(evicted
                + " now counts as offline. To end that alert, run this without sudo in a minute: corelink remove "
                + ShellWord.of(evicted));
    }
}
