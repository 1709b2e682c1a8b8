package org.corelink.feature.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadMeterTest {
    private FakeHost host;
    private LoadMeter meter;

    @BeforeEach
    void start(@TempDir Path root) throws IOException {
        host = FakeHost.create(root);
        meter = new LoadMeter(root, Duration.ofSeconds(30));
        assertThat(at(0)).isEmpty();
    }

    private String at(int seconds) {
        return FakeHost.text(meter.measure(Duration.ofSeconds(seconds)));
    }

    @ParameterizedTest
    @CsvSource({
        "3000, 0, 0, 0, 0, CPU CPU load (1.0 cores)",
        "3000, 2000, 0, 0, 0, ''",
        "0, 0, 600000, 0, 0, DISK disk I/O on sda (10.2 MB/s)",
        "0, 0, 20000, 27000, 0, DISK disk I/O on sda (90% busy)",
        "0, 0, 0, 0, 9000000, NETWORK network traffic on eno1 (0.3 MB/s)",
        "600, 0, 20000, 900, 1200000, ''"
    })
    void loadBeginsAboveWhatDaemonsCause(long ticks, long own, long sectors, long millis, long bytes, String expected)
            throws IOException {
        host.counters(ticks, own, sectors, millis, bytes);
        assertThat(at(30)).isEqualTo(expected);
    }

    @Test
    void startOfTheCheckIsNotLoad() throws IOException {
        host.counters(800, 0, 0, 0, 0);
        for (int seconds = 10; seconds <= 60; seconds += 10) {
            assertThat(at(seconds)).isEmpty();
        }
    }

    @Test
    void longIdleTimeDoesNotHideLoadAndLoadEnds() throws IOException {
        for (int seconds = 10; seconds <= 600; seconds += 10) {
            at(seconds);
        }
        host.counters(2000, 0, 0, 0, 0);
        assertThat(at(610)).startsWith("CPU");
        at(620);
        at(630);
        assertThat(at(640)).isEmpty();
    }

    @Test
    void newDeviceIsMeasuredFromItsFirstSample() throws IOException {
        host.write("proc/diskstats", "8 16 sdb 1 0 900000000 0 1 0 0 0 0 0 0\n");
        assertThat(at(30)).isEmpty();
    }

    @Test
    void garbledCountersAreUnknown() throws IOException {
        host.write("proc/stat", "cpu  1 2\n");
        assertThat(at(30)).startsWith("UNKNOWN");
    }
}
