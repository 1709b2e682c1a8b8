package org.corelink.host.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.corelink.node.exec.BinaryProgram;
import org.corelink.shared.Impure;
import org.corelink.shared.files.FileErrors;

/** The commands that {@code lib/snapshot} describes. A user waits for each, so this has no parser for options. */
@Impure
public final class SnapshotMain {
    private static final String COMMIT_LINE = "# branch.oid ";
    private static final int COMMIT_DIGITS = 40;
    private static final int SHORT_COMMIT_DIGITS = 7;
    private static final int HASH_DIGITS = 10;

    private final FileTree tree = new Disk();
    private final String uid;
    private final CopyWriter writer;

    private SnapshotMain(String uid, int umask, String draftName) {
        this.uid = uid;
        writer = new CopyWriter(tree, draftName, umask);
    }

    /** The arguments are the UID, the umask, the name for an unfinished copy, the command and its own, all in percent-encoding. */
    public static void main(String[] encoded) {
        List<String> arguments = Stream.of(encoded)
                .map(word -> URLDecoder.decode(word, ISO_8859_1))
                .toList();
        SnapshotMain main = new SnapshotMain(arguments.get(0), Integer.parseInt(arguments.get(1), 8), arguments.get(2));
        try (OutputStream output = new BufferedOutputStream(new FileOutputStream(FileDescriptor.out))) {
            main.run(arguments.get(3), arguments.subList(4, arguments.size()), output);
        } catch (SnapshotException e) {
            note(String.valueOf(e.getMessage()));
            System.exit(e.exitCode());
        } catch (IOException e) {
            note("The snapshot's connection broke: " + FileErrors.reason(e) + ". Submit the job again.");
            System.exit(1);
        } catch (OutOfMemoryError e) {
            note("The snapshot doesn't fit into memory, so nothing was started. Raise ulimit -v, or add large files"
                    + " to .gitignore.");
            System.exit(1);
        }
    }

    private void run(String command, List<String> arguments, OutputStream output)
            throws IOException, SnapshotException {
        switch (command) {
            case "make" -> {
                JobFields job = JobFields.parse(new String(System.in.readAllBytes(), ISO_8859_1));
                Copy copy = make(Project.of(tree, arguments.get(0), arguments.get(1)), job);
                print(List.of(copy.directory()), output);
            }
            case "send" -> transfer(arguments).send(output);
            case "receive" -> transfer(arguments).receive(System.in, writer);
            case "link" -> print(transfer(arguments).link(), output);
            default -> throw new SnapshotException("Unknown command " + command + ".");
        }
    }

    private Transfer transfer(List<String> arguments) throws SnapshotException {
        return new Transfer(Copy.at(tree, arguments.getFirst()));
    }

    private Copy make(Project project, JobFields job) throws SnapshotException {
        CopyPlan plan = CopyPlan.of(project, job.outputs());
        List<String> status = new Git(project.root())
                .output(
                        "status",
                        "--porcelain=v2",
                        "--branch",
                        "--no-ahead-behind",
                        "--untracked-files=no",
                        "--no-renames")
                .orElseThrow(() -> new SnapshotException(
                        "Git can't read the state of " + project.root() + ". See its message above."))
                .lines()
                .toList();
        // A repository without a commit has "(initial)" there.
        String commit = status.stream()
                .filter(line -> line.startsWith(COMMIT_LINE) && !line.endsWith(")"))
                .map(line -> line.substring(COMMIT_LINE.length()))
                .findFirst()
                .orElse("0".repeat(COMMIT_DIGITS));
        boolean isDirty = plan.hasUntracked() || status.stream().anyMatch(line -> !line.startsWith("#"));
        String name =
                commit.substring(0, SHORT_COMMIT_DIGITS) + (isDirty ? "-dirty." : ".") + job.node() + "." + hash(plan);
        new OriginalCodeWarnings(project, plan, job).all().forEach(SnapshotMain::note);
        return reuseOrWrite(project.root(), name, plan.withNeighbors(project), commit);
    }

    /** Equal for a user's equal code. Until Java has compiled its own SHA-1, that takes several times as long. */
    private String hash(CopyPlan plan) throws SnapshotException {
        List<String> input = new ArrayList<>(List.of(uid + "\0"));
        input.addAll(plan.identity());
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

    private Copy reuseOrWrite(String root, String name, SortedMap<String, Entry> entries, String commit)
            throws SnapshotException {
        Copy copy = new Copy(tree, root, name);
        for (int number = 2; tree.stat(copy.directory()).exists(); number++) {
            if (copy.isReusable(entries)) {
                writer.prepare(root);
                copy.linkOriginals(entries);
                return copy;
            }
            copy = new Copy(tree, root, name + "-" + number);
        }
        writer.write(copy, entries, commit);
        return copy;
    }

    private static void print(List<String> lines, OutputStream output) throws IOException {
        output.write((String.join("\n", lines) + "\n").getBytes(ISO_8859_1));
    }

    private static void note(String message) {
        System.err.writeBytes(("corelink: " + message.replaceAll("\\p{Cntrl}", " ") + "\n").getBytes(ISO_8859_1));
    }
}
