package org.corelink.host.snapshot;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.corelink.node.exec.BinaryProgram;
import org.corelink.shared.Impure;
import org.corelink.shared.files.FileErrors;

/**
 * Finds or writes the copy for a job. A user's jobs share a copy if their code and its {@link GitState} are equal. A rerun stays in its
 * predecessor's copy if that has its code, and otherwise only shares one with other reruns from there.
 */
@Impure
record CopyMaker(CopyWriter writer, String uid) {
    private static final int SHORT_COMMIT_DIGITS = 7;
    private static final int HASH_DIGITS = 10;

    /** @param variables what the job needs for its environment, as {@code NAME=VALUE}. {@code PYTHONPATH} is added to its own */
    record Result(Copy copy, List<String> variables) {}

    /** @param former the name of the predecessor's copy; empty unless it's a rerun */
    Result make(Project project, JobFields job, String former) throws SnapshotException {
        CopyPlan plan = CopyPlan.of(project, job.outputs());
        GitState git = GitState.read(project.tree(), project.root());
        plan.addGitFiles("", git.files());
        for (String submodule : plan.submodules()) {
            plan.addGitFiles(
                    submodule,
                    GitState.read(project.tree(), project.file(submodule)).files());
        }
        String state = plan.hasUntracked() || git.isDirty() ? "-dirty." : ".";
        String code = hash(uid, plan.identity());
        String name = git.commit().substring(0, SHORT_COMMIT_DIGITS) + state + job.node() + "."
                + hash(code, plan.gitIdentity());
        Optional<String> poetry = new Poetry(project, plan, job).environment();
        EditableInstalls installs = new EditableInstalls(project, plan, job);
        List<String> environments =
                installs.environments(poetry).stream().map(project::resolve).toList();
        plan.addGitFiles("", Map.of(InstallRepair.ENVIRONMENTS, Names.terminate(environments), SameCode.HASH, code));
        EditableInstalls.Imports imports = installs.imports(environments);
        imports.warning().ifPresent(SnapshotMain::note);
        new OriginalCodeWarnings(project, plan, job).all().forEach(SnapshotMain::note);
        SortedMap<String, Entry> entries = plan.withNeighbors(project);
        Copy first = new Copy(project.tree(), project.root(), name);
        Copy copy = choose(first, former, entries);
        if (copy.isComplete()) {
            writer.prepare(project.root());
            new CopyLinks(copy).update(entries);
        } else {
            writer.write(copy, entries, git.commit());
            if (former.isEmpty() && !continueFromSameCode(copy, new SameCode(first, code), entries)) {
                noteWaitingResults(copy);
            }
        }
        List<String> variables = new ArrayList<>();
        poetry.ifPresent(environment -> variables.add("VIRTUAL_ENV=" + environment));
        if (!imports.directories().isEmpty()) {
            variables.add("PYTHONPATH=" + EditableInstalls.searchPath(copy.directory(), imports.directories()));
        }
        return new Result(copy, variables);
    }

    /** Until Java has compiled its own SHA-1, that takes several times as long. */
    private static String hash(String start, List<String> parts) throws SnapshotException {
        List<String> input = new ArrayList<>(List.of(start + "\0"));
        input.addAll(parts);
        String reason = "it has failed";
        try {
            BinaryProgram.Result result = BinaryProgram.run(List.of("sha1sum"), input, System.err);
            if (result.exitCode() == 0) {
                return result.output().substring(0, HASH_DIGITS);
            }
        } catch (IOException e) {
            reason = FileErrors.reason(e);
        }
        throw new SnapshotException("Can't run sha1sum: " + reason + ". Check that coreutils is installed.");
    }

    /** Returns whether the copy has got files of earlier jobs. */
    private boolean continueFromSameCode(Copy copy, SameCode sameCode, SortedMap<String, Entry> entries)
            throws SnapshotException {
        Optional<Copy> earlier = sameCode.findEarlier(entries, this::isOwn);
        if (earlier.isEmpty()) {
            return false;
        }
        SortedMap<String, String> targets = new Inheritance(copy, earlier.get()).targets();
        if (!targets.isEmpty()) {
            new CopyLinks(copy).inherit(earlier.get(), targets);
        }
        return !targets.isEmpty();
    }

    private boolean isOwn(Copy copy) {
        try {
            return uid.equals(String.valueOf(Files.getAttribute(Disk.path(copy.directory()), "unix:uid")));
        } catch (IOException e) {
            // It has just been deleted.
            return false;
        }
    }

    /** A new copy's jobs would silently start without them. One example is enough. */
    private void noteWaitingResults(Copy copy) {
        for (String name : copy.tree().list(Names.parent(copy.directory()))) {
            Copy other = copy.sibling(name);
            List<String> waiting = waitingResults(other);
            if (!waiting.isEmpty()) {
                SnapshotMain.note("Note: Jobs with earlier code still use " + other.directory()
                        + ", so only their reruns see " + Names.listSome(waiting)
                        + ". If the new jobs use the same names, the later results stay in their snapshot.");
                return;
            }
        }
    }

    /** Git refuses to look into another user's copy. */
    private List<String> waitingResults(Copy copy) {
        try {
            return isOwn(copy) && copy.isInUse() ? new ResultPlan(copy).movedPaths() : List.of();
        } catch (SnapshotException e) {
            // It was deleted or damaged, which its own jobs report.
            return List.of();
        }
    }

    /** One that can be reused, or that doesn't exist yet. */
    private static Copy choose(Copy first, String former, SortedMap<String, Entry> entries) throws SnapshotException {
        if (former.startsWith(first.name()) && first.sibling(former).isReusable(entries)) {
            return first.sibling(former);
        }
        String name =
                first.name() + (former.isEmpty() ? "" : "-r" + HexFormat.of().toHexDigits(former.hashCode()));
        Copy copy = first.sibling(name);
        for (int number = 2; copy.tree().stat(copy.directory()).exists() && !copy.isReusable(entries); number++) {
            copy = first.sibling(name + "-" + number);
        }
        return copy;
    }
}
