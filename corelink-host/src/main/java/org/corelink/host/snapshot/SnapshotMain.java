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
import java.util.stream.Stream;
import org.corelink.shared.Impure;
import org.corelink.shared.files.FileErrors;

/** The commands that {@code lib/snapshot} describes. A user waits for each, so this has no parser for options. */
@Impure
public final class SnapshotMain {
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
            String text = main.run(arguments.get(3), arguments.subList(4, arguments.size()), output);
            output.write(text.getBytes(ISO_8859_1));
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

    /** Returns what is left to print. */
    private String run(String command, List<String> arguments, OutputStream output)
            throws IOException, SnapshotException {
        if (command.equals("make")) {
            return make(arguments);
        }
        Copy copy = Copy.at(tree, arguments.getFirst());
        switch (command) {
            case "send" -> new Transfer(copy).send(output);
            case "receive" -> new Transfer(copy).receive(System.in, writer);
            case "link" -> {
                List<String> lines = new Transfer(copy).link();
                inherit(copy, arguments.size() > 1 ? arguments.get(1) : "");
                return String.join("\n", lines);
            }
            case "move" -> new ResultMover(copy, arguments.get(1)).move();
            case "describe" -> {
                return format(new ResultMover(copy, arguments.get(1)).describe());
            }
            case "list" -> {
                return Names.terminate(ResultList.of(copy));
            }
            default -> throw new SnapshotException("Unknown command " + command + ".");
        }
        return "";
    }

    private String make(List<String> arguments) throws IOException, SnapshotException {
        JobFields job = JobFields.parse(new String(System.in.readAllBytes(), ISO_8859_1));
        String former = arguments.size() > 2 ? arguments.get(2) : "";
        CopyMaker.Result result =
                new CopyMaker(writer, uid).make(Project.of(tree, arguments.get(0), arguments.get(1)), job, former);
        // That node has the predecessor's files.
        if (!job.isForOtherNode()) {
            inherit(result.copy(), former);
        }
        List<String> fields = new ArrayList<>(List.of(result.copy().directory() + "\n"));
        fields.addAll(result.variables());
        return String.join("\0", fields);
    }

    private static void inherit(Copy copy, String name) throws SnapshotException {
        if (name.isEmpty() || name.equals(copy.name())) {
            return;
        }
        Copy former = copy.sibling(name);
        if (!former.isComplete()) {
            note("Warning: " + former.directory()
                    + " is gone, so the rerun only sees the files that are in the project.");
            return;
        }
        Inheritance inheritance = new Inheritance(copy, former);
        new CopyLinks(copy).inherit(former, inheritance.targets());
        inheritance.notes().forEach(SnapshotMain::note);
    }

    /** As lines for the user. */
    static String format(List<String> messages) {
        StringBuilder lines = new StringBuilder();
        messages.forEach(message -> lines.append("corelink: " + message.replaceAll("\\p{Cntrl}", " ") + "\n"));
        return lines.toString();
    }

    static void note(String message) {
        System.err.writeBytes(format(List.of(message)).getBytes(ISO_8859_1));
    }
}
