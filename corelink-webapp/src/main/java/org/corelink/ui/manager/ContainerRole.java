package org.corelink.ui.manager;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.corelink.auth.access.Role;
import org.corelink.shared.EnumWords;

/** The roles of Tomcat's manager, by which {@code web.xml} guards its parts. All are granted to {@link Role#ADMIN}. */
public enum ContainerRole {
    GUI,
    SCRIPT,
    STATUS;

    /** The name in {@code web.xml}, for example {@code manager-gui}. */
    public String roleName() {
        return "manager-" + EnumWords.of(this);
    }

    /** The names of the roles of the manager that come with a person's roles. */
    public static List<String> grantedTo(Set<Role> roles) {
        return roles.contains(Role.ADMIN)
                ? Arrays.stream(values()).map(ContainerRole::roleName).toList()
                : List.of();
    }
}
