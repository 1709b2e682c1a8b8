package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Labels reach all consoles, in both formats. */
@NeedsRoot
class LabelsIT {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aChangedLabelReachesAllConsolesInTime(boolean sealed) throws Exception {
        try (AdministratorAccount _ = AdministratorAccount.create();
                LanOfNodes lan = new LanOfNodes();
                ServedNode alpha = new ServedNode("alpha", lan.add("alpha", 0), folder);
                ServedNode beta = new ServedNode("beta", lan.add("beta", 1), folder)) {
            if (sealed) {
                alpha.run(0, "", "--seal", "--gossip", "sealed");
                PastedLine.join(alpha, beta);
            }
            alpha.serve();
            beta.serve("--label", "zone=a");
            await(List.of(alpha, beta), "{\"zone\":\"a\"}");
            write(beta, "rack=r3\nRack=r3\n");
            await(List.of(alpha, beta), "{\"rack\":\"r3\",\"zone\":\"a\"}");
            eventually(() -> assertThat(beta.log()).contains("labels, line 2: \"Rack\" isn't a valid label name"));
            write(beta, "rack=r4\nzone=b\n");
            await(List.of(alpha, beta), "{\"rack\":\"r4\",\"zone\":\"b\"}");
        }
    }

    private static void write(ServedNode node, String lines) throws IOException {
        Files.writeString(node.folder().resolve("data").resolve(node.name()).resolve("labels"), lines);
    }

    private static void await(List<ServedNode> nodes, String labels) {
        nodes.forEach(node -> node.await(labels, _ -> node.cluster().contains("\"labels\":" + labels)));
    }
}
