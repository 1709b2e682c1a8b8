package org.corelink.server.signin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.catalina.realm.GenericPrincipal;
import org.corelink.auth.access.AuditLog.AuditEvent;
import org.corelink.auth.access.Role;
import org.corelink.auth.pam.AccountCheck.PamAnswer;
import org.corelink.auth.pam.AccountCheck.UnixAccount;
import org.junit.jupiter.api.Test;

class ConsoleRealmTest {
    private final List<AuditEvent> audit = new ArrayList<>();

    @Test
    void tomcatsOwnEntryIsAuditedAndYieldsTheRoles() {
        PamAnswer granted = new PamAnswer.Granted(new UnixAccount("anna", 1_000, "/bin/bash", Set.of()), false, "0");
        ConsoleRealm realm =
                new ConsoleRealm(new LoginService.PamConfiguration(_ -> granted, _ -> Set.of(Role.VIEWER)), audit::add);
        GenericPrincipal principal = (GenericPrincipal) realm.authenticate("anna ", "secret");
        assertThat(principal.getName()).isEqualTo("anna");
        assertThat(principal.getRoles()).contains(Role.VIEWER.roleName()).doesNotContain(Role.ADMIN.roleName());
        assertThat(realm.authenticate("anna")).as("without a password").isNull();
        assertThat(audit).extracting(AuditEvent::what).containsExactly("sign-in");
    }
}
