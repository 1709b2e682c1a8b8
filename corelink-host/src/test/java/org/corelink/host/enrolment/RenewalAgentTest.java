package org.corelink.host.enrolment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.corelink.host.certificates.CertificateStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RenewalAgentTest {
    private final Logger log = Logger.getLogger(RenewalAgent.class.getName());
    private final List<LogRecord> warnings = new ArrayList<>();
    private CertificateStore joined;

    /** The node has joined, but doesn't know its CA's address. */
    @BeforeEach
    void join(@TempDir Path folder) throws Exception {
        TwoNodes nodes = new TwoNodes(folder.resolve("alpha"));
        joined = TwoNodes.store(folder.resolve("beta"), TwoNodes.NOW);
        joined.enrolment(TwoNodes.BETA).adopt("alpha", nodes.letIn().pair());
        log.setFilter(line -> {
            if (line.getLevel().equals(Level.WARNING)) {
                warnings.add(line);
            }
            return false;
        });
    }

    @AfterEach
    void restoreLog() {
        log.setFilter(null);
    }

    private RenewalAgent agent(RenewalAgent.Addresses addresses) {
        return new RenewalAgent(joined, TwoNodes.BETA, addresses, InstantSource.fixed(TwoNodes.NOW), 0);
    }

    @Test
    void unreachableCaIsLoggedOnceAfterTheSecondAttempt() {
        try (RenewalAgent agent = agent(List::of)) {
            agent.renewOrLog();
            assertThat(warnings).isEmpty();
            agent.renewOrLog();
            assertThat(warnings).hasSize(1);
            agent.renewOrLog();
            assertThat(warnings).hasSize(1);
        }
    }

    @Test
    void localErrorIsLoggedImmediately() {
        try (RenewalAgent agent = agent(() -> {
            throw new IOException("no interfaces");
        })) {
            agent.renewOrLog();
        }
        assertThat(warnings)
                .singleElement()
                .satisfies(line -> assertThat(line.getParameters()).containsExactly("no interfaces"));
    }
}
