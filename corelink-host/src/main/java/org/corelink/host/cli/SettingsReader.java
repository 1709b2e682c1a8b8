package org.corelink.host.cli;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.corelink.gossip.Mode;
import org.corelink.host.cli.Settings.Setting;
import org.corelink.host.cli.Settings.Value;
import org.corelink.shared.files.SecretFile;
import org.corelink.shared.files.SettingsFile;
import org.corelink.shared.files.SettingsFile.SettingsEntry;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.corelink.shared.text.KnownWords;
import org.corelink.shared.text.ShellWord;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.TypeConversionException;

/** Reads one settings file. Each key must be the name of an option, and each value fits its kind. */
final class SettingsReader {
    private final PathReader paths;

    /** Filled with the first setting, because most hosts have none and commands start fast. */
    private final Map<String, OptionSpec> options = new LinkedHashMap<>();

    SettingsReader(PathReader paths) {
        this.paths = paths;
    }

    /**
     * The settings in a file; none if it does not exist.
     *
     * @throws SettingsException if a line is invalid; the message contains the file and the line
     */
    Map<String, Setting> read(Path file) throws IOException {
        Map<String, Setting> settings = new LinkedHashMap<>();
        try {
            List<SettingsEntry> entries = SettingsFile.read(file);
            if (SecretFile.isWritableForAll(file)) {
                throw new SettingsException(
                        "any user can write to this file. To fix that, run: chmod o-w " + ShellWord.of(file));
            }
            if (options.isEmpty() && !entries.isEmpty()) {
                options.putAll(Settings.options());
            }
            for (SettingsEntry entry : entries) {
                add(entry, file, settings);
            }
        } catch (NoSuchFileException e) {
            return Map.of();
        } catch (AccessDeniedException e) {
            if (Files.isExecutable(file.toAbsolutePath().getParent())) {
                throw new SettingsException("You don't have permission to read " + file
                        + ". Use sudo, or make it readable: chmod o+r " + ShellWord.of(file));
            }
            // The data folder of another user: the command asks for a password there.
            return Map.of();
        } catch (SettingsException e) {
            throw new SettingsException(file + ", " + e.getMessage());
        }
        return settings;
    }

    private void add(SettingsEntry entry, Path file, Map<String, Setting> settings) throws SettingsException {
        String[] parts = entry.text().split("[=:]", 2);
        String key = parts[0].strip()
                .toLowerCase(Locale.ROOT)
                .replaceFirst("^--", "")
                .replaceAll("[ _]", "-");
        if (parts.length < 2) {
            throw entry.fault("\"" + entry.text() + "\" must be a key and a value, such as " + example(entry.text()));
        }
        OptionSpec option = options.get(key);
        if (option == null) {
            throw entry.fault("unknown setting \"" + key + "\"."
                    + KnownWords.nearest(key, options.keySet())
                            .map(near -> " Did you mean \"" + near + "\"?")
                            .orElse("")
                    + " Settings are named after options. See 'corelink help serve'.");
        }
        List<Value> values = new ArrayList<>();
        Setting before = settings.get(key);
        if (before != null && option.isMultiValue()) {
            values.addAll(before.values());
        }
        for (String text : texts(option, parts[1], entry, file)) {
            values.add(new Value(text, entry.line()));
        }
        // A command that adds a line may run twice.
        if (before != null
                && !option.isMultiValue()
                && !before.values().getFirst().text().equals(values.getFirst().text())) {
            throw entry.fault(key + " is already set on line " + before.line());
        }
        settings.put(key, new Setting(values, option.isMultiValue(), file));
    }

    /** {@code port 8443} as it should be. */
    private String example(String text) {
        String[] words = text.split(" ", 2);
        return words.length == 2 && options.containsKey(words[0].toLowerCase(Locale.ROOT))
                ? words[0].toLowerCase(Locale.ROOT) + " = " + words[1]
                : "port = 8443";
    }

    private List<String> texts(OptionSpec option, String part, SettingsEntry entry, Path file)
            throws SettingsException {
        if (part.isBlank()) {
            throw entry.fault("the value is missing. To use the default, delete the line");
        }
        if (option.isMultiValue()) {
            return entry.words(part);
        }
        String value = entry.value(part);
        try {
            if (option.arity().max() == 0) {
                return List.of(OptionValues.truth(value) ? "true" : "false");
            }
            if (option.longestName().equals("--gossip")) {
                return List.of(OptionValues.modeNamed(value).map(Mode::word).orElse(value));
            }
            return List.of(
                    option.type() == Path.class ? paths.inFile(value, file).toString() : value);
        } catch (TypeConversionException e) {
            throw entry.fault(e.getMessage());
        }
    }
}
