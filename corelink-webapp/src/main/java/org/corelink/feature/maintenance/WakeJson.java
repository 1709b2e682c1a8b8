package org.corelink.feature.maintenance;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.corelink.shared.JsonFields;

/** What {@code corelink --wake} and {@code corelink --may-restart} need. */
final class WakeJson {
    private WakeJson() {}

    /**
     * The document.
     *
     * @param interfaces of this node that the cluster uses
     * @param wasWoken whether this node was woken once
     * @param gpusUsed when GPUs of this node were last used or reserved
     * @param hostUse when this node was last used in other ways
     */
    static byte[] of(
            List<String> interfaces,
            boolean wasWoken,
            Optional<Instant> gpusUsed,
            UseHistory hostUse,
            List<OtherHost> nodes) {
        return JsonFields.document(json -> json.texts("interfaces", interfaces)
                .flag("wasWoken", wasWoken)
                .text("gpusUsed", gpusUsed.orElse(null))
                .object("hostUse", hostUse::write)
                .objects("nodes", nodes, WakeJson::write));
    }

    private static void write(JsonFields json, OtherHost node) {
        json.text("id", node.id())
                .text("host", node.name())
                .text("state", node.state())
                .texts("addresses", node.addresses());
    }
}
