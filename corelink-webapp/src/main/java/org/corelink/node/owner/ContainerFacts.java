package org.corelink.node.owner;

import java.util.List;
import java.util.Optional;
import org.corelink.shared.JsonObject;

/**
 * The description of a container by Docker or Podman.
 *
 * @param json as the command prints it with {@link #FORMAT}
 */
record ContainerFacts(JsonObject json) {
    /** The variables and the command can contain secrets, so the result is never logged. */
    static final String FORMAT = "{"
            + String.join(
                    ",",
                    "\"name\":{{json .Name}}",
                    "\"image\":{{json .Config.Image}}",
                    "\"imageId\":{{json .Image}}",
                    "\"created\":{{json .Created}}",
                    "\"user\":{{json .Config.User}}",
                    "\"attached\":[{{json .Config.AttachStdin}},{{json .Config.AttachStdout}},{{json"
                            + " .Config.AttachStderr}}]",
                    "\"command\":{{json .Config.Cmd}}",
                    "\"labels\":{{json .Config.Labels}}",
                    "\"environment\":{{json .Config.Env}}",
                    "\"mounts\":{{json .Mounts}}")
            + "}";

    /** Docker Compose, Docker Swarm and editors. */
    private static final List<String> PROJECTS = List.of("com.docker.compose.project", "com.docker.swarm.service.name");

    private static final List<String> FOLDERS =
            List.of("com.docker.compose.project.working_dir", "devcontainer.local_folder");

    private static final String HUB_USER = "JUPYTERHUB_USER=";

    Optional<String> label(String key) {
        return json.object("labels").text(key).map(String::strip).filter(value -> !value.isEmpty());
    }

    /** The name of its project, which its containers share, or else its own. */
    Optional<String> name() {
        return PROJECTS.stream()
                .flatMap(project -> label(project).stream())
                .findFirst()
                .or(() -> Optional.of(ownName()))
                .filter(name -> !name.isEmpty());
    }

    String ownName() {
        return json.text("name").orElse("").replaceFirst("^/", "");
    }

    /** Unlike the name of the image, it still refers to the same image after a new build or pull. */
    String imageId() {
        return json.text("imageId").orElseGet(this::image);
    }

    /** Whether its client asked for its input or output, as {@code docker run} does without {@code --detach}. */
    boolean isAttached() {
        return json.list("attached", Boolean.class).contains(true);
    }

    List<String> command() {
        return json.list("command", String.class);
    }

    /** Its variables, each as {@code NAME=VALUE}. */
    List<String> environment() {
        return json.list("environment", String.class);
    }

    String image() {
        return json.text("image").orElse("");
    }

    /** When it was created, in the form of {@link java.time.Instant}. */
    String created() {
        return json.text("created").orElse("");
    }

    /** The user, perhaps with a group, as whom it runs: {@code "1003:1003"}. */
    String user() {
        return json.text("user").orElse("");
    }

    /** For whom JupyterHub has started it. */
    Optional<String> hubUser() {
        return environment().stream()
                .filter(variable -> variable.startsWith(HUB_USER))
                .map(variable -> variable.substring(HUB_USER.length()).strip())
                .filter(user -> !user.isEmpty())
                .findFirst();
    }

    /** The folders in which Docker Compose or an editor has started it. */
    List<String> startedIn() {
        return FOLDERS.stream().flatMap(folder -> label(folder).stream()).toList();
    }

    /** Folders of the host that it can write. Volumes belong to the user of the image. */
    List<String> mounted() {
        return json.list("mounts", JsonObject.class).stream()
                .filter(mount -> mount.text("Type").equals(Optional.of("bind"))
                        && Boolean.TRUE.equals(mount.fields().get("RW")))
                .flatMap(mount -> mount.text("Source").stream())
                .toList();
    }
}
