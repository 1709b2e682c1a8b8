package org.corelink.ui.terminal;

import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where the output of a local command goes.
 *
 * @param columns the terminal's width; empty for a pipe or a file
 * @param color whether the output may contain colors
 * @param zone the shell's time zone for the next 8 days, which may differ from the server's
 */
public record ClientTerminal(OptionalInt columns, boolean color, ZoneRules zone) {
    /** The current offset from UTC, then each later one with its time in seconds: {@code +0100 1774746000+0200}. */
    private static final Pattern OFFSETS = Pattern.compile("([+-][0-9]{4})((?: [0-9]{9,11}[+-][0-9]{4})*+)");

    /**
     * Parses the offsets that the scripts send.
     *
     * @throws IOException if the text has another form
     */
    public static ZoneRules parseZone(String text) throws IOException {
        Matcher offsets = OFFSETS.matcher(text);
        if (!offsets.matches()) {
            throw new IOException("invalid time zone");
        }
        try {
            return rules(ZoneOffset.of(offsets.group(1)), offsets.group(2).strip());
        } catch (DateTimeException | IllegalArgumentException e) {
            throw new IOException("invalid time zone", e);
        }
    }

    private static ZoneRules rules(ZoneOffset first, String transitions) {
        ZoneOffset before = first;
        List<ZoneOffsetTransition> changes = new ArrayList<>();
        for (String change : transitions.split(" ", -1)) {
            if (!change.isEmpty()) {
                int sign = change.length() - "+0100".length();
                Instant time = Instant.ofEpochSecond(Long.parseLong(change.substring(0, sign)));
                ZoneOffset after = ZoneOffset.of(change.substring(sign));
                changes.add(ZoneOffsetTransition.of(LocalDateTime.ofInstant(time, before), before, after));
                before = after;
            }
        }
        return ZoneRules.of(first, first, List.of(), changes, List.of());
    }
}
