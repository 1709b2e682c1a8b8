package org.corelink.feature.model;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.corelink.feature.model.ServerReport.Loaded;
import org.corelink.node.exec.ChildProcess;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.usage.ServedModel.Access;
import org.corelink.node.usage.ServedModel.Engine;
import org.corelink.node.usage.ServedModel.Reach;
import org.junit.jupiter.api.Test;

class ServerSearchIT {
    private final ServerSearch search = new ServerSearch(LinuxProcess.PROC, ChildProcess::run);

    private static int freePort() throws Exception {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    @Test
    void serverIsFoundFromItsChildAndAnswers() throws Exception {
        int port = freePort();
        Process server = new ProcessBuilder(
                        "bash",
                        "-c",
                        "exec -a llama-server \"$@\"",
                        "bash",
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        FakeModelServer.class.getName(),
                        "--port",
                        Integer.toString(port))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader out = new BufferedReader(new InputStreamReader(server.getInputStream(), UTF_8))) {
            assertThat(out.readLine()).isEqualTo("ready");
            long child = server.children().findFirst().orElseThrow().pid();
            ModelServer found = search.find(child).orElseThrow();
            assertThat(found.process().pid()).isEqualTo(server.pid());
            assertThat(found.command().engine()).isEqualTo(Engine.LLAMA_CPP);
            ServerLog log = new ServerLog(new LocalModelHost(List::of), found);
            assertThat(log.models(true, 0)).extracting(Loaded::name).containsExactly("tiny-random.gguf");
            assertThat(log.access(0)).isEqualTo(new Access(Reach.NODE, port, false, false, "localhost", ""));
        } finally {
            server.descendants().forEach(ProcessHandle::destroyForcibly);
            server.destroyForcibly();
        }
    }

    @Test
    void otherProgramsAreNoServers() throws Exception {
        assertThat(search.find(ProcessHandle.current().pid())).isEmpty();
        assertThat(search.find(Integer.MAX_VALUE)).isEmpty();
    }
}
