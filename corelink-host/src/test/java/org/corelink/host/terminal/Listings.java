package org.corelink.host.terminal;

import java.util.Map;
import java.util.Optional;
import org.corelink.cluster.search.RowSelection;
import org.corelink.shared.JsonObject;
import org.corelink.ui.table.Listing;
import org.corelink.ui.table.TableColumns;

/** A view of three nodes: ws1 has a busy, a free and a reserved GPU, ws2 is offline, and ws3 has no GPU. */
final class Listings {
    private static final String SMALL = """
        {"cluster":{"limits":[],"nodeCount":3,"gpuCount":3,"freeGpuCount":1,"nodesWithAlerts":2,
          "nodesByState":{"online":2,"suspect":0,"down":1,"stale":0,"left":0}},"total":5,
         "rows":[
          {"id":"a","node":"ws1","state":"online","gpu":0,"model":"GeForce RTX 4090","util":97.0,"mem":11.994,
           "memall":23.988,"temp":71,"power":310,"cap":450,"seen":0.4,"fan":42,"since":7500,
           "gpuStatus":"busy","user":"anna","job":"train.py"},
          {"id":"a","node":"ws1","state":"online","gpu":1,"model":"GeForce RTX 4090","mem":0.2,"memall":23.988,
           "temp":91,"seen":0.4,"trouble":"hot","gpuStatus":"free","user":"","job":"",
           "alerts":[{"text":"GPU 1 is overheating"}]},
          {"id":"a","node":"ws1","state":"online","gpu":2,"model":"GeForce RTX 4090","util":0,"mem":0.2,"memall":23.988,
           "temp":35,"power":20,"cap":450,"seen":0.4,"gpuStatus":"reserved","user":"","job":"","reserved":"ben",
           "reservation":"until 18:00"},
          {"id":"b","node":"ws2","state":"down","gpu":0,"model":"RTX A6000","util":12,"mem":1,"memall":47.988,
           "temp":40,"power":80,"cap":300,"seen":12.9,"trouble":"down","gpuStatus":"unknown",
           "alerts":[{"text":"Offline","critical":true}]},
          {"id":"c","node":"ws3","state":"online, simulated","model":"no GPU","seen":2}]}
        """;

    private Listings() {}

    static Listing small() {
        return Listing.of(JsonObject.read(SMALL));
    }

    /** The same with a piece of its JSON replaced. */
    static Listing small(String piece, String replacement) {
        return Listing.of(JsonObject.read(SMALL.replace(piece, replacement)));
    }

    static Listing none() {
        return Listing.of(JsonObject.read("{\"cluster\":{\"nodeCount\":3,\"gpuCount\":2},\"total\":4,\"rows\":[]}"));
    }

    static RowSelection wanted(Map<String, String> parameters) {
        return RowSelection.read(name -> Optional.ofNullable(parameters.get(name)), TableColumns.DEFAULT)
                .selection();
    }
}
