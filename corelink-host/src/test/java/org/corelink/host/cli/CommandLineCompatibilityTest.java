package org.corelink.host.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.corelink.gossip.Mode;
import org.corelink.host.compatibility.CommandFacts;
import org.corelink.host.machine.FixedFacts;
import org.corelink.host.machine.HostFacts;
import org.corelink.host.machine.InspectOutput;
import org.corelink.host.machine.RecordingRunner;
import org.corelink.node.clock.ClockReading;
import org.corelink.server.config.MinimumTls;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * Scripts that call the {@code corelink} of a release can call today's. {@code --nodes --json} prints an answer of the HTTP API,
 * which ApiCompatibilityTest compares.
 */
class CommandLineCompatibilityTest {
    private static final String FILE = "command-line.txt";
    private static final Path RELEASES = Path.of("src/test/resources/compatibility");

    /** What the next release adds to the golden files. */
    private static final Path TODAY = Path.of("target/compatibility", FILE);

    /** Fields of {@code --check --json} with a fixed set of words, by which scripts choose. */
    private static final Set<String> CHOICES = Set.of("subject", "result");

    /** Its default is the newest image that was tested, and changes with the releases. */
    private static final String BASE_IMAGE = "--base-image";

    private static final String RUNNING = InspectOutput.RUNNING.text();
    private static final String ENDED = InspectOutput.RUNNING.exited(1).text();

    /** The help of ee3a351a listed them, and the command refused them. */
    private static final Set<String> NEVER_ACCEPTED =
            Set.of("--run --data", "--run --domain", "--run --hostname", "--run --node-names", "--run --verbose");

    /** Scripts write values in these forms. */
    private static final String VALUES = """
        --serve --port 0
        --serve --gossip OPEN
        --serve --label rack=r3
        --serve --label a=b=c
        --serve --hostname a.b
        --serve --idle-limit 30
        --serve --people no
        --serve --people YES
        --serve --people true
        --serve --history-size 0
        --serve --history-size 500MB
        --serve --history-size 1TB
        --serve --energy-price 0.30EUR
        --serve --path corelink
        --serve --path /corelink
        --serve --path /a/b/
        --serve --trusted-proxy 10.0.0.1
        --serve --trusted-proxy 10.0.0.0/8
        --serve --public-name gpu.example.org
        --serve --ntp-server 10.9.9.9
        --serve --peer 10.9.9.9
        --serve --hsts 0
        --serve --hsts 1
        --serve --site-name Lab
        --serve --node-names ws1,ws2
        --seal --gossip mixed
        --invite --ttl 5m
        --invite --ttl 1h30
        --invite --uses 2
        --nodes --search util>=0
        --nodes --sort -util,node
        --nodes --columns node,gpu,util
        --may-restart --wait 1m
        """;

    private final Set<String> facts = new TreeSet<>();
    private final RecordingRunner runner = new RecordingRunner();

    @TempDir
    private Path home;

    @Test
    void commandLineIsKept() throws Exception {
        addCommands(option -> option);
        addAcceptedLines();
        addResults();
        Files.createDirectories(TODAY.getParent());
        Files.write(TODAY, facts);
        assertThat(missing())
                .as("gone or changed in " + FILE + " (released: add and deprecate, never remove)")
                .isEmpty();
    }

    @Test
    void removedAndChangedOptionsAreReportedAndAnAddedOnePasses() throws Exception {
        addCommands(option -> option);
        Set<String> others = missing();
        facts.clear();
        addCommands(option -> switch (option.longestName()) {
            case "--ca-port" -> OptionSpec.builder("--added").build();
            case "--ttl" -> OptionSpec.builder(option).arity("0").build();
            default -> option;
        });
        assertThat(missing())
                .filteredOn(fact -> !others.contains(fact))
                .containsExactly(
                        "--agent --ca-port",
                        "--ca-port VALUE",
                        "--ca-port is 47103 by default",
                        "--invite --ca-port",
                        "--rotate-keys --ca-port",
                        "--serve --ca-port",
                        "--ttl VALUE",
                        "agent --ca-port",
                        "invite --ca-port",
                        "rotate-keys --ca-port",
                        "serve --ca-port");
    }

    @Test
    void removedAndChangedFieldsAndExitCodesAreReportedAndAnAddedFieldPasses() throws Exception {
        addResult("--get-ca --json", "{\"file\":[\"a\"],\"sha256\":\"b\",\"added\":1}", 3);
        assertThat(missing())
                .filteredOn(fact -> fact.startsWith("--get-ca --json "))
                .containsExactly(
                        "--get-ca --json .file string",
                        "--get-ca --json .validUntil string",
                        "--get-ca --json ends with 0");
    }

    /** The facts of all releases that are not among today's. */
    private Set<String> missing() throws IOException {
        Set<String> missing = new TreeSet<>();
        try (Stream<Path> releases = Files.list(RELEASES)) {
            for (Path release : releases.toList()) {
                missing.addAll(Files.readAllLines(release.resolve(FILE)));
            }
        }
        missing.removeAll(facts);
        missing.removeAll(NEVER_ACCEPTED);
        return missing;
    }

    /** The commands, the names of their options, and what they take. */
    private void addCommands(UnaryOperator<OptionSpec> change) {
        for (Subcommand task : Subcommand.values()) {
            CommandSpec command = task.spec();
            spellings(task).forEach(name -> {
                facts.add(name + (command.positionalParameters().isEmpty() ? "" : " VALUE"));
                command.options().stream().map(change).forEach(option -> {
                    facts.add(name + " " + option.longestName());
                    addOption(option);
                });
            });
        }
    }

    private static Stream<String> spellings(Subcommand command) {
        return command.verbs().stream()
                .flatMap(verb -> command.hasFlagForm() ? Stream.of(verb, "--" + verb) : Stream.of(verb));
    }

    private void addOption(OptionSpec option) {
        for (String name : option.names()) {
            if (option.arity().min() == 0) {
                facts.add(name);
            }
            if (option.arity().max() > 0) {
                facts.add(name + " VALUE");
            }
            if (option.isMultiValue()) {
                facts.add(name + " VALUE " + name + " VALUE");
            }
            if (option.defaultValue() != null && !name.equals(BASE_IMAGE)) {
                facts.add(name + " is " + option.defaultValue() + " by default");
            }
        }
    }

    /** Commands that need no other option, the words and values that options accept, and two ways to write a line. */
    private void addAcceptedLines() {
        Stream<String> commands = Arrays.stream(Subcommand.values()).flatMap(CommandLineCompatibilityTest::spellings);
        Stream<String> modes = Arrays.stream(Mode.values()).map(mode -> "--serve --gossip " + mode.word());
        Stream<String> versions = Arrays.stream(MinimumTls.values()).map(tls -> "--serve --tls-min " + tls.word());
        Stream.of(commands, modes, versions, VALUES.lines(), Stream.of("--port 8443 --serve", "--serve --port=8443"))
                .flatMap(lines -> lines)
                .filter(CommandLineCompatibilityTest::isAccepted)
                .forEach(facts::add);
    }

    private static boolean isAccepted(String line) {
        try {
            ParsedLine.parse(List.of(line.split(" ", -1)));
            return true;
        } catch (ParameterException _) {
            return false;
        }
    }

    /** Exit codes and JSON. */
    private void addResults() {
        HostFacts good = FixedFacts.GOOD;
        run(good, "--no-such-option");
        run(good, "--version");
        run(good, "--get-ca");
        run(good, "--regen-cert");
        run(good, "--get-ca --json");
        run(good, "--check --json");
        run(FixedFacts.WITHOUT_DOCKER, "--check --json");
        run(withWrongClock(good), "--check --json");
        runner.answer("docker", "").fail("docker container inspect", "No such container");
        run(good, "--stop");
        runner.answer("docker container inspect", RUNNING);
        run(good, "--status --json");
        runner.answer("docker container inspect", ENDED);
        run(good, "--status --json");
    }

    private static HostFacts withWrongClock(HostFacts good) {
        return new HostFacts(
                good.system(),
                good.process(),
                good.gpus(),
                good.docker(),
                good.network(),
                good.freeBytes(),
                new ClockReading(2.5, "chrony"));
    }

    private void run(HostFacts host, String line) {
        RecordingTerminal terminal = new RecordingTerminal();
        ExitCode exit = new CommandLineInterface(
                        terminal, new FixedHost(home, true, Optional.of(home), host), new RecordingStarter(), runner)
                .run(line.split(" ", -1));
        addResult(line, line.endsWith("--json") ? terminal.allResults() : "", exit.number());
    }

    private void addResult(String line, String json, int exit) {
        facts.addAll(CommandFacts.of(line, exit, json, CHOICES));
    }
}
