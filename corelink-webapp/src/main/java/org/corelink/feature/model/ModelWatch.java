package org.corelink.feature.model;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.corelink.feature.model.Workers.Worker;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.usage.ServedModel;
import org.corelink.node.usage.ServedModel.Engine;
import org.corelink.node.usage.ServedModel.Placement;
import org.corelink.node.usage.ServedModel.Use;

/** Combines the processes on the GPUs of this node with what their servers report. For one thread. */
final class ModelWatch {
    /** A server can need minutes from its start until it listens. */
    private static final Duration UNTIL_SEARCHED_AGAIN = Duration.ofMinutes(1);

    /** A node publishes only the first models, so the largest come first. */
    private static final Comparator<ServedModel> ORDER = Comparator.comparingInt((ServedModel model) ->
                    -Objects.requireNonNullElse(model.placement().memoryMiB(), 0))
            .thenComparing(ServedModel::name);

    private final ModelHost host;
    private final Map<Long, Found> known = new HashMap<>();
    private final Map<RunningProcess, ServerLog> logs = new LinkedHashMap<>();

    /** Servers that outlive their GPU processes, and load the next model on request. Each with its latest process. */
    private final Map<RunningProcess, Long> onDemand = new HashMap<>();

    private Map<Long, Long> previousTicks = Map.of();
    private Map<Long, Long> ticks = new HashMap<>();
    private OptionalLong firstNanos = OptionalLong.empty();
    private List<ServedModel> idleServers = List.of();

    /** The result of a search. */
    private record Found(Optional<ModelServer> server, String file, long nanos) {
        boolean isOutdated(long now) {
            boolean isComplete = server.filter(each ->
                            each.socket().isPresent() && each.front().socket().isPresent())
                    .isPresent();
            return !isComplete && now - nanos >= UNTIL_SEARCHED_AGAIN.toNanos();
        }
    }

    /** A server with its processes on the GPUs. */
    private record Group(ServerLog log, Optional<ServerLog> router, List<Worker> workers) {}

    ModelWatch(ModelHost host) {
        this.host = host;
    }

    /**
     * The models of this node now.
     *
     * @param busy GPUs that have worked since the last look
     */
    List<ServedModel> look(List<Gpu> gpus, Set<Integer> busy, long nanos) throws InterruptedException {
        firstNanos = OptionalLong.of(firstNanos.orElse(nanos));
        previousTicks = ticks;
        ticks = new HashMap<>();
        // A driver that does not answer for a moment lists no processes, so a log lasts as long as its server.
        logs.keySet().removeIf(server -> !server.isThere());
        onDemand.keySet().retainAll(logs.keySet());
        List<Group> groups = groups(gpus, nanos);
        boolean hasLostWorker = known.keySet().retainAll(ticks.keySet());
        List<ServedModel> models = new ArrayList<>();
        Set<RunningProcess> serving = new HashSet<>();
        for (Group group : groups) {
            List<ServedModel> own = new ServerModels(group.log, group.router, new Workers(group.workers), busy, nanos)
                    .poll(hasLostWorker);
            models.addAll(own);
            if (!own.isEmpty()) {
                serving.add(group.router.orElse(group.log).endpoint().server().process());
            }
        }
        idleServers = logs.entrySet().stream()
                .filter(log -> !serving.contains(log.getKey()) && hasUnloaded(log.getKey(), gpus))
                .map(log -> idle(log.getValue(), nanos))
                .filter(server -> !server.access().url().isEmpty())
                .toList();
        models.sort(ORDER);
        return models;
    }

    /** As of the last look: the servers that have served a model before, and have none on a GPU now. They get no requests. */
    List<ServedModel> idleServers() {
        return idleServers;
    }

    /** A missing process list is no evidence. In a container, the list of a GPU without processes is always missing. */
    private boolean hasUnloaded(RunningProcess server, List<Gpu> gpus) {
        Long worker = onDemand.get(server);
        boolean areListed =
                !gpus.isEmpty() && gpus.stream().allMatch(gpu -> gpu.reading().processes() != null);
        return worker != null && (areListed || host.age(worker).isEmpty());
    }

    private static ServedModel idle(ServerLog log, long nanos) {
        ModelServer server = log.endpoint().server();
        long pid = server.process().pid();
        return new ServedModel(
                "",
                server.engine(),
                log.access(nanos),
                new Placement(List.of(), null, null, pid, List.of(pid)),
                new Use(true, null, null, null, null, null));
    }

    private List<Group> groups(List<Gpu> gpus, long nanos) throws InterruptedException {
        Map<RunningProcess, Group> groups = new LinkedHashMap<>();
        for (Gpu gpu : gpus) {
            for (GpuProcess process : Workers.computing(gpu).toList()) {
                long pid = process.pid();
                Found found = find(pid, nanos);
                if (found.server.isEmpty()) {
                    ticks.put(pid, 0L);
                    continue;
                }
                ModelServer server = found.server.get();
                Group group = new Group(log(server), server.router().map(this::log), new ArrayList<>());
                boolean isNew = !previousTicks.containsKey(pid);
                boolean isYoung = isNew
                        && host.age(pid)
                                .filter(age -> age.toNanos() < nanos - firstNanos.orElse(nanos))
                                .isPresent();
                groups.computeIfAbsent(server.process(), _ -> group)
                        .workers
                        .add(new Worker(gpu, process, found.file, newTicks(pid), isNew, isYoung));
                if (server.router().isPresent() || server.engine() == Engine.OLLAMA) {
                    onDemand.put(server.front().process(), pid);
                }
            }
        }
        return List.copyOf(groups.values());
    }

    private ServerLog log(ModelServer server) {
        ServerLog log = logs.computeIfAbsent(server.process(), _ -> new ServerLog(host, server));
        log.endpoint().update(server);
        return log;
    }

    private Found find(long pid, long nanos) throws InterruptedException {
        Found found = known.get(pid);
        boolean hasEnded = found != null
                && found.server.isPresent()
                && !found.server.get().process().isThere();
        if (found == null || hasEnded || found.isOutdated(nanos)) {
            Optional<ModelServer> server = host.find(pid);
            if (server.isPresent()
                    && server.get().router().isEmpty()
                    && server.get().socket().isPresent()) {
                server = Optional.of(withSwap(server.get(), nanos));
            }
            found = new Found(server, server.isPresent() ? host.modelFile(pid) : "", nanos);
            known.put(pid, found);
        }
        return found;
    }

    /** A server that llama-swap starts in a container isn't its descendant. Only the port tells that they belong together. */
    private ModelServer withSwap(ModelServer server, long nanos) throws InterruptedException {
        int port = server.socket().orElseThrow().getPort();
        for (ModelServer swap : host.swapRouters()) {
            Endpoint endpoint = log(swap).endpoint();
            if (EngineApi.swappedModel(path -> endpoint.get(path, nanos), port, false)
                    .isPresent()) {
                return new ModelServer(server.process(), server.command(), server.socket(), Optional.of(swap));
            }
        }
        return server;
    }

    /** The processor time of a process since the last look; 0 for one that is new or has exited. */
    private long newTicks(long pid) {
        if (!ticks.containsKey(pid)) {
            host.cpuTicks(pid).ifPresent(now -> ticks.put(pid, now));
        }
        Long now = ticks.get(pid);
        return now == null ? 0 : now - previousTicks.getOrDefault(pid, now);
    }
}
