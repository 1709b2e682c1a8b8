package org.corelink.feature.model;

import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.history.metric.EnergyPrice;
import org.corelink.node.usage.ServedModel;
import org.corelink.node.usage.ServedModel.Access;
import org.corelink.node.usage.ServedModel.Engine;
import org.corelink.node.usage.ServedModel.Placement;
import org.corelink.node.usage.ServedModel.Reach;
import org.corelink.node.usage.ServedModel.Use;
import org.corelink.ui.api.Route;

/** A model of which everything is known, for tests of the API. */
public final class SampleModels {
    /** It uses GPU 0. */
    public static final ServedModel LLAMA = new ServedModel(
            "llama3.3:70b",
            Engine.OLLAMA,
            new Access(Reach.NETWORK, 11_434, false, false, "10.0.0.7", ""),
            new Placement(List.of(0), 31_000, 38, 4_711, List.of(4_712L)),
            new Use(false, 3, 0, 212, 0, 1_400, 90_000L));

    private SampleModels() {}

    /** The same model with another use. */
    public static ServedModel used(Use use) {
        return new ServedModel(LLAMA.name(), LLAMA.engine(), LLAMA.access(), LLAMA.placement(), use);
    }

    /** The same node with these models. */
    public static NodeView on(NodeView node, ServedModel... models) {
        return Views.telling(node, node.state().host().with(ServedModel.SECTION, List.of(models)));
    }

    /** The metrics of {@link #LLAMA}. */
    public static MetricSnapshots metrics() {
        return ModelMetrics.of(List.of(new ModelLine(LLAMA, Views.node("3fa2", 97), "anna", "", null)));
    }

    public static List<Route> routes() {
        ModelLine line = new ModelLine(
                LLAMA,
                Views.node("3fa2", 97),
                "anna",
                "38% of the model runs on the CPU.",
                new EnergyPrice(0.3, "EUR"));
        return Models.routes(_ ->
                new ModelListing(List.of(line), List.of(line), List.of(new ModelListing.Unlisted(line.node(), 72))));
    }
}
