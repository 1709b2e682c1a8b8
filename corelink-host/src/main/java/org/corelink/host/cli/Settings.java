package org.corelink.host.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.gossip.Mode;
import org.corelink.host.cli.DataFolder.Origin;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.RegularFile;
import org.corelink.shared.files.SettingsEdit;
import org.corelink.shared.files.SettingsFile;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;

/**
 * The settings in {@code /etc/corelink.conf} and in {@code corelink.conf} of the data folder, which has priority: lines of the form
 * {@code key = value}, with the names of options as keys. They apply where the command line has no such option.
 */
final class Settings implements IDefaultValueProvider {
    private static final String FILE = "corelink.conf";
    private static final String DATA = "data";

    /** Options for a single call. */
    private static final Set<String> NEVER = Set.of(
            "help",
            "version",
            "verbose",
            "json",
            "fix",
            "save",
            "ca-hash",
            "since",
            "long",
            "quiet",
            "for",
            "no-wait",
            "time",
            "share",
            "first",
            "max-running",
            "param",
            "snapshot",
            "tagged",
            "until-over",
            "env",
            "args",
            "arg",
            "applies-changes",
            "gpus",
            "gpu",
            "until",
            "node",
            "note",
            "all",
            "names",
            "by",
            "from",
            "merge",
            "new-ca",
            "user",
            "force",
            "shared",
            "yes",
            "name",
            "output",
            "detach",
            "export",
            "found",
            "reason",
            "follow",
            "tail",
            "forwarded",
            "waiting-since",
            "for-demo",
            "package",
            "dry-run",
            "regen-cert",
            "new-cluster",
            "everyone");

    private final List<Path> files;
    private final Map<String, Setting> settings;
    private final DataFolder data;

    private Settings(List<Path> files, Map<String, Setting> settings, DataFolder data) {
        this.files = files;
        this.settings = settings;
        this.data = data;
    }

    /**
     * One value of a setting.
     *
     * @param text the value without quotes
     * @param line number of its line
     */
    record Value(String text, int line) {}

    /**
     * One setting.
     *
     * @param values one, or several for an option that may be repeated
     * @param isList whether the option may be repeated
     * @param file the settings file
     */
    record Setting(List<Value> values, boolean isList, Path file) {
        Setting {
            values = List.copyOf(values);
        }

        /** As an argument of the option. Commas separate values, so a value with a comma is in quotes. */
        String argument() {
            return values.stream()
                    .map(Value::text)
                    .map(text -> isList && text.indexOf(',') >= 0 ? '"' + text + '"' : text)
                    .collect(Collectors.joining(","));
        }

        /** As it is written in a settings file. */
        String written() {
            return values.stream().map(Value::text).map(SettingsEdit::quoted).collect(Collectors.joining(", "));
        }

        int line() {
            return values.getFirst().line();
        }

        String source() {
            return source(line());
        }

        /** The line with an invalid value; empty if it is not from this file. Options report all of their values, or one. */
        Optional<String> sourceOf(Object invalid) {
            String text = invalid.toString();
            return values.stream()
                    .filter(value -> text.equals(value.text()) || text.equals(argument()))
                    .findFirst()
                    .map(value -> source(value.line()));
        }

        private String source(int number) {
            return file + ", line " + number;
        }
    }

    /**
     * Reads both files.
     *
     * @param arguments of the command line, which may name the data folder
     * @throws SettingsException if a line is invalid; the message contains the file and the line
     * @throws IOException if a file cannot be read
     */
    static Settings read(Host host, String... arguments) throws IOException {
        return read(host, true, arguments);
    }

    /** @param mayUseService whether the service's data directory can be the default. Not so for commands that set up another server */
    static Settings read(Host host, boolean mayUseService, String... arguments) throws IOException {
        PathReader paths = new PathReader(host);
        SettingsReader reader = new SettingsReader(paths);
        Path system = host.systemConfig();
        Map<String, Setting> settings = new LinkedHashMap<>();
        if (Stream.of(arguments).noneMatch(word -> word.startsWith(DemoCommand.SERVER_OPTION))) {
            settings.putAll(reader.read(system));
        }
        DataFolder data = dataFolder(host, paths, settings.get(DATA), arguments);
        if (mayUseService && data.origin() == Origin.DEFAULT) {
            data = DataFolder.ofService(host).orElse(data);
        }
        Path own = data.path().resolve(FILE);
        Map<String, Setting> ownSettings = reader.read(own);
        if (ownSettings.containsKey(DATA)) {
            throw new SettingsException(ownSettings.get(DATA).source() + ": the data directory can only be set in "
                    + system + " or with --data");
        }
        settings.putAll(ownSettings);
        return new Settings(List.of(system, own), settings, data);
    }

    /** The data folder, before the options are parsed, because it has settings for them. */
    private static DataFolder dataFolder(Host host, PathReader paths, @Nullable Setting named, String... arguments)
            throws SettingsException {
        for (int i = 0; i < arguments.length; i++) {
            String option = "--" + DATA;
            if (arguments[i].startsWith(option + "=")) {
                return ofOption(paths, arguments[i].substring(option.length() + 1));
            }
            if (arguments[i].equals(option) && i + 1 < arguments.length) {
                return ofOption(paths, arguments[i + 1]);
            }
        }
        return named == null
                ? new DataFolder(DataFolder.defaultOf(host.process().user()), Origin.DEFAULT, "")
                : new DataFolder(Path.of(named.argument()), Origin.FILE, named.source());
    }

    private static DataFolder ofOption(PathReader paths, String text) throws SettingsException {
        try {
            return new DataFolder(paths.convert(text).toAbsolutePath(), Origin.OPTION, "");
        } catch (TypeConversionException e) {
            throw new SettingsException("Invalid value for --data: " + e.getMessage());
        }
    }

    /** All options for settings files, in the order of the commands. */
    static Map<String, OptionSpec> options() {
        Map<String, OptionSpec> options = new LinkedHashMap<>();
        // The --queue of setup is an action.
        for (Subcommand command : EnumSet.complementOf(EnumSet.of(Subcommand.SETUP))) {
            for (OptionSpec option : command.spec().options()) {
                String key = option.longestName().substring(2);
                if (!NEVER.contains(key)) {
                    options.putIfAbsent(key, option);
                }
            }
        }
        return options;
    }

    /** The files, whether they exist or not; the last one has priority. */
    List<Path> files() {
        return files;
    }

    DataFolder data() {
        return data;
    }

    Optional<Setting> of(String key) {
        return Optional.ofNullable(settings.get(key));
    }

    /** Picocli would replace a variable in it, and two dollar signs by one. */
    @Override
    public @Nullable String defaultValue(ArgSpec argument) {
        return argument instanceof OptionSpec option
                ? of(option.longestName().substring(2))
                        .map(setting -> setting.argument().replace("$", "$$"))
                        .orElse(null)
                : null;
    }

    /** The file and line of an invalid value, with a colon; empty if the value is from the command line. */
    String sourceOf(ParameterException fault) {
        if (!(fault.getArgSpec() instanceof OptionSpec option)) {
            return "";
        }
        Object value = fault.getValue();
        return of(option.longestName().substring(2))
                .flatMap(setting -> value == null ? Optional.of(setting.source()) : setting.sourceOf(value))
                .map(source -> source + ": ")
                .orElse("");
    }

    /**
     * Saves the options of a command line in the settings file of the data folder. Other lines do not change.
     *
     * @return the file
     * @throws SettingsException if no file can hold a value
     */
    Path save(ParseResult given) throws IOException {
        Path file = files.getLast();
        byte[] content = Files.exists(file) ? RegularFile.read(file, SettingsFile.MAX_BYTES) : new byte[0];
        try {
            for (OptionSpec option : given.matchedOptions()) {
                String key = option.longestName().substring(2);
                if (!NEVER.contains(key) && !key.equals(DATA)) {
                    content = SettingsEdit.set(content, key, key + " = " + written(option));
                }
            }
        } catch (IllegalArgumentException e) {
            throw new SettingsException(e.getMessage());
        }
        PrivateFile.replace(file, content);
        return file;
    }

    /** The values of an option for a settings file. The next start can have a different current folder. */
    private static String written(OptionSpec option) {
        if (option.arity().max() == 0) {
            return "true";
        }
        if (option.getValue() instanceof Mode mode) {
            // Earlier releases only read this word.
            return mode.word();
        }
        if (option.getValue() instanceof Path path) {
            return SettingsEdit.quoted(path.toAbsolutePath().normalize().toString());
        }
        return option.stringValues().stream()
                .map(text -> option.isMultiValue() ? OptionValues.unquoted(text) : text)
                .map(SettingsEdit::quoted)
                .collect(Collectors.joining(", "));
    }
}
