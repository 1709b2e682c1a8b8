package org.corelink.cluster.health;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.corelink.node.Detail;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.machine.PreviousBoot;
import org.corelink.node.machine.PreviousBoot.End;
import org.jspecify.annotations.Nullable;

/**
 * Former values of a node, with which a console finds events such as a reboot or a new error. Immutable.
 *
 * @param gpus indexes of all GPUs that the node has had since its boot. Empty while some are detached from their driver: the others get
 *     new indexes then, and only the node itself can tell a missing GPU from one that a VM has
 * @param detached number of such GPUs
 * @param boot id of its boot; null if unknown
 * @param stopped whether it was stopped normally, so that a reboot is no surprise
 * @param readable since when its readings are current; null if they are not
 * @param errors of each GPU
 * @param occurrences what happened in the last hour
 * @param compared what a comparison with other nodes has found
 */
record NodeMemory(
        Set<Integer> gpus,
        int detached,
        @Nullable String boot,
        boolean stopped,
        @Nullable Instant readable,
        Map<Integer, GpuErrors> errors,
        List<Problem> occurrences,
        List<Problem> compared) {
    /** The node was not observed yet. */
    static final NodeMemory NONE = new NodeMemory(Set.of(), 0, null, false, null, Map.of(), List.of(), List.of());

    /** After this time a node that runs again counts as started. */
    private static final Duration STARTED = Duration.ofMinutes(1);

    /** The consoles of all nodes start within this time after a power cut. */
    private static final Duration STARTED_LATELY = Duration.ofMinutes(10);

    NodeMemory {
        gpus = Set.copyOf(gpus);
        errors = Map.copyOf(errors);
        occurrences = List.copyOf(occurrences);
        compared = List.copyOf(compared);
    }

    /** The memory of a node of which the run before has reported these problems. */
    static NodeMemory continuing(List<Problem> before) {
        return new NodeMemory(Set.of(), 0, null, false, null, Map.of(), before, List.of());
    }

    /** The same with other results of the comparison. */
    NodeMemory with(List<Problem> others) {
        return new NodeMemory(gpus, detached, boot, stopped, readable, errors, occurrences, others);
    }

    /** The same without the errors that are part of these problems, so that they are over together. */
    NodeMemory withoutPartsOf(List<Problem> problems) {
        List<Problem> rest = occurrences.stream()
                .filter(error -> !GpuFailures.isPartOfAny(error, problems))
                .toList();
        return rest.size() == occurrences.size()
                ? this
                : new NodeMemory(gpus, detached, boot, stopped, readable, errors, rest, compared);
    }

    /** The problems of this kind that it knows. */
    List<Problem> of(ProblemKind kind) {
        return occurrences.isEmpty() && compared.isEmpty()
                ? List.of()
                : Stream.concat(occurrences.stream(), compared.stream())
                        .filter(each -> each.kind() == kind)
                        .toList();
    }

    /** The step for this problem if a comparison knows a better one, as for a card that has failed in several hosts. */
    Problem withBetterStep(Problem problem) {
        return compared.stream()
                .filter(each -> each.kind() == problem.kind() && Objects.equals(each.gpu(), problem.gpu()))
                .findFirst()
                .map(better -> problem.with(better.step()))
                .orElse(problem);
    }

    /** The memory after a look at the node. */
    NodeMemory after(Observation node, Instant now) {
        NodeState state = node.state();
        boolean isReadable = node.isReadable();
        String nextBoot = node.isOnline() ? state.host().system().bootId() : null;
        boolean isRebooted = boot != null && nextBoot != null && !boot.equals(nextBoot);
        boolean isStarted = readable != null && isReadable && now.isAfter(readable.plus(STARTED));
        List<Problem> news = new ArrayList<>(occurrences);
        boolean isRestarted = isRebooted || node.hasLeft();
        news.removeIf(each -> each.since() == null
                || now.isAfter(each.since().plus(Delays.SHOWN))
                || (isRestarted && each.endsWithRestart()));
        if (isRebooted || (boot == null && nextBoot != null && hasJustBooted(state))) {
            reboot(node, now).ifPresent(news::add);
        }
        int nextDetached = isReadable ? state.host().gpuSource().detachedGpus() : detached;
        Set<Integer> seen = isReadable ? withAll(isRebooted ? Set.of() : gpus, state.gpus()) : gpus;
        return new NodeMemory(
                nextDetached > 0 ? Set.of() : seen,
                nextDetached,
                nextBoot == null ? boot : nextBoot,
                node.hasLeft() || (stopped && !isRebooted && !isStarted),
                isReadable ? Objects.requireNonNullElse(readable, now) : null,
                isReadable ? errorsAfter(node, now, news) : node.isOnline() ? withoutXids() : errors,
                news,
                compared);
    }

    /** A console that has started after a power cut did not see the reboot of the nodes, also not that of its own. */
    private boolean hasJustBooted(NodeState state) {
        Long uptime = state.uptimeSeconds();
        return uptime != null
                && uptime < STARTED_LATELY.toSeconds()
                && cause(state) != End.UNOBSERVED
                && occurrences.stream().noneMatch(each -> each.key().equals(ProblemKind.REBOOT.key()));
    }

    private static End cause(NodeState state) {
        PreviousBoot before = state.host().system().machine().previousBoot();
        return before == null ? End.UNOBSERVED : before.end();
    }

    /** Empty after a normal shutdown. */
    private Optional<Problem> reboot(Observation node, Instant now) {
        PreviousBoot before = node.state().host().system().machine().previousBoot();
        ProblemKind kind = switch (cause(node.state())) {
            case CRASH -> ProblemKind.CRASHED;
            case POWER -> ProblemKind.POWER_LOST;
            case UNKNOWN -> ProblemKind.REBOOT;
            case SHUTDOWN -> null;
            case UNOBSERVED -> stopped ? null : ProblemKind.REBOOT;
        };
        Detail detail = new Detail.Reboot(before == null ? PreviousBoot.UNOBSERVED : before);
        return Optional.ofNullable(kind).map(known -> new Problem(known, null, now, detail, node.node()));
    }

    private static Set<Integer> withAll(Set<Integer> known, List<Gpu> gpus) {
        Set<Integer> all = new HashSet<>(known);
        gpus.forEach(gpu -> all.add(gpu.index()));
        return all;
    }

    private Map<Integer, GpuErrors> errorsAfter(Observation node, Instant now, List<Problem> news) {
        if (node.state().host().gpuSource().detachedGpus() != detached) {
            // The indexes now belong to other GPUs, whose old errors would look new.
            return Map.of();
        }
        if (node.state().host().isPartial()) {
            // An old error whose number arrives later would look new.
            return errors;
        }
        Map<Integer, GpuErrors> next = new HashMap<>(errors);
        for (Gpu gpu : node.state().gpus()) {
            GpuErrors before = errors.get(gpu.index());
            GpuErrors found = GpuErrors.of(gpu);
            found.newsSince(before, gpu.index(), now, node.node(), news);
            next.put(gpu.index(), found.or(before));
        }
        return next;
    }

    /** After a restart the node reads errors anew, so that a repeated number is a new error. */
    private Map<Integer, GpuErrors> withoutXids() {
        Map<Integer, GpuErrors> rest = new HashMap<>(errors);
        rest.replaceAll((_, each) -> new GpuErrors(0, 0, each.uncorrected()));
        return rest;
    }
}
