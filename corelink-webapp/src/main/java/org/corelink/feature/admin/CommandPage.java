package org.corelink.feature.admin;

import java.util.List;
import java.util.Set;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.manager.AdminCommand.CommandResult;
import org.corelink.ui.manager.AdminCommand.Effect;
import org.jspecify.annotations.Nullable;

/**
 * What the manager's page shows.
 *
 * @param commands all that there are
 * @param shown the answer of the last command; null if there is none to show
 */
public record CommandPage(
        List<AdminCommand> commands, @Nullable Shown shown) {
    /**
     * An answer.
     *
     * @param command its name
     */
    public record Shown(String command, CommandResult answer) {}

    /** Commands that have a form or a table on another Admin page. */
    private static final Set<String> ON_PAGE = Set.of(
            "alert", "report", "display", "displays", "undisplay", "sessions", "tokens", "createToken", "revokeToken");

    /** The other commands that only print something and need no parameter. */
    public List<AdminCommand> reading() {
        return others(true);
    }

    /** The other commands that do something. */
    public List<AdminCommand> doing() {
        return others(false);
    }

    private List<AdminCommand> others(boolean reads) {
        return commands.stream()
                .filter(command -> !ON_PAGE.contains(command.name()) && (command.effect() == Effect.READS) == reads)
                .toList();
    }
}
