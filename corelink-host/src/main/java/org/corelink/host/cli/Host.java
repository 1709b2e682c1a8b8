package org.corelink.host.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.corelink.gossip.GossipConfig;
import org.corelink.gossip.MulticastCheck;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.certificates.HostNames.Attachment;
import org.corelink.host.machine.HostFacts;
import org.corelink.host.machine.HostFacts.ProcessFacts;
import org.corelink.host.machine.Prerequisites.Requirements;
import org.corelink.host.terminal.ConsoleClient;
import org.corelink.node.exec.ProgramRunner;

/** This host, for commands. */
public interface Host {
    /** Public interfaces that can lead to the other nodes if no interface to a LAN is in use. */
    List<String> interfacesInsteadOfLan(GossipConfig config) throws IOException;

    /** The multicasts that arrive here within this time. Blocks. */
    MulticastCheck multicasts(GossipConfig config, Duration time) throws IOException;

    /** The name of the program for examples that users copy, such as {@code "./corelink"} in a clone. */
    String command();

    /** Whether this is an NVIDIA Jetson. */
    boolean isJetson();

    /** The major number of the device files of NVIDIA's driver; empty if there are none. */
    OptionalInt nvidiaMajor();

    /** The settings file for all users of this host. */
    Path systemConfig();

    /**
     * The names of the network interfaces.
     *
     * @throws IOException if the system call fails
     */
    List<String> interfaces() throws IOException;

    /** Facts about this process and its user; fast. */
    ProcessFacts process();

    /** Facts about this host, with the help of external programs; takes seconds. */
    HostFacts facts(Requirements requirements, ProgramRunner runner) throws InterruptedException;

    /** The data folders of all users of this host that this process can read. */
    List<Path> dataFolders();

    /** The home folder of an account; empty if the account is not in /etc/passwd. */
    Optional<Path> homeOf(String account);

    /** The folder at or above {@code path} on which a file system of /etc/fstab is not mounted; empty if none is missing. */
    Optional<Path> missingFileSystem(Path path);

    /** The application folder, with {@code lib/} and {@code war/}; empty if CoreLink does not run from one. */
    Optional<Path> application();

    /**
     * The names and addresses of this node.
     *
     * @throws IOException if the system call for the addresses fails
     */
    HostNames names(GlobalOptions options) throws IOException;

    /**
     * The names without the fully qualified one, for which a name server can take seconds.
     *
     * @throws IOException if the system call for the addresses fails
     */
    HostNames localNames(GlobalOptions options) throws IOException;

    /**
     * The present addresses of this host.
     *
     * @throws IOException if the system call fails
     */
    List<Attachment> attachments() throws IOException;

    /**
     * The present addresses that other hosts can reach: without those of bridges for containers.
     *
     * @throws IOException if the system call fails
     */
    List<Attachment> reachableAttachments() throws IOException;

    /**
     * The certificates and keys in a data folder.
     *
     * @throws IOException if the account of the invoking user, who owns the files, is unknown
     */
    CertificateStore store(Path folder) throws IOException;

    /**
     * The user id of the owner of a file.
     *
     * @throws IOException if the file cannot be accessed
     */
    int ownerOf(Path file) throws IOException;

    InstantSource clock();

    /**
     * A client for the console on a port of this host, whose certificate must be from this CA.
     *
     * @throws IOException if the CA certificate cannot be read
     */
    ConsoleClient console(int port, Path caCertificate) throws IOException;

    /**
     * A client for a port of this host that accepts any certificate. The process on this port receives the request, so
     * show {@link #portUser} to the user first.
     */
    ConsoleClient anyConsole(int port);

    /** The user whose process listens on a TCP port of this host; empty if the port is free. */
    Optional<String> portUser(int port);

    /** Whether a console with a certificate of this CA answers on a port of this host. */
    boolean isServed(int port, Path caCertificate);
}
