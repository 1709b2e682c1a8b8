package org.corelink.ui.page.node;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.cluster.Cell;
import org.corelink.cluster.Quantity;
import org.corelink.cluster.WireText;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.owner.ProcessUser.Evidence;
import org.corelink.shared.EnumWords;
import org.jspecify.annotations.Nullable;

/**
 * One process of a GPU in text.
 *
 * @param pid its number
 * @param type what it uses the GPU for, or "desktop" or "service"
 * @param isJob whether it has a job page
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
        boolean isJob,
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
        String name = WireText.program(or(state.jobName(process)));
        return new ProcessLine(
                Long.toString(process.pid()),
                process.isJob() ? inWords(process.type()) : EnumWords.of(process.kind()),
                process.isJob(),
                memory == null ? Cell.UNKNOWN.text() : Quantity.gib(memory) + " GB",
                or(process.owner().user()),
                state.runningSeconds(process),
                state.withJobId(name, process),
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
            case ROOTLESS_ENGINE -> "owner of the rootless container";
            case LABEL -> "from a container label";
            case IMAGE_LABEL -> "guess: named in an image label";
            case JUPYTERHUB_NAME -> "guess: same name as the JupyterHub user";
            case DOCKER_CLIENT -> "guess: has a matching docker run command";
            case LOGIN -> "guess: started from this user's login session";
            case CHOSEN_UID -> "guess: the container runs with this user's UID";
            case PROJECT_DIRECTORY -> "guess: owns the project directory";
            case MOUNTED -> "guess: owns the mounted directory";
            case MACHINE_NAME -> "guess: the container name contains this user's UID";
            case SUBORDINATE_ID -> "guess: owns the UID range in /etc/subuid";
            case PARENT -> "guess: owns the parent process";
            case REMOTE_GUESS -> "guess";
            case JUPYTERHUB -> "JupyterHub user";
            case POD -> "Kubernetes pod";
            case NAME -> "owner unknown";
            case ID -> "name and owner unknown because CoreLink can't query the container engine";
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
                ? "no processes"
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
