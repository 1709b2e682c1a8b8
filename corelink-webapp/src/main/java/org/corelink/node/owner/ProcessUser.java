package org.corelink.node.owner;

/**
 * The user of a process.
 *
 * @param name of the account, or one of {@link UserName}
 * @param evidence how it was found
 */
public record ProcessUser(String name, Evidence evidence) {
    /** How far a name can be trusted. */
    private enum Certainty {
        /** The process belongs to this account. */
        PROOF,
        /** The name is that of an account, but the process can belong to somebody else. */
        GUESS,
        /** The name is exact, but it isn't that of an account. */
        NO_ACCOUNT
    }

    /** How the user was found. */
    public enum Evidence {
        /** The process runs outside a container, with the user ID of the account. */
        UID(Certainty.PROOF),
        /** The account runs the container's engine, without root. */
        ROOTLESS_ENGINE(Certainty.PROOF),
        /** Whoever created the container assigned it to the account with a label. */
        LABEL(Certainty.PROOF),

        /** The label comes from the image, which anyone can run. */
        IMAGE_LABEL(Certainty.GUESS),
        /** A JupyterHub user has the same name as the account. The hub can have its own user list. */
        JUPYTERHUB_NAME(Certainty.GUESS),
        /** The account runs a {@code docker run} that matches the container. Docker doesn't record its clients. */
        DOCKER_CLIENT(Certainty.GUESS),
        /** The process has the account's login ID, which it also inherits from a service that the account started by hand. */
        LOGIN(Certainty.GUESS),
        /** The container was given the account's user ID. {@code --user 1000} is often copied from instructions. */
        CHOSEN_UID(Certainty.GUESS),
        /** The account owns the directory of the Compose project or dev container. */
        PROJECT_DIRECTORY(Certainty.GUESS),
        /** The account owns the directories that the container can write. */
        MOUNTED(Certainty.GUESS),
        /** The container has the name that LXD and Incus give to those of the account. */
        MACHINE_NAME(Certainty.GUESS),
        /** The user ID is in the account's range in {@code /etc/subuid}, which can overlap the IDs of a directory service. */
        SUBORDINATE_ID(Certainty.GUESS),
        /** The user ID has no name, and the account runs a parent process. */
        PARENT(Certainty.GUESS),
        /** Another node has guessed the user. Nodes don't publish how. */
        REMOTE_GUESS(Certainty.GUESS),

        /** The name is that of a JupyterHub user without an account. */
        JUPYTERHUB(Certainty.NO_ACCOUNT),
        /** The name is that of a Kubernetes pod. */
        POD(Certainty.NO_ACCOUNT),
        /** The user is unknown, so the name is that of the container. */
        NAME(Certainty.NO_ACCOUNT),
        /** The container's engine can't be asked, so the name is the ID of the container. */
        ID(Certainty.NO_ACCOUNT);

        private final Certainty certainty;

        Evidence(Certainty certainty) {
            this.certainty = certainty;
        }

        /** Whether the account may act on the process, such as by killing it. */
        public boolean isProof() {
            return certainty == Certainty.PROOF;
        }

        /** Whether the name must be shown as a guess. */
        public boolean isGuess() {
            return certainty == Certainty.GUESS;
        }
    }
}
