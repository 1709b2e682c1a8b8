package org.corelink.feature.maintenance;

import java.util.List;
import java.util.Set;
import org.corelink.cluster.NodeView;
import org.corelink.gossip.MemberState;
import org.corelink.node.machine.WakeReading;
import org.corelink.shared.EnumWords;

/**
 * Another node, as far as waking it needs.
 *
 * @param id of the node
 * @param state as in the API; {@code "gone"} if this console does not list it any more
 * @param addresses of its network cards; empty if unknown
 */
public record OtherHost(String id, String name, String state, List<String> addresses) {
    static final String GONE = "gone";

    private static final Set<String> ALIVE =
            Set.of(EnumWords.of(MemberState.ONLINE), EnumWords.of(MemberState.SUSPECT));

    public OtherHost {
        addresses = List.copyOf(addresses);
    }

    static OtherHost of(NodeView node) {
        WakeReading wake = node.state().host().system().machine().wake();
        return new OtherHost(node.id().value(), node.name(), EnumWords.of(node.membership()), wake.addresses());
    }

    /** Whether it needs no waking. */
    public boolean isAlive() {
        return ALIVE.contains(state);
    }

    /** The host with this id, or all with this name. A node that was installed anew has a new id; the former one is gone. */
    public static List<OtherHost> find(List<OtherHost> hosts, String asked) {
        List<OtherHost> byId =
                hosts.stream().filter(host -> host.id.equals(asked)).toList();
        List<OtherHost> named =
                hosts.stream().filter(host -> host.name.equalsIgnoreCase(asked)).toList();
        List<OtherHost> listed =
                named.stream().filter(host -> !host.state.equals(GONE)).toList();
        return !byId.isEmpty() ? byId : listed.isEmpty() ? named : listed;
    }

    /** Why it cannot be woken without a hardware address. */
    public String withoutAddress() {
        return "Can't wake " + name
                + " because its MAC address is unknown. It either ran an older version of CoreLink or has only virtual"
                + " network interfaces. Power it on manually, then update CoreLink there.";
    }
}
