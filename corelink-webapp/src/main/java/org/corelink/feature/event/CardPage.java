package org.corelink.feature.event;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.corelink.cluster.Quantity;
import org.corelink.shared.EnumWords;
import org.corelink.ui.context.Console;
import org.corelink.ui.page.node.GpuSheet;

/** Where the card of a GPU was, and what failed there. */
@Named
@RequestScoped
public class CardPage {
    private final CardRecords records;

    @Inject
    public CardPage(Console console) {
        records = console.get(CardStore.class).records();
    }

    /**
     * A line of the record.
     *
     * @param time an instant, which the page shows in the reader's zone
     * @param place node and GPU
     * @param text of the problem; empty if the card was put there
     */
    public record CardLine(String time, String place, String text) {}

    /** The record of a card, the newest first; empty if it has been in the same place without a fault. */
    public List<CardLine> of(GpuSheet gpu) {
        List<CardEvent> events = records.of(gpu.uuid());
        return events.size() <= 1
                ? List.of()
                : events.reversed().stream()
                        .map(event -> new CardLine(
                                Quantity.time(event.time()), event.host() + " GPU " + event.gpu(), event.describe()))
                        .toList();
    }

    /** What several faults have in common, as the end of a key in the message bundle: {@code card}, {@code slot} or {@code none}. */
    public String suspect(GpuSheet gpu) {
        return EnumWords.of(records.suspect(gpu.uuid()));
    }
}
