package org.corelink.job.local;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.corelink.cluster.history.JsonLines;
import org.corelink.shared.Impure;
import org.corelink.shared.JsonObject;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.RegularFile;
import org.corelink.shared.files.FileCalls;
import org.corelink.shared.files.FileErrors;
import org.corelink.shared.files.WriteLog;

/** The directory {@code job-records}, with files such as {@code 2026-12-21.jsonl}. The text of {@code current} ends at a zero byte. */
@Impure
final class JournalDirectory implements JournalFiles {
    private static final System.Logger LOG = System.getLogger(JobJournal.class.getName());
    private static final int MAX_CURRENT_BYTES = 8 << 20;
    private static final String SUFFIX = ".jsonl";

    private final Path directory;
    private final Path current;
    private final WriteLog writes;
    private final FileCalls calls;

    JournalDirectory(Path data) {
        directory = data.resolve("job-records");
        current = directory.resolve("current");
        writes = new WriteLog(
                directory, "jobs may have to wait, and the newest results may be lost when CoreLink restarts");
        calls = new FileCalls(directory);
    }

    @Override
    public List<LocalDate> days() {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.flatMap(JournalDirectory::day).sorted().toList();
        } catch (IOException e) {
            reportUnreadable(directory, e);
            return List.of();
        }
    }

    private static Stream<LocalDate> day(Path file) {
        String name = String.valueOf(file.getFileName());
        try {
            return name.endsWith(SUFFIX) ? Stream.of(LocalDate.parse(name.replace(SUFFIX, ""))) : Stream.empty();
        } catch (DateTimeParseException e) {
            LOG.log(System.Logger.Level.DEBUG, "Ignoring " + file, e);
            return Stream.empty();
        }
    }

    @Override
    public void read(LocalDate day, Consumer<JsonObject> reader) {
        Path file = directory.resolve(day + SUFFIX);
        try {
            reportDamage(file, new JsonLines(file).forEach(reader));
            // The last server may have been killed between a write and its flush.
            var _ = attempt(() -> {
                new JsonLines(file).cutTruncatedLine();
                PrivateFile.sync(file);
            });
        } catch (IOException e) {
            reportUnreadable(file, e);
        }
    }

    @Override
    public void readCurrent(Consumer<JsonObject> reader) {
        int damaged = 0;
        for (String line : currentText().split("\0", 2)[0].lines().toList()) {
            try {
                reader.accept(JsonObject.read(line));
            } catch (IllegalArgumentException e) {
                damaged++;
            }
        }
        reportDamage(current, damaged);
    }

    private String currentText() {
        try {
            return new String(PrivateFile.read(current, MAX_CURRENT_BYTES).orElse(new byte[0]), StandardCharsets.UTF_8);
        } catch (IOException e) {
            reportUnreadable(current, e);
            return "";
        }
    }

    private static void reportUnreadable(Path file, IOException cause) {
        LOG.log(
                System.Logger.Level.WARNING,
                "Can''t read {0} ({1}), so its jobs are missing. Check the file, and restart CoreLink.",
                file,
                FileErrors.reason(cause));
    }

    private static void reportDamage(Path file, int lines) {
        if (lines > 0) {
            LOG.log(System.Logger.Level.WARNING, "Skipped corrupt lines in {0}: {1}", file, lines);
        }
    }

    @Override
    public void append(LocalDate day, byte[] lines) throws IOException {
        Path file = directory.resolve(day + SUFFIX);
        boolean isNew = Files.notExists(file);
        if (isNew) {
            PrivateFile.createFolder(directory);
        } else if (writes.isFailing()) {
            new JsonLines(file).cutTruncatedLine();
        }
        new JsonLines(file).append(lines);
        PrivateFile.sync(file);
        if (isNew || writes.isFailing()) {
            PrivateFile.sync(directory);
        }
    }

    @Override
    public void overwriteCurrent(byte[] lines) throws IOException {
        if (Files.notExists(current)) {
            PrivateFile.createFolder(directory);
            PrivateFile.replace(current, new byte[RESERVED_BYTES]);
        }
        try (RandomAccessFile file =
                new RandomAccessFile(RegularFile.require(current).toFile(), "rwd")) {
            file.write(Arrays.copyOf(lines, lines.length + 1));
        }
    }

    @Override
    public void delete(LocalDate day) throws IOException {
        Files.deleteIfExists(directory.resolve(day + SUFFIX));
    }

    @Override
    public boolean attempt(WriteLog.Write write) {
        return writes.attempt(write);
    }

    @Override
    public boolean withTimeout(BooleanSupplier call) {
        return calls.write(call::getAsBoolean).orElse(false);
    }
}
