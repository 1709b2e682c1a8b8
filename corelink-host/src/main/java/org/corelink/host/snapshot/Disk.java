package org.corelink.host.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.corelink.shared.Impure;
import org.corelink.shared.RegularFile;

/** The real file system. A {@code file:} URI is Java's only way to give a path any bytes, whatever the locale. */
@Impure
final class Disk implements FileTree {
    private static final Path ROOT = Path.of("/");
    private static final int MAX_FILE_BYTES = 1 << 30;

    static Path path(String name) throws IOException {
        if (name.indexOf('\0') >= 0) {
            throw new NoSuchFileException(name);
        }
        if (isAscii(name)) {
            return Path.of(name);
        }
        StringBuilder uri = new StringBuilder(name.startsWith("/") ? "file://" : "file:///");
        for (byte each : name.getBytes(ISO_8859_1)) {
            uri.append(each == '/' ? "/" : "%" + HexFormat.of().toHexDigits(each));
        }
        Path absolute = Path.of(URI.create(uri.toString()));
        return name.startsWith("/") ? absolute : absolute.subpath(0, absolute.getNameCount());
    }

    private static String name(Path path) {
        if (isAscii(path.toString())) {
            return path.toString();
        }
        String escaped = ROOT.resolve(path).toUri().getRawPath();
        String name = URLDecoder.decode(escaped.replace("+", "%2B"), ISO_8859_1);
        // The URI of a directory ends with a slash.
        if (name.endsWith("/")) {
            name = name.substring(0, name.length() - 1);
        }
        return path.isAbsolute() ? name : name.substring(1);
    }

    private static boolean isAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > Byte.MAX_VALUE) {
                return false;
            }
        }
        return true;
    }

    @Override
    public FileInfo inspect(String path) throws IOException {
        try {
            return info(path, LinkOption.NOFOLLOW_LINKS);
        } catch (FileSystemException e) {
            if (e instanceof NoSuchFileException || "Not a directory".equals(e.getReason())) {
                return FileInfo.MISSING;
            }
            throw e;
        }
    }

    @Override
    public FileInfo stat(String path) {
        try {
            return info(path);
        } catch (IOException e) {
            return FileInfo.MISSING;
        }
    }

    private static FileInfo info(String path, LinkOption... options) throws IOException {
        Map<String, Object> values =
                Files.readAttributes(path(path), "unix:mode,size,lastModifiedTime,ctime,dev,ino", options);
        return new FileInfo(
                (int) Objects.requireNonNull(values.get("mode")),
                (long) Objects.requireNonNull(values.get("size")),
                ((FileTime) Objects.requireNonNull(values.get("lastModifiedTime"))).to(TimeUnit.NANOSECONDS),
                ((FileTime) Objects.requireNonNull(values.get("ctime"))).to(TimeUnit.NANOSECONDS),
                (long) Objects.requireNonNull(values.get("dev")),
                (long) Objects.requireNonNull(values.get("ino")));
    }

    @Override
    public boolean isExecutable(String path) {
        try {
            return stat(path).isFile() && Files.isExecutable(path(path));
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public List<String> list(String directory, int limit) {
        List<String> names = new ArrayList<>();
        // Java opens it without O_DIRECTORY, which would block on a named pipe.
        if (!stat(directory).isDirectory()) {
            return names;
        }
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(path(directory))) {
            for (Iterator<Path> each = stream.iterator(); names.size() < limit && each.hasNext(); ) {
                names.add(name(each.next().getFileName()));
            }
            return names;
        } catch (IOException | DirectoryIteratorException e) {
            return names;
        }
    }

    @Override
    public String read(String file) throws IOException {
        return new String(RegularFile.read(path(file), MAX_FILE_BYTES), ISO_8859_1);
    }

    @Override
    public String readStart(String file, int limit) {
        try (InputStream input = RegularFile.open(path(file))) {
            return new String(input.readNBytes(limit), ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }

    @Override
    public String readLink(String link) throws IOException {
        return name(Files.readSymbolicLink(path(link)));
    }

    @Override
    public Optional<String> realPath(String path) {
        try {
            return Optional.of(name(path(path).toRealPath()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public Map<String, Boolean> listRepository(String directory) throws SnapshotException {
        String output = new Git(directory)
                .output("ls-files", "-z", "-t", "--cached", "--others", "--exclude-standard")
                .orElseThrow(() ->
                        new SnapshotException("Git can't list the files in " + directory + ". See its message above."));
        Map<String, Boolean> paths = new HashMap<>();
        for (String line : output.split("\0", -1)) {
            if (!line.isEmpty()) {
                // A nested repository ends with a slash.
                paths.put(line.substring(2, line.length() - (line.endsWith("/") ? 1 : 0)), !line.startsWith("?"));
            }
        }
        return paths;
    }

    @Override
    public List<String> findIgnored(String directory, List<String> paths) throws SnapshotException {
        return paths.isEmpty() ? List.of() : new Git(directory).findIgnored(paths);
    }

    /** Never copies. It replaces a file, but no directory that has any. */
    static void rename(String from, String to) throws IOException {
        Files.move(path(from), path(to), StandardCopyOption.ATOMIC_MOVE);
    }

    static void append(String file, String text) throws IOException {
        Files.write(path(file), text.getBytes(ISO_8859_1), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    static void overwrite(String file, String text) throws IOException {
        Files.write(path(file), text.getBytes(ISO_8859_1));
    }
}
