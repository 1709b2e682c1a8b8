package org.corelink.node.owner;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.owner.ProcessUser.Evidence;

/** The users of JupyterHub. Those with an account on this host have the name of it. */
final class JupyterHub {
    /** As systemdspawner names the service of a user. */
    private static final Pattern SERVICE = Pattern.compile("/jupyter-([^/\\n]+)-singleuser\\.service");

    /** Systemd gives these ids to services without an account ({@code DynamicUser=}). */
    private static final long FIRST_DYNAMIC = 61_184;

    private static final long LAST_DYNAMIC = 65_519;

    private JupyterHub() {}

    /** The user that CoreLink shows for a user of JupyterHub. */
    static ProcessUser user(String name) {
        return ProcessAccount.isPerson(name)
                ? new ProcessUser(name, Evidence.JUPYTERHUB_NAME)
                : new ProcessUser(UserName.ofJupyterHub(name), Evidence.JUPYTERHUB);
    }

    /** The user of a process with this id in a service without an account; empty for all others. */
    static Optional<ProcessUser> ofService(LinuxProcess process, long uid) {
        return Optional.of(process)
                .filter(_ -> uid >= FIRST_DYNAMIC && uid <= LAST_DYNAMIC)
                .map(each -> SERVICE.matcher(each.cgroups().paths()))
                .filter(Matcher::find)
                .map(service -> user(service.group(1)));
    }
}
