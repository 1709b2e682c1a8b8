package org.corelink.auth.access;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.regex.Pattern;
import org.corelink.shared.files.SettingsEdit;

/** Changes the names in a file of roles. Its remarks, its other names and their order stay as they are. */
final class RoleLines {
    private static final String REMARK = """
        # Roles on this node. List groups, user:anna for one user, or user:* for everyone.
        # The highest matching role wins.
        """;

    private RoleLines() {}

    /** A file that grants the same as no file. */
    static byte[] first(Collection<RoleGrant> grants) {
        StringBuilder text = new StringBuilder(REMARK);
        for (Role role : Role.values()) {
            String names = String.join(
                    ", ",
                    grants.stream()
                            .filter(grant -> grant.role() == role)
                            .map(RoleGrant::name)
                            .toList());
            text.append(role.roleName()).append(": ").append(names).append('\n');
        }
        return text.toString().replace(": \n", ":\n").getBytes(StandardCharsets.UTF_8);
    }

    /** The content without this name, whatever role it has. */
    static byte[] without(byte[] content, String name) {
        return SettingsEdit.change(content, line -> {
            int start = startOfNames(line);
            return line.substring(0, start) + withoutName(line.substring(start), name);
        });
    }

    private static String withoutName(String names, String name) {
        String each = "(?:\"N\"|'N'|N)".replace("N", Pattern.quote(name));
        return names.replaceFirst("^\\s*+(?:" + each + "(?:[\\s,]++|$))++", " ")
                .replaceAll("[\\s,]++" + each + "(?=[\\s,]|$)", "")
                .replaceFirst("^ $", "");
    }

    /** The content with this name at the beginning of the line of a role: words that may be a remark end the names of a line. */
    static byte[] with(byte[] content, Role role, String name) {
        String written = SettingsEdit.quoted(name);
        byte[] changed = SettingsEdit.change(content, line -> {
            int start = startOfNames(line);
            String names = line.substring(start).strip();
            boolean isOfRole =
                    line.substring(0, start).replaceAll("[:=\\s]", "").equalsIgnoreCase(role.roleName());
            return isOfRole ? line.substring(0, start) + " " + written + (names.isEmpty() ? "" : ", " + names) : line;
        });
        return Arrays.equals(changed, content) ? SettingsEdit.add(content, role.roleName() + ": " + written) : changed;
    }

    /** After the sign behind the role; the end of a line without one. */
    private static int startOfNames(String line) {
        return Math.min(line.split("[:=]", 2)[0].length() + 1, line.length());
    }
}
