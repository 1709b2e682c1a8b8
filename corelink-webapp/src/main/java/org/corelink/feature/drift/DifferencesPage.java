package org.corelink.feature.drift;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.stream.Collectors;
import org.corelink.ui.context.Console;
import org.corelink.ui.page.node.NodePage;

/** The view <i>Differences</i> of the page of incidents: nodes and cards that differ from their equals. */
@Named
@RequestScoped
public class DifferencesPage {
    private final List<Difference> differences;

    @Inject
    public DifferencesPage(Console console) {
        differences = console.get(Differences.class).differences();
    }

    /**
     * A line of the list.
     *
     * @param where node and GPUs
     * @param address of the page of the node
     */
    public record DifferenceLine(Difference difference, String where, String address) {
        static DifferenceLine of(Difference difference) {
            String gpus = difference.gpus().stream().map(String::valueOf).collect(Collectors.joining(", "));
            return new DifferenceLine(
                    difference,
                    difference.host() + (gpus.isEmpty() ? "" : " GPU " + gpus),
                    NodePage.address(difference.node()));
        }
    }

    /** What differs; what was accepted comes last. */
    public List<DifferenceLine> getLines() {
        return differences.stream().map(DifferenceLine::of).toList();
    }
}
