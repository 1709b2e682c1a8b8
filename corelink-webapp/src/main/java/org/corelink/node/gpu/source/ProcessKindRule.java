package org.corelink.node.gpu.source;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.node.gpu.ProcessKind;
import org.corelink.node.launcher.ProgramName;
import org.corelink.shared.EnumWords;
import org.jspecify.annotations.Nullable;

/**
 * An admin's correction for one or more programs: {@code blender=desktop, obs=service}.
 *
 * @param kinds by program, as the node page shows it; case doesn't matter
 */
public record ProcessKindRule(SequencedMap<String, ProcessKind> kinds) {
    private static final Pattern ENTRY = Pattern.compile("(?i)([^=,;]++)=\\s*+(job|desktop|service)(?:[\\s,;]++|$)");

    /** Parses a rule, or throws an IllegalArgumentException that names the valid form. */
    public static ProcessKindRule parse(String text) {
        SequencedMap<String, ProcessKind> kinds = new LinkedHashMap<>();
        Matcher entry = ENTRY.matcher(text);
        int position = 0;
        do {
            String program = entry.region(position, text.length()).lookingAt()
                    ? entry.group(1).strip()
                    : "";
            String name = program.isEmpty() ? null : ProgramName.of(List.of(program));
            if (name == null) {
                throw new IllegalArgumentException(
                        "'" + text + "' must be PROGRAM=job, PROGRAM=desktop or PROGRAM=service");
            }
            kinds.putLast(name, ProcessKind.valueOf(entry.group(2).toUpperCase(Locale.ROOT)));
            position = entry.end();
        } while (position < text.length());
        return new ProcessKindRule(Collections.unmodifiableSequencedMap(kinds));
    }

    /** The kind that the last matching rule gives to a program, which can be known by two names. */
    static Optional<ProcessKind> kindOf(List<ProcessKindRule> rules, String name, @Nullable String otherName) {
        return rules.reversed().stream()
                .flatMap(rule -> rule.kinds.reversed().entrySet().stream())
                .filter(entry ->
                        entry.getKey().equalsIgnoreCase(name) || entry.getKey().equalsIgnoreCase(otherName))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    @Override
    public String toString() {
        return kinds.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + EnumWords.of(entry.getValue()))
                .collect(Collectors.joining(", "));
    }
}
