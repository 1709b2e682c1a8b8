package org.corelink.host.machine;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.corelink.host.machine.ImageBuild.ImageLabels;
import org.corelink.shared.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * The state of CoreLink's container.
 *
 * @param running whether it runs
 * @param status {@code running}, {@code exited}, {@code restarting}, ...
 * @param health result of the health check; null = unknown
 * @param since time of the last start, as Docker prints it
 * @param image id of its image
 * @param version version of CoreLink; null = unknown
 * @param port HTTPS port; null = unknown
 * @param path of the console; empty for none
 * @param gpus whether it has GPUs
 * @param exitCode last exit code
 * @param restarts number of automatic restarts after a failure
 * @param identity who created it
 */
public record ContainerState(
        boolean running,
        String status,
        @Nullable String health,
        String since,
        String image,
        @Nullable String version,
        @Nullable Integer port,
        String path,
        boolean gpus,
        int exitCode,
        int restarts,
        Identity identity) {
    /** Who created a container that has CoreLink's name. */
    public enum Origin {
        /** {@code corelink --start} of any release. */
        START,
        /** {@code docker run} or Compose, from CoreLink's image. It keeps its node in a volume. */
        IMAGE,
        /** CoreLink 0.01.9, which has nothing that a later release can take over. */
        LEGACY,
        /** It isn't from CoreLink's image. */
        OTHER
    }

    /**
     * Tells a container from others with the same name.
     *
     * @param id of the container
     * @param certificates the directory of the host that {@code --start} has mounted; null = none
     */
    public record Identity(
            String id, Origin origin, @Nullable Path certificates) {}

    private static final Pattern PORT_OPTION = Pattern.compile(" --port[ =]([1-9][0-9]{0,4})(?= |$)");
    private static final Pattern PATH_OPTION = Pattern.compile(" --path[ =](/\\S*)");

    /** Reads an element of the output of {@code docker container inspect}. Docker leaves out what a container doesn't have. */
    static ContainerState of(JsonObject container) {
        JsonObject state = container.object("State");
        JsonObject hostConfig = container.object("HostConfig");
        Map<String, String> values = ContainerSettings.of(container).values();
        Origin origin = origin(container, values);
        Optional<String> port = Optional.ofNullable(values.get("CORELINK_PORT"));
        Optional<String> path = Optional.ofNullable(values.get("CORELINK_PATH"));
        if (origin == Origin.IMAGE) {
            port = argument(container, PORT_OPTION);
            path = argument(container, PATH_OPTION);
        }
        // AMD's GPUs only need the PID namespace of the host.
        boolean hasGpus = !hostConfig.list("DeviceRequests", JsonObject.class).isEmpty()
                || hostConfig.text("PidMode").orElse("").equals("host");
        Optional<Path> certificates =
                mount(container, "/certificates", "Source").map(Path::of);
        return new ContainerState(
                state.flag("Running"),
                state.requiredText("Status"),
                orNull(state.object("Health").text("Status").orElse("")),
                state.text("StartedAt").orElse(""),
                container.text("Image").orElse(""),
                orNull(values.getOrDefault(ImageLabels.VERSION, "")),
                port.filter(text -> text.matches("\\d{1,5}"))
                        .map(Integer::valueOf)
                        .orElse(null),
                path.filter(text -> text.startsWith("/")).orElse(""),
                hasGpus,
                state.number("ExitCode").orElse(0L).intValue(),
                container.number("RestartCount").orElse(0L).intValue(),
                new Identity(container.requiredText("Id"), origin, certificates.orElse(null)));
    }

    /** The image sets {@code CORELINK_WEBAPP}. After 0.01.9, every release of {@code --start} sets {@code CORELINK_UID}, and none uses Compose. */
    private static Origin origin(JsonObject container, Map<String, String> values) {
        boolean isCompose = values.containsKey("com.docker.compose.project");
        if (values.getOrDefault("CORELINK_UID", "").matches("\\d+") && !isCompose) {
            return Origin.START;
        }
        if (!values.getOrDefault("CORELINK_WEBAPP", "").isEmpty()) {
            return Origin.IMAGE;
        }
        boolean hasLegacyImage =
                container.object("Config").text("Image").orElse("").equals("corelink:latest");
        boolean hasLegacyVolume = mount(container, "/data", "Name").orElse("").equals(OldVolume.NAME);
        return hasLegacyImage && hasLegacyVolume && !isCompose ? Origin.LEGACY : Origin.OTHER;
    }

    /** A field of the mount at this path in the container. */
    private static Optional<String> mount(JsonObject container, String destination, String field) {
        return container.list("Mounts", JsonObject.class).stream()
                .filter(mount -> mount.text("Destination").orElse("").equals(destination))
                .findFirst()
                .flatMap(mount -> mount.text(field));
    }

    /** The value of an option that follows the name of the image. */
    private static Optional<String> argument(JsonObject container, Pattern option) {
        String arguments = " " + String.join(" ", container.object("Config").list("Cmd", String.class));
        return option.matcher(arguments).results().reduce((_, last) -> last).map(match -> match.group(1));
    }

    public Origin origin() {
        return identity.origin;
    }

    /** For a container that was just started: whether it didn't start, or has exited since. */
    public boolean hasFailed() {
        return !running || restarts > 0;
    }

    /** The same container, whose server is at this address. */
    ContainerState at(ImageServer server) {
        return new ContainerState(
                running,
                status,
                health,
                since,
                image,
                version,
                server.port(),
                server.path(),
                gpus,
                exitCode,
                restarts,
                identity);
    }

    public ContainerState withGpus(boolean hasGpus) {
        return new ContainerState(
                running, status, health, since, image, version, port, path, hasGpus, exitCode, restarts, identity);
    }

    private static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }
}
