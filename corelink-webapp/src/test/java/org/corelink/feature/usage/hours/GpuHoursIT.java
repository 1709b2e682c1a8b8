package org.corelink.feature.usage.hours;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.node.gpu.FakeNode;
import org.corelink.server.Neighbour;
import org.corelink.server.TestAccount;
import org.corelink.server.TestNetwork;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The GPU-hours of real processes of two accounts on three consoles, one of which crashes. */
@NeedsRoot
class GpuHoursIT {
    @TempDir
    private Path folder;

    @Test
    void allConsolesHaveTheSameMonthWhileANodeIsOffAndAfterwards() throws Exception {
        try (TestAccount anna = TestAccount.create("corelink-anna");
                TestAccount ben = TestAccount.create("corelink-ben");
                TestNetwork network = TestNetwork.create();
                Neighbour alpha = Neighbour.sealed("alpha", network, folder, anna);
                Neighbour beta = Neighbour.sealed("beta", network, folder, anna);
                Neighbour gamma = Neighbour.sealed("gamma", network, folder, anna)) {
            Process annas = anna.start("sleep", "3600");
            Process bens = ben.start("sleep", "3600");
            try {
                alpha.say("machine", gpuWith(annas));
                beta.say("machine", gpuWith(annas, bens));
                gamma.say("machine", gpuWith(bens));
                List<Neighbour> all = List.of(alpha, beta, gamma);
                for (Neighbour node : all) {
                    node.start();
                }
                for (Neighbour node : all) {
                    eventually(
                            () -> assertThat(users(node)).as("four with hours").hasSize(4));
                }
                eventually(() -> assertThat(all.stream().map(GpuHoursIT::month)).allMatch(month(alpha)::equals));
                LocalDate day = LocalDate.now(ZoneOffset.UTC);
                gamma.kill();
                for (Neighbour node : List.of(alpha, beta)) {
                    eventually(() ->
                            assertThat(page(node)).containsAnyOf(missing(day), missing(LocalDate.now(ZoneOffset.UTC))));
                    assertThat(month(node)).contains(",gamma," + ben.name());
                }
                gamma.start();
                eventually(() -> assertThat(page(alpha)).doesNotContain("Missing data"));
                eventually(() -> assertThat(all.stream().map(GpuHoursIT::month)).allMatch(month(gamma)::equals));
            } finally {
                annas.destroyForcibly().waitFor();
                bens.destroyForcibly().waitFor();
            }
        }
    }

    private static String missing(LocalDate day) {
        return "Missing data: gamma " + day;
    }

    /** Node, host and user of each line, once: after midnight, there is a line for each day. */
    private static Set<String> users(Neighbour node) {
        return month(node)
                .lines()
                .skip(1)
                .map(line -> String.join(",", List.of(line.split(",", -1)).subList(1, 4)))
                .collect(Collectors.toSet());
    }

    private static String month(Neighbour node) {
        return get(node, "api/v1/people.csv?period=" + YearMonth.now(ZoneOffset.UTC));
    }

    private static String page(Neighbour node) {
        return get(node, "usage?period=" + YearMonth.now(ZoneOffset.UTC));
    }

    private static String get(Neighbour node, String path) {
        try {
            return node.asks(path).body();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static String gpuWith(Process... processes) {
        FakeNode node = FakeNode.dataCentre(1);
        Stream.of(processes)
                .forEach(process ->
                        node.set(0, "process." + List.of(processes).indexOf(process), process.pid() + " C 2147483648"));
        return node.toTables();
    }
}
