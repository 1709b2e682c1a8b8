package org.corelink.web;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.cluster.Cell;
import org.corelink.cluster.Quantity;
import org.corelink.exec.ProcessUser.Evidence;
import org.corelink.exec.RunningProcess;
import org.corelink.gpu.GpuProcess;
import org.corelink.node.NodeState;
import org.corelink.shared.EnumWords;
import org.jspecify.annotations.Nullable;

/**
 * One process of a GPU in text.
 *
 * @param pid its number
 * @param type what it uses the GPU for
 * @param memory of the GPU that it uses
 * @param user who runs it
 * @param seconds for how long it has been running; null if that is unknown
 * @param program its name
 * @param command its command line
 * @param container that it runs in
 * @param running the process for the kernel; null if it runs on another node
 * @param evidence how the user was found; null if that is unknown
 */
public record ProcessLine(
        String pid,
        String type,
        String memory,
        String user,
        @Nullable Long seconds,
        String program,
        String command,
        String container,
        @Nullable RunningProcess running,
        @Nullable Evidence evidence) {
    static ProcessLine of(GpuProcess process, NodeState state) {
        Integer memory = process.memoryMiB();
        return new ProcessLine(
                Long.toString(process.pid()),
                inWords(process.type()),
                memory == null ? Cell.UNKNOWN.text() : Quantity.gib(memory) + " GB",
                or(process.owner().user()),
                state.runningSeconds(process),
                or(state.title(process)),
                or(process.owner().command()),
                or(process.owner().container()),
                process.owner().running(),
                process.owner().evidence());
    }

    /** What the page says after the name of the user; empty if the name needs no explanation. */
    public String userNote() {
        return switch (evidence) {
            case null -> "";
            case UID -> "";
            case ROOTLESS_ENGINE -> "runs the rootless container";
            case LABEL -> "by the label of the container";
            case IMAGE_LABEL -> "guess: named in a label of the image";
            case JUPYTERHUB_NAME -> "guess: same name as the JupyterHub user";
            case DOCKER_CLIENT -> "guess: runs a matching docker run";
            case LOGIN -> "guess: started from this user's login session";
            case CHOSEN_UID -> "guess: the container has this user's ID";
            case PROJECT_DIRECTORY -> "guess: owns the project directory";
            case MOUNTED -> "guess: owns the mounted directory";
            case MACHINE_NAME -> "guess: the container's name has this user's ID";
            case SUBORDINATE_ID -> "guess: owns the ID range in /etc/subuid";
            case PARENT -> "guess: runs the parent process";
            case REMOTE_GUESS -> "guess";
            case JUPYTERHUB -> "user of JupyterHub";
            case POD -> "pod of Kubernetes";
            case NAME -> "its user is unknown";
            case ID -> "name and user unknown: CoreLink can't query the container engine";
        };
    }

    /** Whether the process can belong to somebody else than {@link #user}. */
    public boolean isGuess() {
        return evidence != null && evidence.isGuess();
    }

    public String age() {
        return seconds == null ? Cell.UNKNOWN.text() : Quantity.age(seconds);
    }

    /** Whether its user is known. */
    public boolean isOwned() {
        return !user.equals(Cell.UNKNOWN.text());
    }

    private static String inWords(GpuProcess.Type type) {
        return type == GpuProcess.Type.MPS ? "MPS" : EnumWords.spaced(type);
    }

    /** Who runs what: {@code "anna: train.py, vllm; ben: java"}. */
    static String users(List<ProcessLine> processes) {
        Map<String, Set<String>> programs = new LinkedHashMap<>();
        processes.forEach(process -> programs.computeIfAbsent(
                        process.user + (process.isGuess() ? " (guess)" : ""), _ -> new LinkedHashSet<>())
                .add(process.program));
        return programs.isEmpty()
                ? "no process"
                : programs.entrySet().stream()
                        .map(entry -> user(entry.getKey()) + String.join(", ", entry.getValue()))
                        .collect(Collectors.joining("; "));
    }

    private static String user(String name) {
        return name.equals(Cell.UNKNOWN.text()) ? "" : name + ": ";
    }

    private static String or(@Nullable String text) {
        return Objects.requireNonNullElse(text, Cell.UNKNOWN.text());
    }
}
