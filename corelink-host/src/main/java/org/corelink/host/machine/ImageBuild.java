package org.corelink.host.machine;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.shared.Impure;
import org.corelink.shared.RegularFile;
import org.corelink.shared.Sha256;

/**
 * An image of CoreLink.
 *
 * @param image name and tag
 * @param content the files in it
 * @param base base image
 * @param version CoreLink's version
 */
@Impure
public record ImageBuild(String image, ImageContent content, String base, String version) {
    /** The default base image. Official images of Ubuntu keep their tags. */
    public static final String DEFAULT_BASE = "ubuntu:24.04";

    /** NVIDIA deletes the tags of these images after some time. CoreLink needs nothing of CUDA. */
    private static final String CUDA = "nvidia/cuda:";

    /** The same image with the default base, if the chosen one is an image of CUDA; empty for other bases. */
    public Optional<ImageBuild> onPlainBase() {
        return base.startsWith(CUDA)
                ? Optional.of(new ImageBuild(image, content, DEFAULT_BASE, version))
                : Optional.empty();
    }

    /** The processor of this host, as images name it. */
    public static String architecture() {
        return System.getProperty("os.arch").replace("aarch64", "arm64");
    }

    /** Name and tag for a version. A tag cannot have the plus sign of versions between releases. */
    public static String imageOf(String version) {
        return "corelink:" + version.replace('+', '-');
    }

    /**
     * The arguments of {@code docker}. The build has no network, and uses no files of the current folder.
     *
     * @throws IOException if the content cannot be read
     */
    List<String> arguments() throws IOException {
        return List.of(
                "build",
                "--network",
                "none",
                "--file",
                content.dockerfile().toString(),
                "--tag",
                image,
                "--build-arg",
                "BASE_IMAGE=" + base,
                "--label",
                ImageLabels.VERSION + "=" + version,
                "--label",
                ImageLabels.CONTENT + "=" + content.digest(),
                "--label",
                ImageLabels.BASE + "=" + base,
                content.folder().toString());
    }

    /**
     * The files for an image: the folder of the installed application, which has a Dockerfile.
     *
     * @param folder has {@code docker/}, {@code bin/}, {@code lib/}, {@code war/} and {@code runtime/}
     */
    public record ImageContent(Path folder) {
        private static final List<String> PARTS = List.of("docker", "bin", "lib", "war", "runtime");
        private static final int BUFFER = 1 << 16;
        private static final int DIGEST_LENGTH = 32;

        public boolean isComplete() {
            return PARTS.stream().allMatch(part -> Files.isDirectory(folder.resolve(part)));
        }

        Path dockerfile() {
            return folder.resolve("docker").resolve("Dockerfile");
        }

        /**
         * A hash of names and content, 32 hexadecimal digits; independent of the folder.
         *
         * @throws IOException if a file cannot be read
         */
        public String digest() throws IOException {
            MessageDigest digest = Sha256.digest();
            for (String part : PARTS) {
                for (Path file : files(folder.resolve(part))) {
                    digest.update(folder.relativize(file).toString().getBytes(StandardCharsets.UTF_8));
                    digest.update((byte) (Files.isExecutable(file) ? 1 : 0));
                    digest.update(Long.toString(Files.size(file)).getBytes(StandardCharsets.US_ASCII));
                    add(file, digest);
                }
            }
            return HexFormat.of().formatHex(digest.digest()).substring(0, DIGEST_LENGTH);
        }

        private static List<Path> files(Path part) throws IOException {
            try (Stream<Path> walk = Files.walk(part)) {
                return walk.filter(Files::isRegularFile).sorted().toList();
            }
        }

        private static void add(Path file, MessageDigest digest) throws IOException {
            byte[] buffer = new byte[BUFFER];
            try (InputStream in = RegularFile.open(file)) {
                for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                    digest.update(buffer, 0, read);
                }
            }
        }
    }

    static final class ImageLabels {
        static final String VERSION = "org.opencontainers.image.version";

        /** The {@link ImageContent#digest()}, or {@link #RELEASE}. */
        static final String CONTENT = "org.corelink.content";

        /** The content of an image that {@code ./verify --release} has made. */
        static final String RELEASE = "release";

        static final String BASE = "org.opencontainers.image.base.name";

        private ImageLabels() {}
    }
}
