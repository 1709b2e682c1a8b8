package org.corelink.server.signin;

import java.io.IOException;
import java.security.Principal;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.catalina.Context;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.realm.GenericPrincipal;
import org.apache.catalina.realm.RealmBase;
import org.apache.tomcat.util.descriptor.web.SecurityConstraint;
import org.corelink.auth.SignedInSession.UserPrincipal;
import org.corelink.auth.access.AuditLog;
import org.corelink.auth.access.AuditLog.AuditEvent;
import org.corelink.auth.access.Role;
import org.corelink.ui.manager.ContainerRole;
import org.jspecify.annotations.Nullable;

/** The roles of signed-in users for Tomcat. {@link ConsoleAuthenticator} checks passwords. */
public final class ConsoleRealm extends RealmBase {
    private final AuditLog audit;

    public ConsoleRealm(AuditLog audit) {
        this.audit = audit;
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

    /** There is none: PAM alone knows. */
    @Override
    protected @Nullable String getPassword(String name) {
        return null;
    }

    /** Nobody comes in without a password. */
    @Override
    protected @Nullable Principal getPrincipal(String name) {
        return null;
    }
}
