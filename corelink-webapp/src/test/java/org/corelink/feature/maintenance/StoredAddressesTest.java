package org.corelink.feature.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.node.machine.WakeReading;
import org.corelink.node.system.SystemReading;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredAddressesTest {
    @TempDir
    Path data;

    private static NodeView node(String name, String... addresses) {
        NodeView node = Views.node(name, 0);
        SystemReading system = node.state().host().system();
        WakeReading wake = new WakeReading(List.of(addresses), false, List.of());
        return Views.telling(
                node, node.state().host().with(system.with(system.machine().with(wake))));
    }

    @Test
    void addressesOfNodesThatAreNotListedSurviveARestart() {
        StoredAddresses stored = new StoredAddresses(data);
        stored.look(Views.view(
                1, node("ws4", "3cecef000004", "3cecef000005"), node("old"), Views.self(node("own", "3cecef000001"))));
        stored.look(Views.view(2));
        assertThat(new StoredAddresses(data).all())
                .containsExactly(new OtherHost("ws4", "ws4", OtherHost.GONE, List.of("3cecef000004", "3cecef000005")));
    }

    @Test
    void newCardReplacesTheFormerOne() {
        StoredAddresses stored = new StoredAddresses(data);
        stored.look(Views.view(1, node("ws4", "3cecef000004")));
        stored.look(Views.view(2, node("ws4", "3cecef000009")));
        assertThat(stored.all()).extracting(OtherHost::addresses).containsExactly(List.of("3cecef000009"));
    }
}
