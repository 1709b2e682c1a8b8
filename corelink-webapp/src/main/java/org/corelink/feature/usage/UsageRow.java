package org.corelink.feature.usage;

import org.corelink.feature.usage.report.UsageDays;
import org.corelink.feature.usage.report.UsageLines;
import org.jspecify.annotations.Nullable;

/**
 * A row of the table on the page <i>Usage</i>. It is a bean because Faces caches how to read bean properties, but looks up record
 * components and methods again for each cell.
 */
public final class UsageRow {
    private final UsageLines.Line line;
    private final UsageDays.@Nullable Columns days;
    private final String toggle;
    private final boolean isOpen;

    UsageRow(UsageLines.Line line, UsageDays.@Nullable Columns days, String toggle, boolean isOpen) {
        this.line = line;
        this.days = days;
        this.toggle = toggle;
        this.isOpen = isOpen;
    }

    public String getName() {
        return line.name();
    }

    public String getLink() {
        return line.link();
    }

    public String getGpus() {
        return line.gpus();
    }

    public String getIdle() {
        return line.idle();
    }

    public double getBar() {
        return line.bar();
    }

    public String getHours() {
        return line.hours();
    }

    public String getShare() {
        return line.share();
    }

    public String getEnergy() {
        return line.energy();
    }

    public String getCost() {
        return line.cost();
    }

    /** The URL that shows or hides the user's jobs; empty if the row isn't a user. */
    public String getToggle() {
        return toggle;
    }

    /** Whether the user's jobs are shown. */
    public boolean isOpen() {
        return isOpen;
    }

    /** The drawing of the GPU-hours by day; null if there is none. */
    public UsageDays.@Nullable Columns getDays() {
        return days;
    }
}
