package org.corelink.feature.model;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.corelink.exec.RunningProcess;
import org.corelink.feature.model.EngineApi.Answer;
import org.corelink.feature.model.ServerReport.Loaded;
import org.corelink.gpu.Gpu;
import org.corelink.gpu.GpuProcess;
import org.corelink.node.usage.ServedModel;
import org.corelink.node.usage.ServedModel.Access;
import org.corelink.node.usage.ServedModel.Placement;
import org.corelink.node.usage.ServedModel.Use;
import org.jspecify.annotations.Nullable;

/** Combines the processes on the GPUs of this node with what their servers report. For one thread. */
final class ModelWatch {
    /** A server can need minutes from its start until it listens. */
    private static final Duration UNTIL_SEARCHED_AGAIN = Duration.ofMinutes(1);

    /** Hundredths of a second that a server does not need without requests. */
    private static final int WORKING_TICKS = 20;

    private final Host host;
    private final Map<Long, Found> known = new HashMap<>();
    private final Map<Long, Long> cpuTicks = new HashMap<>();
    private final Map<RunningProcess, ServerLog> logs = new HashMap<>();

    /** The processes of this node, and their answers. */
    interface Host {
        /** The server behind a process; empty for other programs. */
        Optional<ModelServer> find(long pid) throws InterruptedException;

        /** Processor time of a process since its start, in hundredths of a second; 0 if it has ended. */
        long cpuTicks(long pid);

        /** The answer of a server; empty if it does not answer. */
        Optional<Answer> get(InetSocketAddress socket, String path) throws InterruptedException;
    }

    /** The result of a search. */
    private record Found(Optional<ModelServer> server, long nanos) {
        boolean isOutdated(long now) {
            return server.flatMap(ModelServer::socket).isEmpty() && now - nanos >= UNTIL_SEARCHED_AGAIN.toNanos();
        }
    }

    /** A server with its processes on the GPUs. */
    private static final class Group {
        private final ModelServer server;
        private final Set<Integer> gpus = new TreeSet<>();
        private final List<GpuProcess> processes = new ArrayList<>();

        /** Its part of the power of the GPUs; NaN if unknown. */
        private double watts;

        Group(ModelServer server) {
            this.server = server;
        }

        void add(Gpu gpu, GpuProcess process) {
            gpus.add(gpu.index());
            processes.add(process);
            Integer power = gpu.reading().powerWatts();
            watts += power == null
                    ? Double.NaN
                    : power
                            * weight(process)
                            / computing(gpu).mapToDouble(Group::weight).sum();
        }

        /** Programs on the same GPU share its power by their memory. */
        private static double weight(GpuProcess process) {
            return Math.max(1, Objects.requireNonNullElse(process.memoryMiB(), 1));
        }

        @Nullable
        Integer memoryMiB() {
            return processes.stream().anyMatch(process -> process.memoryMiB() == null)
                    ? null
                    : (Integer) processes.stream()
                            .map(GpuProcess::memoryMiB)
                            .mapToInt(Objects::requireNonNull)
                            .sum();
        }
    }

    ModelWatch(Host host) {
        this.host = host;
    }

    /**
     * The models of this node now.
     *
     * @param busy GPUs that have worked since the last look
     */
    List<ServedModel> look(List<Gpu> gpus, Set<Integer> busy, long nanos) throws InterruptedException {
        List<ServedModel> models = new ArrayList<>();
        for (Group group : groups(gpus, nanos)) {
            boolean isWorking = (hasWorked(group) && group.server.command().restsWhenIdle())
                    || group.gpus.stream().anyMatch(busy::contains);
            ServerLog log = logs.computeIfAbsent(group.server.process(), _ -> new ServerLog(host));
            ServerReport report = log.ask(group.server, nanos);
            for (Loaded model : report.models()) {
                Use use = log.of(model, nanos)
                        .after(model, isWorking, Double.isNaN(group.watts) ? null : (Double) group.watts, nanos);
                models.add(served(group, report, model, use));
            }
        }
        models.sort(Comparator.comparing(
                        (ServedModel model) -> model.placement().gpus().getFirst())
                .thenComparing(ServedModel::name));
        return models;
    }

    private List<Group> groups(List<Gpu> gpus, long nanos) throws InterruptedException {
        Map<RunningProcess, Group> groups = new LinkedHashMap<>();
        Set<Long> present = new TreeSet<>();
        for (Gpu gpu : gpus) {
            for (GpuProcess process : computing(gpu).toList()) {
                present.add(process.pid());
                server(process.pid(), nanos)
                        .ifPresent(server -> groups.computeIfAbsent(server.process(), _ -> new Group(server))
                                .add(gpu, process));
            }
        }
        known.keySet().retainAll(present);
        cpuTicks.keySet().retainAll(present);
        // A driver that does not answer for a moment lists no processes.
        logs.keySet().removeIf(server -> !server.isThere());
        return List.copyOf(groups.values());
    }

    private static Stream<GpuProcess> computing(Gpu gpu) {
        return Stream.ofNullable(gpu.reading().processes())
                .flatMap(List::stream)
                .filter(process -> process.type() != GpuProcess.Type.GRAPHICS);
    }

    private Optional<ModelServer> server(long pid, long nanos) throws InterruptedException {
        Found found = known.get(pid);
        boolean hasEnded = found != null
                && found.server.isPresent()
                && !found.server.get().process().isThere();
        if (found == null || hasEnded || found.isOutdated(nanos)) {
            found = new Found(host.find(pid), nanos);
            known.put(pid, found);
        }
        return found.server;
    }

    /** Whether its processes have computed since the last look. A server without requests needs almost no processor time. */
    private boolean hasWorked(Group group) {
        boolean hasWorked = false;
        for (GpuProcess process : group.processes) {
            long now = host.cpuTicks(process.pid());
            Long before = cpuTicks.put(process.pid(), now);
            hasWorked |= before != null && now - before >= WORKING_TICKS;
        }
        return hasWorked;
    }

    private static ServedModel served(Group group, ServerReport report, Loaded model, Use use) {
        ModelServer server = group.server;
        Access access = server.access();
        return new ServedModel(
                model.name(),
                server.command().engine(),
                new Access(access.reach(), access.port(), access.isTls(), report.needsKey()),
                new Placement(
                        List.copyOf(group.gpus),
                        report.models().size() == 1
                                ? group.memoryMiB()
                                : model.memory().gpuMiB(),
                        model.memory().cpuPercent(),
                        server.process().pid(),
                        group.processes.stream().map(GpuProcess::pid).distinct().toList()),
                use);
    }
}
