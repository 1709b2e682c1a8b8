package org.corelink.feature.admin;

import java.io.IOException;
import java.util.List;
import org.corelink.shared.files.FileErrors;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.manager.AdminCommand.Arguments;
import org.corelink.ui.manager.AdminCommand.CommandResult;
import org.corelink.ui.manager.AdminCommand.Effect;
import org.corelink.ui.manager.AdminCommand.Parameter;

/** The command that changes the labels of this node. */
final class LabelCommand {
    private static final Parameter NAME = Parameter.required("name", "label name, such as rack");
    private static final Parameter VALUE =
            Parameter.optional("value", "label value, such as r3; omit it to remove the label");

    private final ClusterControl cluster;

    private LabelCommand(ClusterControl cluster) {
        this.cluster = cluster;
    }

    static List<AdminCommand> of(ClusterControl cluster) {
        return List.of(new AdminCommand(
                "label",
                Effect.CHANGES,
                "Sets or removes a label on this node.",
                List.of(NAME, VALUE),
                new LabelCommand(cluster)::change));
    }

    private CommandResult change(Arguments arguments) {
        String name = arguments.required(NAME.name());
        String value = arguments.get(VALUE.name()).orElse("");
        try {
            String published = cluster.setLabel(name, value);
            return CommandResult.ok((published.isEmpty()
                            ? "Removed label [" + name + "]"
                            : "Set label [" + name + "] to [" + published + "]")
                    + ". All nodes will show the change within 12 s");
        } catch (IllegalArgumentException e) {
            return CommandResult.failed("The label wasn't changed: " + e.getMessage());
        } catch (IOException e) {
            return CommandResult.failed("Can't update the labels file: " + FileErrors.reason(e));
        }
    }
}
