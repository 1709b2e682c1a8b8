package org.corelink.job.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.JobSummary;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NoteStoreTest {
    private static final Instant NOW = Instant.parse("2027-01-05T12:00:00Z");

    private final NoteStore store = new NoteStore();

    private static String note(int number, String settings) {
        return NOW.getEpochSecond() + "\tws2/" + number + "\t/project\t" + settings + "\ttrain.py\n";
    }

    private static Optional<JobNotes.Note> find(NoteStore store, String user, int number, Instant submitted) {
        JobLabels labels = JobLabels.of(JobLabels.Starter.DETACHED, user, "train.py", "", 1);
        JobRecord job = new JobRecord(
                number, labels, submitted, null, List.of(), JobRecord.Processes.NONE, null, JobSummary.UNKNOWN, null);
        return store.find(new JobPart(new NodeId("ws2"), "ws2", job, NOW));
    }

    @Test
    void noteOnlyDescribesItsAuthorsJobOfThatTime() {
        store.add("anna", "damaged\n\t\t\t\t\n" + note(1, "lr=1"), NOW);
        store.add("ben", note(1, "lr=2") + note(2, "lr=3"), NOW);

        assertThat(find(store, "anna", 1, NOW).map(JobNotes.Note::settings)).contains("lr=1");
        assertThat(find(store, "anna", 2, NOW)).isEmpty();
        assertThat(find(store, "anna", 1, NOW.plus(Duration.ofDays(2)))).isEmpty();
    }

    @Test
    void notesOutlastARestartButNotAMonth(@TempDir Path data) {
        try (NoteFile _ = new NoteFile(data, store)) {
            store.add("anna", note(1, "name=é +--batch 16") + NOW.getEpochSecond() + "\tws2/1\trerun\n", NOW);
        }
        NoteStore restored = new NoteStore();
        new NoteFile(data, restored).close();

        assertThat(find(restored, "anna", 1, NOW))
                .contains(new JobNotes.Note(NOW, "/project", "name=é +--batch 16", "train.py", true));
        restored.trim(NOW.plus(Duration.ofDays(31)));
        assertThat(restored.save()).isEmpty();
    }

    @Test
    void floodOnlyDisplacesItsAuthorsOldestNotes() {
        store.add("anna", note(1, "lr=1"), NOW);
        for (int number = 1; number <= 100; number++) {
            store.add("ben", note(number, "x".repeat(100_000)), NOW);
        }

        assertThat(store.save().length()).isLessThan(NoteStore.MAX_SIZE);
        assertThat(find(store, "anna", 1, NOW)).isPresent();
        assertThat(find(store, "ben", 1, NOW)).isEmpty();
        assertThat(find(store, "ben", 100, NOW)).isPresent();
    }
}
