package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each kind of account tries each way in, with real PAM, OpenLDAP and SSSD. */
@RealPrograms("sssd")
class AccessMatrixIT {
    private static final String ROLES = "/var/lib/corelink/data/ws1/roles";
    private static final String ACCOUNTS = """
        groupdel corelink-admin; groupdel corelink-viewer; groupadd --force wheel
        for user in wheeler locked expired barred keyonly named; do useradd -m -s /bin/bash $user; done
        useradd -m -s /usr/sbin/nologin noshell
        for user in wheeler locked expired barred noshell; do echo $user:$PASSWORD | chpasswd --crypt-method SHA512; done
        usermod -aG wheel wheeler
        for user in locked expired barred noshell keyonly; do usermod -aG sudo $user; done
        usermod -L locked; usermod --expiredate 1 expired
        echo '-:barred:ALL' >/etc/security/access.conf
        echo 'account required pam_access.so' >/etc/pam.d/site-rules
        sed -i -e '1i account include site-rules' -e '1i account required pam_faillock.so dir=/var/lib/corelink' /etc/pam.d/common-account
        """;

    private static RealLan lan;
    private static RealHost host;

    @BeforeAll
    static void boot(@TempDir Path directory) throws IOException {
        lan = new RealLan(directory);
        host = lan.boot("ws1");
        host.install("sssd");
        host.run("PASSWORD=" + RealHost.PASSWORD + "\n" + ACCOUNTS + RealHost.resource("set-up-directory.sh"));
        await(() -> host.run("id dora"));
        host.startCoreLink();
    }

    @AfterAll
    static void stop() throws IOException {
        lan.close();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        # user, password, link, local command
        anna,    viewer, viewer, viewer
        admin,   admin,  viewer, admin
        wheeler, admin,  viewer, admin
        keyonly, 401,    viewer, admin
        dora,    401,    viewer, viewer
        locked,  401,    is locked, is locked
        noshell, 401,    no login shell, no login shell
        expired, 401,    PAM denied, PAM denied
        barred,  401,    PAM denied, PAM denied
        denied,  401,    PAM denied, PAM denied
        """)
    void everyWayInAgrees(String user, String password, String link, String command) throws IOException {
        assertThat(byPassword(user)).isEqualTo(password);
        assertResult(byLink(user), link);
        assertResult(byCommand(user), command);
    }

    private static void assertResult(String actual, String roleOrReason) {
        assertThat(actual).matches(roleOrReason.contains(" ") ? "(?s).*" + roleOrReason + ".*" : roleOrReason);
    }

    @Test
    void adminByNameWithoutAPasswordReachesAdminWithALink() throws IOException {
        host.write(ROLES, "viewer: user:keyonly\nadmin: sudo, user:named, user:anna, user:dora\n");
        try (Browser browser = new Browser()) {
            await(() -> assertThat(byCommand("named")).isEqualTo("admin"));
            assertThat(List.of(byLink("named"), byLink("dora"), byLink("anna"), byLink("keyonly")))
                    .containsExactly("admin", "admin", "viewer", "viewer");
            assertThat(List.of(byLink("ben"), byCommand("ben")))
                    .allMatch(text -> text.contains("has no CoreLink role"));

            String link = host.runAs("named", "corelink login 2>/dev/null");
            browser.open(host, link.substring(link.indexOf("/login#")));
            browser.click("#use-link button");
            browser.awaitText("main", "H100");
            browser.open(host, "/manager/people.xhtml");
            browser.awaitText("#person-locked", "Account locked");
            browser.screenshot("admin-by-link");
        } finally {
            host.run("rm " + ROLES);
        }
    }

    @Test
    void closedLoginsAreNamedAsTheCause() throws IOException {
        host.run("touch /run/nologin");
        try {
            assertThat(List.of(byLink("anna"), byCommand("anna"))).allMatch(text -> text.contains("Logins are closed"));
        } finally {
            host.run("rm /run/nologin");
        }
    }

    @Test
    void accountCheckDoesNotResetFailedLogins() throws IOException {
        host.run("head -c 64 /dev/zero >/var/lib/corelink/ben");
        assertThat(byCommand("ben")).isEqualTo("viewer");
        assertThat(host.run("stat -c %s /var/lib/corelink/ben")).isEqualTo("64");
    }

    /** Each user comes from another IP address, because failures are throttled by address. */
    private static String byPassword(String user) throws IOException {
        String status = host.run(
                "curl -sk -o /dev/null -w '%%{http_code}' --interface 127.0.1.%d --user %s:%s https://127.0.0.1/manager/text/list"
                        .formatted(Math.floorMod(user.hashCode(), 250) + 1, user, RealHost.PASSWORD));
        return Map.of("200", "admin", "403", "viewer").getOrDefault(status, status);
    }

    private static String byLink(String user) throws IOException {
        RealHost.Result result = host.tryAs(user, "corelink login --json");
        return result.exitCode() == 0
                ? RealHost.JSON.readTree(result.output()).path("role").asText()
                : result.output();
    }

    private static String byCommand(String user) throws IOException {
        RealHost.Result nodes = host.tryAs(user, "corelink nodes");
        if (host.tryAs(user, "corelink drain && corelink undrain").exitCode() == 0) {
            return "admin";
        }
        return nodes.exitCode() == 0 ? "viewer" : nodes.output();
    }
}
