package org.corelink.ui.page.node;

import java.util.List;
import java.util.stream.Stream;

/**
 * A period that plots can show.
 *
 * @param label its key in the message bundle
 * @param address of the page with this period
 */
public record PeriodLink(String label, String address) {
    /**
     * All periods.
     *
     * @param page its address; period.js finds the current one by the parameter {@code from}
     * @param usual the period without that parameter
     */
    static List<PeriodLink> of(String page, String usual) {
        return Stream.of("1h", "1d", "7d", "30d", "365d")
                .map(length -> new PeriodLink(
                        "history." + length,
                        length.equals(usual) ? page : page + (page.contains("?") ? "&" : "?") + "from=-" + length))
                .toList();
    }
}
