package org.corelink.auth.pam;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.corelink.auth.pam.AccountCheck.PamAnswer;
import org.corelink.auth.pam.AccountCheck.PamQuestion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The sockets of a crashing PAM process, closed step by step. */
@Timeout(30)
class PamClientIT {
    @TempDir
    private Path directory;

    @Test
    void requestThatReachesTheListenerOfACrashedProcessGoesToTheNextProcess() throws Exception {
        try (PamClient client = new PamClient(socket())) {
            Future<PamAnswer> answer = signIn(client);
            try (ServerSocketChannel crashed = listen();
                    Selector selector = Selector.open()) {
                readAndClose(crashed);
                crashed.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
                selector.select();
            }

            try (ServerSocketChannel next = listen();
                    PamSocket connection = new PamSocket(next.accept())) {
                connection.receive();
                connection.send(PamFrame.encode(new PamAnswer.Refused()));
            }

            assertThat(answer.get()).isEqualTo(new PamAnswer.Refused());
        }
    }

    @Test
    void requestThatCrashesTheProcessIsSentOnlyTwice() throws Exception {
        try (PamClient client = new PamClient(socket());
                ServerSocketChannel listener = listen()) {
            Future<PamAnswer> answer = signIn(client);

            readAndClose(listener);
            readAndClose(listener);

            assertThat(answer.get()).isInstanceOf(PamAnswer.Failed.class);
        }
    }

    private Path socket() {
        return directory.resolve(PamServer.SOCKET);
    }

    private ServerSocketChannel listen() throws IOException {
        Files.deleteIfExists(socket());
        return ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket()));
    }

    private static Future<PamAnswer> signIn(PamClient client) {
        FutureTask<PamAnswer> answer = new FutureTask<>(() -> client.ask(PamQuestion.signIn("anna", "wrong", "")));
        Thread.ofPlatform().daemon().start(answer);
        return answer;
    }

    private static void readAndClose(ServerSocketChannel listener) throws IOException {
        try (PamSocket connection = new PamSocket(listener.accept())) {
            connection.receive();
        }
    }
}
