package org.corelink.host.machine;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.corelink.host.machine.ImageBuild.ImageLabels;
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

    /** For {@code docker container inspect --format}; a line for each field, and between them lines that start with their name. */
    static final String FORMAT = String.join(
            "\n",
            "{{.State.Running}}",
            "{{.State.Status}}",
            "{{if .State.Health}}{{.State.Health.Status}}{{end}}",
            "{{.State.StartedAt}}",
            "{{.Image}}",
            "{{index .Config.Labels \"" + ImageLabels.VERSION + "\"}}",
            "{{range .Config.Env}}{{println .}}{{end}}",
            "id {{.Id}}",
            "pid {{.HostConfig.PidMode}}",
            "{{range $key, $value := .Config.Labels}}label {{println $key}}{{end}}",
            "{{range .Mounts}}mount {{.Destination}} {{println .Source}}{{end}}",
            "arguments{{range .Config.Cmd}} {{.}}{{end}}",
            "{{if .HostConfig.DeviceRequests}}gpus{{end}}",
            "{{.State.ExitCode}} {{.RestartCount}}");

    private static final int HEAD = 6;
    private static final String PORT = "CORELINK_PORT=";
    private static final String PATH = "CORELINK_PATH=";

    private static final Pattern PORT_OPTION = Pattern.compile(" --port[ =]([1-9][0-9]{0,4})(?= |$)");
    private static final Pattern PATH_OPTION = Pattern.compile(" --path[ =](/\\S*)");

    /** Parses output in the format {@link #FORMAT}; empty if it is invalid. */
    static Optional<ContainerState> parse(String text) {
        List<String> lines = text.strip().lines().map(String::strip).toList();
        if (lines.size() <= HEAD || !lines.getLast().matches("\\d+ \\d+")) {
            return Optional.empty();
        }
        String[] counts = lines.getLast().split(" ", 2);
        Identity identity = new Identity(
                setting(lines, "id ", ".+").orElse(""),
                origin(lines),
                setting(lines, "mount /certificates ", "/.*").map(Path::of).orElse(null));
        boolean isImage = identity.origin == Origin.IMAGE;
        return Optional.of(new ContainerState(
                Boolean.parseBoolean(lines.get(0)),
                lines.get(1),
                orNull(lines.get(2)),
                lines.get(3),
                lines.get(4),
                orNull(lines.get(5)),
                (isImage ? argument(lines, PORT_OPTION) : setting(lines, PORT, "\\d{1,5}"))
                        .map(Integer::valueOf)
                        .orElse(null),
                (isImage ? argument(lines, PATH_OPTION) : setting(lines, PATH, "/.*")).orElse(""),
                // AMD's GPUs only need the PID namespace of the host.
                lines.get(lines.size() - 2).equals("gpus") || lines.contains("pid host"),
                Integer.parseInt(counts[0]),
                Integer.parseInt(counts[1]),
                identity));
    }

    /** The image sets {@code CORELINK_WEBAPP}. Every release of {@code --start} sets {@code CORELINK_UID}, and none uses Compose. */
    private static Origin origin(List<String> lines) {
        if (setting(lines, "CORELINK_UID=", "\\d+").isPresent()
                && !lines.contains("label com.docker.compose.project")) {
            return Origin.START;
        }
        return setting(lines, "CORELINK_WEBAPP=", ".+").isPresent() ? Origin.IMAGE : Origin.OTHER;
    }

    /** The value of an option that follows the name of the image. */
    private static Optional<String> argument(List<String> lines, Pattern option) {
        return setting(lines, "arguments", ".*")
                .flatMap(arguments -> option.matcher(arguments).results().reduce((_, last) -> last))
                .map(match -> match.group(1));
    }

    public Origin origin() {
        return identity.origin;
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
        return text.isEmpty() || text.equals("<no value>") ? null : text;
    }

    private static Optional<String> setting(List<String> lines, String name, String valid) {
        return lines.stream()
                .filter(line -> line.matches(name + valid))
                .map(line -> line.substring(name.length()))
                // Docker lists the value of the image first, which the container overrides.
                .reduce((_, last) -> last);
    }
}
