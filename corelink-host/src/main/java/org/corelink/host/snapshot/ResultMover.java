package org.corelink.host.snapshot;

import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.corelink.shared.Impure;
import org.corelink.shared.files.FileErrors;

/**
 * Carries out a {@link ResultPlan}, and leaves a link for each result. Every file has a name at every step, and none is copied or overwritten.
 * So the move can be killed at any point, and the next one finishes it. {@code lib/snapshot-jobs} decides when it's due.
 *
 * @param place how messages name the copy
 */
@Impure
record ResultMover(Copy copy, String place) {
    /** Stores what the user should know in {@link Copy#NOTES}. If this throws, it's worth another attempt. */
    void move() throws SnapshotException {
        ResultPlan plan = new ResultPlan(copy);
        Map<String, String> renamed = plan.renamedOriginals();
        for (Map.Entry<String, String> each : renamed.entrySet()) {
            takeBack(copy.file(each.getKey()), each.getValue());
        }
        if (!renamed.isEmpty()) {
            plan = new ResultPlan(copy);
        }
        List<String> notes = new ArrayList<>(plan.notes(place));
        notes.addAll(new InstallRepair(copy).repair());
        List<String> failed = new ArrayList<>();
        List<String> elsewhere = new ArrayList<>();
        String reason = "";
        for (ResultPlan.Move move : plan.moves()) {
            try {
                move(move);
            } catch (AtomicMoveNotSupportedException e) {
                elsewhere.add(move.path());
            } catch (IOException e) {
                failed.add(move.path());
                reason = FileErrors.reason(e);
            }
        }
        if (!failed.isEmpty()) {
            throw failure(Names.listSome(failed), reason);
        }
        if (!elsewhere.isEmpty()) {
            notes.add("Warning: The project is on another file system, so these results stay in " + place + ": "
                    + Names.listSome(elsewhere));
        }
        try {
            Disk.overwrite(copy.file(Copy.NOTES), SnapshotMain.format(notes));
        } catch (IOException e) {
            throw failure("some results", FileErrors.reason(e));
        }
    }

    /** For a copy whose results haven't moved yet. */
    List<String> describe() throws SnapshotException {
        ResultPlan plan = new ResultPlan(copy);
        List<String> notes = new ArrayList<>(plan.notes(place));
        if (!plan.moves().isEmpty()) {
            notes.add("Until all jobs of their snapshot are known to have ended, these results are in " + place + ": "
                    + Names.listSome(plan.movedPaths()));
        }
        return notes;
    }

    private SnapshotException failure(String results, String reason) {
        return new SnapshotException("Warning: Can't move " + results + " from " + place + " to the project: " + reason
                + ". Nothing is lost. Check the permissions and the free space. The next --snapshot or rerun tries"
                + " again.");
    }

    /** Puts an original in the place of its renamed link, from where it moves like any result. */
    private void takeBack(String link, String original) throws SnapshotException {
        try {
            FileInfo info = copy.tree().inspect(original);
            if (info.device() != copy.tree().inspect(link).device()) {
                return;
            }
            if (info.isDirectory()) {
                Files.delete(Disk.path(link));
            }
            Disk.rename(original, link);
        } catch (IOException e) {
            throw failure(Names.last(link), FileErrors.reason(e));
        }
    }

    private void move(ResultPlan.Move move) throws IOException, SnapshotException {
        FileTree tree = copy.tree();
        String source = copy.file(move.path());
        backdate(move.programs());
        Files.createDirectories(Disk.path(Names.parent(move.destination())));
        CopyLinks links = new CopyLinks(copy);
        String link = links.prepare(move.destination());
        try {
            FileInfo original = tree.inspect(move.destination());
            if (tree.inspect(source).isDirectory()) {
                Disk.rename(source, move.destination());
            } else if (!original.exists()) {
                addName(source, move.destination());
            } else if (!original.isSameFile(tree.inspect(source))) {
                keepOriginal(move);
                Disk.rename(source, move.destination());
            }
            Disk.rename(link, source);
        } finally {
            Files.deleteIfExists(Disk.path(link));
        }
        links.record(Map.of(move.path(), move.destination()));
    }

    /** In the project, {@code make} must take them for older than any source. */
    private void backdate(List<String> programs) throws IOException, SnapshotException {
        if (programs.isEmpty()) {
            return;
        }
        long oldest = copy.readEntries().values().stream()
                .mapToLong(entry -> entry instanceof Entry.CopiedFile file ? file.modified() : Long.MAX_VALUE)
                .reduce(copy.tree().stat(copy.file(Copy.ENTRIES)).modified(), Math::min);
        for (String program : programs) {
            Files.setLastModifiedTime(Disk.path(program), FileTime.from(oldest - 1, TimeUnit.SECONDS));
        }
    }

    private void keepOriginal(ResultPlan.Move move) throws IOException {
        if (!copy.links().containsKey(move.path())) {
            throw new FileAlreadyExistsException(move.destination());
        }
        int number = 1;
        while (copy.tree().inspect(replaced(number, move)).exists()) {
            number++;
        }
        Files.createDirectories(Disk.path(Names.parent(replaced(number, move))));
        addName(move.destination(), replaced(number, move));
    }

    private String replaced(int number, ResultPlan.Move move) {
        return copy.file(Copy.REPLACED + "/" + number + "/" + move.path());
    }

    /** Unlike a rename, a hard link can't overwrite what another node has just put there. Some file systems have none. */
    private void addName(String file, String name) throws IOException {
        try {
            Files.createLink(Disk.path(name), Disk.path(file));
        } catch (FileSystemException e) {
            if (copy.tree().inspect(name).exists()) {
                throw e;
            }
            Disk.rename(file, name);
        }
    }
}
