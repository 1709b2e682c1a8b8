package org.corelink.node.gpu.source;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.corelink.node.gpu.ProcessKind;
import org.corelink.node.launcher.ProgramName;
import org.corelink.shared.EnumWords;

/**
 * An admin's correction for one program: {@code blender=desktop}.
 *
 * @param program as the node page shows it; case doesn't matter
 */
public record ProcessKindRule(String program, ProcessKind kind) {
    /** Parses a rule, or throws an IllegalArgumentException that names the valid form. */
    public static ProcessKindRule parse(String text) {
        int separator = text.lastIndexOf('=');
        String program = separator < 0 ? "" : text.substring(0, separator).strip();
        String word = text.substring(separator + 1).strip();
        String name = program.isEmpty() ? null : ProgramName.of(List.of(program));
        return Arrays.stream(ProcessKind.values())
                .filter(kind -> name != null && kind.name().equalsIgnoreCase(word))
                .findFirst()
                .map(kind -> new ProcessKindRule(Objects.requireNonNull(name), kind))
                .orElseThrow(() -> new IllegalArgumentException(
                        "'" + text + "' must be PROGRAM=job, PROGRAM=desktop or PROGRAM=service"));
    }

    @Override
    public String toString() {
        return program + "=" + EnumWords.of(kind);
    }
}
