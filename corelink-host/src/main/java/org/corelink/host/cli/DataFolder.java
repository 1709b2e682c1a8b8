package org.corelink.host.cli;

import java.io.IOException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.machine.HostFacts.InvokingUser;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.corelink.shared.text.ShellWord;

/**
 * The data folder of a command. A new node starts open, with a new CA and without roles. So a folder is only filled where this is
 * intended, and never because a disk is missing or a setting has a typing error.
 *
 * @param path the folder, absolute
 * @param origin where it is named
 * @param source file and line if a settings file names it; else empty
 */
record DataFolder(Path path, Origin origin, String source) {
    /** Where a data folder is named. */
    enum Origin {
        OPTION,
        FILE,
        DEFAULT,
        /** Nobody has named one, and the systemd service is in use. */
        SERVICE
    }

    /** The folder of a user who names none. */
    static Path defaultOf(InvokingUser user) {
        return user.home().resolve(".corelink");
    }

    private static Path root(Host host) {
        return host.systemConfig().resolve("../..").normalize();
    }

    static boolean isServiceInstalled(Host host) {
        return isServiceInUse(host) || Files.exists(root(host).resolve("usr/lib/systemd/system/corelink.service"));
    }

    /** Whether the service is enabled or running. */
    static boolean isServiceInUse(Host host) {
        return Stream.of(
                        "etc/systemd/system/multi-user.target.wants/corelink.service",
                        "run/systemd/units/invocation:corelink.service")
                .anyMatch(link -> Files.isSymbolicLink(root(host).resolve(link)));
    }

    boolean isOfService(Host host) {
        return path.equals(root(host).resolve("var/lib/corelink"));
    }

    /** The service's directory if the service is enabled or running, unless the user has a directory for this node that the service hasn't taken over. */
    static Optional<DataFolder> ofService(Host host) throws IOException {
        Path root = root(host);
        if (!isServiceInUse(host)) {
            return Optional.empty();
        }
        Path own = defaultOf(host.process().user());
        // Written by lib/adopt-data.
        Path source = root.resolve("var/lib/corelink.source");
        boolean wasTakenOver =
                Files.isSymbolicLink(source) && Files.readSymbolicLink(source).equals(own);
        return wasTakenOver
                        || Stream.of("nodes", "ca", "corelink.conf").noneMatch(name -> Files.exists(own.resolve(name)))
                        || isOfOtherNodes(own, host)
                ? Optional.of(new DataFolder(root.resolve("var/lib/corelink"), Origin.SERVICE, ""))
                : Optional.empty();
    }

    private static boolean isOfOtherNodes(Path directory, Host host) throws IOException {
        try {
            return host.store(directory).hasOnlyOtherNodes(host.localNames(new GlobalOptions()));
        } catch (StoreException e) {
            // The command reports this when it opens the directory.
            return false;
        }
    }

    /** Without this check, another user's directory would look empty. */
    void requireAccess(Host host) throws IOException {
        if (host.process().user().sudo() && FileAccess.isDenied(path, AccessMode.WRITE)) {
            throw new IOException(
                    "Can't use the data directory " + path + ": Permission denied. " + FileAccess.ROOT_SQUASH
                            + " Run the command without sudo, or choose a local directory with --data DIR.");
        }
        if (Files.isDirectory(path) && !Files.isExecutable(path)) {
            throw new IOException("Can't open the data directory " + path + ", which belongs to "
                    + Files.getOwner(path).getName()
                    + (host.process().root()
                            ? ". Run the command as that user."
                            : ". Run the command again with sudo."));
        }
    }

    /**
     * Checks that the folder has a node, or that a new one is intended.
     *
     * @throws SettingsException with the cause and the next step
     */
    void requireNodeOrIntention(Host host) throws SettingsException {
        if (Files.isDirectory(path.resolve("nodes")) || Files.isDirectory(path.resolve("ca"))) {
            return;
        }
        Optional<Path> missing = host.missingFileSystem(path);
        if (missing.isPresent()) {
            throw new SettingsException("The data directory " + path + " is missing because " + missing.get()
                    + " isn't mounted. Mount it first: sudo mount " + ShellWord.of(missing.get()));
        }
        if (origin == Origin.FILE) {
            throw new SettingsException(source + ": the data directory " + path
                    + (Files.exists(path) ? " doesn't contain a node yet" : " doesn't exist")
                    + ". If it's on another disk, mount that disk. To create a new node there, add --data "
                    + ShellWord.of(path));
        }
        Path home = path.getParent();
        if (origin == Origin.DEFAULT && !Files.isDirectory(home)) {
            throw new SettingsException("The home directory " + home
                    + " doesn't exist. If it's on another disk, mount that disk. Otherwise, choose a data"
                    + " directory with --data DIR.");
        }
    }
}
