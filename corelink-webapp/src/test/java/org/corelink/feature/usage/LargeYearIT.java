package org.corelink.feature.usage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.corelink.testing.Eventually.eventually;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.Writer;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.corelink.server.ConsoleClient;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.TestAccount;
import org.corelink.server.TestingConsole;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A year of 250 nodes on a server with its real JVM options, which exits if its 256 MB heap is full. */
class LargeYearIT {
    private static final int NODES = 250;

    private final Year year = Year.now(ZoneOffset.UTC).minusYears(1);
    private final String people = "api/v1/people.csv?period=" + year;

    @TempDir
    private Path folder;

    @FunctionalInterface
    private interface Check {
        void run(ConsoleClient client) throws Exception;
    }

    private Path file(YearMonth month) {
        return folder.resolve("data/history/people/" + month + ".csv");
    }

    /** Each user has two GPU-hours on a node and day. Returns the number of such lines. */
    private long write(YearMonth month, int usersPerNode, int names) throws IOException {
        Files.createDirectories(file(month).getParent());
        try (Writer out = Files.newBufferedWriter(file(month))) {
            out.write("date,node,host,user,gpuHours,idleGpuHours,labels,complete,kilowattHours\n");
            for (LocalDate day :
                    month.atDay(1).datesUntil(month.plusMonths(1).atDay(1)).toList()) {
                for (int node = 0; node < NODES; node++) {
                    String start = day + ",a0000000000" + (10_000 + node) + ",n" + node + ",";
                    String end = ",\"rack=r" + node / 16 + ",team=t" + node % 10 + "\",yes,1.50\n";
                    out.write(start + ",," + end);
                    for (int user = 0; user < usersPerNode; user++) {
                        out.write(start + "user" + (node * usersPerNode + user) % names + ",2.00,0.50" + end);
                    }
                }
            }
        }
        return (long) month.lengthOfMonth() * NODES * usersPerNode;
    }

    private long writeYear(int usersPerNode, int names) throws IOException {
        long lines = 0;
        for (int month = 1; month <= 12; month++) {
            lines += write(year.atMonth(month), usersPerNode, names);
        }
        return lines;
    }

    private void withServer(Check check) throws Exception {
        try (TestAccount anna = MadeUpAccounts.add("corelink-year");
                TestingConsole console = TestingConsole.builder(folder).start()) {
            try (ConsoleClient client = new ConsoleClient(console.address())) {
                client.signIn(anna.name(), anna.password());
                check.run(client);
                assertThat(client.get("healthz").statusCode()).isEqualTo(200);
            } catch (IOException e) {
                throw new AssertionError(console.process().log(), e);
            }
            assertThat(console.process().log()).doesNotContain("does not answer");
        }
    }

    private InputStream open(ConsoleClient client, HttpClient.Version version) throws Exception {
        HttpResponse<InputStream> response = client.http()
                .send(
                        HttpRequest.newBuilder(client.uri(people))
                                .version(version)
                                .build(),
                        HttpResponse.BodyHandlers.ofInputStream());
        assertThat(response.statusCode()).isEqualTo(200);
        return response.body();
    }

    private long downloadedLines(ConsoleClient client) throws Exception {
        try (BufferedReader lines = new BufferedReader(
                new InputStreamReader(open(client, HttpClient.Version.HTTP_2), StandardCharsets.UTF_8))) {
            return lines.lines().count() - 1;
        }
    }

    private static double hours(String usageCsv) {
        return usageCsv.lines()
                .skip(1)
                .mapToDouble(line -> Double.parseDouble(line.split(",", -1)[3]))
                .sum();
    }

    @Test
    void usualYearIsDownloadedAndAnOversizedMonthRefusesOnlyItsRequests() throws Exception {
        long lines = writeYear(4, 400);
        withServer(client -> {
            assertThat(downloadedLines(client)).isEqualTo(lines);
            assertThat(hours(client.get("api/v1/usage.csv?period=" + year).body()))
                    .isEqualTo(2.0 * lines);
            // A download that fails midway must not look complete.
            for (HttpClient.Version version : HttpClient.Version.values()) {
                try (InputStream download = open(client, version)) {
                    Path december = file(year.atMonth(12));
                    Path moved = Files.move(december, folder.resolve("moved"));
                    assertThatThrownBy(() -> download.transferTo(OutputStream.nullOutputStream()), "%s", version)
                            .isInstanceOf(IOException.class);
                    Files.move(moved, december);
                }
            }
            try (RandomAccessFile sparse =
                    new RandomAccessFile(file(year.atMonth(3)).toFile(), "rw")) {
                sparse.setLength(1L << 30);
            }
            for (String path : List.of(people, "api/v1/usage.csv?period=" + year, "usage?period=" + year)) {
                HttpResponse<String> refused = client.get(path);
                assertThat(refused.statusCode()).as(path).isEqualTo(409);
                assertThat(refused.body()).contains(year + "-03.csv", "256 MiB");
            }
            assertThat(client.get("usage?period=" + year.atMonth(4)).body()).contains("user399");
        });
    }

    @Test
    void tenTimesTheUsersFitIntoTheHeap() throws Exception {
        long lines = writeYear(40, 10_000);
        YearMonth current = YearMonth.now(ZoneOffset.UTC);
        write(current, 40, 10_000);
        withServer(client -> {
            List<InputStream> stalled = new ArrayList<>();
            for (int i = 0; i < 8; i++) {
                stalled.add(open(client, HttpClient.Version.HTTP_1_1));
            }
            List<CompletableFuture<HttpResponse<String>>> reports = new ArrayList<>();
            for (String group : List.of("user", "user", "node", "team", "model")) {
                reports.add(client.http()
                        .sendAsync(
                                HttpRequest.newBuilder(client.uri("api/v1/usage.csv?period=" + year + "&by=" + group))
                                        .build(),
                                HttpResponse.BodyHandlers.ofString()));
            }
            assertThat(downloadedLines(client)).isEqualTo(lines);
            assertThat(reports)
                    .allSatisfy(report -> assertThat(hours(report.get().body())).isEqualTo(2.0 * lines));
            for (InputStream download : stalled) {
                download.close();
            }
            assertThat(client.get("usage?period=" + year).body()).contains("first 5,000 of 10,001 rows");
            eventually(() -> {
                try (var stored = Files.lines(file(current))) {
                    assertThat(stored.anyMatch(line -> line.contains(",console-under-test,")))
                            .as("today is stored")
                            .isTrue();
                }
            });
        });
    }
}
