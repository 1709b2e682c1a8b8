package org.corelink.feature.event;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterState.FoundProblem;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.history.EventRecorder;
import org.corelink.ui.Feature;
import org.corelink.ui.context.Console;

/** Shows incidents and events, and records the faults of each card. */
public final class Events implements Feature {
    private final CardStore cards;

    /** Reads the records of cards in the data folder. */
    public Events(Console console, Path data) {
        cards = console.add(
                CardStore.class,
                console.run(new CardStore(data, console::view, console.get(EventRecorder.class)::log)));
    }

    @Override
    public void look(ClusterView view, Moment now) {
        cards.look(now.time());
    }

    @Override
    public Stream<FoundProblem> problems() {
        return cards.advice();
    }
}
