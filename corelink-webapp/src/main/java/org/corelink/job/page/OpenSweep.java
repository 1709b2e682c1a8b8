package org.corelink.job.page;

import java.util.List;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.JobSettings;

/** What the page of one sweep has besides the rows of the Jobs tab. */
public final class OpenSweep {
    private final SweepRow row;
    private final SweepTable table;
    private final List<SweepTable.Column> columns;
    private final boolean hasChanges;
    private final boolean hasNames;
    private final boolean lacksSettings;

    OpenSweep(SweepRow row, JobSettings settings) {
        this.row = row;
        table = new SweepTable(row, settings);
        columns = table.columns("Arguments");
        hasChanges = row.attempts().stream()
                .anyMatch(job -> !settings.of(job).changes().isEmpty());
        hasNames = table.names().isEmpty()
                && row.attempts().stream().map(JobEntry::name).distinct().count() > 1;
        lacksSettings = row.attempts().stream().anyMatch(settings::isMissing);
    }

    SweepRow row() {
        return row;
    }

    SweepTable table() {
        return table;
    }

    public List<SweepTable.Column> getColumns() {
        return columns;
    }

    /** Whether a rerun has changed something. */
    public boolean isChanged() {
        return hasChanges;
    }

    /** Whether its jobs have different names, and no parameters. */
    public boolean isNamed() {
        return hasNames;
    }

    /** Whether the reader may see settings that this node doesn't have. */
    public boolean isIncomplete() {
        return lacksSettings;
    }

    /** How many attempts a rerun has replaced. */
    public int getEarlierCount() {
        return row.attempts().size() - row.jobs().size();
    }
}
