package org.corelink.feature.model;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.corelink.feature.model.EngineApi.Answer;
import org.corelink.node.usage.ServedModel.Reach;

/** The processes and the network of this node. */
interface ModelHost {
    /**
     * A request to a model server.
     *
     * @param json the body of a POST request; empty for GET
     */
    record Request(InetSocketAddress socket, boolean isTls, String path, String json) {}

    /**
     * How clients reach a bind address.
     *
     * @param host as a URL has it
     */
    record Location(Reach reach, String host) {}

    /** The server behind a process; empty for other programs. */
    Optional<ModelServer> find(long pid) throws InterruptedException;

    /** The instances of llama-swap on this node. */
    List<ModelServer> swapRouters() throws InterruptedException;

    /** The name of the model file on the command line of a process; empty if it has none. */
    String modelFile(long pid);

    /** Processor time of a process since its start, in hundredths of a second. */
    OptionalLong cpuTicks(long pid);

    /** The same for the current threads of a process, in nanoseconds. It costs a read for each thread. */
    OptionalLong cpuNanos(long pid);

    /** How long a process has been running; empty if it has exited. */
    Optional<Duration> age(long pid);

    /** The answer of a server; empty if it does not answer. */
    Optional<Answer> send(Request request) throws InterruptedException;

    /** Prefers the names in the server's certificate, if it has one. */
    Location locate(InetAddress bound, List<String> certificateNames);
}
