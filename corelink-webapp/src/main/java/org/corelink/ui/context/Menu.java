package org.corelink.ui.context;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The pages of features in the menu. */
public record Menu(List<Entry> entries) {
    /** The menu with these pages, in this order. */
    public static Menu of(Stream<Entry> entries) {
        return new Menu(entries.toList());
    }

    /** The pages that the menu has now. */
    public List<Entry> shown() {
        return entries.stream().filter(entry -> entry.isUsed().getAsBoolean()).toList();
    }

    /**
     * A page.
     *
     * @param view its file, such as {@code /sites.xhtml}
     * @param title key of its title in {@code messages.properties}
     * @param isUsed whether the menu has it now
     */
    public record Entry(String view, String title, BooleanSupplier isUsed) {}
}
