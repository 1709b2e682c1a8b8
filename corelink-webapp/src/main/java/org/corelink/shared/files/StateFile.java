package org.corelink.shared.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.corelink.shared.Impure;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.RegularFile;
import org.jspecify.annotations.Nullable;

/** A private text file whose state survives a restart. One thread, which does not wait long for the disk when it writes. */
@Impure
public final class StateFile {
    private static final System.Logger LOG = System.getLogger(StateFile.class.getName());

    private final Path path;
    private final int maxBytes;
    private final String effect;
    private final WriteLog writes;
    private final FileCalls calls;
    private final AtomicReference<@Nullable String> next = new AtomicReference<>();

    /**
     * A file that need not exist.
     *
     * @param effect of a file that cannot be read or written, for the log, such as "GPU time is counted from 0 after a restart"
     */
    public StateFile(Path path, int maxBytes, String effect) {
        this.path = path;
        this.maxBytes = maxBytes;
        this.effect = effect;
        writes = new WriteLog(path, effect);
        calls = new FileCalls(path);
    }

    /** The stored text; empty if there is none. A file that is too large is set aside instead of being cut. */
    public String read() {
        try {
            return load();
        } catch (IOException e) {
            setAside(FileErrors.reason(e));
            return "";
        }
    }

    /** The stored text, as {@link #read}, but leaves it to the caller to report a failure. The file stays where it is. */
    public String load() throws IOException {
        try {
            return new String(RegularFile.read(path, maxBytes), StandardCharsets.UTF_8);
        } catch (NoSuchFileException e) {
            return "";
        }
    }

    /** The stored text, which grants access: a file that another user can have written is set aside. Empty without a file. */
    public Optional<String> readOwn() {
        try {
            if (Files.notExists(path)) {
                return Optional.empty();
            }
            PrivateFile.requireOwn(path, maxBytes);
            return PrivateFile.read(path, maxBytes).map(content -> new String(content, StandardCharsets.UTF_8));
        } catch (IOException | IllegalArgumentException e) {
            setAside(ErrorText.of(e));
            return Optional.empty();
        }
    }

    /** Renames a file that cannot be used, so that the next {@link #write} does not replace it. */
    public void setAside(String reason) {
        Path kept = path.resolveSibling(path.getFileName() + ".bad");
        LOG.log(
                System.Logger.Level.WARNING,
                "Can''t use {0} ({1}), so it is being renamed to {2}. As a result, {3}.",
                path,
                reason,
                kept,
                effect);
        try {
            Files.move(path, kept, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "Couldn''t rename the file: {0}", FileErrors.reason(e));
        }
    }

    public void reportDamage(int lines) {
        if (lines > 0) {
            LOG.log(System.Logger.Level.WARNING, "Skipped corrupt lines in {0}: {1}", path, lines);
        }
    }

    /**
     * Replaces the text, whole or not at all. Returns whether it is stored, or will be as soon as the disk answers. The first failure is
     * logged.
     */
    public boolean write(String text) {
        next.set(text);
        return calls.write(this::writeNext).orElse(true);
    }

    /** A later call may have written the newest text already. */
    private boolean writeNext() {
        String text = next.getAndSet(null);
        return text == null ? !writes.isFailing() : writes.attempt(() -> replace(text));
    }

    /** Replaces the text, and leaves it to the caller to report a failure. */
    public void replace(String text) throws IOException {
        PrivateFile.replace(path, text.getBytes(StandardCharsets.UTF_8));
    }
}
