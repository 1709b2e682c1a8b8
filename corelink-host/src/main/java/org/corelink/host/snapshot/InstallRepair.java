package org.corelink.host.snapshot;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.corelink.shared.Impure;
import org.corelink.shared.files.FileErrors;

/** A job that runs {@code pip install -e .} or {@code uv sync} points the project's environment at its copy. This points it at the project. */
@Impure
record InstallRepair(Copy copy) {
    /** The name of a {@link Entry.GitFile} with the environments that its jobs may use, each with a zero byte. */
    static final String ENVIRONMENTS = "corelink-environments";

    /** Returns a warning for each file that it can't correct. */
    List<String> repair() throws SnapshotException {
        List<String> warnings = new ArrayList<>();
        if (copy.readEntries().get(".git/" + ENVIRONMENTS) instanceof Entry.GitFile(String environments)) {
            for (String environment : Names.split(environments)) {
                EditableInstalls.installFiles(copy.tree(), environment).forEach(file -> repair(file, warnings));
            }
        }
        return warnings;
    }

    /** The file can be a hard link into uv's cache, so it's replaced. */
    private void repair(String file, List<String> warnings) {
        String text = copy.tree().readOrEmpty(file);
        String repaired = text.replace("/" + Names.SNAPSHOTS + "/" + copy.name(), "");
        if (repaired.equals(text)) {
            return;
        }
        try {
            Disk.overwrite(file + ".new", repaired);
            Disk.rename(file + ".new", file);
        } catch (IOException e) {
            warnings.add("Warning: A job has pointed " + file + " at the frozen code in " + copy.directory()
                    + ", and it can't be corrected: " + FileErrors.reason(e) + ". Install your project again.");
        }
    }
}
