package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.nio.file.Path;
import java.util.List;
import org.corelink.host.release.Artifacts;
import org.corelink.testing.NeedsPrograms;
import org.corelink.testing.NeedsRoot;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A running cluster turns on encryption while one node runs the real bfe7d449. */
@NeedsRoot
@NeedsPrograms("gcc")
@Timeout(1_200)
@Prerequisites("bfe7d449")
class MixedReleaseEncryptionIT {
    @TempDir
    private Path folder;

    private TrainingLab lab;

    @BeforeEach
    void createLab() throws Exception {
        lab = new TrainingLab(folder);
    }

    @AfterEach
    void closeLab() throws Exception {
        lab.close();
    }

    @Test
    void formerReleaseKeepsWorkingAndTheStatusHasItsManualStep() throws Exception {
        List<ServedNode> current = lab.serve("ws1", "ws2");
        ServedNode ws1 = current.getFirst();
        ServedNode old = lab.add("old");
        old.install(Artifacts.applicationOf("bfe7d449"));
        old.serve();
        lab.join(ws1, List.of(current.getLast()));
        eventually(() -> assertThat(lab.status(ws1)).contains("old runs an older version. Restart CoreLink there"));
        lab.paste(ws1, List.of(old));
        old.restart();
        eventually(() -> assertThat(lab.showsUser(ws1, old)).isTrue());
        old.await("all nodes", online -> online.size() == 3);

        try (Sight sight = new Sight(List.of(ws1, current.getLast(), old))) {
            lab.turnOffUnencrypted(ws1, current);
            eventually(() -> assertThat(TrainingLab.keyFolder(current.getLast()).resolve("gossip-mode"))
                    .hasContent("sealed"));
            assertThat(lab.status(ws1)).contains("old runs an older version", "corelink --seal --gossip sealed");
            assertThat(lab.showsUser(old, ws1)).isTrue();
            sight.wasNeverLost();
        }
        assertThat(ws1.manage("gossip")).doesNotContain("is unencrypted");
        old.run(0, "", "--seal", "--gossip", "sealed");
        old.restart();
        eventually(() -> assertThat(lab.status(ws1)).contains("\"encryptionAdvice\":[]"));
        ws1.await("all nodes", online -> online.size() == 3);
    }
}
