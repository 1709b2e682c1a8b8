package org.corelink.feature.admin.users;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.corelink.auth.access.Role;
import org.corelink.shared.Impure;
import org.corelink.shared.files.ErrorText;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.manager.AdminCommand.Arguments;
import org.corelink.ui.manager.AdminCommand.Arguments.InvalidArgumentException;
import org.corelink.ui.manager.AdminCommand.CommandResult;
import org.corelink.ui.manager.AdminCommand.Effect;
import org.corelink.ui.manager.AdminCommand.Parameter;

/** The command that changes the role of a person. */
@Impure
record RoleCommand(People people) {
    private static final String ROLES =
            Arrays.stream(Role.values()).map(Role::roleName).collect(Collectors.joining(", "));
    private static final Parameter USER = Parameter.required("user", "Linux username");
    private static final Parameter ROLE = Parameter.required("role", "one of " + ROLES);

    AdminCommand command() {
        return new AdminCommand(
                        "role", Effect.CHANGES, "Sets a user's role on this node.", List.of(USER, ROLE), this::run)
                .checkedBy(arguments -> role(arguments.required(ROLE.name())))
                .onPage("/manager/people");
    }

    private CommandResult run(Arguments arguments) throws InvalidArgumentException {
        Role role = role(arguments.required(ROLE.name()));
        try {
            return CommandResult.ok(people.set(arguments.required(USER.name()), role) + " now has the "
                    + role.roleName() + " role on this node");
        } catch (IllegalArgumentException e) {
            return CommandResult.failed("The role wasn't changed. " + e.getMessage());
        } catch (IOException e) {
            return CommandResult.failed("Can't update the roles file. " + ErrorText.of(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return CommandResult.failed("CoreLink is shutting down. Try again after it restarts");
        }
    }

    private static Role role(String word) throws InvalidArgumentException {
        return Role.named(word).orElseThrow(() -> new InvalidArgumentException("[role] must be one of " + ROLES));
    }
}
