package org.corelink.host.machine;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What {@code docker container inspect} prints: a recording of real Docker, with changes. Immutable. */
public final class InspectOutput {
    private static final JsonMapper JSON = new JsonMapper();

    /** From {@code corelink start --no-gpu --port 8443} of version 1.2.3, without its mounts. */
    public static final InspectOutput RUNNING = recorded("running")
            .with("/State/StartedAt", "2026-11-26T10:00:00Z")
            .with("/Config/Labels", Map.of("org.opencontainers.image.version", "1.2.3"))
            .with("/HostConfig/DeviceRequests", null)
            .with("/HostConfig/PidMode", "")
            .with("/Mounts", List.of())
            .withEnv("CORELINK_UID=1000", "CORELINK_PORT=8443");

    private final ObjectNode container;

    private InspectOutput(ObjectNode container) {
        this.container = container;
    }

    /** {@code running}, {@code created} after a failure of NVIDIA's hook, or {@code legacy} with the image name and volume of 0.01.9. */
    public static InspectOutput recorded(String name) {
        try (InputStream in = InspectOutput.class.getResourceAsStream("/docker/20.10.24-" + name + ".json")) {
            return new InspectOutput((ObjectNode) JSON.readTree(in).get(0));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sets the field at this JSON pointer. */
    public InspectOutput with(String field, @Nullable Object value) {
        ObjectNode copy = container.deepCopy();
        JsonPointer pointer = JsonPointer.compile(field);
        ((ObjectNode) copy.at(pointer.head())).set(pointer.last().getMatchingProperty(), JSON.valueToTree(value));
        return new InspectOutput(copy);
    }

    /** In place of all variables. */
    public InspectOutput withEnv(String... variables) {
        return with("/Config/Env", List.of(variables));
    }

    public InspectOutput withCertificates(String source) {
        return with("/Mounts", List.of(Map.of("Type", "bind", "Source", source, "Destination", "/certificates")));
    }

    public InspectOutput withStatus(String status) {
        return with("/State/Status", status)
                .with("/State/Running", List.of("running", "restarting").contains(status));
    }

    public InspectOutput exited(int code) {
        return withStatus("exited").with("/State/ExitCode", code);
    }

    public String text() {
        ArrayNode all = JSON.createArrayNode().add(container);
        return all.toPrettyString();
    }
}
