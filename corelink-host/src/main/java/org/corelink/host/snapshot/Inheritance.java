package org.corelink.host.snapshot;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides which of its predecessor's files a rerun's copy links to. The new code comes first, then whatever the jobs of the former copy have
 * written, ignored or not, and then the project's files. What jobs have already written in the new copy is never replaced.
 */
final class Inheritance {
    private final Copy copy;
    private final Copy former;
    private final Map<String, Entry> entries;
    private final Map<String, String> links;
    private final SortedMap<String, String> targets = new TreeMap<>();
    private final List<String> built = new ArrayList<>();

    Inheritance(Copy copy, Copy former) throws SnapshotException {
        this.copy = copy;
        this.former = former;
        entries = copy.readEntries();
        links = copy.links();
        Map<String, Entry> formerEntries = former.readEntries();
        former.otherPaths(formerEntries).forEach(this::addCreated);
        formerEntries.forEach((path, entry) -> {
            if (entry instanceof Entry.CopiedFile stored && isRewrittenData(path, stored)) {
                targets.put(path, former.follow(former.file(path)));
            }
        });
    }

    /** The links to make, by their paths. */
    SortedMap<String, String> targets() {
        return targets;
    }

    List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (!built.isEmpty()) {
            notes.add("The rerun doesn't get these environments or programs, which were built from the earlier code: "
                    + Names.listSome(built));
        }
        if (!targets.isEmpty() && !former.movesResults()) {
            notes.add("The rerun continues with these, which stay in " + former.directory()
                    + " because an earlier release made that snapshot: " + Names.listSome(targets.keySet()));
        }
        return notes;
    }

    private void addCreated(String path) {
        FileTree tree = copy.tree();
        String source = former.follow(former.file(path));
        if (source.equals(former.original(path)) || !tree.stat(source).exists()) {
            return;
        }
        if (entries.get(path) instanceof Entry.Directory) {
            if (tree.lstat(source).isDirectory()) {
                ProjectCode.children(tree, former.directory(), path).forEach(this::addCreated);
            }
        } else if (isFree(path)) {
            if (BuildOutput.in(former, path).isBuilt()) {
                built.add(path);
            } else {
                targets.put(path, source);
            }
        }
    }

    /** Whether the new copy has nothing there but a link to the project, and is a real directory up to there. */
    private boolean isFree(String path) {
        for (String ancestor : Names.ancestors(path)) {
            FileInfo info = copy.tree().lstat(copy.file(ancestor));
            if (info.exists() && !info.isDirectory()) {
                return false;
            }
        }
        FileInfo own = copy.tree().lstat(copy.file(path));
        if (own.isDirectory()) {
            return isStandIn(path) && copy.tree().list(copy.file(path), 1).isEmpty();
        }
        return !own.exists() || copy.target(path).equals(copy.original(path));
    }

    /** Whether {@link CopyLinks} has made this directory, because this node's project lacks it. Where it has made a link, a job has replaced that. */
    private boolean isStandIn(String path) {
        return entries.get(path) instanceof Entry.Original original
                && original.isDirectory()
                && original.fallback().isEmpty()
                && !links.containsKey(path);
    }

    /** Whether a job has changed a copied file that its user hasn't. Python would follow a script's link to the earlier code. */
    private boolean isRewrittenData(String path, Entry.CopiedFile stored) {
        return !former.isIntact(path, stored)
                && former.tree().stat(former.file(path)).isFile()
                && copy.isIntact(path, stored)
                && !Names.hasExtension(path, OriginalCodeWarnings.SCRIPTS);
    }
}
