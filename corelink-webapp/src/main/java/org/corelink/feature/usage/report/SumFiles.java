package org.corelink.feature.usage.report;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.YearMonth;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.corelink.shared.Impure;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.RegularFile;
import org.corelink.shared.files.FileVersion;
import org.corelink.shared.files.WriteLog;

/**
 * Stores results that were computed from a month, such as {@code history/people/sums/2026-11.bin}. They are only a cache: a file that is
 * missing, damaged or from a release with another layout is computed again. Not thread-safe.
 */
@Impure
final class SumFiles {
    private static final System.Logger LOG = System.getLogger(SumFiles.class.getName());
    private static final int MAX_BYTES = 24 << 20;

    private final Path folder;
    private final int layout;
    private final WriteLog writes;

    /** @param layout of the content. Raise it whenever the content or the way it is computed changes */
    SumFiles(Path folder, int layout) {
        this.folder = folder;
        this.layout = layout;
        writes = new WriteLog(folder, "usage reports will be slower");
    }

    private Path path(YearMonth month) {
        return folder.resolve(month + ".bin");
    }

    /** The content that was written for a month; empty if it isn't usable. */
    Optional<SumsReader> read(YearMonth month) {
        try {
            long size = FileVersion.of(path(month)).bytes();
            if (size < Integer.BYTES || size > MAX_BYTES) {
                return Optional.empty();
            }
            byte[] bytes = new byte[(int) size];
            try (var in = RegularFile.open(path(month))) {
                int end = in.readNBytes(bytes, 0, bytes.length) - Integer.BYTES;
                boolean isValid = end >= 0 && ByteBuffer.wrap(bytes).getInt(end) == checksum(bytes, end);
                return isValid ? Optional.of(new SumsReader(bytes)) : Optional.empty();
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "Can't read the cached totals. Recomputing them", e);
            return Optional.empty();
        }
    }

    /** Stores the content unless it is too large. The first failure is logged. */
    void write(YearMonth month, SumsWriter content) {
        int end = content.length();
        if (end + Integer.BYTES <= MAX_BYTES) {
            byte[] bytes = content.toBytes(Integer.BYTES);
            ByteBuffer.wrap(bytes).putInt(end, checksum(bytes, end));
            var _ = writes.attempt(() -> {
                PrivateFile.createFolder(folder);
                PrivateFile.replace(path(month), bytes);
            });
        }
    }

    private int checksum(byte[] bytes, int length) {
        CRC32 crc = new CRC32();
        crc.update(layout);
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }

    /** Deletes the files of all other months. */
    void retain(Set<YearMonth> months) throws IOException {
        if (Files.isDirectory(folder)) {
            Set<Path> kept = months.stream().map(this::path).collect(Collectors.toSet());
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file :
                        files.filter(each -> each.toString().endsWith(".bin")).toList()) {
                    if (!kept.contains(file)) {
                        Files.deleteIfExists(file);
                    }
                }
            }
        }
    }
}
