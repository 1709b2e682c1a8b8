package org.corelink.ui.page.node;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.corelink.cluster.search.LabelQuery;
import org.corelink.cluster.search.RowSelection;
import org.corelink.node.label.Label;
import org.corelink.ui.page.TableAddress;

/**
 * A label of a node, with a link to all nodes that have it.
 *
 * @param text {@code "rack=r3"}
 * @param address behind that of the start page
 */
public record LabelLink(String text, String address) {
    static LabelLink of(Label label) {
        SequencedMap<String, String> parameters = new LinkedHashMap<>();
        parameters.put("view", "nodes");
        parameters.put(RowSelection.QUERY, LabelQuery.of(label).toString());
        return new LabelLink(label.toString(), TableAddress.query(parameters));
    }
}
