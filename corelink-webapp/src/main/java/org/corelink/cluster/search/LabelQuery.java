package org.corelink.cluster.search;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Column;
import org.corelink.cluster.Meaning.Words;
import org.corelink.cluster.search.Criterion.OfWords;
import org.corelink.cluster.search.Criterion.Operator;
import org.corelink.cluster.search.Criterion.Term;
import org.corelink.node.label.Label;

/** Searches for labels: {@code label:vision} finds text in names and values, {@code label:rack=r3} exactly this label. */
public final class LabelQuery {
    private LabelQuery() {}

    /** The nodes with exactly this label. */
    public static Query of(Label label) {
        Words labels = (Words) Column.LABEL.meaning();
        OfWords criterion = new OfWords(Column.LABEL, labels, Operator.CONTAINS, label.toString());
        return new Query(List.of(List.of(new Term(false, criterion))));
    }

    /** The keys of all labels in the cluster. */
    static Set<String> keys(ClusterView view) {
        return view.nodes().stream()
                .flatMap(node -> node.state().host().system().labels().stream())
                .map(Label::name)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Whether the condition is about a whole label, so that {@code label:rack=r3} does not find {@code rack=r30}. */
    static boolean isWhole(OfWords criterion) {
        return criterion.of() == Column.LABEL && criterion.text().contains("=");
    }
}
