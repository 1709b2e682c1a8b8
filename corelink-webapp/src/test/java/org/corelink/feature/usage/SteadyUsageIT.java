package org.corelink.feature.usage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.node.gpu.FakeNode;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.Neighbour;
import org.corelink.server.TestAccount;
import org.corelink.server.TestNetwork;
import org.corelink.testing.Eventually.Assertion;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Reads the usage of a month on three consoles every second, while one restarts and one is off. No figure falls or disappears, except
 * on a console that says that it is still loading.
 */
@NeedsRoot
class SteadyUsageIT {
    private static final Duration LENGTH = Duration.ofSeconds(Long.getLong("corelink.watch.seconds", 60));
    private static final Path TABLE = Path.of("target/steady-usage.txt");
    private static final int USERS = 3;
    private static final int HOURS = 30;
    private static final String LOADING = "Still loading";
    private static final long MILLIS_PER_HOUR = 3_600_000;
    private static final Pattern ROW = Pattern.compile(
            "data-key=\"([^\"]*)\".*?<td class=\"hours\"[^>]*>(?:<progress[^>]*>(?:</progress>)?)?([0-9.,]+).*?"
                    + "<td class=\"energy\">([0-9.,]+) kWh",
            Pattern.DOTALL);

    @TempDir
    private Path folder;

    /** What a resource of a console has shown. */
    private static final class Course {
        private final Map<String, Double> highest = new TreeMap<>();
        private final List<String> faults = new ArrayList<>();
        private int reads;
        private int loading;

        private void add(Map<String, Double> figures, boolean isLoading, String when) {
            reads++;
            if (isLoading) {
                loading++;
                return;
            }
            highest.forEach((name, before) -> {
                Double now = figures.get(name);
                if (now == null || now < before) {
                    faults.add(when + " " + name + ": " + before + ", then " + now);
                }
            });
            highest.putAll(figures);
        }
    }

    private final Map<String, Course> courses = new TreeMap<>();

    @Test
    void noFigureFallsWhileAConsoleRestartsAndANodeIsOff() throws Exception {
        try (TestAccount anna = MadeUpAccounts.add("corelink-steady");
                TestNetwork network = TestNetwork.create();
                Neighbour alpha = node("alpha", network, anna);
                Neighbour beta = node("beta", network, anna);
                Neighbour gamma = node("gamma", network, anna)) {
            Files.writeString(folder.resolve("gamma/data/labels"), "energy-price=0.30EUR\n");
            List<Neighbour> all = List.of(alpha, beta, gamma);
            for (Neighbour node : all) {
                node.start();
            }
            for (Neighbour node : all) {
                awaitLoaded(node);
            }
            watch(all, LENGTH.dividedBy(6));
            beta.kill();
            watchWhile(List.of(alpha, gamma), beta::start);
            watch(all, LENGTH.dividedBy(3));
            // Beta cannot load gamma's users while gamma is off.
            watchWhile(all, () -> awaitLoaded(beta));
            gamma.kill();
            watch(List.of(alpha, beta), LENGTH.dividedBy(6));
            watchWhile(List.of(alpha, beta), gamma::start);
            watch(all, LENGTH.dividedBy(3));
        } finally {
            Files.writeString(TABLE, table());
        }
        assertThat(courses).hasSize(9).allSatisfy((name, course) -> {
            assertThat(course.faults).as(name).isEmpty();
            assertThat(course.highest).as(name).hasSizeGreaterThanOrEqualTo(USERS);
            assertThat(course.reads).as(name).isGreaterThan(course.loading);
        });
    }

    private static void awaitLoaded(Neighbour node) throws Exception {
        eventually(() -> assertThat(node.asks("usage?period=month").body())
                .contains("user0", " EUR")
                .doesNotContain(LOADING));
    }

    private Neighbour node(String name, TestNetwork network, TestAccount account) throws IOException {
        Neighbour node = Neighbour.sealed(name, network, folder, account);
        node.say("machine", FakeNode.dataCentre(2).toTables());
        Path data = Files.createDirectories(folder.resolve(name).resolve("data"));
        Files.writeString(data.resolve("usage"), formerUsage(name.length()));
        return node;
    }

    /** Hours and energy of many users, as a node stores them. */
    private static String formerUsage(int gpus) {
        long now = Instant.now().getEpochSecond();
        long hour = now / 3_600;
        List<String> lines = new ArrayList<>(
                List.of("now " + now + " " + now + "  0", "since " + (hour - HOURS), "metered " + (hour - HOURS)));
        for (long each = hour - HOURS; each < hour; each++) {
            for (int user = 0; user < USERS; user++) {
                lines.add(each + " " + MILLIS_PER_HOUR * gpus / USERS + " 0 user" + user);
                lines.add("energy " + each + " 900000 user" + user);
            }
        }
        return String.join("\n", lines) + "\n";
    }

    private void watchWhile(List<Neighbour> nodes, Assertion action) throws Exception {
        CompletableFuture<Void> running = CompletableFuture.runAsync(() -> {
            try {
                action.check();
            } catch (Exception e) {
                throw new CompletionException(e);
            }
        });
        while (!running.isDone()) {
            watch(nodes, Duration.ofSeconds(1));
        }
        running.join();
    }

    private void watch(List<Neighbour> nodes, Duration length) throws Exception {
        long end = System.nanoTime() + length.toNanos();
        while (System.nanoTime() < end) {
            long next = System.nanoTime() + Duration.ofSeconds(1).toNanos();
            for (Neighbour node : nodes) {
                look(node);
            }
            LockSupport.parkNanos(next - System.nanoTime());
        }
    }

    private void look(Neighbour node) throws Exception {
        HttpResponse<String> page = node.asks("usage?period=month");
        Map<String, Double> shown = new TreeMap<>();
        Matcher rows = ROW.matcher(page.body());
        while (rows.find()) {
            shown.put(rows.group(1) + " h", number(rows.group(2)));
            shown.put(rows.group(1) + " kWh", number(rows.group(3)));
        }
        add(node, "page", shown, page.body().contains(LOADING));
        addCsv(node, "usage.csv", "api/v1/usage.csv?period=month", 0, 3, 5, 6);
        addCsv(node, "people.csv", "api/v1/people.csv?period=" + YearMonth.now(ZoneOffset.UTC), 3, 4, 5);
    }

    private void addCsv(Neighbour node, String name, String path, int user, int... numbers) throws Exception {
        HttpResponse<String> answer = node.asks(path);
        Map<String, Double> sums = new TreeMap<>();
        answer.body().lines().skip(1).map(line -> line.split(",", -1)).forEach(fields -> {
            for (int number : numbers) {
                sums.merge(fields[user] + " " + number, Double.parseDouble(fields[number]), Double::sum);
            }
        });
        // Sums of hundredths.
        sums.replaceAll((_, sum) -> Math.round(sum * 100) / 100.0);
        add(
                node,
                name,
                sums,
                answer.headers().firstValue("CoreLink-Loading-Nodes").isPresent());
    }

    private void add(Neighbour node, String resource, Map<String, Double> figures, boolean isLoading) {
        courses.computeIfAbsent(node.name() + " " + resource, _ -> new Course())
                .add(figures, isLoading, Instant.now().toString());
    }

    private static double number(String text) {
        return Double.parseDouble(text.replace(",", ""));
    }

    private String table() {
        return courses.entrySet().stream()
                .map(course -> "%-18s %4d reads, %3d loading, %3d faults %s%n"
                        .formatted(
                                course.getKey(),
                                course.getValue().reads,
                                course.getValue().loading,
                                course.getValue().faults.size(),
                                course.getValue().faults.stream().limit(12).toList()))
                .collect(Collectors.joining());
    }
}
