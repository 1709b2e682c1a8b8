package org.corelink.server.signin;

import java.io.IOException;
import java.security.Principal;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.security.auth.login.Configuration;
import org.apache.catalina.Context;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.realm.GenericPrincipal;
import org.apache.tomcat.util.descriptor.web.SecurityConstraint;
import org.corelink.auth.PamRealm;
import org.corelink.auth.SignIn;
import org.corelink.auth.SignedInSession.UserPrincipal;
import org.corelink.auth.access.AuditLog;
import org.corelink.auth.access.AuditLog.AuditEvent;
import org.corelink.auth.access.Role;
import org.corelink.ui.manager.ContainerRole;
import org.jspecify.annotations.Nullable;

/** The web application's realm. It checks the passwords of the form, the API and the manager, and the roles for each URL. */
public final class ConsoleRealm extends PamRealm {
    private final AuditLog audit;
    private final SignIn signIn;

    ConsoleRealm(Configuration jaas, AuditLog audit) {
        super(jaas);
        this.audit = audit;
        this.signIn = new SignIn(this, audit);
    }

    SignIn signIn() {
        return signIn;
    }

    /** For {@code HttpServletRequest.login}, which doesn't pass the client's address. */
    @Override
    public @Nullable Principal authenticate(String name, String password) {
        try {
            return signIn.attempt(name, password, "") instanceof SignIn.SignInOutcome.Welcome welcome
                    ? principal(welcome.user(), welcome.roles())
                    : null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    /** A signed-in user for Tomcat, with the roles of console and manager. */
    static GenericPrincipal principal(UserPrincipal user, Set<Role> roles) {
        List<String> names = Stream.concat(roles.stream().map(Role::roleName), ContainerRole.grantedTo(roles).stream())
                .toList();
        return new GenericPrincipal(user.getName(), names, user);
    }

    @Override
    public boolean hasResourcePermission(
            Request request, Response response, SecurityConstraint[] constraints, Context context) throws IOException {
        boolean granted = DisplayValve.isAdmitted(request)
                || super.hasResourcePermission(request, response, constraints, context);
        if (!granted) {
            String user = request.getRemoteUser() == null ? "" : request.getRemoteUser();
            audit.record(AuditEvent.of("denied", request.getRemoteAddr(), user)
                    .with("path", request.getDecodedRequestURI()));
        }
        return granted;
    }
}
