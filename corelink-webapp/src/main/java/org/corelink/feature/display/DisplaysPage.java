package org.corelink.feature.display;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import org.corelink.cluster.Quantity;
import org.corelink.ui.context.Console;

/** The links of wall displays under Admin › Displays. */
@Named
@RequestScoped
public class DisplaysPage {
    private final DisplayLinks links;

    @Inject
    public DisplaysPage(Console console) {
        links = console.get(DisplayLinks.class);
    }

    /** All links by name. */
    public List<DisplayLine> getLines() {
        return links.displays().stream()
                .sorted(Comparator.comparing(DisplayLink::name))
                .map(DisplayLine::of)
                .toList();
    }

    /**
     * A line of the list.
     *
     * @param page that it shows
     * @param expires the day on which it ends
     * @param used when a display last used it; empty if none has
     * @param address of that display
     */
    public record DisplayLine(String name, String page, String expires, String used, String address) {
        static DisplayLine of(DisplayLink link) {
            String used = link.address().isEmpty() ? "" : Quantity.time(link.used());
            String day = link.expires().atOffset(ZoneOffset.UTC).toLocalDate().toString();
            return new DisplayLine(link.name(), link.page(), day, used, link.address());
        }

        /** Whether it shows the start page without a search. */
        public boolean isAll() {
            return page.equals("/?kiosk");
        }
    }
}
