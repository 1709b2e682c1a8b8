package org.corelink.feature.model;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.corelink.feature.model.EngineApi.Answer;
import org.corelink.node.exec.ChildProcess;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcStat;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.linux.SchedStat;
import org.corelink.node.linux.Uptime;
import org.corelink.node.usage.ServedModel.Engine;
import org.corelink.shared.Impure;

/** Asks the kernel and the servers. */
@Impure
final class LocalModelHost implements ModelHost {

    private static final int MAX_THREADS = 256;

    private final ServerSearch search = new ServerSearch(LinuxProcess.PROC, ChildProcess::run);
    private final Supplier<List<String>> clusterInterfaces;

    LocalModelHost(Supplier<List<String>> clusterInterfaces) {
        this.clusterInterfaces = clusterInterfaces;
    }

    @Override
    public Optional<ModelServer> find(long pid) throws InterruptedException {
        return search.find(pid);
    }

    @Override
    public List<ModelServer> swapRouters() throws InterruptedException {
        return search.swapRouters();
    }

    @Override
    public String modelFile(long pid) {
        return new EngineCommand(Engine.OTHER, LinuxProcess.of(pid).arguments())
                .option("--model")
                .map(EngineCommand::fileName)
                .orElse("");
    }

    @Override
    public OptionalLong cpuTicks(long pid) {
        return LinuxProcess.of(pid).stat().stream().mapToLong(ProcStat::ticks).findFirst();
    }

    @Override
    public OptionalLong cpuNanos(long pid) {
        return LinuxProcess.of(pid).threads().stream()
                .limit(MAX_THREADS)
                .map(SchedStat::read)
                .filter(SchedStat::isKnown)
                .mapToLong(thread -> Math.round(thread.running() * 1e9))
                .reduce(Long::sum);
    }

    @Override
    public Optional<Duration> age(long pid) {

        return RunningProcess.find(pid).map(process -> Uptime.now().minus(process.sinceBoot()));
    }

    @Override
    public Optional<Answer> send(Request request) throws InterruptedException {
        return ServerClient.send(request);
    }

    @Override
    public Location locate(InetAddress bound, List<String> certificateNames) {
        return OwnAddresses.Reader.read(clusterInterfaces.get()).locate(bound, certificateNames);
    }
}
