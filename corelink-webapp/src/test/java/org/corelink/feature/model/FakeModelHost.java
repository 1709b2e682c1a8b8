package org.corelink.feature.model;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.corelink.feature.model.EngineApi.Answer;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.linux.RunningProcess;

/** A node with the IP address 10.0.0.7, whose processes and responses a test sets. */
final class FakeModelHost implements ModelHost {
    /** The port of routers, whose answers have keys that start with "router". */
    static final int ROUTER = 8_080;

    /** By path. The key of a TLS request starts with "https", and that of a POST request ends with its body. */
    final Map<String, Answer> answers = new HashMap<>();

    final Map<Long, ModelServer> servers = new HashMap<>();
    final Map<Long, String> files = new HashMap<>();
    final Map<Long, Long> ticks = new HashMap<>();
    final Map<Long, Duration> ages = new HashMap<>();
    final List<ModelServer> swaps = new ArrayList<>();
    final List<Long> searched = new ArrayList<>();
    final List<String> requested = new ArrayList<>();

    /** A server on all IP addresses. It has the id of a real process, because it must be running. */
    static ModelServer server(String command, int port, Optional<ModelServer> router) {
        ProcessHandle process =
                port == ROUTER ? ProcessHandle.current().parent().orElseThrow() : ProcessHandle.current();
        return new ModelServer(
                RunningProcess.find(process.pid()).orElseThrow(),
                EngineCommand.of(List.of(command.split(" "))).orElseThrow(),
                Optional.of(new InetSocketAddress(InetAddress.ofLiteral("0.0.0.0"), port)),
                router);
    }

    /** A GPU whose processes have 1,000 MiB each. */
    static Gpu gpu(int index, long... pids) {
        List<GpuProcess> processes = new ArrayList<>();
        for (long pid : pids) {
            processes.add(new GpuProcess(pid, GpuProcess.Type.COMPUTE, 1_000, GpuProcess.Owner.UNKNOWN));
        }
        return new Gpu(index, "H100", PcieLink.UNKNOWN, new GpuReading(Map.of(), null, processes));
    }

    void compute(long pid, long hundredths) {
        ticks.merge(pid, hundredths, Long::sum);
    }

    @Override
    public Optional<ModelServer> find(long pid) {
        searched.add(pid);
        return Optional.ofNullable(servers.get(pid));
    }

    @Override
    public List<ModelServer> swapRouters() {
        return swaps;
    }

    @Override
    public String modelFile(long pid) {
        return files.getOrDefault(pid, "");
    }

    @Override
    public OptionalLong cpuTicks(long pid) {
        return OptionalLong.of(ticks.getOrDefault(pid, 0L));
    }

    @Override
    public OptionalLong cpuNanos(long pid) {
        return OptionalLong.of(
                1 + Duration.ofMillis(10 * ticks.getOrDefault(pid, 0L)).toNanos());
    }

    @Override
    public Optional<Duration> age(long pid) {
        return Optional.of(ages.getOrDefault(pid, Duration.ofDays(1))).filter(_ -> servers.containsKey(pid));
    }

    @Override
    public Optional<Answer> send(Request request) {
        String key = (request.isTls() ? "https" : "")
                + (request.socket().getPort() == ROUTER ? "router" : "")
                + request.path()
                + request.json();
        requested.add(key);
        return Optional.ofNullable(answers.get(key));
    }

    @Override
    public Location locate(InetAddress bound, List<String> certificateNames) {
        return new OwnAddresses(
                        List.of(new OwnAddresses.Address(InetAddress.ofLiteral("10.0.0.7"), "eth0", false)),
                        _ -> List.of())
                .locate(bound, certificateNames);
    }
}
