package org.corelink.host.certificates;

import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.corelink.auth.access.TokenFile;
import org.corelink.cluster.history.SeenNodes;
import org.corelink.host.certificates.CertificateAuthority.Validity;
import org.corelink.node.system.DataDisk;
import org.corelink.server.gossip.EncryptionOrder;
import org.corelink.shared.Impure;
import org.corelink.shared.files.FileErrors;
import org.corelink.shared.files.SecretFile;
import org.corelink.shared.files.SettingsFile;
import org.jspecify.annotations.Nullable;

/**
 * The data folder of a CoreLink user, with the CA and the certificates of nodes.
 *
 * <pre>{@code
 * ca/ca.crt, ca/ca.key          the CA; former.crt is its certificate before the last renewal
 * ca/ca-history.crt             all versions of its certificate; each node has a copy
 * issued/<host>.crt             the certificates of nodes that have joined this CA
 * issued/<host>.evicted         marks an evicted node
 * issued/<host>.keys            which keys of the cluster such a node has received last
 * hosts                         which folder in nodes/ and data/ belongs to which host
 * nodes/<host>/current          link to the folder with the newest node.crt, node.key and a copy of ca.crt;
 *                               also the file issuer after an enrolment at the CA of another node
 * nodes/<host>/ca-server        address of the CA that this node has joined
 * nodes/<host>/short-name.pem   certificate and key for a joined node's short name
 * nodes/<host>/site.crt         with site.key: a certificate of another CA for browsers, for the container
 * nodes/<host>/gossip-keys      the keys of the cluster, with gossip-mode beside them
 * data/<host>                   identity, settings and state of the node
 * former-cluster-*              keys and certificate from before this node was merged into another cluster
 * }</pre>
 *
 * <p>Unusable files (truncated, foreign, too open) are rejected with a message and never replaced silently. Safe
 * for any number of threads and processes, which wait for each other; blocks during a write.
 */
@Impure
public final class CertificateStore {
    /** Files in the data folder that an administrator writes. */
    public static final Set<String> SETTINGS = Set.of("roles", "manager-addresses", "api-tokens");

    /** Files in the data folder that the console writes. */
    private static final List<String> STATE = List.of(
            "audit.log",
            "sessions",
            "gossip-identity",
            "gossip-identity.inc",
            "gossip-identity.lock",
            SeenNodes.FILE,
            EncryptionOrder.FILE);

    /** Names of the files of {@link #saveSiteCertificate} in the folder of a node. */
    public static final String SITE_CERTIFICATE = "site.crt";

    public static final String SITE_KEY = "site.key";

    /** Name of the file in the data folder with the port for joined nodes, if it is not the default. */
    public static final String CA_PORT = DataDisk.CA_PORT;

    private static final int TOKEN_BYTES = 32;

    private final StoreFolder folder;
    private final CertificateAuthority authority;
    private final InstantSource clock;
    private final GuardedFiles files;
    private final GuardedFiles nodeFiles;
    private final CaFolder caFolder;
    private final HostFolders hosts;

    /**
     * A store in {@code folder}, which is created at the first use.
     *
     * @param owners the owners of new files
     */
    public CertificateStore(Path folder, CertificateAuthority authority, InstantSource clock, FileOwners owners) {
        this.authority = authority;
        this.clock = clock;
        this.files = new GuardedFiles(owners.ca());
        this.nodeFiles = new GuardedFiles(owners.node());
        this.folder = new StoreFolder(folder, files);
        this.caFolder = new CaFolder(this.folder.resolve("ca"), files);
        this.hosts = new HostFolders(this.folder, files, () -> HostFolders.isOnNetwork(folder));
    }

    /**
     * The owners of new files; null = the user of this process.
     *
     * @param ca owner of the CA and of the folders above the nodes
     * @param node owner of this node's files: the user who runs the console
     */
    public record FileOwners(
            @Nullable UserPrincipal ca, @Nullable UserPrincipal node) {
        /** All files belong to the user of this process. */
        public static final FileOwners OF_PROCESS = new FileOwners(null, null);

        /**
         * The owners of what root creates: the owner of the data folder, or of the folder above if it does not exist yet.
         *
         * @param user who runs CoreLink by sudo, and owns new folders in public ones such as /tmp; null = root itself
         * @param console runs the console if only root uses the data folder
         */
        public static FileOwners ofRoot(Path folder, @Nullable UserPrincipal user, UserPrincipal console)
                throws IOException {
            Path existing = folder.toAbsolutePath();
            while (!Files.exists(existing)) {
                existing = existing.getParent();
            }
            boolean isPublic = !existing.equals(folder.toAbsolutePath()) && SecretFile.isWritableForAll(existing);
            UserPrincipal owner = isPublic && user != null ? user : Files.getOwner(existing);
            return new FileOwners(owner, owner.equals(Files.getOwner(Path.of("/proc"))) ? console : owner);
        }
    }

    /** A file or folder cannot be used. The message contains its name, the cause and the next step. */
    public static final class StoreException extends Exception {
        private static final long serialVersionUID = 1L;

        StoreException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }

        static StoreException unusable(Path file, String why, String nextStep, @Nullable Throwable cause) {
            return new StoreException("Can't use " + file + ": " + why + ". " + nextStep, cause);
        }
    }

    /**
     * The certificate of the node. A new one is issued if there is none, if at most a third of its validity is left, or if
     * a name or address of the node is missing in it. Creates the CA if there is none. A certificate of a foreign CA
     * is not changed.
     *
     * @throws StoreException if existing files must not be used or replaced, or writing fails
     */
    public NodeCertificate ensure(HostNames host) throws StoreException {
        return folder.locked(() -> provide(host, null, false));
    }

    /**
     * Issues a new certificate for the node in any case. Creates the CA if there is none.
     *
     * @throws StoreException if the CA must not be used or is on another node, or writing fails
     */
    public NodeCertificate reissue(HostNames host) throws StoreException {
        return folder.locked(() -> provide(host, "requested", false));
    }

    /** As {@link #ensure}, or {@link #reissue} if {@code isRequested}, but a certificate of this node's own CA lasts two more years. */
    public NodeCertificate ensureForContainer(HostNames host, boolean isRequested) throws StoreException {
        return folder.locked(() -> provide(host, isRequested ? "requested" : null, true));
    }

    /**
     * Makes this node the CA node of a new cluster, which shares no key with its former one. The keys change first, so a node that is
     * interrupted still counts as one whose CA is lost.
     *
     * @return the directory with the former keys and certificates
     * @throws StoreException if this node has no keys, or writing fails
     */
    public Path replaceCa(HostNames host) throws StoreException {
        Instant now = clock.instant();
        Path backup = groupKeys(host).startOver(now);
        return folder.locked(() -> {
            NodeFolder node = nodeFolder(host);
            // A joined node's own CA has never been the cluster's, and can be that of others in a shared home.
            for (String name : node.issuer().isPresent() ? List.of("issued") : List.of("issued", "ca")) {
                if (exists(folder.resolve(name))) {
                    Files.move(folder.resolve(name), backup.resolve(name));
                }
            }
            if (!caFolder.exists()) {
                caFolder.save(authority.create(host.name(), NameConstraints.around(host), now));
            }
            caFolder.renewIfDue(authority, now);
            KeyedCertificate ca = caFolder.load(now);
            String name = URLDecoder.decode(hosts.claim(host), StandardCharsets.UTF_8);
            CertificateNames names =
                    CertificateNames.of(host, caFolder.constraints(ca)).withCommonName(name);
            node.leaveCa();
            node.save(authority.issue(ca, names, now, node.nextLifetime()), now);
            return backup;
        });
    }

    /** The node's certificate as it is, without any check or renewal. */
    public Optional<X509Certificate> presentCertificate(HostNames host) throws StoreException {
        return nodeFolder(host).presentCertificate();
    }

    /**
     * Stores a certificate of another CA for browsers, beside those of the node, where a container can read it. Present files with
     * the same content do not change.
     *
     * @throws StoreException if writing fails
     */
    public void saveSiteCertificate(HostNames host, KeyedCertificate pair) throws StoreException {
        folder.locked(() -> {
            Path node = nodePath(host);
            nodeFiles.createFolder(node);
            nodeFiles.update(node.resolve(SITE_CERTIFICATE), Pem.ofCertificates(pair.chain()));
            nodeFiles.update(node.resolve(SITE_KEY), Pem.ofKey(pair.key()));
            return pair;
        });
    }

    /**
     * The certificate of this node's CA; empty if there is none yet.
     *
     * @throws StoreException if it must not be used
     */
    public Optional<CaCertificate> ca(HostNames host) throws StoreException {
        NodeFolder node = nodeFolder(host);
        boolean hasJoined = node.issuer().isPresent();
        if (!hasJoined && !caFolder.exists()) {
            return Optional.empty();
        }
        return folder.locked(() -> Optional.of(
                hasJoined
                        ? new CaCertificate(
                                node.caCertificate(), node.loadJoined().chain().getLast())
                        : caFolder.certificate(caFolder.load(clock.instant()))));
    }

    /**
     * The keys of the cluster on this node.
     *
     * @throws StoreException if it is unclear which folder belongs to this host
     */
    public GroupKeyStore groupKeys(HostNames host) throws StoreException {
        return new GroupKeyStore(folder, nodePath(host), dataPath(hosts.of(host)), nodeFiles, authority.random());
    }

    /**
     * The files of a join.
     *
     * @throws StoreException if it is unclear which folder belongs to this host
     */
    public Enrolment enrolment(HostNames host) throws StoreException {
        return new Enrolment(folder, caFolder, nodeFolder(host), issued(), authority, clock);
    }

    /**
     * The nodes that have joined this CA.
     *
     * @throws StoreException if it is unclear which folder belongs to this host
     */
    public JoinedNodes joinedNodes(HostNames host) throws StoreException {
        KeyDeliveries deliveries = new KeyDeliveries(folder.resolve("issued"), files);
        return new JoinedNodes(folder, caFolder, issued(), deliveries, groupKeys(host), authority, clock);
    }

    /**
     * The nodes whose gossip arrives at the console of this node.
     *
     * @throws StoreException if they cannot be read
     */
    public SeenNodes seenNodes(HostNames host) throws StoreException {
        Path data = dataPath(hosts.of(host));
        try {
            return SeenNodes.read(data);
        } catch (IOException e) {
            throw StoreException.unusable(
                    data.resolve(SeenNodes.FILE), FileErrors.reason(e), "Delete it, and CoreLink will recreate it.", e);
        }
    }

    /**
     * The port for joined nodes that this node uses, if it is not the default.
     *
     * @throws StoreException if it cannot be read
     */
    public Optional<Integer> caPort(HostNames host) throws StoreException {
        Path file = dataPath(hosts.of(host)).resolve(CA_PORT);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        return Optional.of(nodeFiles.readPublic(file).strip())
                .filter(text -> text.matches("[0-9]{1,5}"))
                .map(Integer::valueOf);
    }

    private IssuedCertificates issued() {
        return new IssuedCertificates(folder.resolve("issued"), files);
    }

    /**
     * The folder for identity, settings and state of the node; created if it does not exist. Afterwards, everything in it
     * belongs to the user who runs the console.
     *
     * @throws StoreException if it cannot be created or used
     */
    public Path dataFolder(HostNames host) throws StoreException {
        return folder.locked(() -> {
            Path data = dataPath(hosts.claim(host));
            files.createFolder(data.getParent());
            nodeFiles.createFolder(data);
            nodeFiles.setOwnerOfAll(data);
            nodeFiles.requireUsable(data, STATE);
            return data;
        });
    }

    /**
     * Gives all files to the owners of new ones, after root has copied them to this folder.
     *
     * @throws StoreException if it is unclear which folder belongs to this host, or writing fails
     */
    public void setOwners(HostNames host) throws StoreException {
        folder.locked(() -> {
            files.setOwnerOfAll(folder.resolve(""));
            Path node = nodePath(host);
            if (exists(node)) {
                nodeFiles.setOwnerOfAll(node);
            }
            return node;
        });
    }

    /**
     * A token for the API of this node's console: the first in the token file, which is created with a token if it does not
     * exist. Empty if no console has run yet, or the file has no token. See {@link TokenFile}.
     *
     * @throws StoreException if the file must not be used, or writing fails
     */
    public Optional<String> apiToken(HostNames host) throws StoreException {
        Path data = dataPath(hosts.of(host));
        return exists(data) ? folder.locked(() -> firstToken(data.resolve(TokenFile.NAME))) : Optional.empty();
    }

    private Optional<String> firstToken(Path file) throws StoreException, IOException {
        if (!exists(file)) {
            byte[] token = new byte[TOKEN_BYTES];
            authority.random().nextBytes(token);
            nodeFiles.replace(file, HexFormat.of().formatHex(token) + "\n");
        }
        return SettingsFile.parse(nodeFiles.readSecret(file).getBytes(StandardCharsets.ISO_8859_1)).stream()
                // A role and a name can follow it.
                .map(entry -> entry.text().split("\\s+", 2)[0])
                .findFirst();
    }

    private Path dataPath(String host) {
        return folder.resolve("data").resolve(host);
    }

    private NodeCertificate provide(HostNames host, @Nullable String requested, boolean isForContainer)
            throws StoreException, IOException, GeneralSecurityException {
        Instant now = clock.instant();
        // Nodes of a sealed cluster identify each other by the name in the certificate, which a new host name does not
        // change.
        String name = URLDecoder.decode(hosts.claim(host), StandardCharsets.UTF_8);
        NodeFolder node = nodeFolder(host);
        if (exists(nodePath(host))) {
            // Root may have restored it from a backup.
            nodeFiles.setOwnerOfAll(nodePath(host));
        }
        Optional<String> issuer = node.issuer();
        if (issuer.isPresent()) {
            requireNotRequested(requested, node, issuer.get());
            node.rememberCaCopies(node.loadJoined().chain().getLast());
            return NodeCertificate.ofJoined(node, issuer.get(), host, now);
        }
        boolean caIsNew = !caFolder.exists();
        if (caIsNew) {
            caFolder.save(authority.create(host.name(), NameConstraints.around(host), now));
        }
        caFolder.renewIfDue(authority, now);
        KeyedCertificate ca = caFolder.load(now);
        CertificateNames names =
                CertificateNames.of(host, caFolder.constraints(ca)).withCommonName(name);
        folder.createNodes();
        caFolder.updateHistory(ca.certificate(), node);
        String reason = requested != null ? requested : node.reasonToIssue(ca, names, now);
        if (reason == null
                && isForContainer
                && node.load(ca).certificate().getNotAfter().toInstant().isBefore(now.plus(Validity.UNATTENDED))) {
            reason = "the previous one wouldn't last two years";
        }
        if (reason != null) {
            node.save(authority.issue(ca, names, now, isForContainer ? Validity.CONTAINER : node.nextLifetime()), now);
        }
        node.history().copyFrom(caFolder.history());
        return new NodeCertificate(
                node.certificate(),
                node.key(),
                node.current(),
                caFolder.certificate(ca),
                caIsNew,
                reason,
                names.missing(host),
                List.of(),
                caFolder.reminder(ca.certificate(), now));
    }

    private static void requireNotRequested(@Nullable String requested, NodeFolder node, String issuer)
            throws StoreException, IOException {
        if (requested != null) {
            throw StoreException.unusable(
                    node.certificate(),
                    "it was issued by " + issuer + "'s CA",
                    "To get a new one, run 'corelink invite' on " + issuer + " and paste its join command here.",
                    null);
        }
    }

    private NodeFolder nodeFolder(HostNames host) throws StoreException {
        return new NodeFolder(nodePath(host), nodeFiles);
    }

    private Path nodePath(HostNames host) throws StoreException {
        return folder.nodes().resolve(hosts.of(host));
    }

    /** Whether the directory has nodes, but not this one, as in a home that several machines share. */
    public boolean hasOnlyOtherNodes(HostNames host) throws StoreException {
        return exists(folder.resolve(HostFolders.FILE)) && !exists(nodePath(host));
    }

    private static boolean exists(Path path) {
        return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
    }

    /** The name of a host in a form that is valid as a file name. */
    public static String fileName(String host) {
        String encoded = URLEncoder.encode(host, StandardCharsets.UTF_8);
        return encoded.startsWith(".") ? "%2E" + encoded.substring(1) : encoded;
    }
}
