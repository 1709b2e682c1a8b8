package org.corelink.ui.manager;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.corelink.ui.manager.AdminCommand.Arguments;
import org.corelink.ui.manager.AdminCommand.Arguments.InvalidArgumentException;
import org.corelink.ui.manager.AdminCommand.Caller;
import org.corelink.ui.manager.AdminCommand.CommandResult;

/**
 * All commands of the manager: the one list that the text interface, the page and the documentation come from.
 *
 * @param all in the order of the page
 */
public record Commands(List<AdminCommand> all) {
    public Commands {
        all = List.copyOf(all);
    }

    public Optional<AdminCommand> find(String name) {
        return all.stream().filter(command -> command.name().equals(name)).findFirst();
    }

    /** The failure that invalid parameters would cause; empty if they look valid. Changes nothing. */
    Optional<CommandResult> refusal(AdminCommand command, Map<String, List<String>> given, Caller caller) {
        try {
            command.check().accept(Arguments.of(command, given, caller));
            return Optional.empty();
        } catch (InvalidArgumentException e) {
            return Optional.of(CommandResult.failed(e.getMessage()));
        }
    }

    /** Runs a command with the parameters of a request. */
    public CommandResult run(AdminCommand command, Map<String, List<String>> given, Caller caller) {
        try {
            return command.action().run(Arguments.of(command, given, caller));
        } catch (InvalidArgumentException e) {
            return CommandResult.failed(e.getMessage());
        }
    }
}
