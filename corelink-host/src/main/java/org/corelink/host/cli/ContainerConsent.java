package org.corelink.host.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.corelink.host.machine.ContainerSpec;
import org.corelink.host.machine.ContainerState;
import org.corelink.host.machine.ContainerState.Origin;
import org.corelink.shared.text.ShellWord;

/** Asks before a command changes a container that only has the name of its own. Without a terminal, the answer is no. */
record ContainerConsent(CommandContext context) {
    private static final String NAME = ContainerSpec.NAME;

    /**
     * Whether the container may be stopped or restarted. Prints the next step if not.
     *
     * @param verb the command of Docker
     */
    boolean allows(String verb, ContainerState container) {
        return container.origin() != Origin.OTHER
                || ask(
                        describe(container),
                        "Do you want to " + verb + " it anyway?",
                        "To " + verb + " it, run: docker " + verb + " " + NAME);
    }

    /** Whether {@code --start} may remove the container. Prints the next step if not. */
    boolean allowsReplacing(ContainerState container) {
        String remove = "docker stop " + NAME + " && docker rm " + NAME;
        return switch (container.origin()) {
            case START -> {
                Optional<Path> other = otherDataDirectory(container);
                yield other.isEmpty()
                        || ask(
                                "The container " + NAME + " runs the node in " + other.get() + ", not the one in "
                                        + context.folder() + ".",
                                "Replace it with a container for " + context.folder() + "?",
                                "To keep that node, add --data " + ShellWord.of(other.get())
                                        + ". To replace it, first run: " + remove);
            }
            case IMAGE ->
                ask(
                        describe(container)
                                + " Its keys and data are in its own volume, while 'corelink start' uses those in "
                                + context.folder() + ".",
                        "Remove the container and start that node instead? The volume is kept.",
                        "To upgrade it, load the new image and recreate the container. To replace it, first run: "
                                + remove);
            case LEGACY -> true;
            case OTHER ->
                ask(
                        describe(container),
                        "Remove it, including all files that aren't in a volume?",
                        "To free up the name, run: docker rename " + NAME + " NEW-NAME");
        };
    }

    static String describe(ContainerState container) {
        return container.origin() == Origin.OTHER
                ? "The container " + NAME + " isn't from CoreLink's image."
                : "The container " + NAME + " was created by docker run or Compose, not by 'corelink start'.";
    }

    /** The data directory of the container, if it isn't that of this command. {@code --start} mounts {@code nodes/HOST} of it. */
    private Optional<Path> otherDataDirectory(ContainerState container) {
        return Optional.ofNullable(container.identity().certificates())
                .map(certificates -> certificates.resolve("../..").normalize())
                .filter(data -> !resolved(data).equals(resolved(context.folder())));
    }

    private static Path resolved(Path directory) {
        try {
            return directory.toRealPath();
        } catch (IOException e) {
            // It is gone or belongs to another user, so only its name can be compared.
            return directory.toAbsolutePath().normalize();
        }
    }

    private boolean ask(String situation, String question, String nextStep) {
        context.terminal().printError(situation);
        if (context.terminal().confirm(question)) {
            return true;
        }
        context.terminal().printError("Nothing was changed. " + nextStep);
        return false;
    }
}
