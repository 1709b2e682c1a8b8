package org.corelink.node.launcher;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.linux.Uptime;
import org.corelink.shared.Impure;
import org.corelink.shared.PrintableText;
import org.corelink.shared.files.TimedReads;
import org.jspecify.annotations.Nullable;

/**
 * The notebook of a Jupyter kernel. Jupyter only tells a kernel the name at its start, so a renamed notebook is looked up in its
 * directory: by its inode, or as the only notebook that was created just before the kernel. No file is opened. One thread.
 */
@Impure
public final class Notebook {
    private static final String EXTENSION = ".ipynb";
    private static final int MAX_LENGTH = 32;
    private static final int MAX_FILES = 500;

    /** Jupyter starts a kernel right after it has created a notebook. */
    private static final Duration STARTUP = Duration.ofSeconds(15);

    private static final Duration TOLERANCE = Duration.ofSeconds(1);

    private final Path directory;
    private final long uid;
    private final Instant kernelStart;
    private String file;
    private @Nullable Object inode;

    private record Entry(String name, @Nullable Object inode, Instant created) {}

    Notebook(Path directory, String file, long uid, Instant kernelStart) {
        this.directory = directory;
        this.file = file;
        this.uid = uid;
        this.kernelStart = kernelStart;
    }

    /** Empty if the process isn't a kernel, or is that of a console. */
    static Optional<Notebook> of(ProcessRole kernel) {
        String path = kernel.variable("JPY_SESSION_NAME");
        if (!kernel.isKernel() || !path.endsWith(EXTENSION)) {
            return Optional.empty();
        }
        int slash = path.lastIndexOf('/');
        Instant start = Instant.now().minus(Uptime.now()).plus(kernel.process().sinceBoot());
        return Optional.of(new Notebook(
                directoryOf(kernel, path.startsWith("/") ? "root" + path.substring(0, slash) : "cwd"),
                path.substring(slash + 1),
                kernel.process().uid(),
                start));
    }

    private static Path directoryOf(ProcessRole kernel, String path) {
        try {
            return kernel.source().directory().resolve(path);
        } catch (InvalidPathException e) {
            // The server's locale can't encode it. A kernel starts in its notebook's directory.
            return kernel.source().directory().resolve("cwd");
        }
    }

    /** The notebook that nbconvert or papermill runs, given their arguments. */
    static Optional<String> input(List<String> arguments) {
        for (int i = 1; i < arguments.size(); i++) {
            String argument = arguments.get(i);
            if (argument.endsWith(EXTENSION)
                    && !argument.startsWith("-")
                    && !arguments.get(i - 1).equals("--output")) {
                return Optional.of(PrintableText.clean(argument.substring(argument.lastIndexOf('/') + 1), MAX_LENGTH));
            }
        }
        return Optional.empty();
    }

    /** Its current file name, or the last known one. */
    String name() {
        try {
            TimedReads.call(directory, this::find).ifPresent(found -> {
                file = found.name;
                inode = found.inode;
            });
        } catch (IOException | DirectoryIteratorException | InvalidPathException e) {
            // The directory is private, gone or not responding, so the last known name is the best there is.
        }
        return PrintableText.clean(file, MAX_LENGTH);
    }

    private Optional<Entry> find() throws IOException {
        Predicate<Entry> isSame = inode == null
                ? entry -> entry.created.isBefore(kernelStart.plus(TOLERANCE))
                : entry -> inode.equals(entry.inode);
        Optional<Entry> named = entry(directory.resolve(file));
        if (named.filter(isSame).isPresent()) {
            return named;
        }
        List<Entry> candidates = entries().stream()
                .filter(isSame)
                .filter(entry -> inode != null || entry.created.isAfter(kernelStart.minus(STARTUP)))
                .toList();
        // Some editors replace the file when they save it.
        return candidates.size() == 1 ? Optional.of(candidates.getFirst()) : named;
    }

    /** Empty if there are too many to tell. */
    private List<Entry> entries() throws IOException {
        List<Entry> entries = new ArrayList<>();
        int count = 0;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*" + EXTENSION)) {
            for (Path each : files) {
                if (++count > MAX_FILES) {
                    return List.of();
                }
                entry(each).ifPresent(entries::add);
            }
        }
        return entries;
    }

    /** Only the user's own files count, because the user chooses the directory and this process may be root. */
    private Optional<Entry> entry(Path path) throws IOException {
        try {
            BasicFileAttributes attributes =
                    Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            return attributes.isRegularFile() && RunningProcess.ownerOf(path) == uid
                    ? Optional.of(new Entry(
                            String.valueOf(path.getFileName()),
                            attributes.fileKey(),
                            attributes.creationTime().toInstant()))
                    : Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }
}
