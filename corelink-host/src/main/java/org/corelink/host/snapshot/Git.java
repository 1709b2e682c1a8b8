package org.corelink.host.snapshot;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.corelink.node.exec.BinaryProgram;
import org.corelink.shared.Impure;
import org.corelink.shared.files.FileErrors;

/** Runs Git in a directory. Each call returns its output, or nothing if it has failed. */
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

    private Optional<String> run(String input, OutputStream errors, String... arguments) throws SnapshotException {
        List<String> argv = new ArrayList<>(List.of("git", "-C", directory));
        argv.addAll(List.of(arguments));
        try {
            BinaryProgram.Result result = BinaryProgram.run(argv, List.of(input), errors);
            return result.exitCode() == 0 ? Optional.of(result.output()) : Optional.empty();
        } catch (IOException e) {
            throw new SnapshotException("Can't start git: " + FileErrors.reason(e) + ". Install Git.");
        }
    }
}
