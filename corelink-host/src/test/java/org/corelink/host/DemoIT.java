package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.host.real.Browser;
import org.corelink.host.release.Shell;
import org.corelink.testing.NeedsBrowser;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The README's demo and terminal examples, typed by an ordinary user on a machine without a GPU. The built application stands in for a clone. */
@NeedsRoot
@NeedsBrowser
class DemoIT {
    private static final Path SOURCES = Path.of(System.getProperty("corelink.sources"));
    private static final Pattern LINK = Pattern.compile("(https://localhost:([0-9]+)/)login#[0-9a-f]+");
    private static final String USER = AdministratorAccount.NAME;
    private static final String SERVE = "./corelink serve --port 0 --interface lo --hostname real";
    private static final String DEMO_SWEEP = "tr.sweep:has([data-row$='-1'])";
    private static final int CTRL_C = 3;

    @TempDir
    private static Path clone;

    private static AdministratorAccount user;

    private final List<Process> terminals = new ArrayList<>();

    @BeforeAll
    static void createClone() throws Exception {
        user = AdministratorAccount.create();
        Shell.run("sh", "-ec", """
            cd "$0"
            cp -a "$1" image
            mkdir src home tmp
            cp -a "$2/src/demo" src
            printf '#!/bin/sh\\nCORELINK_COMMAND=./corelink exec %s/image/bin/corelink "$@"\\n' "$PWD" >corelink
            chmod 755 . corelink
            chown "$3" home tmp
            """, clone.toString(), AssembledImage.FOLDER.toString(), SOURCES.toString(), USER);
    }

    @AfterAll
    static void removeUser() {
        user.close();
    }

    @AfterEach
    void stopAll() throws Exception {
        for (Process terminal : terminals.reversed()) {
            interrupt(terminal);
        }
    }

    private static void interrupt(Process terminal) throws Exception {
        if (terminal.isAlive()) {
            terminal.getOutputStream().write(CTRL_C);
            terminal.getOutputStream().flush();
            assertThat(terminal.waitFor(1, TimeUnit.MINUTES))
                    .as("the end after Ctrl-C")
                    .isTrue();
        }
    }

    private static List<String> asUser(String... command) {
        return Stream.concat(
                        Stream.of(
                                "setpriv",
                                "--reuid",
                                USER,
                                "--regid",
                                USER,
                                "--init-groups",
                                "env",
                                "-i",
                                "--default-signal",
                                "-C",
                                clone.toString(),
                                "PATH=/usr/bin:/bin",
                                "LANG=C.UTF-8",
                                "SHELL=/bin/bash",
                                "COLUMNS=160",
                                "HOME=" + clone.resolve("home"),
                                "TMPDIR=" + clone.resolve("tmp")),
                        Stream.of(command))
                .toList();
    }

    private static String piped(String line) throws Exception {
        String output = Shell.run(asUser("bash", "-c", line)).strip();
        assertThat(output.lines().toList().getLast())
                .as("the exit code after: %s", output)
                .isEqualTo("0");
        return output.substring(0, output.length() - 1).strip();
    }

    /** Types a line into a new terminal, and returns the file with its output. */
    private Path type(String line) throws IOException {
        Path output = Files.createTempFile(clone, "terminal", ".txt");
        terminals.add(new ProcessBuilder(asUser("script", "-qec", line, "/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start());
        return output;
    }

    /** Answers a question with yes. */
    private String typeAndWait(String line) throws Exception {
        Path output = type(line);
        Process terminal = terminals.getLast();
        eventually(
                () -> assertThat(!terminal.isAlive() || Files.readString(output).contains("[y/N]"))
                        .isTrue());
        if (terminal.isAlive()) {
            terminal.getOutputStream().write("y\n".getBytes(StandardCharsets.US_ASCII));
            terminal.getOutputStream().flush();
        }
        assertThat(terminal.waitFor())
                .as("%s: %s", line, Files.readString(output))
                .isZero();
        return Files.readString(output);
    }

    private String startInTerminal(String line) throws IOException {
        Path output = type(line);
        eventually(() -> assertThat(Files.readString(output)).contains("Press Ctrl-C"));
        return Files.readString(output);
    }

    private static List<String> suggestions(String welcome) {
        return welcome.lines().filter(line -> line.startsWith("  ./corelink ")).toList();
    }

    private static MatchResult link(String welcome) {
        return LINK.matcher(welcome).results().findFirst().orElseThrow();
    }

    @Test
    void readmeWorksAsTypedAndTheFailedJobIsFoundInTheBrowser() throws Exception {
        List<String> readme = Files.readAllLines(SOURCES.resolve("README.md"));
        assertThat(readme).contains("    ./corelink demo");
        String welcome = startInTerminal("./corelink demo");
        Process demo = terminals.getLast();
        eventually(() ->
                assertThat(piped("./corelink jobs -q mine failed").lines()).contains("demo/2", "demo/6"));

        StringBuilder shown = new StringBuilder(typeAndWait("./corelink nodes 2 free"));
        for (String line :
                readme.stream().filter(each -> each.startsWith("    $ ")).toList()) {
            shown.append(typeAndWait(line.substring("    $ ".length())));
        }
        // Whether demo/12 has failed by now depends on the machine, and its cause must stay in the sweep's row.
        for (String line : List.of("jobs failed", "logs demo/2", "rerun failed batch-256", "rerun failed batch-512")) {
            shown.append(typeAndWait("./corelink " + line));
        }
        assertThat(shown)
                .contains(
                        "Pretend GPU",
                        "demo/22",
                        "demo/24",
                        "lr=3e-4",
                        "out of GPU memory",
                        "ValueError: loss is NaN",
                        "demo/25");
        assertThat(welcome).doesNotContain("SSH");
        assertThat(suggestions(welcome)).hasSize(3).noneMatch(line -> line.contains("--port"));
        for (String line : suggestions(welcome)) {
            assertThat(typeAndWait(line)).isNotBlank();
        }
        assertThat(typeAndWait("./corelink")).containsPattern("Jobs +[0-9]+ running · [0-9]+ queued · [0-9]+ failed");
        assertThat(typeAndWait("./corelink logs")).contains("demo/2 ", "./corelink logs ID");
        assertThat(typeAndWait("./corelink nodes demo")).containsPattern("lr-\\S+ \\(demo/[0-9]+\\)");
        // While a job starts or ends, its GPU has no process, and shows the name of its reservation.
        eventually(() ->
                assertThat(piped("./corelink nodes demo")).contains("train.py").doesNotContain("lr-"));
        assertThat(piped("./corelink reserve --node sim-007 --for 1h"))
                .contains("simulated")
                .doesNotContain("ssh");
        assertThat(piped("./corelink reserve --node sim-007 --for 1h --json")).contains("\"ssh\":\"ssh ");
        assertThat(piped("./corelink get-ca; ./corelink status"))
                .contains("SHA-256")
                .doesNotContain("--simulate");
        assertThat(piped("eval \"$(./corelink kill 999 2>&1 | sed 's/.*: //')\""))
                .contains("lr-");
        assertThat(piped("eval \"$(./corelink run --name 2>&1 | sed 's/.*: //')\""))
                .contains("Usage: ./corelink run");
        assertThat(piped("ss -Hltn").lines()).allMatch(line -> line.contains("127."));

        findFailureAndCancel(link(welcome));

        interrupt(demo);
        assertThat(demo.exitValue()).isZero();
        assertThat(clone.resolve("tmp")).isEmptyDirectory();
        eventually(() -> assertThat(
                        Shell.run("pgrep", "-a", "-r", "R,S,D", "-u", USER).strip())
                .isEqualTo("1"));
    }

    private static void findFailureAndCancel(MatchResult link) throws Exception {
        try (Browser browser = new Browser()) {
            browser.open(link.group());
            browser.click("#use-link button");
            browser.awaitText("#strip", "running", "queued", "failed");
            browser.click(".job-counts");
            browser.awaitText(DEMO_SWEEP, "lr-*", "succeeded", "ValueError", "out of GPU memory");
            browser.awaitText("tr.job-stalled", "pretrain.py", "sim-00");
            assertThat(browser.texts("tr.sweep"))
                    .filteredOn(row -> row.contains("20 jobs"))
                    .hasSize(1);
            browser.awaitText("tr.sweep:has([data-row$='-22'])", "3 jobs");
            List<Integer> counts =
                    browser.texts("#tabs small").stream().map(Integer::valueOf).toList();
            assertThat(counts.stream().skip(1).mapToInt(Integer::intValue).sum())
                    .isEqualTo(counts.getFirst());
            assertThat(browser.texts("#tabs")).noneMatch(text -> text.contains("unknown"));
            assertThat(browser.texts("tbody tr:has(a[tabindex='0'])")).hasSize(1);
            browser.screenshot("demo-jobs");

            browser.click(DEMO_SWEEP + " .job-link");
            browser.awaitText("#sweep-search", "sweep:demo/1+");
            browser.awaitText("#rows thead", "batch", "lr");
            browser.awaitText("tr:has([data-row$='-21'])", "rerun of demo/10", "512", "+--batch 128");
            browser.awaitText(".findings", "batch=512", "out of GPU memory");
            browser.click(".causes a[href$=ValueError]");
            browser.click("#earlier");
            browser.awaitText("#earlier", "Hide");
            assertThat(browser.texts("tr.job-failed")).isNotEmpty().allMatch(row -> row.contains("ValueError"));
            browser.click("tr.job-failed .job-link[data-row$='-2']");
            browser.awaitText(".problems", "ValueError (exit code 1)");
            browser.awaitText(
                    "#log-end",
                    "Traceback",
                    "ValueError: loss is NaN",
                    "corelink logs demo/2",
                    "corelink rerun demo/2");
            assertThat(browser.texts("main"))
                    .noneMatch(text -> text.contains("Likely cause") || text.contains("Worker exits"));
            browser.screenshot("demo-failed-job");
            assertThat(piped("cd /; " + browser.texts("#command-read").getFirst()))
                    .contains("loss is NaN");

            for (String search : List.of("demo/2", "failed+batch-256", "sweep:demo/20+ValueError")) {
                browser.open(link.group(1) + "find?q=" + search);
                assertThat(browser.source()).as(search).contains("demo/2, " + USER + ", failed");
            }

            browser.open(link.group(1) + "jobs?state=queued");
            browser.click("tr:has([data-row$='-20']) .cancel-job");
            browser.awaitText("#cancel-result", "Cancelled lr-3e-4-batch-4 (demo/20).");
            assertThat(browser.texts("#tabs [aria-current=page]"))
                    .singleElement()
                    .asString()
                    .startsWith("Queued");
            browser.open(link.group(1) + "jobs");
            browser.click(DEMO_SWEEP + " .cancel-job");
            browser.acceptDialog();
            browser.awaitText("#cancel-result", "queued jobs of " + USER + "'s lr-", "on demo.");
            assertThat(piped("./corelink jobs -q sweep:demo/20 queued 2>/dev/null"))
                    .isEmpty();
            assertThat(piped("./corelink jobs -q mine stopped").lines())
                    .contains("demo/19", "demo/25", "demo/26")
                    .doesNotContain("demo/22", "demo/23", "demo/24");
            assertThat(piped("./corelink jobs -q mine running")).isNotEmpty();
        }
    }

    @Test
    void linksOverSshOnlyNameAnAddressThatListens() throws Exception {
        String ssh = "SSH_CONNECTION='198.51.100.9 50000 198.51.100.7 22' ";
        String welcome = startInTerminal(ssh + "./corelink demo");
        assertThat(welcome).containsPattern(LINK);
        String port = link(welcome).group(2);

        assertThat(welcome).contains("-L " + port + ":localhost:" + port);
        assertThat(piped(ssh + "./corelink login 2>&1")).containsPattern(LINK).containsOnlyOnce("https://");
        assertThat(piped(ssh + "./corelink login --json")).contains("\"otherUrls\":[]");

        startInTerminal(SERVE);
        assertThat(piped(ssh + "./corelink login 2>/dev/null")).startsWith("https://198.51.100.7:");
    }

    @Test
    void jobsStayWithTheDemoWhenARealServerStarts() throws Exception {
        startInTerminal("./corelink demo");
        Process first = terminals.getLast();
        String id = piped("./corelink run -d -- sleep 600 2>/dev/null");
        String file = piped("ls -t home/.local/state/corelink/jobs/*/*.job | head -n 1");

        assertThat(id).isEqualTo("demo/22");
        assertThat(Files.readString(clone.resolve(file))).containsPattern("port=[0-9]+");
        startInTerminal(SERVE);
        assertThat(piped("./corelink nodes --names 2>&1")).isEqualTo("real");
        interrupt(first);
        assertThat(piped("pgrep -u $UID -x sleep || true")).isEmpty();
    }

    @Test
    void realServerKeepsItsCommandsBesideTheDemoAndWhileItIsStopped() throws Exception {
        startInTerminal(SERVE);
        Process real = terminals.getLast();
        String welcome = startInTerminal("./corelink demo");
        String port = " --port " + link(welcome).group(2);

        eventually(() -> assertThat(piped("./corelink nodes --names 2>&1")).isEqualTo("real"));
        assertThat(piped("./corelink run -- true 2>&1; echo $?"))
                .contains("doesn't see any GPUs on real", "corelink demo")
                .endsWith("6");
        assertThat(suggestions(welcome)).hasSize(3).allMatch(line -> line.contains(port));
        for (String line : suggestions(welcome)) {
            assertThat(typeAndWait(line)).isNotBlank();
        }

        interrupt(real);
        assertThat(piped("./corelink wait mine 2>&1; echo $?"))
                .contains("isn't running")
                .endsWith("4");
        assertThat(piped("./corelink run" + port + " -- printenv CORELINK_JOB_ID 2>/dev/null"))
                .startsWith("demo/");
    }
}
