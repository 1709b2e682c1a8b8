package org.corelink.feature.alert.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class ChannelClientTest {
    /** As the HTTP client of Java reports it. */
    private static Throwable noConnection(Exception cause) {
        return new ExecutionException(new ConnectException().initCause(cause));
    }

    @Test
    void aFailureWithoutAMessageIsExplained() {
        assertThat(ChannelClient.reason(noConnection(new ClosedChannelException())))
                .startsWith("Connection refused");
        assertThat(ChannelClient.reason(noConnection(new UnresolvedAddressException())))
                .startsWith("Host not found");
        assertThat(ChannelClient.reason(new IOException()))
                .isEqualTo("The connection failed without an error message. Check the server's log.");
        assertThat(ChannelClient.reason(new ExecutionException(new IOException("certificate has expired"))))
                .isEqualTo("certificate has expired");
    }
}
