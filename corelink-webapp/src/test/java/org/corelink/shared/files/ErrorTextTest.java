package org.corelink.shared.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.security.cert.CertificateException;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class ErrorTextTest {
    @Test
    void meaningOfTheClassIsKept() {
        assertThat(ErrorText.of(new AccessDeniedException("/srv"))).isEqualTo("/srv: Permission denied");
        assertThat(ErrorText.of(new UncheckedIOException(new AccessDeniedException("/srv"))))
                .isEqualTo("/srv: Permission denied");
        assertThat(ErrorText.of(new ExecutionException(new AccessDeniedException("/srv"))))
                .isEqualTo("Permission denied: /srv");
        assertThat(ErrorText.of(new UnknownHostException("ws9"))).isEqualTo("Unknown host: ws9");
        assertThat(ErrorText.of(new EOFException())).isEqualTo("Unexpected end of data");
        assertThat(ErrorText.of(new IllegalStateException())).isEqualTo("unexpected error");
    }

    @Test
    void namesInsideMessagesAreRemoved() {
        assertThat(ErrorText.of(new CertificateException("Could not parse: " + new IOException("Empty input"))))
                .isEqualTo("Could not parse: Empty input");
        assertThat(ErrorText.withoutClassNames("Failed (java.lang.NullPointerException)."))
                .isEqualTo("Failed (unexpected error).");
        assertThat(ErrorText.withoutClassNames("picocli.CommandLine$InitializationException: no file"))
                .isEqualTo("no file");
    }

    @Test
    void otherTextStays() {
        String text = "torch.cuda.OutOfMemoryError: see /tmp/java.io.IOException, org.corelink.host.HostMain and $1";
        assertThat(ErrorText.withoutClassNames(text)).isEqualTo(text);
    }
}
