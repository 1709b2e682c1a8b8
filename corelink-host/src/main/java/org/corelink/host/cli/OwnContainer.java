package org.corelink.host.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.corelink.host.machine.ContainerSpec;
import org.corelink.host.machine.ImageBuild;
import org.corelink.host.machine.ImageServer;
import org.corelink.server.Version;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.files.ForeignFile;
import org.corelink.shared.text.ShellWord;

/**
 * The container of CoreLink in which this command runs. It has neither Docker nor the host's files, so advice names commands for the host.
 * These use the container name of the manual, because a container can't find out its own.
 *
 * @param root its root directory, which is {@code /} outside tests
 */
record OwnContainer(Path root) {
    /** The container whose application directory this is; empty for all other installations. */
    static Optional<OwnContainer> of(Path application) {
        return Files.exists(application.resolve("entrypoint"))
                ? Optional.of(new OwnContainer(application.resolve("../..").normalize()))
                : Optional.empty();
    }

    /** Whether {@code corelink --start} created it. Its node then belongs to the {@code corelink} on the host. */
    boolean isFromStart() {
        return Files.exists(root.resolve("data/node"));
    }

    String engine() {
        return Files.exists(root.resolve("run/.containerenv")) ? "sudo podman" : "docker";
    }

    /** A command of the engine for this container, such as {@code docker restart corelink}. */
    String command(String verb) {
        return engine() + " " + verb + " " + ContainerSpec.NAME;
    }

    /** Copies a file to the current directory of the host. Unlike {@code docker cp}, it also reads {@code /tmp}. */
    String copyCommand(Path file, Path target) {
        return command("exec") + " cat " + ShellWord.of(file) + " >" + ShellWord.of(target);
    }

    /** Restores a backup in the current directory of the host to a new volume. */
    String restoreCommand(Path name) {
        return engine() + " run --rm --network host --volume /etc:/host/etc:ro --volume corelink:/var/lib/corelink"
                + " --volume \"$PWD\"/" + ShellWord.of(name) + ":/backup:ro --entrypoint corelink "
                + ImageBuild.imageOf(Version.CURRENT) + " restore /backup";
    }

    Path healthCheck() {
        return root.resolve("opt/corelink/healthcheck");
    }

    /** Empty until the server has started. */
    Optional<ImageServer> server() {
        return ImageServer.parse(ForeignFile.readOrEmpty(root.resolve(ImageServer.FILE)));
    }

    Instant serverStart() throws IOException {
        return Files.getLastModifiedTime(root.resolve(ImageServer.FILE)).toInstant();
    }

    void announce(ImageServer server) throws IOException {
        PrivateFile.replace(root.resolve(ImageServer.FILE), server.text().getBytes(StandardCharsets.UTF_8));
    }
}
