package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.corelink.host.release.Shell;
import org.corelink.job.reservation.ReservationSyntax;
import org.corelink.shared.text.TypedDuration;
import org.corelink.testing.NeedsPrograms;
import org.corelink.testing.NeedsRoot;
import org.corelink.ui.terminal.CommandSyntax;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The same input through the Bash client, the Java client, the API and the forms. GPU 3 has root's job, and GPU 2 is reserved. */
@NeedsRoot
@NeedsPrograms({"gcc", "curl"})
class CommandAgreementIT {

    private static final String USER = AdministratorAccount.NAME;
    private static final String REFUSED = "refused";
    private static final String AMBIGUOUS = "is ambiguous. Use 1 d 6 h or 30 min";
    private static final String SERVER = "https://localhost:8443";

    @TempDir
    private static Path folder;

    private static GpuHost host;
    private static AdministratorAccount account;
    private static Process job;
    private static Path image;
    private static String node;

    @BeforeAll
    static void start() throws Exception {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        image = AssembledImage.copyForEverybody(folder);
        account = AdministratorAccount.create();
        host = new GpuHost(folder, 4);
        job = new ProcessBuilder("sleep", "1000").start();
        host.setProcess(job.pid(), 3);
        eventually(() -> assertThat(bash("jobs util>80")).contains("sleep"));
        assertThat(bash("reserve --gpu 2 --for 2h --note paper")).endsWith("\n0");
        eventually(() -> assertThat(bash("jobs")).contains("paper"));
        String link = Shell.run(host.in(List.of(
                "setpriv", "--reuid", USER, "--regid", "65534", "--clear-groups", image + "/bin/corelink", "login")));
        http("/login", "--location", "--data", "link=" + all("#([0-9a-f]{32})", link) + "&confirm=" + USER);
        node = all("\"self\":\"(\\w+)\"", api("summary"));
    }

    @AfterAll
    static void stop() {
        job.destroyForcibly();
        host.close();
        account.close();
    }

    private static String corelink(boolean isJava, String line) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of("env", "CORELINK_NO_SHORTCUT=" + (isJava ? "1" : ""), image + "/bin/corelink"));
        command.addAll(List.of(line.split(" ", -1)));
        return Shell.run(host.in(command));
    }

    private static String bash(String line) throws IOException, InterruptedException {
        return corelink(false, line);
    }

    /** The body, the status, and curl's exit code. */
    private static String http(String path, String... options) throws IOException, InterruptedException {
        // The API refuses changes in a session.
        String cookies = path.startsWith("/api/")
                ? "/dev/null"
                : folder.resolve("cookies").toString();
        List<String> command = new ArrayList<>(List.of(
                "curl",
                "-sk",
                "--noproxy",
                "*",
                "-b",
                cookies,
                "-c",
                cookies,
                "-w",
                "\n%{http_code}\n",
                SERVER + path));
        command.addAll(List.of(options));
        return Shell.run(host.in(command));
    }

    private static String api(String path, String... options) throws IOException, InterruptedException {
        return http(
                "/api/v1/" + path,
                Stream.concat(Stream.of("-u", USER + ":" + AdministratorAccount.PASSWORD), Stream.of(options))
                        .toArray(String[]::new));
    }

    private static String all(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .distinct()
                .sorted()
                .collect(Collectors.joining(" "));
    }

    private static String found(String pattern, String reply) {
        return reply.endsWith("\n2") || reply.endsWith("\n400\n0") ? REFUSED : all(pattern, reply);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        util > 80          | 3       | sleep
        user=root,ben      | 3       | paper sleep
        -u root -reserved  | 3       | sleep
        @ben or reserved   | 2       | paper
        h200               | 0 1 2 3 | paper sleep
        gpu!=0,1           | 2 3     | paper sleep
        gpu=0-2            | 0 1 2   | paper
        h200 -busy         | 0 1 2   | paper
        mem>4.2GB          | 3       | sleep
        mem>4.2            | ''      | ''
        pending            | ''      | ''
        free               | 0 1     | ''
        temp>200           | ''      | refused
        gpus>1             | refused | ''
        utl>80             | refused | refused
        """)
    void searchHasOneResult(String search, String gpus, String jobs) throws Exception {
        String[] query = {"--get", "--data-urlencode", "q=" + search};
        for (String reply : List.of(
                bash("nodes --json " + search), corelink(true, "nodes --json " + search), api("rows.json", query))) {
            assertThat(found("\"gpu\":([0-9])", reply)).as(reply).isEqualTo(gpus);
        }
        for (String reply : List.of(bash("jobs " + search), corelink(true, "jobs " + search), api("jobs", query))) {
            assertThat(found("\\b(paper|sleep)\\b", reply)).as(reply).isEqualTo(jobs);
        }
        String page = http("/jobs", query);
        assertThat(page).contains("id=\"fault\"");
        assertThat(page.matches("(?s).*id=\"fault\"[^>]*>[^<].*") ? REFUSED : all(">(paper|sleep)<", page))
                .isEqualTo(jobs);
    }

    @Test
    void wordForGpusGetsItsHintEverywhere() throws Exception {
        String[] query = {"--get", "--data", "q=power"};
        assertThat(List.of(bash("jobs power"), corelink(true, "jobs power"), api("jobs", query), http("/jobs", query)))
                .allSatisfy(reply -> assertThat(reply)
                        .contains("a job state, and no job has it in its name")
                        .endsWith("\n0"));
    }

    @ParameterizedTest
    @CsvSource({"02:00:00, 120", "13h30, 810", "1-02:30:00, 1590", "30, -1"})
    void durationHasOneEnd(String typed, int minutes) throws Exception {
        String token = all("name=\"token\" value=\"([^\"]+)\"", http("/nodes/" + node));
        Instant start = Instant.now();
        List<String> replies = new ArrayList<>();
        assertThat(bash("run --for " + typed + " -- true"))
                .contains(
                        minutes < 0
                                ? AMBIGUOUS
                                : "held for " + TypedDuration.text(Duration.ofMinutes(minutes)) + " at most");
        replies.add(api("reservations", "--data", "node=" + node + "&gpus=1&until=for+" + typed));
        bash("release --gpu 1");
        replies.add(http(
                "/reserve",
                "-H",
                "Accept: text/plain",
                "--data",
                "action=read&token=" + token + "&node=" + node + "&until=for+" + typed));
        for (boolean isJava : List.of(false, true)) {
            replies.add(corelink(isJava, "reserve --gpu 1 --for " + typed));
            bash("release --gpu 1");
            replies.add(corelink(isJava, "drain --for " + typed));
            bash("undrain");
        }
        // The API answers in UTC, and ends are rounded up.
        String[] ends = LongStream.rangeClosed(
                        0, Duration.between(start, Instant.now()).toMinutes() + 2)
                .mapToObj(late -> start.plus(Duration.ofMinutes(minutes + late)))
                .flatMap(end -> Stream.of(ZoneOffset.UTC, ZoneId.systemDefault())
                        .map(zone -> LocalTime.ofInstant(end, zone).toString().substring(0, 5)))
                .toArray(String[]::new);
        assertThat(replies)
                .allSatisfy(reply -> assertThat(reply).containsAnyOf(minutes < 0 ? new String[] {AMBIGUOUS} : ends));
        eventually(() ->
                assertThat(found("\"gpu\":([0-9])", bash("nodes --json free"))).isEqualTo("0 1"));
    }

    @Test
    void jsonHasWhatTheTableShows() throws Exception {
        assertThat(bash("nodes gpu=2,3"))
                .containsPattern("2 +reserved .* root .* until .*paper")
                .containsPattern("3 +busy .* root .* sleep");
        for (String reply : List.of(bash("nodes --json gpu=2,3"), corelink(true, "top --json gpu=2,3"))) {
            assertThat(reply)
                    .contains(
                            "\"status\":\"reserved\"",
                            "\"reserved\":\"root\"",
                            "\"reservedFor\":\"paper\"",
                            "\"reservedUntil\":\"",
                            "\"status\":\"busy\"",
                            "\"user\":\"root\"",
                            "\"job\":\"sleep\"",
                            "\"memall\":141",
                            "\"since\":",
                            "\"freeGpuCount\":");
        }
    }

    /** The scripts name the commands, and {@code lib/run} its options, by hand. Without a Java runtime, they can't pass anything on. */
    @Test
    void declaredCommandsAndOptionsNeedNoJava() throws Exception {
        Path scripts = folder.resolve("scripts");
        Shell.run(
                "bash",
                "-c",
                "mkdir -p $1/lib && cp -r $0/bin $1 && cp"
                        + " $0/lib/{local,run*,job-*,queue,ssh,steps,sweep-*,snapshot*,node-*} $1/lib",
                image.toString(),
                scripts.toString());
        // Only the copy of --snapshot is made by Java, once the option has been read.
        Files.writeString(scripts.resolve("lib/snapshot"), "#!/bin/sh\nexec '" + image + "/lib/snapshot' \"$@\"\n");
        for (String line : List.of(
                "nodes -busy",
                "jobs --me",
                "models",
                "models --json",
                "undrain",
                "reserve --gpu 2 --for 2h --note paper")) {
            assertThat(Shell.run(host.in(List.of("bash", "-c", scripts + "/bin/corelink " + line))))
                    .as(line)
                    .endsWith("\n0");
        }
        for (CommandSyntax.Option option : ReservationSyntax.RUN.options()) {
            for (String name : option.names()) {
                String value = Map.of(
                                "N",
                                "1",
                                "SEARCH",
                                "h200",
                                "DURATION",
                                "1h",
                                "TIME",
                                "'tomorrow 9:00'",
                                "NAME",
                                "x",
                                "FILE",
                                "/dev/null",
                                "NODE",
                                "any",
                                "WHICH",
                                "none",
                                "NAME=VALUES",
                                "n=1")
                        .getOrDefault(option.label(), "");
                eventually(() -> assertThat(Shell.run(host.in(List.of(
                                "bash",
                                "-c",
                                "cd " + folder + "; git init -q project; cd project; XDG_STATE_HOME=" + folder + " "
                                        + scripts + "/bin/corelink run "
                                        + (List.of("--output", "--json", "--param", "--dry-run")
                                                        .contains(name)
                                                ? "-d "
                                                : "")
                                        + (name.equals("--max-running") ? "-d --param n=1 " : "")
                                        + name + " "
                                        + value + " true {n}"))))
                        .as(name)
                        .endsWith("\n0"));
            }
        }
        eventually(() ->
                assertThat(found("\"gpu\":([0-9])", bash("nodes --json free"))).isEqualTo("0 1"));
    }
}
