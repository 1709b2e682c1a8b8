package org.corelink.auth.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.corelink.shared.files.SettingsFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoleLinesTest {
    private static final String ANNA = "user:anna";

    private static String with(String content, Role role, String name) {
        return text(RoleLines.with(bytes(content), role, name));
    }

    private static String without(String content, String name) {
        return text(RoleLines.without(bytes(content), name));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte[] content) {
        return new String(content, StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        operator: user:anna                       | operator:
        operator: user:anna # on call             | operator: # on call
        operator: user:anna, gpu-ops              | operator: gpu-ops
        operator:user:anna,user:anna , gpu-ops    | operator: gpu-ops
        operator: gpu-ops, user:anna              | operator: gpu-ops
        operator = gpu-ops user:anna "my team"    | operator = gpu-ops "my team"
        operator: gpu-ops, "user:anna", 'a b'     | operator: gpu-ops, 'a b'
        operator: user:anna2, user:annab, anna    | operator: user:anna2, user:annab, anna
        operator: gpu-ops  ,  staff   # as it was | operator: gpu-ops  ,  staff   # as it was
        # user:anna                               | # user:anna
        auditor user:anna                         | auditor user:anna
        """)
    void nameIsRemovedFromItsLineOnly(String before, String after) {
        assertThat(without(before + "\n", ANNA)).isEqualTo(after + "\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        operator:                       | operator: user:anna
        operator: gpu-ops the ops team  | operator: user:anna, gpu-ops the ops team
        Operator = gpu-ops # on call    | Operator = user:anna, gpu-ops # on call
        admin: sudo                     | admin: sudo;operator: user:anna
        """)
    void nameIsAddedToTheLineOfItsRole(String before, String after) {
        assertThat(with(before + "\n", Role.OPERATOR, ANNA)).isEqualTo(after.replace(';', '\n') + "\n");
    }

    @Test
    void nameWithASpaceIsQuotedAndFoundAgain() throws Exception {
        String name = "user:domain admin";
        String file = with("viewer: users\n", Role.ADMIN, name);
        assertThat(RoleRules.parse(SettingsFile.parse(bytes(file))).grant(Set.of(name), _ -> true))
                .contains(new RoleGrant(Role.ADMIN, name));
        assertThat(without(file, name)).isEqualTo("viewer: users\nadmin:\n");
    }

    @Test
    void firstFileGrantsTheSameAsNone() throws Exception {
        for (boolean hasGroups : List.of(true, false)) {
            byte[] file = RoleLines.first(Role.usualGrants(hasGroups));
            RoleRules rules = RoleRules.parse(SettingsFile.parse(file));
            assertThat(rules.problems()).isEmpty();
            for (String group : List.of("users", "sudo", "docker", "corelink-operator", "corelink-viewer")) {
                assertThat(rules.rolesOf(Set.of(group, RoleGrant.EVERYBODY), _ -> true))
                        .as(group)
                        .isEqualTo(Role.of(Set.of(group), hasGroups));
            }
        }
    }
}
