package org.corelink.auth.access;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import org.corelink.auth.access.AuditLog.AuditEvent;
import org.corelink.shared.Impure;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.files.ErrorText;
import org.corelink.shared.files.FileCalls;

/**
 * Audit lines in a file that its owner alone may read, and in the log. A file that is full becomes {@code .1}, the one before
 * {@code .2}; older lines go.
 */
@Impure
public final class AuditFile implements AuditLog {
    /** Bytes of one file. */
    static final long FULL = 10L * 1024 * 1024;

    private static final System.Logger LOG = System.getLogger("org.corelink.audit");

    private final Path path;
    private final long full;
    private final FileCalls calls;

    public AuditFile(Path path) {
        this(path, FULL);
    }

    AuditFile(Path path, long full) {
        this.path = path;
        this.full = full;
        calls = new FileCalls(path);
    }

    @Override
    public void record(AuditEvent event) {
        String line = event.line(Instant.now());
        LOG.log(System.Logger.Level.INFO, line);
        boolean _ = calls.write(() -> write(line)).isPresent();
    }

    private boolean write(String line) {
        try {
            append(line + "\n");
            return true;
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "Could not write to {0}, so the audit entry above appears only in this log. {1}",
                    path,
                    ErrorText.of(e));
            return false;
        }
    }

    /** Opened for each line: lines are rare, and after a log rotation the next line creates a new file. */
    private void append(String line) throws IOException {
        if (Files.exists(path) && Files.size(path) >= full) {
            Path older = path.resolveSibling(path.getFileName() + ".1");
            if (Files.exists(older)) {
                Files.move(older, path.resolveSibling(path.getFileName() + ".2"), StandardCopyOption.REPLACE_EXISTING);
            }
            Files.move(path, older);
        }
        PrivateFile.append(path, line.getBytes(StandardCharsets.UTF_8));
    }
}
