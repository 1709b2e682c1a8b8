package org.corelink.node.owner;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.node.linux.IdMap;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.owner.ProcessUser.Evidence;
import org.corelink.shared.Impure;
import org.corelink.shared.PrintableText;
import org.corelink.shared.files.ForeignFile;
import org.jspecify.annotations.Nullable;

/** Finds the account behind a process by its user id and its parents. Any thread. */
@Impure
public final class ProcessAccount {

    private static final int MAX_LENGTH = 64;

    private ProcessAccount() {}

    /** The name that {@link #find} gives; null if the process has exited. */
    public static @Nullable String of(LinuxProcess process) {
        return find(process).map(ProcessUser::name).orElse(null);
    }

    /**
     * The user of a process outside of containers; the number if the account has no name here, empty if
     * the process has exited. An ID of a user namespace belongs to the person who owns the range of IDs, or else to the owner of the parent process.
     */
    public static Optional<ProcessUser> find(LinuxProcess process) {
        try {
            FolderOwner owner = FolderOwner.read(process.directory());
            ProcessUser user = JupyterHub.ofService(process, owner.uid())
                    .or(() -> bySubordinateId(process, owner))
                    .or(() -> owner.hasName() ? Optional.empty() : byParent(process))
                    .orElse(new ProcessUser(owner.name(), Evidence.UID));
            return Optional.of(new ProcessUser(PrintableText.clean(user.name(), MAX_LENGTH), user.evidence()));
        } catch (IOException e) {
            // It has just ended.
            return Optional.empty();
        }
    }

    private static Optional<ProcessUser> bySubordinateId(LinuxProcess process, FolderOwner owner) {
        return owner.hasName() && IdMap.of(process).isSame()
                ? Optional.empty()
                : SubordinateIds.OF_HOST.owner(owner.uid()).map(name -> new ProcessUser(name, Evidence.SUBORDINATE_ID));
    }

    private static Optional<ProcessUser> byParent(LinuxProcess process) {
        return person(ancestors(process).flatMap(ProcessAccount::owner).filter(FolderOwner::hasName))
                .map(name -> new ProcessUser(name, Evidence.PARENT));
    }

    /**
     * The person who runs the engine of a container, without root. Empty if the engine is a service of the host, or runs in another container,
     * whose user IDs are not those of the host.
     */
    static Optional<String> ofEngine(ProcessContainer container, LinuxProcess process) {
        return person(ancestors(process)
                .dropWhile(parent -> ProcessContainer.outermost(parent)
                        .filter(container::equals)
                        .isPresent())
                .limit(1)
                .filter(engine -> ProcessContainer.outermost(engine).isEmpty())
                .flatMap(ProcessAccount::owner));
    }

    /** Whether this host or its directory has an account with this name. */
    static boolean exists(String name) {
        try {
            // A number stands for the account with this id.
            return !name.matches("[0-9]+")
                    && Path.of("/")
                            .getFileSystem()
                            .getUserPrincipalLookupService()
                            .lookupPrincipalByName(name)
                            .getName()
                            .equals(name);
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether it is the account of a person. */
    static boolean isPerson(String name) {
        return exists(name) && !PasswdFile.isSystem(name, ForeignFile.readOrEmpty(PasswdFile.PATH));
    }

    private static Optional<String> person(Stream<FolderOwner> owners) {
        return owners.findFirst().filter(FolderOwner::isPerson).map(FolderOwner::name);
    }

    private static Stream<LinuxProcess> ancestors(LinuxProcess process) {
        return process.withAncestors().skip(1);
    }

    private static Stream<FolderOwner> owner(LinuxProcess process) {
        try {
            return Stream.of(FolderOwner.read(process.directory()));
        } catch (IOException e) {
            // There is no such process.
            return Stream.empty();
        }
    }
}
