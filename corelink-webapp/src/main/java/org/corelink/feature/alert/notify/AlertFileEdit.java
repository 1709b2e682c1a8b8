package org.corelink.feature.alert.notify;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.feature.alert.rule.AlertRule;
import org.corelink.shared.files.SettingsEdit;
import org.corelink.shared.text.TypedText;

/**
 * The text of the file of alerts, changed as the forms of the page ask for it. Remarks and all other lines stay as people wrote them.
 */
public record AlertFileEdit(String text) {
    private static final String SIGNS = "[\\s:=,]+";

    /** Leaves space for a number. */
    private static final int LONGEST_NAME = 28;

    /** A name for a rule with this search that no other rule has. */
    public static String nameOf(String search, List<AlertRule> others) {
        String words =
                search.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^[^a-z]+|-$", "");
        String name = words.isEmpty() ? "rule" : words.substring(0, Math.min(words.length(), LONGEST_NAME));
        return Stream.concat(Stream.of(name), IntStream.iterate(2, i -> i + 1).mapToObj(i -> name + "-" + i))
                .filter(each -> others.stream().noneMatch(rule -> rule.name().equals(each)))
                .findFirst()
                .orElseThrow();
    }

    public AlertFileEdit with(String line) {
        return new AlertFileEdit(new String(SettingsEdit.add(bytes(), line), StandardCharsets.UTF_8));
    }

    /** The text without one of its channels, counted from 0. */
    public AlertFileEdit withoutChannel(int number) {
        int[] channels = {0};
        return change((word, line) -> Channel.Type.ofWord(word).isPresent() && channels[0]++ == number ? "" : line);
    }

    /** The text without one of its reports, counted from 0. */
    public AlertFileEdit withoutReport(int number) {
        int[] reports = {0};
        return change((word, line) -> word.equals(ReportLine.WORD) && reports[0]++ == number ? "" : line);
    }

    /** The text that sends the alerts of a rule, or does not. */
    public AlertFileEdit withSent(String rule, boolean isSent) {
        AlertFileEdit usual =
                change((word, line) -> word.equals("off") || word.equals("on") ? without(rule::equals, line) : line);
        return isSent == AlertSettings.DEFAULT.isSent(rule) ? usual : usual.with((isSent ? "on " : "off ") + rule);
    }

    /** The text in which a state must last for another time until it is an alert. */
    public AlertFileEdit withDuration(String rule, String duration) {
        return withoutDuration(rule).with("wait " + rule + " " + duration);
    }

    private AlertFileEdit withoutDuration(String rule) {
        return change((word, line) -> word.equals("wait") && line.split(SIGNS, -1)[1].equals(rule) ? "" : line);
    }

    public AlertFileEdit withoutRule(String rule) {
        return withSent(rule, true)
                .withoutDuration(rule)
                .change((word, line) -> word.equals("rule") && line.split(SIGNS, -1)[1].equals(rule) ? "" : line);
    }

    /** The line without some of the words behind its first one; empty if none is left. */
    private static String without(Predicate<String> removed, String line) {
        List<String> words = Arrays.asList(line.split("[\\s,:=]+", -1));
        List<String> left = words.stream().skip(1).filter(removed.negate()).toList();
        if (left.size() == words.size() - 1) {
            return line;
        }
        return left.isEmpty()
                ? ""
                : Stream.concat(Stream.of(words.getFirst()), left.stream()).collect(Collectors.joining(" "));
    }

    /** Replaces lines; {@code next} gets the first word of each, and the line. */
    private AlertFileEdit change(BinaryOperator<String> next) {
        byte[] changed = SettingsEdit.change(
                bytes(),
                line -> next.apply(TypedText.syntax(line.split(SIGNS, 2)[0]).toLowerCase(Locale.ROOT), line));
        return new AlertFileEdit(new String(changed, StandardCharsets.UTF_8));
    }

    private byte[] bytes() {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
