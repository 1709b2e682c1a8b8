package org.corelink.host.snapshot;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import org.corelink.shared.Impure;

/** Makes a copy's links, and records them. So a file in the place of one is known to have replaced it, and Git in the copy ignores them. */
@Impure
record CopyLinks(Copy copy) {
    private static final Pattern SPECIAL = Pattern.compile("[\\\\*?\\[ ]");

    /** Removes the links that lead nowhere, because a job couldn't create their paths, and adds those that are missing. */
    void update(Map<String, Entry> entries) throws SnapshotException {
        FileTree tree = copy.tree();
        Map<String, String> changes = new TreeMap<>();
        try {
            for (Map.Entry<String, String> link : copy.links().entrySet()) {
                String path = link.getKey();
                if (copy.target(path).equals(link.getValue())
                        && !tree.inspect(lastTarget(link.getValue())).exists()) {
                    Files.deleteIfExists(Disk.path(copy.file(path)));
                    changes.put(path, EntryFormat.NO_LINK);
                }
            }
            for (Map.Entry<String, Entry> each : entries.entrySet()) {
                String path = each.getKey();
                if (each.getValue() instanceof Entry.Original original
                        && !tree.lstat(copy.file(path)).exists()
                        && create(path, original)) {
                    changes.put(path, copy.original(path));
                }
            }
            record(changes);
        } catch (IOException e) {
            throw SnapshotException.unwritable("links in " + copy.directory(), e);
        }
    }

    /** A link into a former copy can lead on to the project. */
    private String lastTarget(String target) {
        boolean isInCopy = Names.isWithin(target, Names.parent(copy.directory()));
        String next = isInCopy ? copy.tree().linkTarget(target) : "";
        return next.startsWith(copy.root() + "/") ? next : target;
    }

    /** Returns whether it's a link into the project. */
    private boolean create(String path, Entry.Original original) throws IOException {
        boolean hasOwn = copy.tree().lstat(copy.original(path)).exists();
        String target = hasOwn ? copy.original(path) : original.fallback();
        try {
            if (!target.isEmpty()) {
                Files.createSymbolicLink(Disk.path(copy.file(path)), Disk.path(target));
            } else if (original.isDirectory()) {
                Files.createDirectory(Disk.path(copy.file(path)));
            }
        } catch (IOException e) {
            // Another command may have been faster.
            if (!copy.tree().lstat(copy.file(path)).exists()) {
                throw e;
            }
        }
        return hasOwn && !path.startsWith("../");
    }

    /** Makes a link outside the job's view, so that a full disk shows before anything has changed. */
    String prepare(String target) throws IOException {
        String draft = copy.file(
                ".git/link-" + Long.toHexString(ThreadLocalRandom.current().nextLong()));
        Files.createSymbolicLink(Disk.path(draft), Disk.path(target));
        return draft;
    }

    /** Gives a rerun its predecessor's files, by the targets that {@link Inheritance} has chosen. */
    void inherit(Copy former, Map<String, String> targets) throws SnapshotException {
        try {
            // For code that was changed back, 0.03.3 sends the earlier copy again. The two must not wait for each
            // other.
            if (!copy.descendsFrom(former) && !former.descendsFrom(copy)) {
                Disk.append(copy.file(Copy.FORMER), former.name() + "\n");
            }
            Map<String, String> made = new TreeMap<>();
            for (Map.Entry<String, String> link : targets.entrySet()) {
                if (replace(copy.file(link.getKey()), link.getValue())) {
                    made.put(link.getKey(), link.getValue());
                }
            }
            record(made);
        } catch (IOException e) {
            throw SnapshotException.unwritable("links to " + former.directory(), e);
        }
    }

    /** Returns false for a directory that a job has written to since it was found empty. That stays. */
    private boolean replace(String file, String target) throws IOException {
        Files.createDirectories(Disk.path(Names.parent(file)));
        String draft = prepare(target);
        try {
            if (copy.tree().lstat(file).isDirectory()) {
                Files.deleteIfExists(Disk.path(file));
            }
        } catch (DirectoryNotEmptyException e) {
            Files.delete(Disk.path(draft));
            return false;
        }
        Disk.rename(draft, file);
        return true;
    }

    void record(Map<String, String> targets) throws IOException {
        if (!targets.isEmpty()) {
            Disk.append(copy.file(Copy.LINKS), EntryFormat.formatLinks(targets));
            Disk.append(
                    copy.file(".git/info/exclude"),
                    excluded(targets.keySet().stream()
                            .filter(path -> !EntryFormat.NO_LINK.equals(targets.get(path)))
                            .toList()));
        }
    }

    /** The lines with which Git ignores exactly these paths. */
    static String excluded(Collection<String> paths) {
        StringBuilder lines = new StringBuilder();
        for (String path : paths) {
            if (!path.contains("\n")) {
                lines.append('/')
                        .append(SPECIAL.matcher(path).replaceAll("\\\\$0"))
                        .append('\n');
            }
        }
        return lines.toString();
    }
}
