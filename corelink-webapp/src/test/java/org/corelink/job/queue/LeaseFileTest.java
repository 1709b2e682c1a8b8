package org.corelink.job.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.reservation.Reservation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeaseFileTest {
    private static final String RESERVATION = "0,1\t1766253600\t0\tanna\ttrain.py\n";

    /** The only form that all releases with leases read. */
    private static final String LINE = "4711 1000 900 " + RESERVATION;

    private static final RunningProcess PROCESS = new RunningProcess(4711, 1000, 900);
    private static final Reservation GPUS =
            ReservationText.read(RESERVATION).reservations().getFirst().asJob();
    private static final Lease PLAIN = new Lease(PROCESS, "4711.900", List.of(), null, GPUS);
    private static final Lease DETAILED =
            new Lease(PROCESS, "4700.800", List.of("MIG-1", "MIG-2"), Duration.ofHours(3), GPUS);

    @TempDir
    Path data;

    private List<Lease> load(String boot) {
        return new LeaseFile(data, boot).load();
    }

    private void writeAsEarlierRelease(String text) throws IOException {
        Files.writeString(data.resolve("leases"), text);
    }

    @Test
    void earlierReleasesFindNothingTheyCannotRead() {
        new LeaseFile(data, "first").store(List.of(DETAILED));
        assertThat(data.resolve("leases")).hasContent(LINE);
        assertThat(load("first")).containsExactly(DETAILED);
        assertThat(load("second")).isEmpty();
    }

    @Test
    void filesOfEarlierReleasesAreRead() throws IOException {
        writeAsEarlierRelease(LINE + "damaged\n");
        assertThat(load("first")).containsExactly(PLAIN);
        writeAsEarlierRelease(
                "boot first\n4711 1000 900 run=4700.800 parts=MIG-1,MIG-2 last=10800 doubt= " + RESERVATION);
        assertThat(load("first")).containsExactly(DETAILED);
        assertThat(load("second")).isEmpty();
    }

    @Test
    void processThatOnlyPerhapsBelongsToAJobKeepsNoGpus() throws IOException {
        writeAsEarlierRelease(
                "boot first\n4711 1000 900 run=4700.800 parts=MIG-1,MIG-2 last=10800 doubt=700 " + RESERVATION);

        assertThat(load("first")).containsExactly(DETAILED.continuedBy(new RunningProcess(4700, 1000, 800)));
    }

    @Test
    void leasesGrantedDuringADowngradeSurviveTheNextUpgrade() throws IOException {
        new LeaseFile(data, "first").store(List.of(DETAILED));
        writeAsEarlierRelease(LINE + "5000 1001 950 2\t0\t0\tben\t\n");
        assertThat(load("first")).hasSize(2).startsWith(DETAILED);
        assertThat(load("second")).extracting(lease -> lease.process().pid()).containsExactly(5000L);
    }

    @Test
    void damagedDetailsDoNotFreeTheGpus() throws IOException {
        writeAsEarlierRelease(LINE);
        Files.writeString(data.resolve("lease-details"), "4711 1000 900 boot=\0\0\0");
        assertThat(load("first")).containsExactly(PLAIN);
    }
}
