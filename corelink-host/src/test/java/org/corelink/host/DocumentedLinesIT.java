package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.host.real.SetupIT;
import org.corelink.host.real.SetupRepairIT;
import org.corelink.host.release.DocumentedCommands;
import org.corelink.host.release.Shell;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lines of ours that quickstart and manual show, run by bash as they stand there, on a node of a LAN of its own. */
@NeedsRoot
class DocumentedLinesIT {
    private static final Path PAGES = Path.of(System.getProperty("corelink.sources"), "src/site/markdown");
    private static final Pattern LINE = Pattern.compile("(?m)^ {4,}((?:sudo )?(?:\\./)?corelink (?:--)?[a-z][^\\n]*)$");

    /** Lines that other tests run, with addresses, secrets and job IDs of their own. */
    private static final Map<String, Class<?>> ELSEWHERE = Map.ofEntries(
            Map.entry("--start", DockerIT.class),
            Map.entry("--stop", DockerIT.class),
            Map.entry("--join", DockerIT.class),
            Map.entry("--run", RunIT.class),
            Map.entry("--jobs", DetachedRunIT.class),
            Map.entry("--logs", DetachedRunIT.class),
            Map.entry("--wait", DetachedRunIT.class),
            Map.entry("--kill", DetachedRunIT.class),
            Map.entry("--rerun", JobFileIT.class),
            Map.entry("--setup", SetupIT.class),
            Map.entry("--role", SetupIT.class),
            Map.entry("--remove", SetupRepairIT.class),
            Map.entry("--release", SetupRepairIT.class),
            Map.entry("--demo", DemoIT.class),
            Map.entry("--encrypt", LiveEncryptionIT.class),
            Map.entry("--evict", SealedClusterIT.class),
            Map.entry("--rotate-keys", KeyRotationIT.class));

    /** What an admin's commands print on a running node without GPUs. */
    private static final Map<String, String> ADMIN_OUTPUT = Map.of(
            "--login", "/login#", "--drain", "maintenance", "--undrain", "in service", "--gpu-report", "no GPUs");

    private static final String CONTAINER_CHECK = "./corelink container check";
    private static final String MACHINE = "ws1";

    private static LanOfNodes lan;

    @TempDir
    private Path home;

    @BeforeAll
    static void connect() throws IOException {
        lan = new LanOfNodes();
        lan.add(MACHINE, 1);
    }

    @AfterAll
    static void takeApart() throws IOException {
        lan.close();
    }

    @BeforeEach
    void install() throws IOException {
        program("corelink", System.getProperty("corelink.image") + "/bin/corelink");
        program("sudo", "");
    }

    private void program(String name, String command) throws IOException {
        Path file = Files.writeString(home.resolve(name), "#!/bin/sh\nexec " + command + " \"$@\"\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @Test
    void everyLineIsRunHereOrElsewhere() throws Exception {
        assertThat(lines())
                .hasSizeGreaterThan(12)
                .allMatch(line -> isOfOthers(line)
                        || isServing(line)
                        // It would reboot the machine. IdleCheckIT runs the command.
                        || option(line).equals("--may-restart")
                        // It needs a clone. The tests on systemd hosts install what its function packs.
                        || option(line).equals("--package")
                        || ADMIN_OUTPUT.containsKey(option(line))
                        || line.equals(CONTAINER_CHECK)
                        || isOnPort(line)
                        || List.of(
                                        "--nodes",
                                        "--top",
                                        "--fits",
                                        "--wake",
                                        "--check",
                                        "--get-ca",
                                        "--help",
                                        "--version",
                                        "--invite",
                                        "--backup",
                                        "--restore")
                                .contains(option(line)));
    }

    @Test
    void linesThatServeAreAnsweredAndEndWell() throws Exception {
        for (String line : lines().stream().filter(DocumentedLinesIT::isServing).toList()) {
            Process console = start(line);
            String health = "https://localhost:" + (isOnPort(line) ? 8443 : 443) + "/healthz";
            try {
                await(line, "[ \"$(curl -skL -o /dev/null -w '%{http_code}' " + health + ")\" = 200 ]");
                console.destroy();
                assertThat(console.waitFor()).as(line).isZero();
            } finally {
                console.destroyForcibly().onExit().join();
            }
        }
    }

    @Test
    void settingsOfTheProxyAndNetworkGuidesWork() throws Exception {
        assertThat(run("mkdir -m 700 .corelink && openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=gpu.example.org"
                        + " -addext subjectAltName=DNS:gpu.example.org -out fullchain.pem -keyout privkey.pem"))
                .endsWith("\n0");
        Files.write(
                home.resolve(".corelink/corelink.conf"),
                List.of(
                        DocumentedCommands.from("proxy.md", "port ="),
                        DocumentedCommands.from("proxy.md", "certificate =").replace("/etc/ssl/lab", home.toString()),
                        DocumentedCommands.from("network.md", "peer =")));
        Process server = start("./corelink serve");
        try {
            await(
                    "the server",
                    "curl -fs --noproxy '*' --cacert fullchain.pem --resolve gpu.example.org:8443:127.0.0.1"
                            + " https://gpu.example.org:8443/corelink/healthz");
        } finally {
            server.destroyForcibly().onExit().join();
        }
    }

    /** Beside the console that each of them asks: on the port that it names, or on that of HTTPS. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void linesThatAskAConsoleShowTheCluster(boolean port) throws Exception {
        Process console = start(port ? "./corelink --serve --port 8443" : "./corelink --serve");
        try {
            String nodes = port ? "./corelink --nodes --port 8443" : "./corelink --nodes";
            await(nodes, nodes + " | grep -q '1 node: 1 online'");
            for (String line : lines().stream()
                    .filter(line -> List.of("--nodes", "--top").contains(option(line)) && isOnPort(line) == port)
                    .toList()) {
                if (option(line).equals("--top")) {
                    showsTheClusterUntilQ(line);
                } else {
                    assertThat(run(line)).as(line).contains("node").endsWith("\n0");
                }
            }
            assertThat(run("./corelink --get-ca")).contains("\nSHA-256 ").endsWith("\n0");
        } finally {
            console.destroyForcibly().onExit().join();
        }
    }

    @Test
    void adminCommandsWorkOnARunningNode() throws Exception {
        List<String> commands = lines().stream()
                .filter(line -> ADMIN_OUTPUT.containsKey(option(line)))
                .toList();
        assertThat(commands).extracting(DocumentedLinesIT::option).hasSameElementsAs(ADMIN_OUTPUT.keySet());
        Process console = start("./corelink serve");
        try {
            await("the server", "./corelink nodes | grep -q '1 node: 1 online'");
            for (String line : commands) {
                assertThat(run(line))
                        .as(line)
                        .containsIgnoringCase(ADMIN_OUTPUT.get(option(line)))
                        .endsWith(option(line).equals("--gpu-report") ? "\n1" : "\n0");
            }
        } finally {
            console.destroyForcibly().onExit().join();
        }
    }

    @Test
    void linesThatNeedOtherNodesSayThatThereAreNone() throws Exception {
        Map<String, String> answers =
                Map.of("--fits", "doesn't fit on any node", "--wake", "There is no other node named");
        List<String> asking = lines().stream()
                .filter(line -> answers.containsKey(option(line)))
                .toList();
        assertThat(asking).isNotEmpty();
        Process console = start("./corelink --serve");
        try {
            await("the console", "./corelink --nodes | grep -q '1 node: 1 online'");
            for (String line : asking) {
                assertThat(run(line))
                        .as(line)
                        .contains(answers.get(option(line)))
                        .endsWith("\n1");
            }
        } finally {
            console.destroyForcibly().onExit().join();
        }
    }

    private void showsTheClusterUntilQ(String line) throws Exception {
        String tmux = "tmux -S " + home.resolve("tmux");
        run(tmux + " -f /dev/null new-session -d -s top -x 100 -y 30 '" + line + "; echo ended with $?; exec cat'");
        try {
            await(line, tmux + " capture-pane -p -t top | grep -q 'q quit'");
            run(tmux + " send-keys -t top q");
            await(line, tmux + " capture-pane -p -t top | grep -q 'ended with 0'");
        } finally {
            run(tmux + " kill-server");
        }
    }

    @Test
    void linesThatNeedNoConsoleTellWhatTheyShould() throws Exception {
        assertThat(lines()).contains("corelink --version", CONTAINER_CHECK);
        assertThat(run("./corelink --help")).contains("Examples:").endsWith("\n0");
        assertThat(run("corelink --version")).startsWith("CoreLink ").endsWith("\n0");
        // Whether this node has all is not said.
        assertThat(run(CONTAINER_CHECK)).contains("Docker", "Disk").containsPattern("\n[03]$");
    }

    @Test
    void linesThatSaveAndRestoreKeepTheNode() throws Exception {
        assertThat(run("./corelink --regen-cert")).endsWith("\n0");
        String ca = run("./corelink --get-ca --json");
        assertThat(run("./corelink --backup corelink-backup.tar.gz")).endsWith("\n0");
        String toService = "sudo corelink --restore ~/.corelink --data /var/lib/corelink";
        assertThat(flagForms()).contains(toService);
        assertThat(run(toService.replace("/var/lib/corelink", "service"))).endsWith("\n0");
        assertThat(run("./corelink --get-ca --json --data service").replace("service", ".corelink"))
                .isEqualTo(ca);
        assertThat(run("rm -r .corelink && ./corelink --restore corelink-backup.tar.gz"))
                .endsWith("\n0");
        assertThat(run("./corelink --get-ca --json")).isEqualTo(ca);
    }

    @Test
    void lineThatInvitesManyNodesPrintsACommandForThem() throws Exception {
        String invite = "sudo corelink --invite --uses 24 --ttl 24h --json";
        assertThat(flagForms()).contains(invite);
        Process invitation = on("exec " + invite).start();
        try (var output = invitation.inputReader()) {
            String json = output.lines()
                    .filter(line -> line.startsWith("{"))
                    .findFirst()
                    .orElseThrow();
            assertThat(json).contains("\"uses\":24", "\"command\":\"echo ", "\"token\":");
            String command = json.replaceFirst(".*\"command\":\"([^\"]+)\".*", "$1");
            assertThat(run("sh -c '" + command + " --hostname ws2 --data second'"))
                    .as("a host that invites itself")
                    .contains("belongs to the inviting node")
                    .endsWith("\n1");
        } finally {
            invitation.destroy();
        }
    }

    private static List<String> lines() throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> pages = Files.list(PAGES)) {
            for (Path page : pages.sorted().toList()) {
                LINE.matcher(Files.readString(page)).results().forEach(line -> lines.add(line.group(1)));
            }
        }
        return lines.stream().distinct().toList();
    }

    private static String option(String line) {
        return line.replaceFirst(".*?corelink (?:--)?([a-z-]+).*", "--$1");
    }

    /** The lines with their commands as flags, however the manual spells them. */
    private static List<String> flagForms() throws IOException {
        return lines().stream()
                .map(line -> line.replaceFirst("corelink (?=[a-z])", "corelink --"))
                .toList();
    }

    private static boolean isOfOthers(String line) {
        return ELSEWHERE.containsKey(option(line));
    }

    private static boolean isServing(String line) {
        return option(line).equals("--serve");
    }

    private static boolean isOnPort(String line) {
        return line.contains("--port 8443");
    }

    /** On the node, in the folder with the program; the line alone is the process. */
    private Process start(String line) throws IOException {
        return on("exec " + line)
                .redirectOutput(home.resolve("console.log").toFile())
                .start();
    }

    private ProcessBuilder on(String script) {
        List<String> command = new ArrayList<>(LanOfNodes.on(MACHINE));
        command.addAll(List.of("bash", "-c", script));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).directory(home.toFile());
        builder.environment().put("HOME", home.toString());
        builder.environment().put("PATH", home + ":" + System.getenv("PATH"));
        return builder;
    }

    /** Standard output and error together, then the exit code on a line of its own. */
    private String run(String script) throws IOException, InterruptedException {
        return Shell.run(on(script));
    }

    /** Until a script succeeds. */
    private void await(String what, String condition) throws Exception {
        eventually(() -> assertThat(run(condition))
                .as("%s%n%s", what, Files.readString(home.resolve("console.log")))
                .endsWith("\n0"));
    }
}
