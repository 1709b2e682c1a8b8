package org.corelink.host.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** What {@code --save} writes, the next start reads: for every option, and for files from all editors. */
class SavedSettingsTest {
    private static final int RUNS = 120;
    private static final List<Subcommand> COMMANDS = List.of(Subcommand.values());
    private static final Set<String> KEYS = Settings.options().keySet();

    /** Valid values of the options, the unusual ones first. */
    private static final Map<String, List<String>> VALUES = Map.ofEntries(
            Map.entry("hostname", List.of("ws-1", "alpha")),
            Map.entry("domain", List.of("gpu.example.org")),
            Map.entry("node-names", List.of("ws1", "ws2.example.org")),
            Map.entry("port", List.of("8443", "443")),
            Map.entry("gossip-port", List.of("47200")),
            Map.entry("interface", List.of("eth0", "eth1", "lo")),
            Map.entry("peer", List.of("ws2", "10.1.2.3")),
            Map.entry("gossip", List.of("sealed", "open", "mixed")),
            Map.entry("tls-min", List.of("1.2", "1.3")),
            Map.entry("site-name", List.of("Halle 3", "Lab, \"Süd\"", "B#3")),
            Map.entry("pam-service", List.of("login")),
            Map.entry(
                    "label", List.of("site=Halle 3", "room=B#3", "owner=O'Neill", "team=Müller", "\"a=x, y\"", "r=3")),
            Map.entry("idle-limit", List.of("60", "0")),
            Map.entry("ntp-server", List.of("[fd00::1]:123", "ntp.example.org")),
            Map.entry("login-links", List.of("no", "yes", "auto")),
            Map.entry("people", List.of("no", "yes")),
            Map.entry("process-kind", List.of("my-sim.py=job", "Blender=desktop", "gpuwatch=service")),
            Map.entry("gpu-activity", List.of("yes", "no")),
            Map.entry("slurm-turns", List.of("no", "yes")),
            Map.entry("keep-awake", List.of("no", "yes")),
            Map.entry("queue", List.of("slurm", "builtin")),
            Map.entry("queue-order", List.of("fifo", "fair")),
            Map.entry("history-size", List.of("500MB", "0")),
            Map.entry("energy-price", List.of("0.30EUR")),
            Map.entry("hsts", List.of("365", "0")),
            Map.entry("path", List.of("/corelink", "/")),
            Map.entry("trusted-proxy", List.of("10.1.2.0/24", "fd00::/8")),
            Map.entry("public-name", List.of("gpu.example.org")),
            Map.entry("ca-port", List.of("47203")),
            Map.entry("simulate", List.of("5")),
            Map.entry("base-image", List.of("ubuntu:24.04")),
            Map.entry("search", List.of("util>80 model:a6000", "\"NVIDIA RTX\"", "a, b # c")),
            Map.entry("sort", List.of("-util,node")),
            Map.entry("columns", List.of("util,mem,nic")),
            Map.entry("ttl", List.of("10m")),
            Map.entry("invite-port", List.of("47202")),
            Map.entry("uses", List.of("3")),
            Map.entry("wait", List.of("12h")),
            Map.entry("idle", List.of("2h", "90min")),
            Map.entry("timeout", List.of("10m")),
            Map.entry("context", List.of("32k")),
            Map.entry("ca-server", List.of("ws1:47203", "[fd00::1]:47103")));

    private static final List<String> PATHS = List.of(
            "/etc/ssl/our certificate.pem", "relative/key.pem", "/srv/#1/Schlüssel", "/srv/it's here", "~/x.pem");

    /** Lines that editors and people leave in a file. */
    private static final List<String> LINES = List.of(
            "# our port",
            "port = 1",
            "PORT=1 # old",
            "label = a=1\nlabel = b=2",
            "",
            "\u00A0idle-limit\u00A0=\u00A05",
            "# grün");

    @TempDir
    private Path home;

    @Test
    void everyOptionThatIsSavedIsReadAgain() throws Exception {
        Set<String> saved = new TreeSet<>();
        for (int seed = 0; seed < RUNS; seed++) {
            Random random = new Random(seed);
            Subcommand command = COMMANDS.get(seed % COMMANDS.size());
            // Each option of each command once, then some.
            boolean isFirstRound = seed < COMMANDS.size();
            List<String> arguments = new ArrayList<>();
            for (OptionSpec option : command.parser().getCommandSpec().options()) {
                String key = option.longestName().substring(2);
                if (KEYS.contains(key) && !key.equals("data") && (isFirstRound || random.nextBoolean())) {
                    saved.add(key);
                    arguments.addAll(argument(option, random));
                }
            }
            writeFile(random);
            Map<String, String> before = parse(command, arguments, true);
            assertThat(parse(command, List.of(), false))
                    .as("seed %d: %s", seed, arguments)
                    .containsAllEntriesOf(before);
        }
        assertThat(saved)
                .containsExactlyInAnyOrderElementsOf(
                        KEYS.stream().filter(key -> !key.equals("data")).toList());
    }

    private static List<String> argument(OptionSpec option, Random random) {
        if (option.arity().max() == 0) {
            return List.of(option.longestName());
        }
        List<String> values = option.type() == Path.class
                ? PATHS
                : VALUES.get(option.longestName().substring(2));
        assertThat(values).as("values for " + option.longestName()).isNotNull();
        int count = option.isMultiValue() ? 1 + random.nextInt(values.size()) : 1;
        return Stream.generate(() -> values.get(random.nextInt(values.size())))
                .limit(count)
                .distinct()
                .flatMap(value -> Stream.of(option.longestName(), value))
                .toList();
    }

    private void writeFile(Random random) throws Exception {
        Path file = home.resolve(".corelink/corelink.conf");
        Files.createDirectories(file.getParent());
        String end = random.nextBoolean() ? "\n" : "\r\n";
        StringBuilder text = new StringBuilder(random.nextBoolean() ? "\uFEFF" : "");
        Set<String> keys = new TreeSet<>();
        LINES.stream()
                .filter(line -> random.nextBoolean())
                .filter(line -> !line.toLowerCase(Locale.ROOT).startsWith("port") || keys.add("port"))
                .forEach(line -> text.append(line.replace("\n", end)).append(end));
        boolean isLatin = text.indexOf("\uFEFF") < 0 && text.indexOf("\u00A0") < 0 && random.nextBoolean();
        Files.write(file, text.toString().getBytes(isLatin ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8));
    }

    /** The values of the options that are given, or all of them, as text. */
    private Map<String, String> parse(Subcommand command, List<String> arguments, boolean save) throws Exception {
        FixedHost host = new FixedHost(home, true, Optional.of(home));
        Settings settings = Settings.read(host);
        CommandLine parser = command.parser();
        // Addresses and nodes are no settings.
        List.copyOf(parser.getCommandSpec().positionalParameters())
                .forEach(each -> parser.getCommandSpec().remove(each));
        Optional.ofNullable(parser.getCommandSpec().findOption("--ca-hash")).ifPresent(parser.getCommandSpec()::remove);
        parser.registerConverter(Path.class, new PathReader(host));
        parser.setDefaultValueProvider(settings);
        CommandLine.ParseResult result = parser.parseArgs(arguments.toArray(String[]::new));
        if (save) {
            settings.save(result);
        }
        Map<String, String> values = new TreeMap<>();
        for (OptionSpec option :
                save ? result.matchedOptions() : parser.getCommandSpec().options()) {
            Object value = option.getValue();
            values.put(
                    option.longestName(),
                    value instanceof Path path ? path.toAbsolutePath().toString() : String.valueOf(value));
        }
        return values;
    }
}
