package org.corelink.node.owner;

import org.corelink.shared.PrintableText;

/**
 * Names of users without an account on this host: {@code "container:thesis"}, {@code "jupyterhub:anna"}. No account has a colon in its name,
 * because it separates the fields of {@code /etc/passwd}. So nobody gains rights or messages by an equal name.
 */
public final class UserName {
    /** Nodes publish the time of users with names up to this length. */
    static final int MAX_LENGTH = 32;

    private static final String CONTAINER = "container:";
    private static final String JUPYTERHUB = "jupyterhub:";

    private UserName() {}

    static String ofContainer(String name) {
        return PrintableText.clean(CONTAINER + name, MAX_LENGTH);
    }

    static String ofJupyterHub(String name) {
        return PrintableText.clean(JUPYTERHUB + name, MAX_LENGTH);
    }

    /** Whether it can be an account of Linux, and not a pod, a container or a user of another program. */
    public static boolean isAccount(String user) {
        return user.indexOf(':') < 0 && !Pods.isPod(user);
    }

    /** Whether the person is unknown: the name is that of a container. */
    public static boolean isContainer(String user) {
        return user.startsWith(CONTAINER);
    }
}
