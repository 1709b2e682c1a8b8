package org.corelink.feature.drift;

import java.util.List;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.manager.AdminCommand.Arguments;
import org.corelink.ui.manager.AdminCommand.CommandResult;
import org.corelink.ui.manager.AdminCommand.Effect;
import org.corelink.ui.manager.AdminCommand.Parameter;

/** The command that accepts a difference, or lists it again. */
record AcceptCommand(Differences differences) {
    private static final Parameter DIFFERENCE =
            Parameter.required("difference", "kind, node, GPUs and value, such as \"driver ws7  550.54\"");
    private static final Parameter ACCEPTED = Parameter.required("accepted", "yes to accept, no to flag it again");

    AdminCommand command() {
        return new AdminCommand(
                        "difference",
                        Effect.CHANGES,
                        "Accepts drift between nodes or GPUs as intended, or flags it again.",
                        List.of(DIFFERENCE, ACCEPTED),
                        this::run)
                .onPage("/alerts?view=drift");
    }

    private CommandResult run(Arguments arguments) {
        String key = arguments.required(DIFFERENCE.name());
        boolean isAccepted = arguments.required(ACCEPTED.name()).equals("yes");
        if (differences.differences().stream().noneMatch(each -> each.key().equals(key))) {
            return CommandResult.failed("Nothing was changed. This drift no longer exists.");
        }
        return CommandResult.ok(
                differences.accept(key, isAccepted)
                        ? (isAccepted ? "Drift accepted." : "Drift flagged again.")
                        : "The data directory isn't writable, so this change lasts only until CoreLink restarts.");
    }
}
