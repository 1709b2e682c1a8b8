package org.corelink.feature.alert.notify;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.corelink.feature.alert.rule.AlertRule;
import org.corelink.feature.alert.rule.BuiltInRules;
import org.jspecify.annotations.Nullable;

/**
 * The settings in the file of alerts.
 *
 * @param name of the cluster in messages
 * @param rules built-in and custom rules
 * @param off names of the rules whose alerts are shown but not sent
 * @param quiet hours without messages; null for none
 * @param channels that receive the messages
 * @param reports that are sent each month
 */
public record AlertSettings(
        String name,
        List<AlertRule> rules,
        Set<String> off,
        @Nullable QuietHours quiet,
        List<Channel> channels,
        List<Report> reports) {
    /** The settings without a file. */
    public static final AlertSettings DEFAULT =
            new AlertSettings("CoreLink", BuiltInRules.ALL, Set.of(BuiltInRules.HELD), null, List.of());

    public AlertSettings {
        rules = List.copyOf(rules);
        off = Set.copyOf(off);
        channels = List.copyOf(channels);
        reports = List.copyOf(reports);
    }

    /** Settings without reports. */
    AlertSettings(
            String name, List<AlertRule> rules, Set<String> off, @Nullable QuietHours quiet, List<Channel> channels) {
        this(name, rules, off, quiet, channels, List.of());
    }

    /** The channels for messages and for reports. */
    Stream<Channel> allChannels() {
        return Stream.concat(channels.stream(), reports.stream().map(Report::channel));
    }

    public List<Channel> channels(Channel.Type type) {
        return channels.stream().filter(channel -> channel.type() == type).toList();
    }

    public Optional<AlertRule> rule(String name) {
        return rules.stream().filter(rule -> rule.name().equals(name)).findFirst();
    }

    /** Whether alerts of that rule are sent. */
    public boolean isSent(String rule) {
        return !off.contains(rule);
    }

    /** Whether messages of that rule are held back at that time. */
    boolean isQuiet(String rule, Instant now) {
        return quiet != null && quiet.holdsBack(rule, now);
    }
}
