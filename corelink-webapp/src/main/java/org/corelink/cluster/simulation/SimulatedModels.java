package org.corelink.cluster.simulation;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.corelink.node.HostReading;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuProcess.Owner;
import org.corelink.node.usage.ServedModel;
import org.corelink.node.usage.ServedModel.Access;
import org.corelink.node.usage.ServedModel.Engine;
import org.corelink.node.usage.ServedModel.Placement;
import org.corelink.node.usage.ServedModel.Reach;
import org.corelink.node.usage.ServedModel.Use;
import org.jspecify.annotations.Nullable;

/** Model servers on some GPUs of simulated nodes: a busy server, a server with a part of its model on the CPU, and a forgotten server. */
final class SimulatedModels {
    private static final int FIRST_PID = 71_000;
    private static final int BUSY_PERCENT = 60;
    private static final int TOKENS_PER_REQUEST = 71;
    private static final int WATT_HOURS = 1_400;
    private static final int SPLIT_PERCENT = 55;
    private static final int QUIET_DAYS = 3;
    private static final int UPTIME_MINUTES_BEFORE = 600;

    /** A server on the first GPUs of a node. */
    private enum Server {
        BUSY(7, 2, Engine.VLLM, "emma", "vllm"),
        SPLIT(2, 1, Engine.OLLAMA, "ollama", "ollama"),
        FORGOTTEN(8, 1, Engine.LLAMA_CPP, "anna", "llama-server");

        private final int node;
        private final int gpus;
        private final Engine engine;
        private final String user;
        private final String program;

        Server(int node, int gpus, Engine engine, String user, String program) {
            this.node = node;
            this.gpus = gpus;
            this.engine = engine;
            this.user = user;
            this.program = program;
        }

        private boolean isOn(int number, int gpu) {
            return node == number && gpu < gpus;
        }

        private int memoryMiB() {
            return SimulatedNode.card(node).memoryMiB * 4 / 5;
        }

        private ServedModel model(long seconds) {
            String host = String.format(Locale.ROOT, "sim-%03d", node);
            int requests = 1 + (int) (seconds / 10 % 4);
            return switch (this) {
                case BUSY ->
                    model(
                            "qwen3-32b",
                            new Access(Reach.NETWORK, 8_000, false, true, host, ""),
                            null,
                            new Use(false, requests, 0, TOKENS_PER_REQUEST * requests, 0, WATT_HOURS));
                case SPLIT ->
                    model(
                            "llama3.3:70b",
                            new Access(Reach.NETWORK, 11_434, false, false, host, ""),
                            SPLIT_PERCENT,
                            new Use(false, null, null, null, 25 + (int) TimeUnit.SECONDS.toMinutes(seconds), null));
                case FORGOTTEN ->
                    model(
                            "gemma-12b",
                            new Access(Reach.NODE, 8_080, false, false, "localhost", ""),
                            null,
                            new Use(false, 0, 0, 0, (int) TimeUnit.DAYS.toMinutes(QUIET_DAYS), null));
            };
        }

        private ServedModel model(String name, Access access, @Nullable Integer cpuPercent, Use use) {
            List<Integer> all = gpus == 1 ? List.of(0) : List.of(0, 1);
            List<Long> workers = all.stream().map(gpu -> (long) FIRST_PID + gpu).toList();
            return new ServedModel(
                    name,
                    engine,
                    access,
                    new Placement(all, gpus * memoryMiB(), cpuPercent, FIRST_PID - 1L, workers),
                    use);
        }
    }

    private SimulatedModels() {}

    /** The GPU with its model server, if it has one. */
    static Gpu on(int node, Gpu gpu, long uptimeSeconds) {
        for (Server server : Server.values()) {
            if (server.isOn(node, gpu.index()) && gpu.reading().processes() != null) {
                long start = Math.max(0, TimeUnit.SECONDS.toMinutes(uptimeSeconds) - UPTIME_MINUTES_BEFORE);
                GpuProcess process = new GpuProcess(
                        FIRST_PID + gpu.index(),
                        GpuProcess.Type.COMPUTE,
                        server.memoryMiB(),
                        Owner.ofProgram(server.user, server.program, start));
                boolean isBusy = server == Server.BUSY;
                return SimulatedRun.reading(gpu, isBusy ? BUSY_PERCENT : 0, isBusy ? 0.5 : 0, List.of(process))
                        .withFree(false);
            }
        }
        return gpu;
    }

    /** The readings of a node with its models. */
    static HostReading addTo(int node, HostReading host, long seconds) {
        for (Server server : Server.values()) {
            if (server.node == node) {
                return host.with(ServedModel.SECTION, List.of(server.model(seconds)));
            }
        }
        return host;
    }
}
