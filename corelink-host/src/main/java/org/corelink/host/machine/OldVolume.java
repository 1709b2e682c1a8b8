package org.corelink.host.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.machine.Docker.DockerException;
import org.corelink.shared.Impure;

/**
 * The Docker volume in which containers of earlier releases stored identity, settings and sessions of the node. Its files are
 * copied once to the node's data folder, which the container uses now. The volume does not change. That of 0.01.9 has
 * the same name, but no node.
 */
@Impure
public final class OldVolume {
    static final String NAME = "corelink-data";

    /** This file in the data folder states that the files were copied. */
    private static final String DONE = "container-volume";

    private static final String FOLDER = "node";
    private static final String IDENTITY = "gossip-identity.inc";

    private final Docker docker;

    public OldVolume(Docker docker) {
        this.docker = docker;
    }

    /**
     * Whether the files must be copied.
     *
     * @param image any image with a shell
     * @throws DockerException if Docker does not answer
     */
    public boolean isDue(String image, Path data) throws DockerException, InterruptedException {
        return !Files.exists(data.resolve(DONE)) && docker.hasVolumeFolder(NAME, FOLDER, image);
    }

    /**
     * Copies the files. If both folders have a settings file, that of the data folder remains valid. If both have a state file,
     * that of the last used console remains valid. The other file gets a suffix.
     *
     * @param image any image, for a container that is never started
     * @return messages for the user
     */
    public List<String> adopt(String image, Path data) throws DockerException, IOException, InterruptedException {
        Path copy = Files.createTempDirectory(data, ".volume-");
        try {
            docker.copyFromVolume(NAME, FOLDER, image, copy);
            return merge(copy, data);
        } finally {
            delete(copy);
        }
    }

    private static List<String> merge(Path copy, Path data) throws IOException {
        List<String> remarks = new ArrayList<>();
        boolean isNewer = lastUse(copy).compareTo(lastUse(data)) > 0;
        for (Path file : filesIn(copy)) {
            Path target = data.resolve(copy.relativize(file));
            String name = target.getFileName().toString();
            if (Files.exists(target) && isNewer && !CertificateStore.SETTINGS.contains(name)) {
                Files.move(target, unused(target, ".old"));
            }
            if (!Files.exists(target)) {
                Files.move(file, target);
            } else if (Files.mismatch(file, target) >= 0) {
                Path other = unused(target, ".container");
                Files.move(file, other);
                if (CertificateStore.SETTINGS.contains(name)) {
                    remarks.add(target + " now applies to the container too. The container's previous settings are in "
                            + other.getFileName() + ".");
                }
            }
        }
        Files.writeString(
                data.resolve(DONE),
                "The files of the Docker volume " + NAME + " were copied here. To delete it, run: docker volume rm "
                        + NAME + "\n");
        remarks.addFirst("The container now stores its files in " + data + " instead of the volume " + NAME + ".");
        return remarks;
    }

    private static FileTime lastUse(Path folder) throws IOException {
        Path identity = folder.resolve(IDENTITY);
        return Files.exists(identity) ? Files.getLastModifiedTime(identity) : FileTime.fromMillis(0);
    }

    /** Without folders, which the console creates itself. */
    private static List<Path> filesIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    private static Path unused(Path target, String suffix) {
        Path free = target.resolveSibling(target.getFileName() + suffix);
        for (int i = 2; Files.exists(free); i++) {
            free = target.resolveSibling(target.getFileName() + suffix + i);
        }
        return free;
    }

    private static void delete(Path folder) throws IOException {
        List<Path> all;
        try (Stream<Path> walk = Files.walk(folder)) {
            all = walk.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path path : all) {
            Files.delete(path);
        }
    }
}
