package org.corelink.feature.drift;

import java.util.List;
import org.corelink.shared.JsonFields;

/** The list of differences for programs. */
final class DifferenceJson {
    private DifferenceJson() {}

    static byte[] of(List<Difference> differences) {
        return JsonFields.document(json -> json.objects("differences", differences, DifferenceJson::write));
    }

    private static void write(JsonFields json, Difference difference) {
        json.text("kind", difference.trait().word())
                .text("node", difference.node().value())
                .text("host", difference.host())
                .numbers("gpus", difference.gpus())
                .text("value", difference.value())
                .text("usual", difference.usual())
                .number("others", difference.others())
                .flag("accepted", difference.accepted());
    }
}
