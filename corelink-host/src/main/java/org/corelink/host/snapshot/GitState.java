package org.corelink.host.snapshot;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.corelink.shared.Impure;

/**
 * What a script can learn from a repository about its own version: the branch, the tags and the remotes' URLs.
 *
 * @param commit all zeros if there is none
 * @param isDirty whether tracked files have changes
 * @param files what a copy's {@code .git} needs for that, by their paths in it
 */
@Impure
record GitState(String commit, boolean isDirty, SortedMap<String, String> files) {
    /** The files that were added to the index or removed from it, each with a zero byte. */
    static final String ADDED = "corelink-added";

    static final String REMOVED = "corelink-removed";

    private static final String SETTINGS =
            "^(remote\\..*\\.url|core\\.(filemode|autocrlf|excludesfile|abbrev)|extensions\\.objectformat)$";
    private static final int COMMIT_DIGITS = 40;
    private static final int STATUS_FIELDS = 9;

    /** Only SSH's user name is no secret. */
    private static final Pattern CREDENTIALS =
            Pattern.compile("(?<=^ssh://[^:/@]{1,99}):[^/]*(?=@)|(?<!^ssh://)(?<=://)[^/]*@");

    static GitState read(FileTree tree, String directory) throws SnapshotException {
        Git git = new Git(directory);
        String commit = "0".repeat(COMMIT_DIGITS);
        String branch = "";
        boolean isDirty = false;
        List<String> added = new ArrayList<>();
        List<String> removed = new ArrayList<>();
        String status = git.require(
                "status",
                "-z",
                "--porcelain=v2",
                "--branch",
                "--no-ahead-behind",
                "--untracked-files=no",
                "--no-renames");
        for (String line : Names.split(status)) {
            String[] fields = line.split(" ", STATUS_FIELDS);
            if (!line.startsWith("#")) {
                isDirty = true;
                if (line.startsWith("1 ") && fields[1].contains("A")) {
                    added.add(fields[STATUS_FIELDS - 1]);
                } else if (line.startsWith("1 D")) {
                    removed.add(fields[STATUS_FIELDS - 1]);
                }
            } else if (fields[1].equals("branch.oid") && !fields[2].equals("(initial)")) {
                commit = fields[2];
            } else if (fields[1].equals("branch.head") && !fields[2].equals("(detached)")) {
                branch = "refs/heads/" + fields[2];
            }
        }
        SortedMap<String, String> files = new TreeMap<>();
        files.put("HEAD", (branch.isEmpty() ? commit : "ref: " + branch) + "\n");
        String ownRef = branch.isEmpty() || !isCommit(commit) ? "" : commit + " " + branch + "\n";
        files.put(
                "packed-refs", ownRef + git.require("for-each-ref", "--format=%(objectname) %(refname)", "refs/tags"));
        // It fails if there is no such setting.
        files.put(
                "config",
                formatSettings(git.attempt("", "config", "-z", "--local", "--get-regexp", SETTINGS)
                        .orElse("")));
        files.put(ADDED, Names.terminate(added));
        files.put(REMOVED, Names.terminate(removed));
        String own = commonDirectory(tree, directory);
        for (String name : List.of("shallow", "info/exclude")) {
            files.put(name, tree.readOrEmpty(own + "/" + name));
        }
        files.values().removeIf(String::isEmpty);
        return new GitState(commit, isDirty, files);
    }

    static boolean isCommit(String commit) {
        return !commit.replace("0", "").isEmpty();
    }

    /** In a linked work tree or a submodule, {@code .git} only points to it. Empty if there is no repository. */
    static String commonDirectory(FileTree tree, String directory) throws SnapshotException {
        FileInfo info = tree.stat(directory + "/.git");
        if (!info.isFile()) {
            return info.exists() ? directory + "/.git" : "";
        }
        String path = new Git(directory).require("rev-parse", "--git-common-dir");
        path = path.substring(0, path.length() - 1);
        return path.startsWith("/") ? path : directory + "/" + path;
    }

    /** Each remote gets a helper that doesn't exist, so that a script's {@code git pull} can't change the frozen code. */
    static String formatSettings(String settings) {
        List<String> lines = new ArrayList<>();
        for (String setting : Names.split(settings)) {
            String[] parts = setting.split("\n", 2);
            String key = parts[0];
            String value = parts.length == 2 ? parts[1] : "true";
            String section = key.substring(0, key.indexOf('.'));
            if (section.equals("remote")) {
                String url = CREDENTIALS.matcher(value).replaceFirst("").replaceFirst("^(https?://[^?]*+)\\?.*+", "$1");
                lines.add("[remote " + quote(key.substring(section.length() + 1, key.lastIndexOf('.'))) + "]\n");
                lines.add("url = " + quote(url) + "\nvcs = frozen-by-corelink-snapshot\n");
            } else {
                lines.add("[" + section + "]\n" + key.substring(section.length() + 1) + " = " + quote(value) + "\n");
            }
            if (section.equals("extensions")) {
                lines.add("[core]\nrepositoryformatversion = 1\n");
            }
        }
        return String.join("", lines);
    }

    private static String quote(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }
}
