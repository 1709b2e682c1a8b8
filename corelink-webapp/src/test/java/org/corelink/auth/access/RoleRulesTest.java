package org.corelink.auth.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.auth.access.Role.ADMIN;
import static org.corelink.auth.access.Role.OPERATOR;
import static org.corelink.auth.access.Role.VIEWER;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.corelink.auth.pam.AccountCheck.PamAnswer;
import org.corelink.auth.pam.AccountCheck.UnixAccount;
import org.corelink.shared.files.LongWords;
import org.corelink.shared.files.SettingsFile;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RoleRulesTest {
    private static final String FILE = """
        # Who may do what here

        admin: sudo,  wheel # the ops team
         Operator : gpu-ops
        viewer: users "domain users@corp.example.com"
        """;

    @TempDir
    Path folder;

    private static RoleRules rules(String file) throws SettingsException {
        return RoleRules.parse(SettingsFile.parse(file.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void longWordsAreReadOrRefused() {
        LongWords.requireAnswers(
                file -> {
                    RoleRules rules = rules(file);
                    var _ = rules.missing(_ -> false, Set.of("staff"));
                    var _ = rules.rolesOf(Set.of("staff"), _ -> true);
                },
                "%s",
                "admin: %s",
                "%s: staff");
    }

    private static boolean isGroup(String name) {
        return name.indexOf(' ') < 0;
    }

    /** The roles of a member of a group on a host with these groups. */
    private static Set<Role> roles(String file, String member, String... groups) throws SettingsException {
        return rules(file).rolesOf(Set.of(member), Set.of(groups)::contains);
    }

    private static PamAnswer.Granted memberOf(String... groups) {
        return new PamAnswer.Granted(new UnixAccount("anna", 1_000, "/bin/sh", Set.of(groups)), false, "f");
    }

    @Test
    void highestRoleOfAllGroupsIsGrantedWithThoseBelow() throws Exception {
        RoleRules rules = rules(FILE);
        assertThat(rules.rolesOf(Set.of("users", "wheel"), RoleRulesTest::isGroup))
                .containsExactlyInAnyOrder(VIEWER, OPERATOR, ADMIN);
        assertThat(rules.rolesOf(Set.of("gpu-ops"), RoleRulesTest::isGroup))
                .containsExactlyInAnyOrder(VIEWER, OPERATOR);
        assertThat(rules.rolesOf(Set.of("users"), RoleRulesTest::isGroup)).containsExactly(VIEWER);
        assertThat(rules.rolesOf(Set.of("domain users@corp.example.com"), RoleRulesTest::isGroup))
                .containsExactly(VIEWER);
        assertThat(rules.rolesOf(Set.of("docker", "the", "ops", "team", "domain"), RoleRulesTest::isGroup))
                .isEmpty();
    }

    @Test
    void roleWithoutGroupsIsGrantedToNobody() throws Exception {
        assertThat(rules("admin:").rolesOf(Set.of("", "sudo"), RoleRulesTest::isGroup))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"root: sudo", "admin sudo", "admin: sudo\nadmin: wheel", ": x", "admin: sudo#ops", "admin: \"a"})
    void otherLinesAreReportedWithTheirNumber(String text) throws Exception {
        assertThat(rules("# first\n" + text).problems())
                .singleElement()
                .asString()
                .startsWith("line ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"//", ";", "-", "–", "--", "|", "(", "=", "/*", "<-", "*", "&", ">", "'"})
    void noRemarkGrantsARole(String mark) throws Exception {
        String[] groups = {"gpu-ops", "the", "ops", "team"};
        for (String file :
                List.of("admin: gpu-ops " + mark + " the ops, team", "admin: gpu-ops, " + mark + "the ops team")) {
            assertThat(rules(file).problems()).as(file).hasSize(1);
            assertThat(roles(file, "gpu-ops", groups)).as(file).contains(ADMIN);
            for (String word : List.of("the", "ops", "team")) {
                assertThat(roles(file, word, groups)).as(file).isEmpty();
            }
        }
    }

    @Test
    void wordsAfterAnUnknownGroupGrantNothing() throws Exception {
        String file = "admin: gpu-ops the ops team";
        assertThat(roles(file, "gpu-ops", "gpu-ops", "ops", "team")).contains(ADMIN);
        assertThat(roles(file, "ops", "gpu-ops", "ops", "team")).isEmpty();
        assertThat(rules(file).missing(Set.of("gpu-ops", "ops", "team")::contains, Set.of()))
                .singleElement()
                .asString()
                .contains("admin: this node has no group \"the\"");
        assertThat(roles("viewer: old, staff", "staff", "staff")).containsExactly(VIEWER);
        assertThat(roles("viewer = staff", "staff", "staff")).containsExactly(VIEWER);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"admin: gpu-ops see wiki, ops on call", "admin: gpu-ops see wiki, ops", "admin: see wiki, ops"})
    void aRemarkWithoutASignGrantsNothingBehindItsComma(String file) throws Exception {
        String[] groups = {"gpu-ops", "ops", "sudo"};
        assertThat(roles(file, "ops", groups)).isEmpty();
        assertThat(roles(file, "gpu-ops", groups).contains(ADMIN)).isEqualTo(file.contains("gpu-ops"));
        assertThat(roles(file, "sudo", groups).contains(ADMIN))
                .as("somebody can correct the file")
                .isEqualTo(!file.contains("gpu-ops"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"viewer: users, !students", "viewer: !students users", "viewer: users ! \"students\""})
    void aLineThatExcludesAGroupGrantsNothing(String file) throws Exception {
        assertThat(roles(file, "users", "users", "students")).isEmpty();
        assertThat(rules(file).problems()).singleElement().asString().contains("can't be excluded");
    }

    @Test
    void aDirectoryGroupNeedsQuotes() throws Exception {
        String[] groups = {"gpu", "admins", "gpu admins"};
        assertThat(roles("operator: gpu admins", "gpu", groups)).isEmpty();
        assertThat(roles("operator: gpu admins", "admins", groups)).isEmpty();
        assertThat(roles("operator: «gpu admins»", "gpu admins", groups)).contains(OPERATOR);
        assertThat(roles("operator: gpu admins, staff", "staff", "gpu admins", "staff"))
                .contains(OPERATOR);
        assertThat(rules("operator: gpu admins").missing(Set.of(groups)::contains, Set.of()))
                .containsExactly("operator: the group \"gpu admins\" is ignored because it isn't in quotes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"admim: gpu-ops\nviewer: users", "admin: gpu-opz\nviewer: users", "admin: ; ops"})
    void anErrorNeverLeavesTheHostWithoutAdministrator(String file) throws Exception {
        assertThat(roles(file, "sudo", "sudo", "users", "gpu-ops", "ops")).contains(ADMIN);
        assertThat(roles(file, "gpu-ops", "sudo", "users", "gpu-ops", "ops")).isEmpty();
    }

    @Test
    void theNearestGroupIsSuggested() throws Exception {
        assertThat(rules("admin: gpu-opz").missing(_ -> false, Set.of("gpu-ops", "users")))
                .containsExactly("admin: this node has no group \"gpu-opz\". Did you mean \"gpu-ops\"?");
    }

    @Test
    void lettersOfOtherSystemsAreTheSame() throws Exception {
        assertThat(roles("viewer: zuga\u0308nge", "zug\u00E4nge", "zug\u00E4nge"))
                .contains(VIEWER);
    }

    @Test
    void fileCountsAtOnceAndADamagedOneChangesNothing() throws Exception {
        Path path = folder.resolve("roles");
        RoleFile roles = new RoleFile(path);
        assertThat(roles.of(memberOf("docker"))).contains(ADMIN);
        Files.writeString(path, FILE);
        assertThat(roles.of(memberOf("docker"))).isEmpty();
        assertThat(roles.of(memberOf("gpu-ops"))).contains(OPERATOR);
        Files.writeString(path, "");
        assertThat(roles.of(memberOf("gpu-ops"))).contains(OPERATOR);
        Files.writeString(path, "nonsense");
        assertThat(roles.of(memberOf("gpu-ops"))).contains(OPERATOR);
        assertThat(new RoleFile(path).of(memberOf("gpu-ops"))).isEmpty();
        assertThat(new RoleFile(path).of(memberOf("sudo"))).contains(ADMIN);
    }

    @Test
    void signInPageNamesTheGroupsThatMaySignIn() throws Exception {
        Path path = folder.resolve("roles");
        RoleFile roles = new RoleFile(path);
        assertThat(roles.access()).isEqualTo(SignInAccess.UNKNOWN);
        roles.lookForGroups();
        assertThat(roles.access()).isNotEqualTo(SignInAccess.UNKNOWN);
        Files.writeString(path, FILE);
        assertThat(roles.access().text()).isEqualTo("signIn.groups");
        assertThat(roles.access().names()).isEqualTo("domain users@corp.example.com, gpu-ops, sudo, users, wheel");
        Files.writeString(path, "viewer:");
        assertThat(roles.access().text()).isEqualTo("signIn.nobody");
    }
}
