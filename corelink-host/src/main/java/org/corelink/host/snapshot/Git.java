package org.corelink.host.snapshot;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.corelink.node.exec.BinaryProgram;
import org.corelink.shared.Impure;
import org.corelink.shared.files.FileErrors;

/** Runs Git in a directory. An empty result means that it has failed. */
@Impure
record Git(String directory) {
    /** The user sees Git's errors. */
    Optional<String> output(String... arguments) throws SnapshotException {
        return run("", System.err, arguments);
    }

    /** For steps that a job only needs if it calls Git itself. */
    Optional<String> attempt(String input, String... arguments) throws SnapshotException {
        return run(input, OutputStream.nullOutputStream(), arguments);
    }

    String require(String... arguments) throws SnapshotException {
        return output(arguments).orElseThrow(this::failure);
    }

    /** By the rules alone, so that it also works in submodules. The dot keeps a name from being taken for a pathspec's options. */
    List<String> findIgnored(List<String> paths) throws SnapshotException {
        String input = paths.stream().map(path -> "./" + path + "\0").collect(Collectors.joining());
        BinaryProgram.Result result = execute(input, System.err, "check-ignore", "-z", "--no-index", "--stdin");
        if (result.exitCode() > 1) {
            throw failure();
        }
        return Names.split(result.output()).stream()
                .map(path -> path.substring("./".length()))
                .toList();
    }

    private SnapshotException failure() {
        return new SnapshotException("Git can't read the state of " + directory + ". See its message above.");
    }

    private Optional<String> run(String input, OutputStream errors, String... arguments) throws SnapshotException {
        BinaryProgram.Result result = execute(input, errors, arguments);
        return result.exitCode() == 0 ? Optional.of(result.output()) : Optional.empty();
    }

    private BinaryProgram.Result execute(String input, OutputStream errors, String... arguments)
            throws SnapshotException {
        List<String> argv = new ArrayList<>(List.of("git", "-C", directory));
        argv.addAll(List.of(arguments));
        try {
            return BinaryProgram.run(argv, List.of(input), errors);
        } catch (IOException e) {
            throw new SnapshotException("Can't start git: " + FileErrors.reason(e) + ". Install Git.");
        }
    }
}
