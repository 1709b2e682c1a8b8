package org.corelink.feature.alert.notify;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.feature.alert.rule.AlertRule;
import org.corelink.feature.alert.rule.BuiltInRules;
import org.corelink.feature.alert.rule.CustomRule;
import org.corelink.feature.alert.rule.SearchDoubt;
import org.corelink.shared.PrintableText;
import org.corelink.shared.files.SettingsFile;
import org.corelink.shared.files.SettingsFile.SettingsEntry;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.corelink.shared.text.KnownWords;
import org.corelink.shared.text.TypedDuration;
import org.corelink.shared.text.TypedText;
import org.jspecify.annotations.Nullable;

/** Reads the file of alerts. Each line is a channel, a rule, or a setting. */
public final class AlertFile {
    /** Name of the file in the data folder. */
    public static final String FILE = "alerts";

    /** The first word of a line, which some people end with a colon or an equals sign. */
    private static final Pattern LINE = Pattern.compile("([^\\s:=]++) ?[:=]?(?: ?(.+))?");

    private static final Pattern EXCEPT = Pattern.compile("(.+?),? except:? (.+)", Pattern.DOTALL);
    private static final String FOR = "(?i:for)(?:[:=] ?| |(?=[0-9]))";

    /** The duration follows the last sign of the search. */
    private static final Pattern RULE =
            Pattern.compile("(\\S+?):? (.*[\">].*?|.+?)(?: " + FOR + "([^\">]+))?", Pattern.DOTALL);

    private static final Pattern WAIT = Pattern.compile("([^ :=,]++)(?: ?[:=,] ?| )(?:" + FOR + ")?(.+)");
    private static final Pattern RULE_NAME = Pattern.compile("[a-z][a-z0-9-]{0,31}");
    private static final List<String> SETTINGS = List.of("rule", "quiet", "off", "on", "wait", "name", ReportLine.WORD);
    private static final Duration USUAL_DURATION = Duration.ofMinutes(1);
    private static final Duration LONGEST_DURATION = Duration.ofDays(9_999);
    private static final int LONGEST_NAME = 40;
    private static final String ANY_SERVER = "mail root@localhost smtp=localhost\n";

    private final List<AlertRule> rules = new ArrayList<>(BuiltInRules.ALL);
    private final Set<String> ruleNames = new LinkedHashSet<>();
    private final Map<String, Duration> durations = new HashMap<>();
    private final Set<String> off = new HashSet<>(AlertSettings.DEFAULT.off());
    private final List<Channel> channels = new ArrayList<>();
    private final List<ReportLine> reports = new ArrayList<>();
    private final List<NamedRules> named = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private @Nullable String name;
    private @Nullable QuietHours quiet;
    private boolean hasQuietHours;

    /**
     * A line that names rules, which may follow it. If one does not exist, the line has no effect: a rule behind it may be part of a
     * remark.
     */
    private record NamedRules(SettingsEntry entry, List<String> rules, Runnable effect) {}

    private AlertFile() {
        rules.forEach(rule -> ruleNames.add(rule.name()));
    }

    /**
     * What was read.
     *
     * @param settings of the valid lines
     * @param problems a message for each other line, with its number; also for lines that apply, and were probably meant in another way
     */
    record Reading(AlertSettings settings, List<String> problems) {}

    static Reading read(List<SettingsEntry> entries) {
        AlertFile file = new AlertFile();
        for (SettingsEntry entry : entries) {
            try {
                file.read(entry);
            } catch (SettingsException e) {
                file.problems.add(e.getMessage());
            }
        }
        file.named.forEach(file::apply);
        String name = Optional.ofNullable(file.name).orElse(AlertSettings.DEFAULT.name());
        return new Reading(
                new AlertSettings(name, file.timedRules(), file.off, file.quiet, file.channels, file.reports()),
                List.copyOf(file.problems));
    }

    /**
     * The settings in these lines.
     *
     * @throws SettingsException if a line has a problem; the message names the line and the valid form
     */
    public static AlertSettings parse(List<SettingsEntry> entries) throws SettingsException {
        Reading reading = read(entries);
        if (!reading.problems().isEmpty()) {
            throw new SettingsException(reading.problems().getFirst());
        }
        return reading.settings();
    }

    /** The text of the file for a page. */
    public static String withoutSecrets(String text) {
        return Secrets.hide(Arrays.stream(text.split("\n", -1))
                .map(line -> {
                    String hidden = Secrets.hidePasswords(line);
                    return hidden.equals(line) || isValidAlone(line) ? line : hidden;
                })
                .collect(Collectors.joining("\n")));
    }

    /** Whether a line is valid, given a mail server for reports. The names of rules are not checked. */
    private static boolean isValidAlone(String line) {
        AlertFile file = new AlertFile();
        try {
            for (SettingsEntry entry : SettingsFile.parse((ANY_SERVER + line).getBytes(StandardCharsets.UTF_8))) {
                file.read(entry);
            }
            for (ReportLine report : file.reports) {
                report.read(file.channels);
            }
            return true;
        } catch (SettingsException e) {
            return false;
        }
    }

    private void read(SettingsEntry entry) throws SettingsException {
        Matcher parts = LINE.matcher(entry.text());
        if (!parts.matches() || parts.group(2) == null) {
            throw entry.fault(Secrets.quote(entry.text()) + " is missing a value, or isn't a known setting");
        }
        String word = TypedText.syntax(parts.group(1)).toLowerCase(Locale.ROOT);
        String rest = parts.group(2);
        switch (word) {
            case "rule" -> readRule(entry, TypedText.letters(rest));
            case "quiet" -> readQuiet(entry, TypedText.syntax(rest));
            case "wait" -> readWait(entry, TypedText.syntax(rest));
            case "off" -> addNamed(entry, entry.words(rest), off::addAll);
            case "on" -> addNamed(entry, entry.words(rest), off::removeAll);
            case "name" -> readName(entry, rest);
            case ReportLine.WORD -> reports.add(new ReportLine(entry, rest));
            default -> {
                ChannelLine line = new ChannelLine(entry, channel(entry, word), rest);
                channels.add(line.read());
                line.doubt().ifPresent(problems::add);
            }
        }
    }

    /** The reports, which use the mail server of any line. */
    private List<Report> reports() {
        List<Report> valid = new ArrayList<>();
        for (ReportLine line : reports) {
            try {
                valid.add(line.read(channels));
            } catch (SettingsException e) {
                problems.add(e.getMessage());
            }
        }
        return valid;
    }

    private static Channel.Type channel(SettingsEntry entry, String word) throws SettingsException {
        List<String> words = Stream.concat(
                        SETTINGS.stream(), Arrays.stream(Channel.Type.values()).map(Channel.Type::word))
                .toList();
        return Channel.Type.ofWord(word).orElseThrow(() -> entry.unknown(word, words));
    }

    private void readName(SettingsEntry entry, String text) throws SettingsException {
        String typed = entry.value(text).replace("\"", "").strip();
        if (name != null || typed.isEmpty()) {
            throw entry.fault(
                    name != null ? "the name is already set. Keep only one name line" : "the name is missing");
        }
        name = PrintableText.clean(typed, LONGEST_NAME);
        entry.doubt(text).ifPresent(problems::add);
        if (typed.length() > LONGEST_NAME) {
            throw entry.fault("the name is limited to " + LONGEST_NAME + " characters, so notifications will use \""
                    + name + "\"");
        }
    }

    private void addNamed(SettingsEntry entry, List<String> rules, Consumer<List<String>> effect) {
        named.add(new NamedRules(entry, rules, () -> effect.accept(rules)));
    }

    private void apply(NamedRules line) {
        Optional<String> unknown =
                line.rules().stream().filter(rule -> !ruleNames.contains(rule)).findFirst();
        if (unknown.isEmpty()) {
            line.effect().run();
            return;
        }
        problems.add(line.entry()
                .fault("unknown rule \"" + unknown.get() + "\". " + KnownWords.hint(unknown.get(), ruleNames))
                .getMessage());
    }

    private void readRule(SettingsEntry entry, String text) throws SettingsException {
        Matcher parts = RULE.matcher(text);
        if (!parts.matches()) {
            throw entry.fault("a rule needs a name and a search, such as: rule hot temp>83 for 10m");
        }
        String rule = parts.group(1);
        if (!RULE_NAME.matcher(rule).matches()) {
            throw entry.fault("\"" + rule + "\" isn't a valid rule name. Use lowercase letters, digits and hyphens");
        }
        if (ruleNames.contains(rule)) {
            throw entry.fault("a rule named \"" + rule + "\" already exists. Choose another name");
        }
        try {
            rules.add(CustomRule.of(rule, parts.group(2), duration(entry, parts.group(3))));
            ruleNames.add(rule);
            SearchDoubt.of(parts.group(2))
                    .ifPresent(doubt -> problems.add(entry.fault(doubt).getMessage()));
        } catch (IllegalArgumentException e) {
            throw entry.fault(e.getMessage());
        }
    }

    private static Duration duration(SettingsEntry entry, @Nullable String text) throws SettingsException {
        if (text == null) {
            return USUAL_DURATION;
        }
        return TypedDuration.parse(text)
                .filter(duration -> duration.compareTo(LONGEST_DURATION) <= 0)
                .orElseThrow(() -> entry.fault("\"" + text + "\" isn't a valid duration. Examples: 90s, 10m, 2h, 1d"));
    }

    private void readWait(SettingsEntry entry, String text) throws SettingsException {
        Matcher parts = WAIT.matcher(text);
        if (!parts.matches()) {
            throw entry.fault("wait needs a rule name and a duration, such as: wait heat 10m");
        }
        String rule = parts.group(1);
        if (durations.putIfAbsent(rule, duration(entry, parts.group(2))) != null) {
            throw entry.fault("\"" + rule + "\" already has a wait line. Keep only one");
        }
        addNamed(entry, List.of(rule), _ -> {});
    }

    /** The rules with the durations of the lines that begin with wait. */
    private List<AlertRule> timedRules() {
        return rules.stream()
                .map(rule -> new AlertRule(
                        rule.name(),
                        rule.meaning(),
                        rule.delays().with(durations.getOrDefault(rule.name(), rule.duration())),
                        rule.check()))
                .toList();
    }

    private void readQuiet(SettingsEntry entry, String text) throws SettingsException {
        if (hasQuietHours) {
            throw entry.fault("quiet hours are already set. Keep only one quiet line");
        }
        Matcher parts = EXCEPT.matcher(text);
        boolean hasExceptions = parts.matches();
        List<String> exceptions = hasExceptions ? entry.words(parts.group(2)) : List.of();
        try {
            QuietHours hours = QuietHours.parse(hasExceptions ? parts.group(1) : text, Set.copyOf(exceptions));
            addNamed(entry, exceptions, _ -> quiet = hours);
            hasQuietHours = true;
        } catch (IllegalArgumentException e) {
            throw entry.fault(e.getMessage());
        }
    }
}
