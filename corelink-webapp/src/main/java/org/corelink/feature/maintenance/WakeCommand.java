package org.corelink.feature.maintenance;

import java.util.List;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.manager.AdminCommand.Arguments;
import org.corelink.ui.manager.AdminCommand.CommandResult;
import org.corelink.ui.manager.AdminCommand.Effect;
import org.corelink.ui.manager.AdminCommand.Parameter;

/** The command that wakes a node. */
record WakeCommand(Sleep sleep) {
    private static final Parameter NODE = Parameter.required("node", "name or id of the node");

    AdminCommand command() {
        return new AdminCommand(
                        "wake", Effect.REFRESHES, "Wakes a node that is off, by Wake-on-LAN.", List.of(NODE), this::run)
                .onPage("/machine.xhtml");
    }

    private CommandResult run(Arguments arguments) {
        String asked = arguments.required(NODE.name());
        List<OtherHost> found = OtherHost.find(sleep.others(), asked);
        return found.size() == 1
                ? wake(found.getFirst())
                : CommandResult.failed("No node, or more than one, has the name [" + asked
                        + "]. The command list shows all nodes with their ids.");
    }

    private CommandResult wake(OtherHost host) {
        if (host.isAlive()) {
            return CommandResult.ok(host.name() + " is running.");
        }
        if (host.addresses().isEmpty()) {
            return CommandResult.failed(host.withoutAddress());
        }
        List<String> interfaces = sleep.wake(host);
        return interfaces.isEmpty()
                ? CommandResult.failed("This node has no network interface for a Wake-on-LAN packet. Wake "
                        + host.name() + " from the console of another node.")
                : CommandResult.ok("A Wake-on-LAN packet is sent to " + host.name() + " on "
                        + String.join(", ", interfaces) + " every 10 seconds until it runs, for up to "
                        + Waking.LONGEST.toMinutes() + " minutes.");
    }
}
