package org.corelink.job.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.corelink.job.cluster.JobCache;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The file {@code jobs} as e696ff59 wrote it, with other names and dates. */
class FormerJobsTest {
    private static final Path FILE = Path.of("src/test/resources/compatibility/e696ff59/jobs-file.jsonl");

    private static JobCache open(TestNode node) {
        return new JobCache(
                node.data,
                node.tracker,
                node.id,
                part -> node.recorder.adopt(part.record(), part.lastOnline()),
                node.now());
    }

    /** The jobs ran on ws1. */
    @ParameterizedTest
    @ValueSource(strings = {"ws1", "ws2"})
    void jobsKeepTheirIdsAndResultsAndAreImportedOnce(String name, @TempDir Path data) throws IOException {
        TestNode node = new TestNode(name, data, (_, _) -> {});
        String former = "{}\n" + Files.readString(FILE);
        Files.writeString(node.data.resolve("jobs"), former);

        for (int start = 0; start < 2; start++) {
            open(node).close();

            assertThat(node.tracker.all())
                    .extracting(status -> status.job().id() + " " + status.job().name() + " " + status.resultText())
                    .containsExactlyInAnyOrder(
                            "1y77aog3dzse1 bad.py exit code 3",
                            "2v14zw12nc3kz ok.py exit code 0",
                            "2qd9kew7e0gip long.py ");
            node.stopServer();
            node.startServer();
        }
        assertThat(node.data.resolve("jobs")).as("for a downgrade").hasContent(former);
    }
}
