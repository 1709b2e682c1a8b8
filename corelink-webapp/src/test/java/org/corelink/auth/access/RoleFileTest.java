package org.corelink.auth.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.corelink.auth.pam.AccountCheck.PamAnswer;
import org.corelink.auth.pam.AccountCheck.UnixAccount;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RoleFileTest {
    @TempDir
    private Path folder;

    private Path path;
    private RoleFile roles;

    @BeforeEach
    void start() {
        path = folder.resolve("roles");
        roles = new RoleFile(path);
    }

    private static PamAnswer.Granted person(String name, String... groups) {
        return new PamAnswer.Granted(new UnixAccount(name, 1_000, "/bin/sh", Set.of(groups)), false, "f");
    }

    private Role roleOf(PamAnswer.Granted person) {
        return roles.grant(person).orElseThrow().role();
    }

    @Test
    void firstRoleCreatesAFileInWhichAllOthersKeepTheirs() throws IOException {
        roles.set(person("anna"), Role.VIEWER);
        assertThat(path).as("nothing has changed").doesNotExist();
        roles.set(person("anna"), Role.OPERATOR);
        assertThat(roleOf(person("anna"))).isEqualTo(Role.OPERATOR);
        assertThat(roleOf(person("bert"))).isEqualTo(Role.VIEWER);
        roles.set(person("anna"), Role.ADMIN);
        assertThat(roleOf(person("anna"))).isEqualTo(Role.ADMIN);
        roles.set(person("anna"), Role.VIEWER);
        assertThat(Files.readString(path)).doesNotContain("anna,").contains("viewer: user:*\noperator:\n");
    }

    @Test
    void everythingElseInTheFileStays() throws IOException {
        Files.writeString(path, """
            # Who may do what

            admin:  sudo , user:carla   # since May
            viewer: users
            """);
        roles.set(person("anna", "users"), Role.OPERATOR);
        roles.set(person("carla", "users"), Role.VIEWER);
        roles.set(person("guest"), Role.VIEWER);
        assertThat(Files.readString(path)).isEqualTo("""
            # Who may do what

            admin: sudo   # since May
            viewer: user:guest, users
            operator: user:anna
            """);
    }

    @Test
    void higherRoleOfAGroupIsTheReason() throws IOException {
        Files.writeString(path, "admin: sudo\nviewer: user:*\n");
        assertThat(roles.grant(person("anna", "sudo"))).contains(new RoleGrant(Role.ADMIN, "sudo"));
        assertThatThrownBy(() -> roles.set(person("anna", "sudo"), Role.VIEWER))
                .hasMessageContaining("anna gets the admin role from the group sudo")
                .hasMessageContaining("gpasswd --delete anna sudo");
        assertThat(Files.readString(path)).isEqualTo("admin: sudo\nviewer: user:*\n");
    }

    @Test
    void fileWithAnErrorStaysAsItIs() throws IOException {
        Files.writeString(path, "admin: sudo\nauditor: users\n");
        assertThatThrownBy(() -> roles.set(person("anna"), Role.OPERATOR))
                .hasMessageContaining("Fix the errors in " + path)
                .hasMessageContaining("line 2");
        assertThat(Files.readString(path)).isEqualTo("admin: sudo\nauditor: users\n");
    }

    @Test
    void linkToTheFileStaysALink() throws IOException {
        Path target = Files.writeString(folder.resolve("shared"), "viewer: user:*\n");
        Files.createSymbolicLink(path, target);
        roles.set(person("anna"), Role.OPERATOR);
        assertThat(path).isSymbolicLink();
        assertThat(Files.readString(target)).contains("operator: user:anna");
    }

    @Test
    void signInPageNamesNoPeople() throws IOException {
        Files.writeString(path, "viewer: users, user:anna\n");
        assertThat(roles.access().names()).isEqualTo("users");
        Files.writeString(path, "viewer: user:anna\n");
        assertThat(roles.access()).isEqualTo(SignInAccess.UNKNOWN);
        Files.writeString(path, "viewer: user:*\nadmin: sudo\n");
        assertThat(roles.access()).isEqualTo(SignInAccess.EVERYBODY);
    }

    @Test
    void peopleWithRightsAreKnownBeforeTheirFirstSignIn() throws IOException {
        Files.writeString(path, "viewer: user:bert, user:*\noperator: user:anna\nadmin: 'user:carla'\n");
        assertThat(roles.privileged()).containsExactlyInAnyOrder("anna", "carla");
    }
}
