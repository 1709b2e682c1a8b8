package org.corelink.cluster.history.metric;

import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.DataFormatException;
import org.corelink.shared.Impure;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.RegularFile;
import org.corelink.shared.files.FileErrors;
import org.jspecify.annotations.Nullable;

/**
 * A file with rows, in gzip members. A damaged member is skipped, with one line in the log for each file. Other threads can read
 * it while a member is added.
 */
@Impure
record RowFile(Path path) {
    private static final System.Logger LOG = System.getLogger(RowFile.class.getName());

    /** So much is read at once in search of the next member behind damaged bytes. */
    private static final int SEARCH_BYTES = 64 * 1024;

    /** A month of 254 nodes has 8,000 members until they are joined. */
    static final int MAX_MEMBERS = 50_000;

    /** Damaged files that are in the log already. */
    private static final Set<Path> REPORTED = ConcurrentHashMap.newKeySet();

    /** A member and its place in the file. */
    record Place(long start, GzipMember member) {
        long end() {
            return start + member.length();
        }
    }

    @FunctionalInterface
    interface RowConsumer {
        void accept(byte[] rows) throws IOException;
    }

    /**
     * The complete members of the file, in their order; none if there is no file.
     *
     * @throws IOException if the file cannot be read, or a newer release has written it in another format
     */
    List<Place> places() throws IOException {
        try (FileChannel file = FileChannel.open(RegularFile.require(path))) {
            return places(file);
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    /** Whether it may have rows in that time. A file that cannot be read has none. */
    boolean hasRows(long start, long end) {
        try {
            return places().stream().map(Place::member).anyMatch(member -> member.overlaps(start, end));
        } catch (IOException e) {
            report(FileErrors.reason(e));
            return false;
        }
    }

    private List<Place> places(FileChannel file) throws IOException {
        List<Place> places = new ArrayList<>();
        long size = file.size();
        Place place = placeAt(file, 0);
        while (place != null && place.end() <= size) {
            if (place.member().version() != GzipMember.VERSION) {
                throw new IOException(path + " was written by a newer release (format version "
                        + place.member().version() + "). Install that release, or move the file away.");
            }
            if (places.size() >= MAX_MEMBERS) {
                throw new IOException(path + " has more than " + MAX_MEMBERS
                        + " blocks of rows, which is the limit. Move the file away.");
            }
            places.add(place);
            place = placeAt(file, place.end());
        }
        return places;
    }

    /** The member at a position, or the next one behind damaged bytes; null if none follows. */
    private @Nullable Place placeAt(FileChannel file, long position) throws IOException {
        GzipMember here = GzipMember.read(bytes(file, position, GzipMember.MAX_HEAD_BYTES), 0);
        if (here != null) {
            return new Place(position, here);
        }
        for (long start = position; start < file.size(); start += SEARCH_BYTES) {
            byte[] bytes = bytes(file, start, SEARCH_BYTES + GzipMember.MAX_HEAD_BYTES);
            for (int i = 0; i < Math.min(bytes.length, SEARCH_BYTES); i++) {
                GzipMember found = GzipMember.isStart(bytes, i) ? GzipMember.read(bytes, i) : null;
                if (found != null) {
                    report("a block header is corrupt");
                    return new Place(start + i, found);
                }
            }
        }
        return null;
    }

    /** At most {@code most} bytes; fewer at the end of the file. */
    private static byte[] bytes(FileChannel file, long position, int most) throws IOException {
        byte[] bytes = new byte[Math.clamp(file.size() - position, 0, most)];
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        while (buffer.hasRemaining()) {
            if (file.read(buffer, position + buffer.position()) < 0) {
                throw new EOFException("the file was truncated");
            }
        }
        return bytes;
    }

    /** Passes the rows of these members to a consumer. */
    void read(List<Place> places, RowConsumer consumer) throws IOException {
        if (places.isEmpty()) {
            return;
        }
        try (FileChannel file = FileChannel.open(RegularFile.require(path))) {
            for (Place place : places) {
                byte[] rows = rows(file, place);
                if (rows != null) {
                    consumer.accept(rows);
                }
            }
        }
    }

    private byte @Nullable [] rows(FileChannel file, Place place) throws IOException {
        if (place.member().length() > GzipMember.MAX_BYTES) {
            report(GzipMember.TOO_LARGE);
            return null;
        }
        try {
            return GzipMember.content(bytes(file, place.start(), place.member().length()));
        } catch (DataFormatException e) {
            report(e.getMessage());
            return null;
        }
    }

    /** Logs why rows are missing. */
    void report(@Nullable String fault) {
        if (REPORTED.add(path)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Skipped some unreadable rows in {0} ({1}). The rest of the file is still used.",
                    path,
                    fault);
        }
    }

    /**
     * Adds members to the end, and waits for the disk. What follows the last complete member is cut off before. After a failure,
     * the file is as it was.
     *
     * @param head the first line of a new file
     */
    void append(String head, List<byte[]> members) throws IOException {
        boolean isNew = !Files.exists(path);
        try (FileChannel file = FileChannel.open(
                RegularFile.requireOrMissing(path),
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE),
                PrivateFile.OWNER_ONLY)) {
            if (isNew) {
                PrivateFile.giveToOwnerOfFolder(path);
            }
            List<Place> places = places(file);
            long end = places.isEmpty() ? 0 : places.getLast().end();
            file.truncate(end);
            try {
                file.position(end);
                if (end == 0) {
                    write(file, GzipMember.writeHead(head));
                }
                for (byte[] member : members) {
                    write(file, member);
                }
                file.force(false);
                if (isNew) {
                    PrivateFile.sync(path.resolveSibling(""));
                }
            } catch (IOException e) {
                cut(end);
                throw e;
            }
        }
    }

    /** A channel is closed if its thread is interrupted, as at the end of the console. */
    private void cut(long end) throws IOException {
        try (RandomAccessFile file =
                new RandomAccessFile(RegularFile.requireOrMissing(path).toFile(), "rw")) {
            file.setLength(end);
        }
    }

    private static void write(FileChannel file, byte[] bytes) throws IOException {
        // On a disk that is nearly full, a channel may write only a part without an exception.
        Channels.newOutputStream(file).write(bytes);
    }

    /** Starts a new version of the file, which replaces it when it is complete. */
    Replacement replace(String head) throws IOException {
        Path next = path.resolveSibling(path.getFileName() + ".next");
        Files.deleteIfExists(next);
        FileChannel file = FileChannel.open(
                next, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), PrivateFile.OWNER_ONLY);
        Replacement replacement = new Replacement(file, next, path);
        replacement.add(GzipMember.writeHead(head));
        return replacement;
    }

    /** A new version of a file. Without {@link #finish}, nothing changes. */
    record Replacement(FileChannel file, Path next, Path path) implements AutoCloseable {
        void add(byte[] member) throws IOException {
            write(file, member);
        }

        void finish() throws IOException {
            file.force(true);
            PrivateFile.giveToOwnerOfFolder(next);
            PrivateFile.move(next, path, StandardCopyOption.ATOMIC_MOVE);
        }

        @Override
        public void close() throws IOException {
            file.close();
            Files.deleteIfExists(next);
        }
    }
}
